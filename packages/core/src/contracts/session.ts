import { type AppendEffect, AppendError } from './errors.ts';
import type { RoundNum } from './numbers.ts';

/**
 * Identifies one append of a session. All appends with the same ticket count as one: only the first entry in the log takes effect. A ticket
 * is plain data, so you can send it to another process.
 */
export interface SessionTicket {
  /** The id of the session: 32 hexadecimal digits. */
  readonly session: string;
  /** A round that was committed before the session began. With it, the nodes can distinguish a new session from an expired one. */
  readonly since: RoundNum;
  /** The number of the append within the session, from 1. */
  readonly number: number;
  /** All appends of the session up to this number are acknowledged, so the nodes may forget them. */
  readonly settled: number;
  /** True if the nodes keep the outcome, so that a repeated append returns it again. */
  readonly keepsOutcome: boolean;
  /**
   * If set, the entry takes effect only after the append with the number `number - follows`, and only if no later append of its session has taken
   * effect. `node.append` sets this field in the tickets that it creates itself, so that entries take effect in the order of the calls.
   */
  readonly follows?: number;
}

/** Issues the tickets for appends that take effect at most once (Ongaro, Consensus: Bridging Theory and Practice, section 6.3). */
export interface Session {
  /** Returns the ticket for a new append. Pass it as the `session` option, and pass the same ticket for each retry. */
  next(): SessionTicket;
  /**
   * Declares that you will not use this ticket again, so that the nodes can forget its outcome. Tickets may be acknowledged in any order.
   */
  acknowledge(ticket: SessionTicket): void;
}

/**
 * The nodes no longer remember this ticket or its session, so this append had no effect. An earlier append with the same ticket may have
 * taken effect. Code: `PAXAKOS_SESSION_EXPIRED`; effect: unknown.
 */
export class SessionExpiredError extends AppendError {
  constructor() {
    const remedy = 'read the state to find out whether an earlier attempt took effect, and continue with a new session';
    super('PAXAKOS_SESSION_EXPIRED', 'unknown', `the session has expired, or has forgotten this ticket: ${remedy}`);
  }
}

/**
 * The members have skipped an entry, because an earlier append of its session, which the ticket names in `follows`, had not taken effect yet.
 * `append` then sends the entry again, so only routes and callers that pass their own tickets see this error. Code: `PAXAKOS_OUT_OF_TURN`.
 */
export class OutOfTurnError extends AppendError {
  constructor(effect: AppendEffect) {
    super('PAXAKOS_OUT_OF_TURN', effect, 'the entry has come before an earlier append of its session: append it again');
  }
}
