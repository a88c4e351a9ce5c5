import type { LeaseSession } from '../table/lease-entry.ts';

/**
 * The tolerance for a late check of the lease table, in milliseconds. A check is too late if the time since the previous check exceeds twice the
 * planned time plus this tolerance.
 */
const lateMs = 50;

/** After an outage, a holder gets up to this many milliseconds to renew its session before that session is cleared. */
const renewalMsMax = 1_000;
/**
 * The read that confirms a majority should begin only in this last share of a session's duration. A live holder renews earlier, so its session causes
 * no such read. For a short session, this limit also shortens the time for a renewal.
 */
const lastShare = 0.4;

interface WatchedSession {
  readonly session: LeaseSession;
  endsAt: number;
  /**
   * Exists while the session waits for a majority. The session ends no sooner than this long after the majority has answered. The clearer adds its
   * `marginMs` to the end, so this time is the time for a renewal minus that margin, and may be negative.
   */
  graceMs?: number | undefined;
  /** True once the session has begun to wait for a majority. It waits only once for each renewal. */
  hasAsked?: boolean;
}

/**
 * Measures how long ago each lease session was last renewed. A step is the time between two checks. If a step takes longer than
 * planned, only the planned time counts, because the node may have been paused, and may have missed renewals. So a session may be
 * cleared late, but never early.
 *
 * No holder can renew during an outage. So a session is overdue only if a majority has answered, and its holder has had time for a renewal since.
 * At each check, call `step`, `watch`, `needsMajority` and `takeOverdue`. If `needsMajority` returns true, start a linearizable read, and call
 * `onMajority` when it succeeds. In a working cluster, that read begins early enough to delay no clearing.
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
   * Holds back the sessions that will soon be overdue, until `onMajority` is called. Returns true if any session waits for that call. `answerMs` is
   * the time in which a working cluster answers.
   */
  needsMajority(marginMs: number, checkMs: number, answerMs: number): boolean {
    // The read may begin one check late, and its answer may count one check late.
    const slackMs = 2 * checkMs;
    let isNeeded = false;
    for (const watched of this.#sessions.values()) {
      const availableMs = watched.session.durationMs * lastShare + marginMs - slackMs;
      const renewalMs = Math.max(0, Math.min(renewalMsMax, availableMs));
      const graceMs = renewalMs - marginMs;
      const askAt = watched.endsAt - graceMs - answerMs - slackMs;
      if (!watched.hasAsked && this.#watchedMs >= askAt) Object.assign(watched, { graceMs, hasAsked: true });
      isNeeded ||= watched.graceMs !== undefined;
    }
    return isNeeded;
  }

  onMajority(): void {
    for (const watched of this.#sessions.values()) {
      if (watched.graceMs !== undefined) watched.endsAt = Math.max(watched.endsAt, this.#watchedMs + watched.graceMs);
      watched.graceMs = undefined;
    }
  }

  /**
   * Returns up to `countMax` sessions that ended at least `behindMs` ago. The caller clears them, so none of them is returned again for
   * `holdOffMs`.
   */
  takeOverdue(behindMs: number, holdOffMs: number, countMax: number): LeaseSession[] {
    const endedBy = this.#watchedMs - behindMs;
    const overdue = [...this.#sessions.values()]
      .filter(({ endsAt, graceMs }) => endsAt <= endedBy && graceMs === undefined)
      .slice(0, countMax);
    for (const watched of overdue) watched.endsAt = endedBy + holdOffMs;
    return overdue.map(({ session }) => session);
  }
}
