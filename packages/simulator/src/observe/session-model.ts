import type { RoundNum, SessionTicket } from '@paxakos/core/contracts';

/** The limits that `node.session` documents. They are repeated here, so that the model shares no code with the nodes. */
export const sessionLimits = { sessions: 4_096, ticketsOfSession: 16_384, tickets: 131_072 } as const;

/** The reason why an entry with a ticket has no effect. */
export type SkipReason =
  'a repeated ticket' | 'an acknowledged ticket' | 'a forgotten ticket' | 'an expired session' | 'a ticket out of turn';

interface ModelSession {
  readonly since: RoundNum;
  /** The ticket numbers that the session still remembers, in log order. */
  readonly numbers: number[];
  /** Every ticket number whose entry has taken effect. */
  readonly used: Set<number>;
  /** The greatest number in `used`. */
  last: number;
  acknowledged: number;
  /** The greatest ticket number that the session has removed from `numbers`. */
  forgotten: number;
}

/** A simple model of sessions. It decides from the log alone which entries with tickets take effect. */
export class SessionModel {
  /** The sessions, the least recently used one first. */
  readonly #sessions = new Map<string, ModelSession>();
  /**
   * The greatest `since` of any expired session. `since` is a round that was committed before the session began. An unknown session whose `since` is
   * not greater counts as expired too.
   */
  #expiredSince = -1;
  #tickets = 0;

  /** Handles the ticket of the entry in this round. Returns `undefined` if the entry takes effect. */
  take({ session: id, since, number, settled, follows }: SessionTicket, round: RoundNum): SkipReason | undefined {
    const known = this.#sessions.get(id);
    if (known === undefined && (since <= this.#expiredSince || since >= round)) return 'an expired session';
    const session = known ?? { since, numbers: [], used: new Set(), last: 0, acknowledged: 0, forgotten: 0 };
    if (session.since !== since) return 'an expired session';
    if (number <= session.acknowledged) return 'an acknowledged ticket';
    if (number <= session.forgotten) return 'a forgotten ticket';
    if (session.used.has(number)) return 'a repeated ticket';
    if (follows !== undefined && (session.last < number - follows || session.last > number))
      return 'a ticket out of turn';
    session.last = Math.max(session.last, number);
    this.#sessions.delete(id);
    this.#sessions.set(id, session);
    this.#remember(session, number, settled);
    this.#expire();
    return undefined;
  }

  #remember(session: ModelSession, number: number, settled: number): void {
    const { numbers, used } = session;
    numbers.push(number);
    used.add(number);
    this.#tickets += 1;
    const isFull = (): boolean => numbers.length > sessionLimits.ticketsOfSession;
    if (!isFull() && settled <= Math.max(session.acknowledged, session.forgotten)) return;
    session.acknowledged = Math.max(session.acknowledged, settled);
    const isOver = (first = Number.POSITIVE_INFINITY): boolean =>
      first <= Math.max(session.acknowledged, session.forgotten);
    while (isFull() || isOver(numbers[0])) {
      session.forgotten = Math.max(session.forgotten, numbers.shift() as number);
      this.#tickets -= 1;
    }
  }

  #expire(): void {
    for (const [id, { numbers, since }] of this.#sessions) {
      if (this.#sessions.size <= sessionLimits.sessions && this.#tickets <= sessionLimits.tickets) return;
      this.#sessions.delete(id);
      this.#tickets -= numbers.length;
      this.#expiredSince = Math.max(this.#expiredSince, since);
    }
  }
}
