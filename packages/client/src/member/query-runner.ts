import type { ClientService } from '@paxakos/coordination';
import { jsonCodec } from '@paxakos/core';
import { AbortedError, type DecorationHost, InvalidError } from '@paxakos/core/contracts';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { QueryRequest } from '../wire/client-message.ts';
import type { Answer } from '../wire/member-message.ts';

/** A client asks this service for a recent round. */
const roundService: ClientService = { prepare: () => () => null, isAffectedBy: () => false };

/** A member pauses after this many bytes of answers, because a short query can have a long answer, and many can arrive at once. */
const answerBytesMax = 4 * 1024 * 1024;
const answerPauseMs = 10;

/** Answers the queries of clients. A query that has to wait is answered as soon as an entry or a snapshot provides its answer. */
export class QueryRunner {
  readonly #node: DecorationHost['node'];
  readonly #services = new Map<string, ClientService>([['round', roundService]]);
  /** For each service, the functions that make its running queries read the state again. */
  readonly #running = new Map<ClientService, Set<() => void>>();
  #unlisten: (() => void) | undefined;

  /** The size of the answers since the last pause. */
  #answerBytes = 0;
  readonly #clock: DecorationHost['clock'];

  constructor({ clock, node, onEvent }: DecorationHost) {
    this.#clock = clock;
    this.#node = node;
    for (const type of ['install', 'eject', 'outdated'] as const) onEvent(type, () => this.#wake(() => true));
  }

  add(name: string, service: ClientService): void {
    if (this.#services.has(name)) throw new InvalidError('serve: name', name, 'pass a name that no other service has');
    this.#services.set(name, service);
  }

  /** Returns a service. Throws an `InvalidError` if this member does not have it. */
  serviceOf(name: string): ClientService {
    const service = this.#services.get(name);
    if (service !== undefined) return service;
    throw new InvalidError(
      'service',
      name,
      `switch ${name.split('/', 1)[0]} on for all members`,
      `"${name}" does not exist`,
    );
  }

  async run({ service: name, minRound, isLinearizable, payload }: QueryRequest, signal: AbortSignal): Promise<Answer> {
    const service = this.serviceOf(name);
    const look = service.prepare(jsonCodec.decode(payload));
    let isSeen = false;
    let wake = (): void => {};
    const onChange = (): void => {
      isSeen = false;
      wake();
    };
    const read = (state: unknown, round: number): Answer | undefined => {
      isSeen = true;
      const value = this.#answerBytes < answerBytesMax ? look(state) : undefined;
      return value === undefined ? undefined : { type: 'value', round, value: this.#encode(value) };
    };
    const ends = [this.#watch(service, onChange), whenAborted(signal, onChange)];
    try {
      let consistency: 'linearizable' | 'stale' = isLinearizable ? 'linearizable' : 'stale';
      while (!signal.aborted) {
        const answer = await this.#node.read(
          read,
          consistency === 'stale' ? { consistency, minRound, signal } : { consistency, signal },
        );
        if (answer !== undefined) return answer;
        consistency = 'stale';
        if (isSeen && !signal.aborted)
          await new Promise<void>((resolve) => {
            wake = resolve;
          });
      }
      throw new AbortedError('none', signal.reason);
    } finally {
      for (const end of ends) end();
    }
  }

  /** Encodes an answer. Once the answers reach their limit, all other queries wait for a moment. */
  #encode(value: unknown): Uint8Array {
    const bytes = jsonCodec.encode(value);
    this.#answerBytes += bytes.length;
    if (this.#answerBytes < answerBytesMax) return bytes;
    this.#clock.after(answerPauseMs, () => {
      this.#answerBytes = 0;
      this.#wake(() => true);
    });
    return bytes;
  }

  /** Listens to `apply` events only while queries are running, so that a node without clients pays nothing for each entry. */
  #watch(service: ClientService, onChange: () => void): () => void {
    const running = this.#running.get(service) ?? new Set();
    this.#running.set(service, running.add(onChange));
    this.#unlisten ??= this.#node.on(
      'apply',
      ({ entry }) => entry && this.#wake((each) => each.isAffectedBy(entry.type)),
    );
    return () => {
      running.delete(onChange);
      if (running.size === 0) this.#running.delete(service);
      if (this.#running.size > 0) return;
      this.#unlisten?.();
      this.#unlisten = undefined;
    };
  }

  #wake(isAffected: (service: ClientService) => boolean): void {
    for (const [service, running] of this.#running) if (isAffected(service)) for (const onChange of running) onChange();
  }
}
