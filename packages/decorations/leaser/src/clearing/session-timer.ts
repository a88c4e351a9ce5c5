import type { LeaseSession } from '../table/lease-entry.ts';

/**
 * The tolerance for a late check of the lease table, in milliseconds. A check is too late if the time since the previous check exceeds twice the
 * planned time plus this tolerance.
 */
const lateMs = 50;

interface WatchedSession {
  readonly session: LeaseSession;
  endsAt: number;
}

/**
 * Measures how long ago each lease session was last renewed. A step is the time between two checks. If a step takes longer than
 * planned, only the planned time counts, because the node may have been paused, and may have missed renewals. So a session may be
 * cleared late, but never early.
 */
export class SessionTimer {
  readonly #driftMax: number;
  #sessions = new Map<string, WatchedSession>();
  /** The time that this node has spent watching the sessions, in milliseconds. */
  #watchedMs = 0;
  #lookedAt: number | undefined;

  constructor(driftMax: number) {
    this.#driftMax = driftMax;
  }

  /** Forgets all sessions, so that their timers restart. */
  reset(): void {
    this.#sessions.clear();
  }

  /**
   * Records the time since the previous check, which should have been `plannedMs`. Returns false if this check is too late. In that case, no session
   * may be cleared now.
   */
  step(now: number, plannedMs: number): boolean {
    const tookMs = this.#lookedAt === undefined ? 0 : now - this.#lookedAt;
    this.#lookedAt = now;
    this.#watchedMs += Math.min(tookMs, plannedMs);
    return tookMs <= 2 * plannedMs + lateMs;
  }

  /** Tracks the current sessions. Restarts the timer of any session that is new or has been renewed since the last call. */
  watch(sessions: Iterable<LeaseSession>): void {
    const before = this.#sessions;
    this.#sessions = new Map();
    for (const session of sessions) {
      const known = before.get(session.session);
      const isKnown = known?.session.renewal === session.renewal;
      const endsAt = this.#watchedMs + session.durationMs * (1 + this.#driftMax);
      this.#sessions.set(session.session, isKnown ? known : { session, endsAt });
    }
  }

  /**
   * Returns up to `countMax` sessions that ended at least `behindMs` ago. The caller clears them, so none of them is returned again for
   * `holdOffMs`.
   */
  takeOverdue(behindMs: number, holdOffMs: number, countMax: number): LeaseSession[] {
    const endedBy = this.#watchedMs - behindMs;
    const overdue = [...this.#sessions.values()].filter(({ endsAt }) => endsAt <= endedBy).slice(0, countMax);
    for (const watched of overdue) watched.endsAt = endedBy + holdOffMs;
    return overdue.map(({ session }) => session);
  }
}
