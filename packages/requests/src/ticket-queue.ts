import type { Clock, Session, SessionTicket } from '@paxakos/core/contracts';
import { AbortedError, AppendError } from '@paxakos/core/contracts';
import { QueueClock, whenAborted } from '@paxakos/core/plugin-kit';
import { type AppendHistory, AppendSessions } from './append-sessions.ts';

/** The maximum number of tickets whose appends have no result yet. It is limited because the nodes must store the outcome of each of them. */
const openMax = 1_024;
const stragglersMax = openMax / 4;
/** The limits on waiting appends: how many may wait, and for how many milliseconds. */
const waitingMax = 65_536;
const waitMsMax = 30_000;

/** The limits of a `TicketQueue`. The send queue of a client and the writer of maps use the same ones. */
export const ticketLimits: {
  readonly [Name in 'openMax' | 'waitingMax' | 'waitMsMax']: number;
} & { overloaded(this: void): AppendError } = { openMax, waitingMax, waitMsMax, overloaded };

interface Call<Result> extends AppendHistory<OpenSession> {
  readonly append: (ticket: SessionTicket) => Promise<Result>;
  readonly signal: AbortSignal | undefined;
}

interface OpenSession {
  readonly tickets: Session;
  /** The numbers of the tickets that have no result yet, in ascending order. */
  readonly open: Set<number>;
  last: number;
}

interface Waiting {
  readonly since: number;
  readonly begin: (session: OpenSession) => void;
  readonly refuse: (error: unknown) => void;
}

/** Provides appends with tickets, in order. If 1,024 tickets are open, the next appends wait. */
export class TicketQueue {
  readonly #waits: QueueClock;
  readonly #sessions: AppendSessions<OpenSession>;
  readonly #waiting = new Set<Waiting>();
  readonly #isPatient: boolean;
  #succeededAt = Number.NEGATIVE_INFINITY;

  /** An append is refused after it has waited for 30 s. With `isPatient`, it is refused only if no other append has succeeded in that time. */
  constructor(clock: Clock, beginSession: () => Promise<Session>, options: { readonly isPatient?: boolean } = {}) {
    this.#isPatient = options.isPatient === true;
    this.#waits = new QueueClock(clock, waitMsMax);
    this.#sessions = new AppendSessions({
      clock,
      create: async () => ({ tickets: await beginSession(), open: new Set(), last: 0 }),
      onBegun: () => this.#admit(),
      onBeginFailed: (error) => {
        for (const waiting of this.#waiting) waiting.refuse(error);
      },
    });
  }

  /**
   * Calls the async function `append` with a new ticket, and acknowledges the ticket once `append` has settled. `signal` ends the wait for
   * the ticket. If `append` rejects with `PAXAKOS_SESSION_EXPIRED` and the effect `'none'`, it gets one further ticket, of a new session.
   *
   * @throws `AppendError` (`PAXAKOS_OVERLOADED`) if too many appends wait, and any error from `append` or from beginning a session.
   */
  run<Result>(append: (ticket: SessionTicket) => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    return this.#enter({ append, signal, sessionInDoubt: undefined, hasExpired: false });
  }

  #enter<Result>(call: Call<Result>): Promise<Result> {
    const { signal } = call;
    if (signal?.aborted) return Promise.reject(new AbortedError('none', signal.reason));
    if (this.#waiting.size >= waitingMax) return Promise.reject(overloaded());
    const session = this.#waiting.size === 0 ? this.#sessionWithCapacity() : undefined;
    return session === undefined ? this.#wait(call) : this.#use(session, call);
  }

  #wait<Result>(call: Call<Result>): Promise<Result> {
    const { signal } = call;
    return new Promise((resolve, reject) => {
      const leave = (): void => {
        this.#waiting.delete(waiting);
        if (this.#waiting.size === 0) this.#waits.stop();
        unwatch();
      };
      const waiting: Waiting = {
        since: this.#waits.now(),
        begin: (session) => {
          leave();
          resolve(this.#use(session, call));
        },
        refuse: (error) => {
          leave();
          reject(error);
        },
      };
      const unwatch = whenAborted(signal, () => waiting.refuse(new AbortedError('none', signal?.reason)));
      this.#waiting.add(waiting);
      this.#admit();
      if (this.#waiting.has(waiting)) this.#waits.enter();
    });
  }

  async #use<Result>(session: OpenSession, call: Call<Result>): Promise<Result> {
    const ticket = session.tickets.next();
    session.last = ticket.number;
    session.open.add(ticket.number);
    try {
      const result = await call.append(ticket);
      if (this.#isPatient) this.#succeededAt = this.#waits.now();
      return result;
    } catch (error) {
      if (!this.#sessions.onFailure(call, session, error)) throw error;
    } finally {
      session.tickets.acknowledge(ticket);
      session.open.delete(ticket.number);
      if (session === this.#sessions.current) this.#sessions.noteUse();
      this.#admit();
    }
    return await this.#enter(call);
  }

  #admit(): void {
    for (const next of this.#waiting) {
      const session = this.#sessionWithCapacity();
      if (session === undefined) return;
      if (this.#waits.now() - Math.max(next.since, this.#succeededAt) >= waitMsMax) next.refuse(overloaded());
      else next.begin(session);
    }
  }

  /** Returns the session of the next ticket. If there is none, `#admit` runs again when a ticket ends, or when a new session has begun. */
  #sessionWithCapacity(): OpenSession | undefined {
    const sessions = this.#sessions;
    const session = sessions.current;
    if (session !== undefined && (session.open.size > 0 || !sessions.isIdle)) {
      // The limit `openMax` applies to the distance from the oldest open ticket, not to the number of open tickets. The nodes forget outcomes in the
      // order of the ticket numbers, so they keep all outcomes after that ticket.
      const [first = session.last + 1] = session.open;
      if (session.last + 1 - first < openMax) return session;
      // A few slow appends must not hold up all later ones. So if only a few are open, they keep this session, and later appends get a new session.
      if (session.open.size > stragglersMax) return undefined;
    }
    sessions.retire();
    sessions.begin();
    return undefined;
  }
}

function overloaded(): AppendError {
  const text =
    'too many changes are waiting for earlier ones: make fewer changes at once, and check that a majority is running';
  return new AppendError('PAXAKOS_OVERLOADED', 'none', text);
}
