import { jsonCodec } from '@paxakos/core';
import { AbortedError, InvalidError, isPaxakosError, type RoundNum, StoppedError } from '@paxakos/core/contracts';
import { abortable, binaryCodecOf, type InternalHost } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import type { AsyncService, ClientService } from '../contracts/client-service.ts';
import type { QueryRequest } from '../wire/client-message.ts';
import type { Answer } from '../wire/member-message.ts';
import type { ScreenedCaller } from './client-policy.ts';
import { type QueryQueue, QueryScheduler } from './query-scheduler.ts';
import { RunningQuery, type Served } from './running-query.ts';

/**
 * A client asks this service for a recent round. Every client may do that. With the request `'problems'`, it also gets the problems that the
 * decorations of this member have found.
 */
const roundService = ({ problems }: InternalHost): ClientService => ({
  prepare: (request) => () => (request === 'problems' ? [...problems].flatMap((find) => find() ?? []) : null),
  isAffectedBy: () => false,
  authorize: async (request) => request,
});

/** The caller of a query: a client, or the member itself. */
export interface Asker {
  /** The caller's queue for each service that it has used. */
  readonly queues: Map<string, QueryQueue>;
  isBackedUp(service: string): boolean;
}

/** A query of a client or of the member itself. */
export interface Query<Result> {
  readonly asker: Asker;
  readonly service: string;
  readonly request: unknown;
  readonly minRound: RoundNum;
  readonly isLinearizable: boolean;
  readonly readsBinary?: boolean;
  /** If true, the query waits while the node has no state, or has not reached `minRound`. It is false for a client, which can try another member. */
  readonly isPatient: boolean;
  readonly signal: AbortSignal | undefined;
  /** Converts the service's answer to the result. The answer may contain objects of the live state, so this function must copy or encode it. */
  finish(value: unknown, round: RoundNum): Result;
}

/** Answers queries. A query that has to wait is answered as soon as an entry or a snapshot provides its answer. */
export class QueryRunner {
  readonly #host: InternalHost;
  readonly #services = new Map<string, Served>();
  readonly #asyncServices = new Map<string, AsyncService>();
  /** The queries that wait for their `minRound`. */
  readonly #early = new Set<RunningQuery>();
  readonly scheduler: QueryScheduler;
  #running = 0;
  #unlisten: (() => void) | undefined;

  constructor(host: InternalHost) {
    this.#host = host;
    this.scheduler = new QueryScheduler(host.clock);
    this.add('round', roundService(host));
    for (const type of ['install', 'eject', 'outdated'] as const)
      host.onEvent(type, () => {
        for (const { queries } of this.#services.values()) wakeAll(queries);
      });
  }

  has(name: string): boolean {
    return this.#services.has(name) || this.#asyncServices.has(name);
  }

  add(name: string, service: ClientService | AsyncService): void {
    if (this.has(name)) throw new InvalidError('serve: name', name, 'pass a name that no other service has');
    if ('prepare' in service) this.#services.set(name, { service, queries: new Set(), byKey: new Map() });
    else this.#asyncServices.set(name, service);
  }

  /** Answers the query of a client. */
  async run(
    { service: name, payload, minRound, isLinearizable, readsBinary = false }: QueryRequest,
    caller: ScreenedCaller,
    asker: Asker,
  ): Promise<Answer> {
    const service: Partial<ClientService> = this.#asyncServices.get(name) ?? this.#servedAs(name).service;
    let request: unknown = service.isBinary ? payload : jsonCodec.decode(payload);
    if (caller.isRestricted && service.authorize !== undefined) request = await service.authorize(request, caller);
    else if (caller.isRestricted) await caller.demand([{ operation: 'query', name }]);
    const finish = (value: unknown, round: RoundNum): Extract<Answer, { type: 'value' }> => ({
      type: 'value',
      round,
      value: value === undefined ? undefined : this.#encode(service, value, readsBinary),
    });
    const { signal } = caller;
    const query = {
      asker,
      service: name,
      request,
      minRound,
      isLinearizable,
      readsBinary,
      isPatient: false,
      signal,
      finish,
    };
    let answer = await this.answer(query);
    if (!caller.isRestricted || service.screen === undefined) return answer;
    const copy = ({ value } = answer): unknown => (service.isBinary || !value ? value : jsonCodec.decode(value));
    const ask = async (next: unknown): Promise<unknown> => {
      answer = await this.answer({ ...query, request: next, minRound: answer.round, isLinearizable: false });
      return copy();
    };
    const screened = await service.screen(copy(), request, { shown: caller.shown, ask });
    return finish(screened, answer.round);
  }

  /** Answers a query that needs no further authorisation. */
  async answer<Result extends object>(asked: Query<Result>): Promise<Result> {
    const { node } = this.#host;
    const { service: name, request, signal } = asked;
    const service = this.#asyncServices.get(name);
    if (service !== undefined) {
      if (asked.isLinearizable || node.round < asked.minRound)
        await node.read(() => {}, { consistency: 'linearizable', ...(signal && { signal }) });
      const value = await abortable(Promise.resolve(service.answer(request, signal ?? this.#host.signal)), signal);
      return asked.finish(value, node.round);
    }
    const served = this.#servedAs(name);
    const query = new RunningQuery(served, asked);
    try {
      return await this.#read(query, served.service.prepare(request, query), asked);
    } finally {
      this.#early.delete(query);
      query.end();
    }
  }

  #servedAs(name: string): Served {
    const served = this.#services.get(name);
    if (served !== undefined) return served;
    throw new InvalidError(
      'service',
      name,
      `switch ${name.split('/', 1)[0]} on for all members`,
      `"${name}" does not exist`,
    );
  }

  async #read<Result>(query: RunningQuery, look: (state: unknown) => unknown, asked: Query<Result>): Promise<Result> {
    const { isLinearizable, isPatient, signal } = asked;
    const minRound = isPatient ? 0 : asked.minRound;
    let seenRound = asked.minRound;
    let isListening = false;
    const { clock } = this.#host;
    const queue = queueOf(asked);
    // Prepares the query to be woken later. The listeners are added only here, because most queries never wait.
    const wait = (among?: Set<RunningQuery>): undefined => {
      among?.add(query);
      if (isListening) return;
      isListening = true;
      query.onEnd(this.#listen());
      query.onEnd(() => this.scheduler.leave(queue, query));
      for (const each of [signal, this.#host.signal]) query.onEnd(whenAborted(each, () => query.wake()));
    };
    const read = (state: unknown, round: RoundNum): Result | undefined => {
      query.isSeen = true;
      if (!this.scheduler.admits(queue, query)) return wait();
      // Waits until the node is back at the last round that this query has seen. A node that has discarded its state may install an older snapshot,
      // and pass through former states again.
      if (isPatient && round < seenRound) return wait(this.#early);
      seenRound = round;
      const startedAt = clock.now();
      try {
        const value = look(state);
        return value === undefined ? wait() : asked.finish(value, round);
      } finally {
        this.scheduler.spend(clock.now() - startedAt, 0);
      }
    };
    for (let isStale = !isLinearizable; !signal?.aborted;) {
      const options = isStale
        ? ({ consistency: 'stale', minRound, ...(signal && { signal }) } as const)
        : ({ consistency: 'linearizable', ...(signal && { signal }) } as const);
      query.isSeen = true;
      try {
        const answer = await this.#host.node.read(read, options);
        if (answer !== undefined) return answer;
        isStale = true;
      } catch (error) {
        if (!isPatient || !isPaxakosError(error, 'PAXAKOS_DISORIENTED')) throw error;
        wait();
      }
      if (this.#host.signal.aborted && !signal?.aborted) throw new StoppedError('query');
      if (query.isSeen && !signal?.aborted) await query.woken();
    }
    throw new AbortedError('none', signal?.reason);
  }

  #encode({ isBinary }: Partial<ClientService>, value: unknown, readsBinary: boolean): Uint8Array {
    const codec = readsBinary ? binaryCodecOf(jsonCodec) : jsonCodec;
    const bytes = isBinary ? (value as Uint8Array) : codec.encode(value);
    this.scheduler.spend(0, bytes.length);
    return bytes;
  }

  /** Listens to `apply` events only while queries wait, so that a node without clients pays nothing for each entry. */
  #listen(): () => void {
    this.#running += 1;
    this.#unlisten ??= this.#host.node.on('apply', ({ entry }) => {
      wakeAll(this.#early);
      this.#early.clear();
      if (entry) this.#onApply(entry.type);
    });
    return () => {
      this.#running -= 1;
      if (this.#running > 0) return;
      this.#unlisten?.();
      this.#unlisten = undefined;
    };
  }

  #onApply(type: string): void {
    for (const { service, queries, byKey } of this.#services.values()) {
      if (queries.size === 0 || !service.isAffectedBy(type)) continue;
      const wakeChanged = (state: unknown): void => {
        for (const key of service.changedKeys?.(state) ?? []) wakeAll(byKey.get(key) ?? []);
      };
      if (service.changedKeys === undefined) wakeAll(queries);
      else this.#host.node.read(wakeChanged, { consistency: 'stale' }).catch(() => wakeAll(queries));
    }
  }
}

function queueOf({ asker, service }: Query<unknown>): QueryQueue {
  return asker.queues.getOrInsertComputed(service, () => ({
    waiting: new Set(),
    isBackedUp: () => asker.isBackedUp(service),
  }));
}

function wakeAll(queries: Iterable<RunningQuery>): void {
  for (const query of queries) query.wake();
}
