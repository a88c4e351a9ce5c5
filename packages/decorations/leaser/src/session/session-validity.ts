import type { Clock } from '@paxakos/core/contracts';
import { Estimate, fakeTime } from '@paxakos/core/internal';

/**
 * A moment on the node's clock and on the wall clock, which keeps running while the machine is suspended. Without a wall clock, both values
 * are equal.
 */
export interface Moment {
  readonly own: number;
  readonly wall: number;
}

const distantPast: Moment = { own: Number.NEGATIVE_INFINITY, wall: Number.NEGATIVE_INFINITY };
/** The number of sent renewals to remember. Earlier renewals are too old to extend the session. */
const sentMax = 10;

/**
 * The time until which the leases of a session are valid.
 *
 * Each applied renewal is valid for the duration of the session. The holder counts this time from just before it sent the renewal, and
 * subtracts the possible clock drift. Each node counts it from the moment when it applies the renewal, and adds the possible drift. So no
 * node clears the session too early.
 */
export class SessionValidity {
  readonly #clock: Clock;
  readonly #validMs: number;
  readonly #sent = new Map<string, Moment>();
  readonly #renewal = new Estimate();
  #until = distantPast;
  #unansweredSince: number | undefined;

  /** `validMs` is the session's duration minus the possible clock drift. */
  constructor(clock: Clock, validMs: number) {
    this.#clock = clock;
    this.#validMs = validMs;
  }

  /** The end of the session, in milliseconds on the node's clock. */
  get expiresAt(): number {
    return this.#until.own;
  }

  /** The remaining time in milliseconds, by whichever clock ends the session first. The value is negative once the session has ended. */
  get leftMs(): number {
    const { own, wall } = this.#now();
    return Math.min(this.#until.own - own, this.#until.wall - wall);
  }

  /**
   * The time for which renewals have been unanswered, in milliseconds. It counts from the first renewal that was sent since one was last applied, and
   * is 0 if none was sent.
   */
  get unansweredMs(): number {
    return this.#unansweredSince === undefined ? 0 : this.#clock.now() - this.#unansweredSince;
  }

  /** The time that a renewal takes, in milliseconds. */
  get renewalMs(): number {
    return this.#renewal.typicalMs(this.#clock.now());
  }

  #now(): Moment {
    const own = this.#clock.now();
    const wall = this.#clock.wallNow?.();
    // A test's fake clock can make the wall clock jump. Subtract these jumps: the machine was not suspended, and no member counts them towards the
    // session's expiry.
    return { own, wall: wall === undefined ? own : wall - fakeTime.leapedMs() };
  }

  /** Called just before a renewal is sent. `id` is the id of its entry. */
  sending(id: string): void {
    const now = this.#now();
    this.#sent.set(id, now);
    this.#unansweredSince ??= now.own;
    for (const old of this.#sent.keys()) if (this.#sent.size > sentMax) this.#sent.delete(old);
  }

  /** Called when an entry was applied. Returns false if it is not a renewal that was sent recently. */
  applied(id: string): boolean {
    const sentAt = this.#sent.get(id);
    if (sentAt === undefined) return false;
    this.#sent.delete(id);
    const now = this.#clock.now();
    this.#renewal.note(now - sentAt.own, now);
    this.#unansweredSince = undefined;
    this.#until = {
      own: Math.max(this.#until.own, sentAt.own + this.#validMs),
      wall: Math.max(this.#until.wall, sentAt.wall + this.#validMs),
    };
    return true;
  }

  /**
   * Ignores all renewals up to now, because the node has lost its state. The next state may be older, and may still list a claim as a
   * holder even though that claim has since been cleared.
   */
  forget(): void {
    this.#sent.clear();
    this.#until = distantPast;
  }
}
