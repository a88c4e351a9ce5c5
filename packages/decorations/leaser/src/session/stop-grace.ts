import { type Clock, StoppedError } from '@paxakos/core/contracts';
import { WorkPauses } from '@paxakos/core/internal';
import type { Lease } from '../lease.ts';
import type { LeaseEnd } from './lease-end.ts';
import type { LeaseCaller, LeaseHandle } from './lease-handle.ts';
import type { SessionKeeper } from './session-keeper.ts';

const holdersIn = (sessions: readonly SessionKeeper[]): LeaseHandle[] =>
  sessions.flatMap(({ holding }) => holding.filter(({ hasGrace }) => hasGrace));

/**
 * Lets the holders that have a `graceMs` end their work when the process stops. That work may take further leases, but these never extend the stop
 * beyond the longest grace period of the original holders.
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

  /**
   * Returns false if a new `takeLease` call must be refused, because the process is stopping. Holders in their grace period may still take further
   * leases. If the calls of such a holder cannot be recognised, any call that has a `caller` may be from that holder, and is admitted.
   */
  admits(caller: LeaseCaller | undefined): boolean {
    if (!this.#hasBegun || this.#isInGrace(caller)) return true;
    return caller !== undefined && [...this.#awaited].some((holder) => !caller.isTraced(holder));
  }

  #isInGrace(caller: LeaseCaller | undefined): boolean {
    return caller?.within.some((lease) => this.#awaited.has(lease)) ?? false;
  }

  /** Resolves once each holder has released or lost its lease, or its grace period has ended. `sessions` returns the current sessions. */
  async run(sessions: () => readonly SessionKeeper[], end: LeaseEnd): Promise<void> {
    this.#hasBegun = true;
    const now = this.#clock.now();
    const holders = holdersIn(sessions());
    if (holders.length === 0) return;
    const ends = new Map<Lease, number>(holders.map((each) => [each, each.graceEndsAt ?? now + each.graceMs]));
    const cancels: (() => void)[] = [];
    for (const holder of holders) {
      // If a lease was taken inside another one, its shorter grace period would abort the outer job too early. So the inner period starts later,
      // and both end together.
      const outerEnd = Math.max(...(holder.caller?.within ?? []).map((outer) => ends.get(outer) ?? now));
      const delayMs = holder.graceEndsAt === undefined ? outerEnd - (ends.get(holder) as number) : 0;
      if (delayMs > 0) cancels.push(this.#clock.after(delayMs, () => void holder.windDown(end)));
      else this.#awaited.add(holder);
    }
    const refuse = (): void => {
      // Reject the waiting calls of other callers. They could get their leases during the grace period, and would block other nodes until the stop
      // ends.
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

  /**
   * Ends the leases that are still held, and waits up to `ms` for their holders. Such leases remain if a job has started a function under a lease
   * without awaiting it.
   */
  async #windDownWithin(ms: number, holders: readonly LeaseHandle[], end: LeaseEnd): Promise<void> {
    if (holders.length === 0) return;
    const pauses = new WorkPauses(this.#clock);
    void Promise.all(holders.map((holder) => holder.windDown(end))).then(() => pauses.end());
    await pauses.pause(Math.max(0, ms));
  }
}
