import type { Random, RoundNum, Session, SessionTicket } from '../contracts/index.ts';
import { InvalidError } from '../contracts/index.ts';
import { randomId } from '../plugin-kit/random-id.ts';

/**
 * A ticket that the caller never acknowledges counts as acknowledged once this many later tickets exist. The nodes forget a used ticket much sooner.
 */
const openMax = 1_048_576;

/** Issues the tickets of a new session. */
export class TicketIssuer implements Session {
  readonly #session: string;
  readonly #since: RoundNum;
  readonly #keepsOutcome: boolean;
  /** The numbers that are not acknowledged yet. */
  readonly #open = new Set<number>();
  #last = 0;
  #settled = 0;

  /** `since` must be a committed round. If it is much older than the end of the log, the session may count as expired from the start. */
  constructor(random: Random, since: RoundNum, keepsOutcome: boolean) {
    this.#session = randomId(random);
    this.#since = since;
    this.#keepsOutcome = keepsOutcome;
  }

  next(): SessionTicket {
    this.#last += 1;
    this.#open.add(this.#last);
    if (this.#last - this.#settled > openMax) this.#close(this.#settled + 1);
    return {
      session: this.#session,
      since: this.#since,
      number: this.#last,
      settled: this.#settled,
      keepsOutcome: this.#keepsOutcome,
    };
  }

  acknowledge(ticket: SessionTicket): void {
    if (ticket?.session !== this.#session) throw new InvalidError('ticket', ticket, 'pass a ticket of this session');
    this.#close(ticket.number);
  }

  #close(number: number): void {
    this.#open.delete(number);
    while (this.#settled < this.#last && !this.#open.has(this.#settled + 1)) this.#settled += 1;
  }
}
