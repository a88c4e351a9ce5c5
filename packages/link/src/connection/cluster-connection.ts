import { jsonCodec } from '@paxakos/core';
import {
  AbortedError,
  type AnyLogEntry,
  type AppendEffect,
  type AppendError,
  type Clock,
  type Codec,
  type CommunicatorTrouble,
  DecorationAppendError,
  IdentityError,
  InvalidError,
  isPaxakosError,
  LostError,
  type NodeId,
  NoQuorumError,
  OverloadedError,
  type Random,
  type RoundNum,
  ShutDownError,
} from '@paxakos/core/contracts';
import {
  backoff,
  errorOfWire,
  isAppendError,
  OutcomeSlot,
  TicketIssuer,
  TicketQueue,
  type WireError,
  whenAborted,
} from '@paxakos/core/plugin-kit';
import { ClusterReplacedError, ForbiddenError } from '@paxakos/errors';
import { showText } from '@paxakos/settings';
import type { ClusterLink, QueryOptions } from '../contracts/cluster-link.ts';
import { type AppendRequest, entryBytesMax, type QueryRequest, queryBytesMax } from '../wire/client-message.ts';
import { type Answer, forbiddenMark } from '../wire/member-message.ts';
import type { ClientEvents } from './client-events.ts';
import type { ClusterMonitor } from './cluster-monitor.ts';
import type { CheckedConnectOptions } from './connect-options.ts';
import { isTransient } from './is-transient.ts';
import type { MemberBus } from './member-bus.ts';

/** The time after which a call fails if no member has completed it, in milliseconds. */
const callMsMax = 30_000;
/** The pauses between the attempts of an append. */
const retry = backoff({ elapsedMsMax: callMsMax });
/** The maximum length of an entry's id that fits into a request. The members enforce the exact limit. */
const entryIdLengthMax = 1_024;

interface Completion {
  readonly answer: Exclude<Answer, { type: 'failure' }>;
  readonly member: NodeId;
}

/** Turns appends and queries into requests, and their answers into results and errors. */
export class ClusterConnection implements ClusterLink {
  readonly id: NodeId;
  readonly clock: Clock;
  readonly random: Random;
  readonly codec: Codec;
  readonly signal: AbortSignal;
  readonly #closing = new AbortController();
  readonly closed: AbortSignal = this.#closing.signal;
  readonly #bus: MemberBus;
  readonly #monitor: ClusterMonitor;
  readonly #events: ClientEvents;
  /** Each function ends one open call, with an error for the effect that the call may have had. */
  readonly #open = new Set<(errorOf: (effect: AppendEffect) => Error) => void>();
  readonly #lossListeners: ((error: Error) => void)[] = [];
  /** The error with which the client last lost its cluster. */
  #loss: Error | undefined;

  /** `stopping` is aborted when the client begins to stop. Calls still work until `close` is called. */
  constructor(
    { id, clock, random, codec }: CheckedConnectOptions,
    bus: MemberBus,
    monitor: ClusterMonitor,
    events: ClientEvents,
    stopping: AbortSignal,
  ) {
    this.id = id;
    this.clock = clock;
    this.random = random;
    this.codec = codec;
    this.signal = stopping;
    this.#bus = bus;
    this.#monitor = monitor;
    this.#events = events;
    monitor.onLoss = (error) => {
      this.#loss = error;
      for (const end of Array.from(this.#open)) end((effect) => withEffect(error, effect));
      for (const listener of this.#lossListeners) listener(error);
    };
  }

  /** Ends all calls. */
  close(): void {
    this.#closing.abort();
    for (const end of Array.from(this.#open)) end((effect) => new ShutDownError(effect));
  }

  onLoss(listener: (error: Error) => void): void {
    this.#lossListeners.push(listener);
  }

  canvass(waitMs: number, signal: AbortSignal): Promise<boolean> {
    return this.#monitor.canvass(waitMs, signal);
  }

  get roundTripMs(): number {
    return this.#bus.sender.pace.roundTripMs;
  }

  formatOf(name: string): number | undefined {
    return this.#bus.formatOf(name);
  }

  createAppender(): ReturnType<ClusterLink['createAppender']> {
    const beginSession = async (): Promise<TicketIssuer> => {
      // A session that began at an old round could count as expired from the start.
      const { round } = await this.query('round', null, { mode: 'linearizable' });
      return new TicketIssuer(this.random, round, true);
    };
    let tickets = new TicketQueue(this.clock, beginSession);
    this.onLoss(() => {
      tickets = new TicketQueue(this.clock, beginSession);
    });
    return async (entry, signal, description) => {
      const encoded = this.#encoded(entry);
      const queue = tickets;
      const { answer, member } = await queue.run(
        (ticket) =>
          queue === tickets
            ? this.#call({ type: 'append', ticket, description, ...encoded }, false, signal)
            : Promise.reject(this.#loss),
        signal,
      );
      const commit = new OutcomeSlot(answer.round);
      try {
        if (answer.type === 'noOutcome') commit.fail(errorOfWire(answer.error, member, this.codec));
        else commit.fill(answer.value && this.codec.decode(answer.value.slice()));
      } catch (error) {
        commit.fail(error);
      }
      return commit;
    };
  }

  reportTrouble(trouble: CommunicatorTrouble): void {
    this.#events.emit({ type: 'trouble', trouble });
  }

  #encoded(entry: AnyLogEntry): Pick<AppendRequest, 'entryId' | 'payload'> {
    if (typeof entry?.id !== 'string' || entry.id.length > entryIdLengthMax)
      throw new InvalidError(
        'entry.id',
        entry?.id,
        'pass a short string that no other entry has, such as crypto.randomUUID()',
      );
    const { id, ...rest } = entry;
    // Keeps a copy, because some codecs reuse their output buffer.
    const payload = new Uint8Array(this.codec.encode(rest));
    if (payload.length <= entryBytesMax) return { entryId: id, payload };
    throw new InvalidError('entry', entry, 'a client can append up to 16 MiB at once', `has ${payload.length} bytes`);
  }

  async query<Value>(
    service: string,
    request: unknown,
    { mode, isLinearizable = false, isBinary = false, signal }: QueryOptions,
  ): Promise<{ readonly round: RoundNum; readonly value: Value }> {
    const payload = isBinary ? (request as Uint8Array) : jsonCodec.encode(request);
    if (payload.length > queryBytesMax)
      throw new InvalidError(
        'request',
        request,
        'a client can ask for up to 1 MiB of keys at once',
        `has ${payload.length} bytes`,
      );
    const minRound = this.#bus.choice.round;
    const body: QueryRequest = {
      type: 'query',
      service,
      minRound,
      isLinearizable: isLinearizable || mode === 'linearizable',
      payload,
    };
    const { answer } = await this.#call(body, mode === 'waiting', signal);
    const bytes = answer.type === 'value' ? answer.value : undefined;
    const value = isBinary || bytes === undefined ? bytes : jsonCodec.decode(bytes);
    return { round: answer.round, value: value as Value };
  }

  #call(body: AppendRequest | QueryRequest, isWaiting: boolean, signal: AbortSignal | undefined): Promise<Completion> {
    const { sender } = this.#bus;
    if (this.closed.aborted) return Promise.reject(new ShutDownError('none'));
    if (this.#monitor.failure !== undefined) return Promise.reject(this.#monitor.failure);
    if (signal?.aborted) return Promise.reject(new AbortedError('none', signal.reason));
    if (sender.isFull) return Promise.reject(overloaded());
    this.#monitor.onCall();
    const effect = body.type === 'append' ? 'unknown' : 'none';
    let setback: AppendError | undefined;
    let attempts = 0;
    const startedAt = this.clock.now();
    let cancelLimit: (() => void) | undefined;
    const ends: (() => void)[] = [() => cancelLimit?.()];
    return new Promise<Completion>((resolve, reject) => {
      const withdraw = sender.add({
        body,
        isWaiting,
        onSlow: () => {
          const leftMs = Math.max(0, startedAt + callMsMax - this.clock.now());
          if (!isWaiting) cancelLimit ??= this.clock.after(leftMs, () => fail(this.#timeout(effect, setback)));
        },
        onAnswer: (answer, member, isInDoubt) => {
          if (answer.type !== 'failure') return resolve({ answer, member });
          const error = this.#errorOf(answer.error, member);
          reject(isInDoubt && body.type === 'append' ? inDoubt(error) : error);
        },
        onFailure: ({ error, isRetryable }, member) => {
          setback = errorOfWire(error, member, this.codec) as AppendError;
          if (isRetryable !== true) return undefined;
          attempts += 1;
          // As on a member, a route that fails counts as a lost leader.
          const asked = setback.isRetryable ? setback : new LostError(setback.effect, undefined);
          const delayMs = retry({
            attempts,
            error: asked,
            elapsedMs: this.clock.now() - startedAt,
            random: this.random,
          });
          // If the time is nearly up, the call waits for its end. Otherwise, it would go from member to member without a pause.
          return delayMs ?? (isTransient(error) ? callMsMax : undefined);
        },
      });
      const fail = (error: Error): void => {
        withdraw();
        reject(error);
      };
      const end = (errorOf: (effect: AppendEffect) => Error): void => fail(errorOf(effect));
      this.#open.add(end);
      ends.push(() => this.#open.delete(end));
      ends.push(
        whenAborted(signal, () => fail(new AbortedError(effect, signal?.reason, setback, 'an answer from a member'))),
      );
    }).finally(() => {
      for (const end of ends) end();
    });
  }

  #errorOf(wire: WireError, member: NodeId): Error {
    if (wire.code !== 'PAXAKOS_INVALID' || wire.entryType !== forbiddenMark)
      return errorOfWire(wire, member, this.codec);
    return Object.assign(new ForbiddenError(''), { message: `on node ${showText(member)}: ${wire.message}` });
  }

  #timeout(effect: AppendEffect, setback: AppendError | undefined): NoQuorumError {
    const ids = this.#bus.choice.memberIds;
    const { message, remedy } = this.#monitor.problem;
    const communicationErrors = ids.map((node) => ({ node, data: 'no result' }));
    const error = new NoQuorumError(effect, { abstentions: [], rejections: [], discards: [], communicationErrors });
    const last = setback === undefined ? '' : `; the last attempt failed ${setback.message}`;
    error.message = `none of the members ${ids.join(', ')} completed the call within 30 s (${message}): ${remedy}${last}`;
    return error;
  }
}

/** Returns the error for an append of which an earlier copy may have taken effect, although this copy had none. */
function inDoubt(error: Error): AppendError {
  if (isAppendError(error)) return Object.assign(error, { effect: 'unknown' });
  return new DecorationAppendError('unknown', error);
}

function withEffect(error: Error, effect: AppendEffect): Error {
  if (effect === 'none') return error;
  if (isPaxakosError(error, 'PAXAKOS_OCCUPIED'))
    return Object.assign(new IdentityError('occupied', ''), { effect, message: error.message });
  if (!(error instanceof ClusterReplacedError)) return new ShutDownError(effect, error);
  return Object.assign(new ClusterReplacedError(error.formerId, error.clusterId, false, effect), {
    message: error.message,
  });
}

function overloaded(): OverloadedError {
  const error = new OverloadedError(0);
  error.message = 'this client has 16,384 open reads, watches and appends: make fewer calls at once';
  return error;
}
