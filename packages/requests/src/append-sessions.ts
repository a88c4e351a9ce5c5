import { type Clock, isPaxakosError } from '@paxakos/core/contracts';
import { isAppendError } from '@paxakos/core/plugin-kit';

/** A session is replaced after this much idle time, in milliseconds, because the nodes may have forgotten it. */
const idleMsMax = 10_000;

/** What the failed attempts of one append have left behind. */
export interface AppendHistory<Session> {
  /** The session of an attempt that may have taken effect. All further attempts must use it, because only that session detects the duplicate. */
  sessionInDoubt: Session | undefined;
  hasExpired: boolean;
}

/** The dependencies of `AppendSessions`. */
export interface AppendSessionsParts<Session> {
  readonly clock: Clock;
  /** Asks the cluster for the round at which a session can begin, and creates that session. */
  create(): Promise<Session>;
  onBegun(): void;
  onBeginFailed(error: unknown): void;
}

/**
 * Owns the sessions of one queue of appends: it begins them, notices that they are idle or have expired, and decides whether an append may
 * move to a new one. The queue decides only when each append is sent.
 *
 * Call `begin` if `current` is undefined, and wait for `onBegun`. Call `onFailure` for each failed attempt, and `noteUse` when an append ends.
 *
 * Invariant: once an attempt may have taken effect, its append never changes its session (H51).
 */
export class AppendSessions<Session> {
  readonly #parts: AppendSessionsParts<Session>;
  #current: Session | undefined;
  #isBeginning = false;
  #usedAt = 0;

  constructor(parts: AppendSessionsParts<Session>) {
    this.#parts = parts;
  }

  /** The session for new appends. */
  get current(): Session | undefined {
    return this.#current;
  }

  get isBeginning(): boolean {
    return this.#isBeginning;
  }

  /** True if no append has ended for so long that the cluster may have forgotten the session. */
  get isIdle(): boolean {
    return this.#parts.clock.now() - this.#usedAt > idleMsMax;
  }

  /** Asks the cluster for a session, unless that is in progress. A current session is kept, so call `retire` first to replace it. */
  begin(): void {
    if (this.#isBeginning) return;
    this.#isBeginning = true;
    this.#parts.create().then(
      (session) => {
        this.#isBeginning = false;
        this.#current ??= session;
        this.noteUse();
        this.#parts.onBegun();
      },
      (error: unknown) => {
        this.#isBeginning = false;
        this.#parts.onBeginFailed(error);
      },
    );
  }

  /** Gives the current session no further appends. Its open appends keep it. */
  retire(): void {
    this.#current = undefined;
  }

  noteUse(): void {
    this.#usedAt = this.#parts.clock.now();
  }

  /**
   * Notes that an attempt in `session` has failed. Returns true if the append should be sent again in a new session. That happens once, if its
   * session has expired and no attempt can have used the old ticket. `error` must come from `errorAfter`.
   */
  onFailure(append: AppendHistory<Session>, session: Session, error: unknown): boolean {
    if (isAppendError(error) && error.effect === 'unknown') append.sessionInDoubt = session;
    if (!isPaxakosError(error, 'PAXAKOS_SESSION_EXPIRED')) return false;
    if (this.#current === session) this.retire();
    const mayRenew = append.sessionInDoubt === undefined && !append.hasExpired;
    append.hasExpired = true;
    return mayRenew;
  }
}
