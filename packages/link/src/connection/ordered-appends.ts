import {
  AbortedError,
  type AppendError,
  type Clock,
  DecorationAppendError,
  isPaxakosError,
  type Random,
  type RoundNum,
  type SessionTicket,
  showText,
} from '@paxakos/core/contracts';
import {
  AppendLine,
  isAppendError,
  type KeptPlace,
  type LineCaller,
  type LinePlace,
  type LongestWait,
  QueueClock,
  QueueWatch,
  randomId,
  type SessionName,
  ticketLimits,
  whenAborted,
  withEffect,
} from '@paxakos/core/plugin-kit';
import { windowWeight } from '../wire/message-weight.ts';

const { idleMsMax, openMax, overloaded, waitingMax, waitMsMax } = ticketLimits;
/** A new append is refused if entries of this size wait, and the oldest of them has waited for `waitMsMax`. */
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
  /** Makes one request, whose time limit is `spentMs` shorter. It rejects with `PAXAKOS_SESSION_EXPIRED` and no effect if it has had none. */
  send(ticket: SessionTicket, spentMs: number): Promise<Result>;
}

interface Call extends LineCaller {
  readonly append: OrderedAppend<unknown>;
  readonly place: LinePlace;
  /** The time of the call, on the `QueueClock`. */
  readonly since: number;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  unwatch: () => void;
  hasExpired: boolean;
  /** The session of a copy that may have taken effect. Only that session can tell. */
  doubt: SessionName | undefined;
}

/**
 * The appends of a client's application, which take effect in the order of their calls (H123). An `AppendLine` decides when each one is
 * sent. This class adds the sessions and the time limits. An append that comes out of turn is sent again, and so is one whose session has
 * expired, under a new session. But a copy that may have taken effect stays with its session, because only that session can tell.
 */
export class OrderedAppends {
  readonly watch: QueueWatch;
  readonly #parts: OrderedAppendsParts;
  readonly #line: AppendLine;
  readonly #waits: QueueClock;
  readonly #calls = new Set<Call>();
  #session: SessionName | undefined;
  #isBeginning = false;
  /** True from the failure of the waiting appends until the next query has succeeded. The line is held meanwhile. */
  #isHalted = false;
  #usedAt = 0;
  /** The last append that has failed in doubt, until a later one has succeeded. Only its session can keep it from taking effect late. */
  #stray = 0;
  /** The time on the `QueueClock` at which an append has last ended for another reason than an outage. */
  #movedAt = 0;
  /** The error of the last append if it found no majority. */
  #outage: AppendError | undefined;

  constructor(parts: OrderedAppendsParts) {
    this.#parts = parts;
    const large = { clock: parts.clock, bytesMax: (): number => (parts.overlapsLarge() ? windowWeight : 0) };
    this.#line = new AppendLine({ appendsMax: openMax, bytesMax: Number.POSITIVE_INFINITY, large });
    this.#waits = new QueueClock(parts.clock, waitMsMax);
    this.watch = new QueueWatch(parts.clock, () => this.#longestWait, parts.warn);
  }

  run<Result>(append: OrderedAppend<Result>): Promise<Result> {
    const { bytes, entryType, kept, signal } = append;
    return new Promise<unknown>((resolve, reject) => {
      if (signal?.aborted) return reject(new AbortedError('none', signal.reason));
      if (kept?.hasEntered !== true && this.#isFull) return reject(overloaded());
      const startedAt = this.#parts.clock.now();
      if (this.#line.size > 0) this.#beginWait();
      else if (startedAt - this.#usedAt > idleMsMax) this.#wake();
      const call: Call = {
        append,
        entryType,
        startedAt,
        place: kept?.placeIn(this.#line, bytes) ?? this.#line.enter(bytes),
        since: this.#waits.now(),
        resolve,
        reject,
        hasExpired: false,
        doubt: undefined,
        onTurn: () => this.#send(call),
        // A request that is under way watches the signal itself.
        unwatch: whenAborted(signal, () => {
          if (call.place.state !== 'waiting') return;
          const awaited = this.#isBeginning ? 'an answer from a member' : 'an earlier append';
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
   * Ends an idle time, in which the cluster may have forgotten the session. A session with a stray stays, but its first append waits for a
   * query too. With the old stamp of its member, that append would be sent twice, and be in doubt if its session has expired.
   */
  #wake(): void {
    if (this.#stray === 0) this.#session = undefined;
    this.#beginSession();
  }

  get #isFull(): boolean {
    const { waiting, waitingBytes } = this.#line;
    if (waitingBytes <= backlogBytesMax) return waiting >= waitingMax;
    const [oldest] = this.#calls;
    return waiting >= waitingMax || this.#waits.now() - (oldest as Call).since >= waitMsMax;
  }

  get #longestWait(): LongestWait | undefined {
    const { first } = this.#line;
    const since = first?.next?.caller?.startedAt;
    if (first === undefined || since === undefined) return undefined;
    const earlier = `an earlier append of type ${showText(String(first.caller?.entryType))} with ${first.bytes} bytes`;
    // Only the wait for a reload keeps a place between two attempts.
    const need = first.state === 'resting' ? 'a reload of the members' : 'an answer from a member';
    return { since, awaited: `${earlier}, which needs ${need}` };
  }

  /** Fails the appends that wait, because they were meant for a cluster that the client has lost. */
  onLoss(error: Error): void {
    this.#session = undefined;
    this.#stray = 0;
    this.#failWaiting(error);
  }

  #ask(call: Call): void {
    if (this.#session === undefined || this.#isHalted) this.#beginSession();
    this.#line.ask(call.place, call);
    if (call.place.state === 'waiting') this.#waits.enter();
  }

  #beginSession(): void {
    if (this.#isBeginning) return;
    this.#isBeginning = true;
    this.#line.hold(true);
    this.#parts.currentRound().then(
      (since) => {
        this.#isBeginning = false;
        this.#session ??= { session: randomId(this.#parts.random), since, keepsOutcome: true };
        this.#isHalted = false;
        this.#movedAt = this.#waits.now();
        this.#line.hold(false);
      },
      (error: unknown) => {
        this.#isBeginning = false;
        this.#failWaiting(error);
      },
    );
  }

  #failWaiting(error: unknown): void {
    this.#line.hold(true);
    this.#isHalted = true;
    for (const call of Array.from(this.#calls)) if (call.place.state === 'waiting') this.#fail(call, error);
  }

  #send(call: Call): void {
    const waitedMs = this.#waits.now() - Math.max(call.since, this.#movedAt);
    const outage = this.#outage;
    if (outage !== undefined && waitedMs >= waitMsMax) return this.#fail(call, withEffect(outage, 'none'));
    const session = call.doubt ?? (this.#session as SessionName);
    // An append that has waited for others gets its full time, unless they have waited in vain.
    call.append.send(this.#line.ticketOf(session, call.place), waitedMs).then(
      (result) => {
        this.#noteResult(undefined);
        if (call.place.number > this.#stray) this.#stray = 0;
        this.#end(call, true);
        call.resolve(result);
      },
      (error: unknown) => this.#onFailure(call, session, error),
    );
  }

  #onFailure(call: Call, session: SessionName, error: unknown): void {
    const { signal } = call.append;
    const isOutOfTurn = isPaxakosError(error, 'PAXAKOS_OUT_OF_TURN');
    const hasExpired = isPaxakosError(error, 'PAXAKOS_SESSION_EXPIRED');
    if (isAppendError(error) && error.effect === 'unknown') call.doubt = session;
    if (hasExpired && this.#session === session) this.#session = undefined;
    if (!isOutOfTurn) this.#noteResult(isPaxakosError(error, 'PAXAKOS_NO_QUORUM') ? error : undefined);
    if (hasExpired && this.#session === undefined && this.#line.size > 1) this.#beginSession();
    // No copy has used the ticket, so one of the next session is safe.
    const mayRenew = hasExpired && call.doubt === undefined && !call.hasExpired;
    call.hasExpired ||= hasExpired;
    if (isPaxakosError(error, 'PAXAKOS_ABORTED') && this.#line.largeBytesBefore(call.place) > 0)
      return this.#fail(call, new AbortedError('none', signal?.reason, undefined, 'an earlier append'));
    if (!isOutOfTurn && !mayRenew) return this.#fail(call, error);
    if (signal?.aborted) return this.#fail(call, new AbortedError('none', signal.reason));
    this.#line.interrupt(call.place, isOutOfTurn);
    this.#ask(call);
  }

  #noteResult(outage: AppendError | undefined): void {
    this.#outage = outage;
    if (outage === undefined) this.#movedAt = this.#waits.now();
  }

  #fail(call: Call, error: unknown): void {
    const isInDoubt = call.doubt !== undefined;
    if (isInDoubt) this.#stray = Math.max(this.#stray, call.place.number);
    this.#end(call, false);
    call.reject(isInDoubt ? inDoubt(error) : error);
  }

  #end(call: Call, hasSucceeded: boolean): void {
    call.unwatch();
    this.#calls.delete(call);
    this.#usedAt = this.#parts.clock.now();
    const { kept } = call.append;
    if (kept === undefined) this.#line.leave(call.place, hasSucceeded);
    else kept.onResult(hasSucceeded);
    if (this.#calls.size > 0) return;
    this.#waits.stop();
    this.watch.stop();
    this.#outage = undefined;
  }
}

/** Returns the error for an append of which an earlier copy may have taken effect, although this copy had none. */
export function inDoubt(error: unknown): AppendError {
  if (!isAppendError(error)) return new DecorationAppendError('unknown', error);
  return error.effect === 'unknown' ? error : withEffect(error, 'unknown');
}
