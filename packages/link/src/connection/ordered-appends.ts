import {
  AbortedError,
  type AppendError,
  type Clock,
  isPaxakosError,
  type Random,
  type RoundNum,
  type SessionTicket,
  showText,
} from '@paxakos/core/contracts';
import {
  type KeptPlace,
  type LongestWait,
  type QueuedAppend,
  QueueWatch,
  SendQueue,
  type SendQueueCaller,
  type SessionName,
  withEffect,
} from '@paxakos/core/internal';
import { QueueClock, randomId, whenAborted } from '@paxakos/core/plugin-kit';
import { type AppendHistory, AppendSessions, errorAfter, ticketLimits } from '@paxakos/requests/internal';
import { windowWeight } from '../wire/message-weight.ts';

const { openMax, overloaded, waitingMax, waitMsMax } = ticketLimits;
/** A new append is refused if the waiting entries exceed this size, and the oldest of them has waited for `waitMsMax`. */
export const backlogBytesMax: number = 256 * 1_024 * 1_024;

/** The dependencies of the appends of a client. */
export interface OrderedAppendsParts {
  readonly clock: Clock;
  readonly random: Random;
  currentRound(): Promise<RoundNum>;
  /** Returns true if the current member restores the order of appends that overtake a large entry. */
  overlapsLarge(): boolean;
  warn(this: void, reason: string): void;
}

/** One append, from its call to its result. */
export interface OrderedAppend<Result> {
  readonly entryType: string;
  readonly bytes: number;
  readonly signal: AbortSignal | undefined;
  readonly kept: KeptPlace | undefined;
  /**
   * Sends one request, with a timeout that is shorter by `spentMs`. If the session has expired and the request has had no effect, rejects with
   * `PAXAKOS_SESSION_EXPIRED` and the effect `'none'`.
   */
  send(ticket: SessionTicket, spentMs: number): Promise<Result>;
}

interface Call extends SendQueueCaller, AppendHistory<SessionName> {
  readonly append: OrderedAppend<unknown>;
  readonly queueEntry: QueuedAppend;
  /** The time of the call, on the `QueueClock`. */
  readonly since: number;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  unwatch: () => void;
}

/**
 * Sends the appends of a client's application, so that they take effect in the order of their calls (H123).
 *
 * A send queue (`SendQueue`) decides when each append is sent. `AppendSessions` owns the sessions, and this class adds the timeouts. `run`
 * queues an append. If there is no session, the queue is held while a query fetches the round at which a new one begins. The queue then calls
 * `#send`. An append that arrives before its predecessor is sent again. An append whose session has expired is sent again once, in a new session.
 */
export class OrderedAppends {
  readonly watch: QueueWatch;
  readonly #parts: OrderedAppendsParts;
  readonly #queue: SendQueue;
  readonly #waits: QueueClock;
  readonly #calls = new Set<Call>();
  readonly #sessions: AppendSessions<SessionName>;
  /** True after all waiting appends have been failed, until the next query for the round succeeds. The queue is held meanwhile. */
  #isHalted = false;
  /**
   * The ticket number of the last append that has failed, but may still take effect; 0 once a later append has succeeded. Until then, the session
   * must be kept, because only a later ticket of the same session stops the failed append from taking effect late.
   */
  #lastInDoubt = 0;
  /** The time on the `QueueClock` of the last progress: a session began, or an attempt ended for another reason than an outage. */
  #progressAt = 0;
  /** The error of the last attempt, if that attempt found no majority. */
  #outage: AppendError | undefined;

  constructor(parts: OrderedAppendsParts) {
    this.#parts = parts;
    const large = { clock: parts.clock, bytesMax: (): number => (parts.overlapsLarge() ? windowWeight : 0) };
    this.#queue = new SendQueue({ appendsMax: openMax, bytesMax: Number.POSITIVE_INFINITY, large });
    this.#waits = new QueueClock(parts.clock, waitMsMax);
    this.watch = new QueueWatch(parts.clock, () => this.#longestWait, parts.warn);
    this.#sessions = new AppendSessions({
      clock: parts.clock,
      create: () =>
        parts.currentRound().then((since) => ({ session: randomId(parts.random), since, keepsOutcome: true })),
      onBegun: () => this.#onSessionBegun(),
      onBeginFailed: (error) => this.#failWaiting(error),
    });
  }

  run<Result>(append: OrderedAppend<Result>): Promise<Result> {
    const { bytes, entryType, kept, signal } = append;
    return new Promise<unknown>((resolve, reject) => {
      if (signal?.aborted) return reject(new AbortedError('none', signal.reason));
      if (kept?.hasEntered !== true && this.#isFull) return reject(overloaded());
      const startedAt = this.#parts.clock.now();
      if (this.#queue.size > 0) this.#beginWait();
      else if (this.#sessions.isIdle) this.#resumeAfterIdle();
      const call: Call = {
        append,
        entryType,
        startedAt,
        queueEntry: kept?.placeIn(this.#queue, bytes) ?? this.#queue.enter(bytes),
        since: this.#waits.now(),
        resolve,
        reject,
        hasExpired: false,
        sessionInDoubt: undefined,
        onTurn: () => this.#send(call),
        // This listener is for waiting appends only. A request that was sent listens to the signal itself.
        unwatch: whenAborted(signal, () => {
          if (call.queueEntry.state !== 'waiting') return;
          const awaited = this.#sessions.isBeginning ? 'an answer from a member' : 'an earlier append';
          this.#fail(call, new AbortedError('none', signal?.reason, undefined, awaited));
        }),
      };
      this.#calls.add(call);
      this.#ask(call);
    }) as Promise<Result>;
  }

  #beginWait(): void {
    this.#waits.enter();
    this.watch.start();
  }

  /**
   * Starts a new session after an idle time, because the cluster may have forgotten the old one. The old session is kept if one
   * of its appends has failed, but may still take effect. Even then, the member is asked for its round, because the answer
   * brings a fresh timestamp of the member. The member refuses an append with an old timestamp. So the next append would be
   * sent twice, and its effect would be unknown if its session has expired.
   */
  #resumeAfterIdle(): void {
    if (this.#lastInDoubt === 0) this.#sessions.retire();
    this.#beginSession();
  }

  get #isFull(): boolean {
    const { waiting, waitingBytes } = this.#queue;
    if (waitingBytes <= backlogBytesMax) return waiting >= waitingMax;
    const [oldest] = this.#calls;
    return waiting >= waitingMax || this.#waits.now() - (oldest as Call).since >= waitMsMax;
  }

  get #longestWait(): LongestWait | undefined {
    const { first } = this.#queue;
    const since = first?.next?.caller?.startedAt;
    if (first === undefined || since === undefined) return undefined;
    const earlier = `an earlier append of type ${showText(String(first.caller?.entryType))} with ${first.bytes} bytes`;
    // The state is `'resting'` only if the append keeps its position (see `KeptPlace`) while it waits for the members to reload their code.
    const need = first.state === 'resting' ? 'a reload of the members' : 'an answer from a member';
    return { since, awaited: `${earlier}, which needs ${need}` };
  }

  /** Fails the appends that wait, because they were meant for a cluster that the client has lost. */
  onLoss(error: Error): void {
    this.#sessions.retire();
    this.#lastInDoubt = 0;
    this.#failWaiting(error);
  }

  #ask(call: Call): void {
    if (this.#sessions.current === undefined || this.#isHalted) this.#beginSession();
    this.#queue.ask(call.queueEntry, call);
    if (call.queueEntry.state === 'waiting') this.#waits.enter();
  }

  #beginSession(): void {
    if (this.#sessions.isBeginning) return;
    this.#queue.hold(true);
    this.#sessions.begin();
  }

  #onSessionBegun(): void {
    this.#isHalted = false;
    this.#progressAt = this.#waits.now();
    this.#queue.hold(false);
  }

  #failWaiting(error: unknown): void {
    this.#queue.hold(true);
    this.#isHalted = true;
    for (const call of Array.from(this.#calls)) if (call.queueEntry.state === 'waiting') this.#fail(call, error);
  }

  #send(call: Call): void {
    const waitedMs = this.#waits.now() - Math.max(call.since, this.#progressAt);
    const outage = this.#outage;
    if (outage !== undefined && waitedMs >= waitMsMax) return this.#fail(call, withEffect(outage, 'none'));
    const session = call.sessionInDoubt ?? (this.#sessions.current as SessionName);
    // `waitedMs` is subtracted from the timeout. It counts only the time since the queue last made progress, so an append that has waited behind
    // successful ones gets its full timeout.
    call.append.send(this.#queue.ticketOf(session, call.queueEntry), waitedMs).then(
      (result) => {
        this.#noteResult(undefined);
        if (call.queueEntry.number > this.#lastInDoubt) this.#lastInDoubt = 0;
        this.#end(call, true);
        call.resolve(result);
      },
      (error: unknown) => this.#onFailure(call, session, error),
    );
  }

  #onFailure(call: Call, session: SessionName, error: unknown): void {
    const { signal } = call.append;
    const isOutOfTurn = isPaxakosError(error, 'PAXAKOS_OUT_OF_TURN');
    const mayRenew = this.#sessions.onFailure(call, session, error);
    if (!isOutOfTurn) this.#noteResult(isPaxakosError(error, 'PAXAKOS_NO_QUORUM') ? error : undefined);
    if (call.hasExpired && this.#sessions.current === undefined && this.#queue.size > 1) this.#beginSession();
    if (isPaxakosError(error, 'PAXAKOS_ABORTED') && this.#queue.largeBytesBefore(call.queueEntry) > 0)
      return this.#fail(call, new AbortedError('none', signal?.reason, undefined, 'an earlier append'));
    if (!isOutOfTurn && !mayRenew) return this.#fail(call, error);
    if (signal?.aborted) return this.#fail(call, new AbortedError('none', signal.reason));
    this.#queue.interrupt(call.queueEntry, isOutOfTurn);
    this.#ask(call);
  }

  #noteResult(outage: AppendError | undefined): void {
    this.#outage = outage;
    if (outage === undefined) this.#progressAt = this.#waits.now();
  }

  #fail(call: Call, error: unknown): void {
    const isInDoubt = call.sessionInDoubt !== undefined;
    if (isInDoubt) this.#lastInDoubt = Math.max(this.#lastInDoubt, call.queueEntry.number);
    this.#end(call, false);
    call.reject(errorAfter(error, isInDoubt));
  }

  #end(call: Call, hasSucceeded: boolean): void {
    call.unwatch();
    this.#calls.delete(call);
    this.#sessions.noteUse();
    const { kept } = call.append;
    if (kept === undefined) this.#queue.leave(call.queueEntry, hasSucceeded);
    else kept.onResult(hasSucceeded);
    if (this.#calls.size > 0) return;
    this.#waits.stop();
    this.watch.stop();
    this.#outage = undefined;
  }
}
