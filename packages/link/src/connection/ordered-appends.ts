import {
  AbortedError,
  type AppendError,
  type Clock,
  DecorationAppendError,
  isPaxakosError,
  type Random,
  type RoundNum,
  type SessionTicket,
} from '@paxakos/core/contracts';
import {
  AppendLine,
  isAppendError,
  type KeptPlace,
  type LineCaller,
  type LinePlace,
  QueueClock,
  randomId,
  type SessionName,
  ticketLimits,
  whenAborted,
  withEffect,
} from '@paxakos/core/plugin-kit';

const { idleMsMax, openMax, overloaded, waitingMax, waitMsMax } = ticketLimits;

/** One append, from its call to its result. */
export interface OrderedAppend<Result> {
  readonly bytes: number;
  readonly signal: AbortSignal | undefined;
  readonly kept: KeptPlace | undefined;
  /** Makes one request, whose time limit is `spentMs` shorter. It rejects with `PAXAKOS_SESSION_EXPIRED` and no effect if it has had none. */
  send(ticket: SessionTicket, spentMs: number): Promise<Result>;
}

interface Call extends LineCaller {
  readonly append: OrderedAppend<unknown>;
  readonly place: LinePlace;
  readonly since: number;
  readonly resolve: (result: unknown) => void;
  readonly reject: (error: unknown) => void;
  unwatch: () => void;
  hasBegun: boolean;
  hasExpired: boolean;
  /** The session of a copy that may have taken effect. Only that session can tell. */
  doubt: SessionName | undefined;
}

/** The appends of a client's application. They take effect in the order of their calls (H123). */
export class OrderedAppends {
  readonly #clock: Clock;
  readonly #random: Random;
  readonly #currentRound: () => Promise<RoundNum>;
  readonly #line = new AppendLine({ appendsMax: openMax, bytesMax: Number.POSITIVE_INFINITY });
  readonly #waits: QueueClock;
  readonly #calls = new Set<Call>();
  #session: SessionName | undefined;
  #isBeginning = false;
  #usedAt = 0;
  /** The last append that has failed in doubt, until a later one has succeeded. Only its session can keep it from taking effect late. */
  #stray = 0;
  /** The error of the last append if it found no majority. */
  #outage: AppendError | undefined;

  constructor(clock: Clock, random: Random, currentRound: () => Promise<RoundNum>) {
    this.#clock = clock;
    this.#random = random;
    this.#currentRound = currentRound;
    this.#waits = new QueueClock(clock, waitMsMax);
  }

  run<Result>(append: OrderedAppend<Result>): Promise<Result> {
    const { bytes, kept, signal } = append;
    return new Promise<unknown>((resolve, reject) => {
      if (signal?.aborted) return reject(new AbortedError('none', signal.reason));
      if (this.#line.waiting >= waitingMax && kept?.hasEntered !== true) return reject(overloaded());
      const isIdle = this.#line.size === 0 && this.#stray === 0 && this.#clock.now() - this.#usedAt > idleMsMax;
      if (isIdle) this.#session = undefined;
      const call: Call = {
        append,
        place: kept?.placeIn(this.#line, bytes) ?? this.#line.enter(bytes),
        since: this.#waits.now(),
        resolve,
        reject,
        hasBegun: false,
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

  /** Fails the appends that wait, because they were meant for a cluster that the client has lost. */
  onLoss(error: Error): void {
    this.#session = undefined;
    this.#stray = 0;
    this.#failWaiting(error);
  }

  #ask(call: Call): void {
    if (this.#session === undefined) this.#beginSession();
    this.#line.ask(call.place, call);
    if (call.place.state === 'waiting') this.#waits.enter();
  }

  #beginSession(): void {
    if (this.#isBeginning) return;
    this.#isBeginning = true;
    this.#line.hold(true);
    this.#currentRound().then(
      (since) => {
        this.#isBeginning = false;
        this.#session = { session: randomId(this.#random), since, keepsOutcome: true };
        this.#line.hold(false);
      },
      (error: unknown) => {
        this.#isBeginning = false;
        this.#failWaiting(error);
      },
    );
  }

  /** The line stays held until the next session has begun. */
  #failWaiting(error: unknown): void {
    this.#line.hold(true);
    for (const call of Array.from(this.#calls)) if (call.place.state === 'waiting') this.#fail(call, error);
  }

  #send(call: Call): void {
    const waitedMs = this.#waits.now() - call.since;
    const outage = this.#outage;
    if (waitedMs >= waitMsMax && (outage !== undefined || !call.hasBegun))
      return this.#fail(call, outage === undefined ? overloaded() : withEffect(outage, 'none'));
    const session = call.doubt ?? (this.#session as SessionName);
    call.hasBegun = true;
    // An append that has waited for others gets its full time, unless they have waited in vain.
    call.append.send(this.#line.ticketOf(session, call.place), outage === undefined ? 0 : waitedMs).then(
      (result) => {
        this.#outage = undefined;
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
    this.#outage = isPaxakosError(error, 'PAXAKOS_NO_QUORUM') ? error : undefined;
    if (hasExpired && this.#session === undefined && this.#line.size > 1) this.#beginSession();
    // No copy has used the ticket, so one of the next session is safe.
    const mayRenew = hasExpired && call.doubt === undefined && !call.hasExpired;
    call.hasExpired ||= hasExpired;
    if (!isOutOfTurn && !mayRenew) return this.#fail(call, error);
    if (signal?.aborted) return this.#fail(call, new AbortedError('none', signal.reason));
    this.#line.interrupt(call.place, isOutOfTurn);
    this.#ask(call);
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
    this.#usedAt = this.#clock.now();
    const { kept } = call.append;
    if (kept === undefined) this.#line.leave(call.place, hasSucceeded);
    else kept.onResult(hasSucceeded);
    if (this.#calls.size > 0) return;
    this.#waits.stop();
    this.#outage = undefined;
  }
}

/** Returns the error for an append of which an earlier copy may have taken effect, although this copy had none. */
export function inDoubt(error: unknown): AppendError {
  if (!isAppendError(error)) return new DecorationAppendError('unknown', error);
  return error.effect === 'unknown' ? error : withEffect(error, 'unknown');
}
