import type { SessionTicket } from '../../contracts/index.ts';

/** The attempts of one session that this node has begun, and whose results are not known yet. */
export interface OpenSession {
  readonly id: string;
  /** The greatest ticket number of an attempt that has begun on this node. If an attempt fails, the value drops below the number of its ticket. */
  last: number;
  attempts: number;
}

/**
 * Detects entries whose predecessor (the earlier append that their ticket names) has not reached this node, for example because a schema has refused
 * it. The state would skip such an entry, so it is not proposed. This is only an optimisation: the session table guarantees the order, and a wrong
 * result here costs one resend.
 */
export class OpenTickets {
  readonly #sessions = new Map<string, OpenSession>();
  readonly #lastApplied: (session: string) => number;

  constructor(lastApplied: (session: string) => number) {
    this.#lastApplied = lastApplied;
  }

  /** Records the start of an attempt. Returns `undefined` and records nothing if the entry's predecessor is missing. */
  begin({ session, number, follows }: SessionTicket): OpenSession | undefined {
    let open = this.#sessions.get(session);
    const predecessor = follows === undefined ? 0 : number - follows;
    if (predecessor > (open?.last ?? 0) && predecessor > this.#lastApplied(session)) return undefined;
    if (open === undefined) {
      open = { id: session, last: number, attempts: 0 };
      this.#sessions.set(session, open);
    }
    open.last = Math.max(open.last, number);
    open.attempts += 1;
    return open;
  }

  end(open: OpenSession, { number }: SessionTicket, hasFailed: boolean): void {
    if (hasFailed) open.last = Math.min(open.last, number - 1);
    open.attempts -= 1;
    if (open.attempts === 0) this.#sessions.delete(open.id);
  }
}
