import type { Clock, Session, SessionTicket } from '@paxakos/core/contracts';
import { AbortedError, AppendError, isPaxakosError } from '@paxakos/core/contracts';
import { QueueClock, whenAborted } from '@paxakos/core/plugin-kit';

/** The maximum number of tickets whose appends have no result yet. It is limited because the nodes must store the outcome of each of them. */
const openMax = 1_024;
const stragglersMax = openMax / 4;
/** The limits on waiting appends: how many may wait, and for how many milliseconds. */
const waitingMax = 65_536;
const waitMsMax = 30_000;
/** A session is replaced after this much idle time, in milliseconds, because the nodes may have forgotten it. */
const idleMsMax = 10_000;

/** The limits of a `TicketQueue`. The send queue of a client uses the same ones. */
export const ticketLimits: {
  readonly [Name in 'openMax' | 'waitingMax' | 'waitMsMax' | 'idleMsMax']: number;
} & { overloaded(this: void): AppendError } = { openMax, waitingMax, waitMsMax, idleMsMax, overloaded };

type Append<Result> = (ticket: SessionTicket) => Promise<Result>;

interface OpenSession {
  readonly tickets: Session;
  /** The numbers of the tickets that have no result yet, in ascending order. */
  readonly open: Set<number>;
  last: number;
  usedAt: number;
}

interface Waiting {
  readonly since: number;
  readonly begin: (session: OpenSession) => void;
  readonly refuse: (error: unknown) => void;
}

/** Provides appends with tickets, in order, and begins sessions as needed. If 1,024 tickets are open, the next appends wait. */
export class TicketQueue {
  readonly #clock: Clock;
  readonly #waits: QueueClock;
  readonly #beginSession: () => Promise<Session>;
  readonly #waiting = new Set<Waiting>();
  #session: OpenSession | undefined;
  readonly #isPatient: boolean;
  #isBeginning = false;
  #succeededAt = Number.NEGATIVE_INFINITY;

  /** An append is refused after it has waited for 30 s. With `isPatient`, it is refused only if no other append has succeeded in that time. */
  constructor(clock: Clock, beginSession: () => Promise<Session>, options: { readonly isPatient?: boolean } = {}) {
    this.#isPatient = options.isPatient === true;
    this.#clock = clock;
    this.#waits = new QueueClock(clock, waitMsMax);
    this.#beginSession = beginSession;
  }

  /**
   * Calls the async function `append` with a new ticket, and acknowledges the ticket once `append` has settled. `signal` ends the wait for
   * the ticket. If `append` rejects with `PAXAKOS_SESSION_EXPIRED` and the effect `'none'`, it gets one further ticket, of a new session.
   *
   * @throws `AppendError` (`PAXAKOS_OVERLOADED`) if too many appends wait, and any error from `append` or from beginning a session.
   */
  run<Result>(append: (ticket: SessionTicket) => Promise<Result>, signal?: AbortSignal): Promise<Result> {
    return this.#enqueue(append, signal, true);
  }

  #enqueue<Result>(append: Append<Result>, signal: AbortSignal | undefined, mayRenew: boolean): Promise<Result> {
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(new AbortedError('none', signal.reason));
      if (this.#waiting.size >= waitingMax) return reject(overloaded());
      const leave = (): void => {
        this.#waiting.delete(waiting);
        if (this.#waiting.size === 0) this.#waits.stop();
        unwatch();
      };
      const waiting: Waiting = {
        since: this.#waits.now(),
        begin: (session) => {
          leave();
          resolve(this.#use(session, append, mayRenew ? () => this.#enqueue(append, signal, false) : undefined));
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

  async #use<Result>(
    session: OpenSession,
    append: Append<Result>,
    renew: (() => Promise<Result>) | undefined,
  ): Promise<Result> {
    const ticket = session.tickets.next();
    session.last = ticket.number;
    session.open.add(ticket.number);
    try {
      const result = await append(ticket);
      if (this.#isPatient) this.#succeededAt = this.#waits.now();
      return result;
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_SESSION_EXPIRED')) throw error;
      if (this.#session === session) this.#session = undefined;
      if (renew === undefined || error.effect !== 'none') throw error;
    } finally {
      session.tickets.acknowledge(ticket);
      session.open.delete(ticket.number);
      session.usedAt = this.#clock.now();
      this.#admit();
    }
    return await renew();
  }

  #admit(): void {
    for (const next of this.#waiting) {
      const now = this.#clock.now();
      const session = this.#session;
      if (session === undefined || (session.open.size === 0 && now - session.usedAt > idleMsMax)) return this.#renew();
      // The limit `openMax` applies to the distance from the oldest open ticket, not to the number of open tickets. The nodes forget outcomes in the
      // order of the ticket numbers, so they keep all outcomes after that ticket.
      const [first = session.last + 1] = session.open;
      // A few slow appends must not hold up all later ones. So if only a few are open, they keep this session, and later appends get a new session.
      if (session.last + 1 - first >= openMax) return session.open.size <= stragglersMax ? this.#renew() : undefined;
      if (this.#waits.now() - Math.max(next.since, this.#succeededAt) >= waitMsMax) next.refuse(overloaded());
      else next.begin(session);
    }
  }

  #renew(): void {
    if (this.#isBeginning) return;
    this.#isBeginning = true;
    this.#beginSession().then(
      (tickets) => {
        this.#isBeginning = false;
        this.#session = { tickets, open: new Set(), last: 0, usedAt: this.#clock.now() };
        this.#admit();
      },
      (error: unknown) => {
        this.#isBeginning = false;
        for (const waiting of this.#waiting) waiting.refuse(error);
      },
    );
  }
}

function overloaded(): AppendError {
  const text =
    'too many changes are waiting for earlier ones: make fewer changes at once, and check that a majority is running';
  return new AppendError('PAXAKOS_OVERLOADED', 'none', text);
}
