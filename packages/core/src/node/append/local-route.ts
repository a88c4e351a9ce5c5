import type {
  AppendEffect,
  AppendError,
  AppendLeadership,
  Attempt,
  AttemptListener,
  CancelError,
  Clock,
  RoundNum,
  RoundRange,
  Route,
  RoutedAppend,
  SessionTicket,
} from '../../contracts/index.ts';
import { isPaxakosError, OutOfTurnError, SessionExpiredError } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import { type OutcomeSlot, usesSendQueue, withEffect } from '../../internal/index.ts';
import type { OutcomeWatcher } from '../../internal/outcome-slot.ts';
import { realTime } from '../../plugin-kit/index.ts';
import { NumberMap } from '../../protocol/collections/number-map.ts';
import type { Input } from '../../protocol/index.ts';
import type { AttemptFailure, Settlement } from '../../protocol/terms/effect.ts';
import type { AppendRequest } from '../../protocol/terms/input.ts';
import { outOfTurn, SkippedEntry } from '../apply/session-filter.ts';
import { type OpenSession, OpenTickets } from './open-tickets.ts';

/** The maximum number of attempts that reach the protocol in one turn of the event loop. A burst must not delay votes and heartbeats. */
const attemptsOfTurnMax = 4_096;

/** The applier works in slices of a few milliseconds. While it is busy, new attempts are held back for at most this many slices (see `#flush`). */
const slicesMax = 4;

/** The dependencies of the local route. */
export interface LocalRouteParts {
  readonly clock: Clock;
  feed(input: Input): void;
  /** Describes what an append is waiting for. `isPlaced` is true if its entry has been assigned a round. */
  awaited(isPlaced: boolean): string;
  /** Returns an error if an entry of this type must not be proposed yet. */
  refusalOf(type: string | undefined): AppendError | undefined;
  errorOf(failure: AttemptFailure): AppendError;
  commitOf(round: RoundNum): OutcomeSlot;
  /** Returns true if the applier continues in the next turn of the event loop with entries for which appends are waiting. */
  isApplying(): boolean;
  /** Returns the greatest ticket number of a session that this node has applied. */
  lastApplied(this: void, session: string): number;
}

/**
 * The route to this node's own protocol. The attempts of one turn of the event loop are submitted together, so that they are
 * proposed as one batch.
 */
export class LocalRoute implements Route {
  readonly parts: LocalRouteParts;
  /** The attempts that the protocol has not settled yet. */
  readonly open: NumberMap<LocalAttempt> = new NumberMap();
  readonly tickets: OpenTickets;
  #batch: LocalAttempt[] = [];
  #key = 0;
  #slices = 0;
  #cancelFlush: (() => void) | undefined;
  #refusal: CancelError | undefined;

  constructor(parts: LocalRouteParts) {
    this.parts = parts;
    this.tickets = new OpenTickets(parts.lastApplied);
  }

  get size(): number {
    return this.open.size;
  }

  begin(append: RoutedAppend, listener: AttemptListener): Attempt {
    const refusal = this.#refusal?.('none') ?? this.parts.refusalOf(append.value?.type);
    if (refusal !== undefined) throw refusal;
    const session = append.ticket && this.tickets.begin(append.ticket);
    if (append.ticket !== undefined && session === undefined) throw withoutStack(() => new OutOfTurnError('none'));
    this.#key += 1;
    const attempt = new LocalAttempt(this, this.#key, append, session, listener);
    this.open.set(attempt.key, attempt);
    if (this.#batch.push(attempt) === 1) void Promise.resolve().then(this.#flush);
    return attempt;
  }

  readonly #flush = (): void => {
    // Holds the new attempts back while the applier is busy. The applier completes the appends of one batch over several turns of the event loop. If
    // the callers' next appends were submitted after each turn, the batches would keep shrinking, and each batch needs its own disk sync.
    if (this.#batch.length > 0 && this.#slices < slicesMax && this.parts.isApplying()) {
      this.#slices += 1;
      this.#cancelFlush = this.parts.clock.after(0, this.#flush);
      return;
    }
    this.#slices = 0;
    const requests = this.#batch.splice(0, attemptsOfTurnMax).filter((attempt) => attempt.submit());
    this.#cancelFlush = this.#batch.length === 0 ? undefined : this.parts.clock.after(0, this.#flush);
    if (requests.length > 0) this.parts.feed({ type: 'append', requests });
  };

  settled(key: number, settlement: Settlement): void {
    this.open.get(key)?.settled(settlement);
  }

  /**
   * Cancels each open attempt whose entry type is too new for the code of a member. Call it when the cluster has been founded: until then, the
   * versions of the other founders were not checked, and no entry had a round.
   */
  checkAgain(): void {
    for (const attempt of this.open.values()) {
      const refusal = this.parts.refusalOf(attempt.entryType);
      if (refusal !== undefined) attempt.cancel((effect) => withEffect(refusal, effect));
    }
  }

  /** Ends every attempt and refuses new ones. */
  shut(refusal: (effect: AppendEffect) => AppendError): void {
    this.#refusal = refusal;
    this.#cancelFlush?.();
    this.#batch = [];
    for (const attempt of this.open.values()) attempt.shut(refusal);
  }
}

/**
 * Creates an error without a stack trace. A change of leader fails all open attempts at once, and a stack trace costs several times as much as an
 * append. It would only show a message handler anyway. If the error ends a call, it gets the caller's stack then.
 */
function withoutStack(create: () => AppendError): AppendError {
  const limit: unknown = Reflect.get(Error, 'stackTraceLimit');
  // Unlike an assignment, this does not throw if the intrinsics are frozen.
  Reflect.set(Error, 'stackTraceLimit', 0);
  try {
    return create();
  } finally {
    Reflect.set(Error, 'stackTraceLimit', limit);
  }
}

/**
 * One attempt to append an entry through this node's protocol. Once the entry has been assigned a round, it keeps that round until the protocol knows
 * which entry was committed there.
 */
class LocalAttempt implements Attempt, AppendRequest, OutcomeWatcher {
  readonly key: number;
  readonly entry: Entry;
  readonly rounds: RoundRange | undefined;
  readonly leadership: AppendLeadership;
  readonly sparesLeader: boolean;
  readonly entryType: string | undefined;
  readonly sequence: string | undefined;
  readonly keepsOrder: boolean;
  readonly #route: LocalRoute;
  readonly #listener: AttemptListener;
  readonly #ticket: SessionTicket | undefined;
  readonly #session: OpenSession | undefined;
  /**
   * True if the caller is on this node, and the ticket was issued by the node, not by the application. The option `session` does not show who has
   * issued it, because the node's own ticket passes through an `aroundAppend` wrapper in that option too.
   */
  readonly #isOwn: boolean;
  #phase: 'batched' | 'submitted' | 'applying' | 'ended' = 'batched';
  #round: RoundNum = 0;
  #cancelError: CancelError | undefined;
  #cancelResume: (() => void) | undefined;

  constructor(
    route: LocalRoute,
    key: number,
    append: RoutedAppend,
    session: OpenSession | undefined,
    listener: AttemptListener,
  ) {
    const { options, ticket, value } = append;
    this.#route = route;
    this.key = key;
    this.entry = append.entry;
    this.entryType = value?.type;
    this.rounds = append.rounds;
    this.leadership = append.leadership;
    this.sparesLeader = append.sparesLeader === true;
    this.keepsOrder =
      ticket === undefined
        ? value !== undefined && options !== undefined && usesSendQueue(options)
        : ticket.follows !== undefined;
    this.sequence = ticket?.session ?? (this.keepsOrder ? 'own' : undefined);
    this.#ticket = ticket;
    this.#session = session;
    this.#isOwn = options !== undefined && ticket?.keepsOutcome === false;
    this.#listener = listener;
  }

  /** Marks the attempt as passed to the protocol. Returns false if the attempt has already ended, and must not be passed on. */
  submit(): boolean {
    if (this.#phase !== 'batched') return false;
    this.#phase = 'submitted';
    return true;
  }

  /**
   * Handles the protocol's report that the entry was committed, or that the attempt has failed. After a failure whose effect is unknown, the attempt
   * may stay open, and the protocol then reports again.
   */
  settled(settlement: Settlement): void {
    const { parts } = this.#route;
    this.#cancelResume?.();
    if (this.#cancelError !== undefined) {
      const effect = settlement.type === 'committed' ? 'unknown' : settlement.failure.effect;
      return this.#fail(this.#cancelError(effect, parts.awaited(effect === 'unknown')));
    }
    if (settlement.type === 'committed') return this.#committed(parts.commitOf(settlement.round));
    const error = withoutStack(() => parts.errorOf(settlement.failure));
    // Ends the attempt if waiting cannot help: it has had no effect, or, after `converged`, the node can no longer tell whether
    // the entry was committed.
    if (error.effect === 'none' || error.code === 'PAXAKOS_CONVERGED') return this.#fail(error);
    const delayMs = this.#listener.onStall(error);
    if (delayMs === undefined) {
      this.drop();
      this.#listener.onFailure(error);
    } else if (delayMs !== Number.POSITIVE_INFINITY && this.#cancelError === undefined)
      this.#cancelResume = parts.clock.after(delayMs, () => parts.feed({ type: 'retry', key: this.key }));
  }

  #committed(commit: OutcomeSlot): void {
    if (this.#ticket === undefined) {
      this.#end();
      return this.#listener.onCommit(commit);
    }
    // Waits until the entry is applied. Only then does the node know whether the entry is skipped, because an earlier round holds the same ticket.
    this.#route.open.take(this.key);
    this.#phase = 'applying';
    this.#round = commit.round;
    commit.watch(this);
  }

  onSettled(commit: OutcomeSlot, isFilled: boolean, result: unknown): void {
    const first = result instanceof SkippedEntry ? result.first : commit;
    // If `apply` has thrown on this very entry, the entry was not skipped as a duplicate. So the append succeeds and only
    // `applied()` rejects, as without a ticket.
    const isOfEntry =
      !isFilled && this.#isOwn && isPaxakosError(result) && Reflect.get(result, 'round') === commit.round;
    if (first !== undefined && (isFilled || isOfEntry)) {
      if (this.#end()) this.#listener.onCommit(first);
      return;
    }
    // Deferred, because a failure calls the retry policy, which must not run while a slice of entries is being applied.
    realTime.queueMicrotask(() => {
      if (!isFilled) this.#fail(result);
      else
        this.#fail(result === outOfTurn ? withoutStack(() => new OutOfTurnError('none')) : new SessionExpiredError());
    });
  }

  cancel(errorOf: CancelError): void {
    if (this.#phase === 'batched') this.#fail(errorOf('none'));
    else if (this.#phase === 'applying') this.#fail(errorOf('unknown', `this node to apply round ${this.#round}`));
    else if (this.#phase === 'submitted' && this.#cancelError === undefined) {
      // The attempt fails later, in `settled`. The error must state its effect, and only the protocol knows whether the entry
      // has already been proposed.
      this.#cancelError = errorOf;
      this.#route.parts.feed({ type: 'abandon', key: this.key });
    }
  }

  drop(): void {
    const isSubmitted = this.#phase === 'submitted';
    this.#end();
    if (isSubmitted) this.#route.parts.feed({ type: 'abandon', key: this.key });
  }

  shut(refusal: CancelError): void {
    this.#fail((this.#cancelError ?? refusal)(this.#phase === 'batched' ? 'none' : 'unknown'));
  }

  #fail(error: unknown): void {
    if (this.#end(true)) this.#listener.onFailure(error);
  }

  /** Ends the attempt, and removes it from the route. Returns false if it had already ended. */
  #end(hasFailed = false): boolean {
    if (this.#phase === 'ended') return false;
    this.#phase = 'ended';
    this.#cancelResume?.();
    this.#route.open.take(this.key);
    if (this.#session !== undefined) this.#route.tickets.end(this.#session, this.#ticket as SessionTicket, hasFailed);
    return true;
  }
}
