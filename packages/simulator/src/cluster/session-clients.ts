import { backoff, never } from '@paxakos/core';
import type { AnyLogEntry, Session, SessionTicket } from '@paxakos/core/contracts';
import { TicketIssuer } from '@paxakos/core/internal';
import type { Life } from '../engine/life.ts';
import type { SeededRandom } from '../engine/seeded-random.ts';
import { sessionLimits } from '../observe/session-model.ts';
import type { World } from './world.ts';

/** An entry, and the ticket under which it is appended. */
interface TicketedEntry {
  readonly entry: AnyLogEntry;
  readonly ticket: SessionTicket;
  /**
   * The node processes that were running when the first append of the entry succeeded; `undefined` until then. Once all of them have ended, a
   * repeated append tests that the ticket survives restarts.
   */
  witnesses: readonly Life[] | undefined;
}

const clientCount = 3;
const attemptsMax = 5;
/** `flood`, which appends thousands of entries, pauses while this many operations are in progress. */
const floodPendingMax = 128;
/** If `flood` has not finished, it gives up this long after the faults have ended, in simulated milliseconds. */
const floodOvertimeMs = 20_000;

/** Clients that append with session tickets, lose answers, and repeat their appends on other nodes. */
export class SessionClients {
  readonly #world: World;
  readonly #random: SeededRandom;
  readonly #earlier: TicketedEntry[] = [];

  constructor(world: World) {
    this.#world = world;
    this.#random = world.random.fork('session clients');
  }

  /** Appends until the faults end. */
  begin(): void {
    for (let left = clientCount; left > 0; left -= 1) void this.#runClient();
  }

  async #runClient(): Promise<void> {
    const world = this.#world;
    let session: Session | undefined;
    while (!world.isHealed) {
      if (session === undefined || this.#random.chance(0.02))
        session = await this.#within(1_000, world.clients.someHost()?.node?.session());
      if (session !== undefined) void this.#appendUntilAnswered(session);
      if (this.#earlier.length > 0 && this.#random.chance(0.3)) void this.#attempt(this.#random.pick(this.#earlier));
      await this.#within(this.#random.between(20, 400));
    }
  }

  async #appendUntilAnswered(session: Session): Promise<void> {
    const ticketed = this.#nextEntry(session);
    this.#earlier.push(ticketed);
    for (let left = attemptsMax; left > 0 && !this.#world.isHealed; left -= 1) {
      // The client may stop waiting while the attempt continues, so several attempts can be in progress at once.
      const isCommitted = await this.#within(this.#random.pick([0, 30, 1_000]), this.#attempt(ticketed));
      if (isCommitted !== true) continue;
      if (this.#random.chance(0.7)) break;
      this.#world.count('the answer to an append with a ticket is lost');
    }
    if (this.#random.chance(0.9)) session.acknowledge(ticketed.ticket);
  }

  #nextEntry(session: Session): TicketedEntry {
    return { entry: this.#world.nextEntry(), ticket: session.next(), witnesses: undefined };
  }

  /** Appends an entry with its ticket. Resolves to true if the append succeeds. */
  async #attempt(ticketed: TicketedEntry, host = this.#world.clients.someHost()): Promise<boolean> {
    const world = this.#world;
    const { entry, ticket, witnesses } = ticketed;
    const hasRestarted = witnesses?.every(({ isAlive }) => !isAlive) === true;
    const retry = this.#random.pick([never, backoff({ elapsedMsMax: 3_000 })]);
    if (host === undefined || !(await world.clients.append(host, entry, { retry, session: ticket }))) return false;
    if (witnesses !== undefined) world.count('a repeated append succeeds');
    if (hasRestarted) world.count('a repeated append succeeds after all nodes have restarted');
    ticketed.witnesses ??= world.hosts.flatMap(({ life }) => (life?.isAlive === true ? [life] : []));
    return true;
  }

  /**
   * Appends so many entries that the nodes must forget some sessions or tickets, and then repeats the first entries. A flood of `'sessions'` uses a
   * new session for each entry. A flood of `'tickets'` uses one session, and acknowledges nothing.
   */
  async flood(kind: 'sessions' | 'tickets'): Promise<void> {
    const world = this.#world;
    const newSession = (): Session => new TicketIssuer(this.#random.next, world.log.model?.applied ?? 0, true);
    const only = kind === 'tickets' ? newSession() : undefined;
    const wanted = (only === undefined ? sessionLimits.sessions : sessionLimits.ticketsOfSession) + 2 * floodPendingMax;
    const committed: TicketedEntry[] = [];
    while (committed.length < wanted) {
      await this.#within(2);
      if (world.isOver || world.scheduler.now > world.plan.horizonMs + floodOvertimeMs) return;
      const leader = world.hosts.find(({ node }) => node?.status === 'leading');
      for (let left = leader === undefined ? 0 : floodPendingMax - world.clients.pending; left > 0; left -= 1) {
        const ticketed = this.#nextEntry(only ?? newSession());
        void this.#attempt(ticketed, leader).then((isCommitted) => isCommitted && committed.push(ticketed));
      }
    }
    // Repeat a sample of the first entries. The nodes have forgotten some of their tickets, and still remember others.
    for (const ticketed of committed.slice(0, 4 * floodPendingMax)) {
      if (!this.#random.chance(0.05)) continue;
      this.#earlier.push(ticketed);
      void this.#attempt(ticketed);
    }
  }

  /** Resolves to the result of `work`, or to `undefined` if it fails or takes longer than `ms` simulated milliseconds. */
  #within<Result>(ms: number, work?: Promise<Result>): Promise<Result | undefined> {
    return new Promise((resolve) => {
      this.#world.scheduler.after(ms, () => resolve(undefined));
      work?.then(resolve, () => resolve(undefined));
    });
  }
}
