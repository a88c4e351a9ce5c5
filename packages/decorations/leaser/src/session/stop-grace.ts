import { type Clock, StoppedError } from '@paxakos/core/contracts';
import { WorkPauses } from '@paxakos/core/plugin-kit';
import type { Lease } from '../lease.ts';
import type { LeaseEnd } from './lease-end.ts';
import type { LeaseCaller, LeaseHandle } from './lease-handle.ts';
import type { SessionKeeper } from './session-keeper.ts';

const holdersIn = (sessions: readonly SessionKeeper[]): LeaseHandle[] =>
  sessions.flatMap(({ holding }) => holding.filter(({ hasGrace }) => hasGrace));

/**
 * Lets the holders that have a `graceMs` end their work when the process stops. Their work may need further leases, but nothing that
 * it does prolongs the stop beyond the longest grace that had begun.
 */
export class StopGrace {
  readonly #clock: Clock;
  /** The holders for which the stop waits. */
  readonly #awaited = new Set<Lease>();
  #hasBegun = false;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Once this is true, no call gets a lease. */
  get isOver(): boolean {
    return this.#hasBegun && this.#awaited.size === 0;
  }

  /** Returns false if a new call must be refused. If the calls of a holder cannot be told from others, each call may be its own. */
  admits(caller: LeaseCaller | undefined): boolean {
    if (!this.#hasBegun || this.#isInGrace(caller)) return true;
    return caller !== undefined && [...this.#awaited].some((holder) => !caller.isTraced(holder));
  }

  #isInGrace(caller: LeaseCaller | undefined): boolean {
    return caller?.within.some((lease) => this.#awaited.has(lease)) ?? false;
  }

  /** Resolves once each holder has released or lost its lease, or has had its time. `sessions` returns those that exist at the moment. */
  async run(sessions: () => readonly SessionKeeper[], end: LeaseEnd): Promise<void> {
    this.#hasBegun = true;
    const now = this.#clock.now();
    const holders = holdersIn(sessions());
    if (holders.length === 0) return;
    const ends = new Map<Lease, number>(holders.map((each) => [each, each.graceEndsAt ?? now + each.graceMs]));
    const cancels: (() => void)[] = [];
    for (const holder of holders) {
      // The short grace of an inner lease would cut the long one of its job short. So it begins later, and both end together.
      const outerEnd = Math.max(...(holder.caller?.within ?? []).map((outer) => ends.get(outer) ?? now));
      const delayMs = holder.graceEndsAt === undefined ? outerEnd - (ends.get(holder) as number) : 0;
      if (delayMs > 0) cancels.push(this.#clock.after(delayMs, () => void holder.windDown(end)));
      else this.#awaited.add(holder);
    }
    const refuse = (): void => {
      // Such a claim could get its leases meanwhile, and would keep them from the other nodes until the stop ends.
      for (const session of sessions()) session.refuseAll(new StoppedError('takeLease'), (by) => this.#isInGrace(by));
    };
    refuse();
    const awaited = holders.filter((holder) => this.#awaited.has(holder));
    await Promise.all(awaited.map((holder) => holder.windDown(end).then(() => this.#awaited.delete(holder))));
    for (const cancel of cancels) cancel();
    refuse();
    const endsAt = [...ends.values()].reduce((one, other) => Math.max(one, other));
    await this.#windDownWithin(endsAt - this.#clock.now(), holdersIn(sessions()), end);
  }

  /** Gives the rest of the time to the functions that a job has begun, but not awaited. */
  async #windDownWithin(ms: number, holders: readonly LeaseHandle[], end: LeaseEnd): Promise<void> {
    if (holders.length === 0) return;
    const pauses = new WorkPauses(this.#clock);
    void Promise.all(holders.map((holder) => holder.windDown(end))).then(() => pauses.end());
    await pauses.pause(Math.max(0, ms));
  }
}
