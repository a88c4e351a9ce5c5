import { type Clock, StoppedError } from '@paxakos/core/contracts';
import { endWithin, whenAborted } from '@paxakos/core/plugin-kit';
import type { Lease } from '../lease.ts';
import type { LeaseEnd } from './lease-end.ts';
import { type LeaseCaller, type LeaseHandle, lastWriteMs } from './lease-handle.ts';
import type { SessionKeeper } from './session-keeper.ts';

/** A stop waits up to this many milliseconds for the releases of a session that has to expire. */
const releaseMsMax = 1_000;

const holdersIn = (sessions: readonly SessionKeeper[]): LeaseHandle[] => sessions.flatMap(({ holding }) => holding);
const isNested = ({ caller }: LeaseHandle): boolean => (caller?.within.length ?? 0) > 0;

/**
 * Lets the holders of leases end their work when the process stops. Those that have a `graceMs` come first. Their work may use the other leases,
 * and may take further ones, but these never extend the stop beyond the longest grace period of the original holders. The other holders come next.
 * A holder that has not finished by then keeps its claim, so its whole session has to expire.
 *
 * The signal of a run is aborted at the end of its grace period. The leases that the run has taken end only after that abort, because a run that
 * returned for their sake would pass for a success.
 */
export class StopGrace {
  readonly #clock: Clock;
  /** The holders for which the stop waits. */
  readonly #awaited = new Set<Lease>();
  /** The leases of the runs whose signals are not aborted yet. */
  readonly #runs = new Set<Lease>();
  /** The time until which the stop waits for a holder that may be waiting for an aborted run, such as the election around a worker. */
  #runsEndAt = Number.NEGATIVE_INFINITY;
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

  #isInRun({ caller, isRun }: LeaseHandle): boolean {
    return !isRun && (caller?.within.some((lease) => this.#runs.has(lease)) ?? false);
  }

  /** Resolves once each holder has released or lost its lease, or its grace period has ended. `sessions` returns the current sessions. */
  async run(sessions: () => readonly SessionKeeper[], end: LeaseEnd): Promise<void> {
    this.#hasBegun = true;
    const endsAt = await this.#awaitGraces(sessions, end);
    for (const session of sessions()) session.refuseAll(new StoppedError('takeLease'));
    const rest = holdersIn(sessions());
    if (rest.length === 0) return;
    const late = rest.filter((holder) => holder.hasGrace || isNested(holder));
    const plain = rest.filter((holder) => !holder.hasGrace && !isNested(holder));
    // Late leases remain if a job has started a function under a lease without awaiting it.
    const graces = late.map((holder) => holder.windDown(end));
    const releases = late.map(({ over }) => over);
    await Promise.all([
      this.#waitUntil(endsAt, graces),
      this.#waitUntil(this.#runsEndAt, releases),
      ...plain.map((holder) => holder.windDown(end)),
    ]);
    // Nobody will end these sessions, so their finished claims must be removed while the process can still append.
    const expiring = sessions().filter(({ holding }) => holding.length > 0);
    if (expiring.length > 0)
      await endWithin(this.#clock, releaseMsMax, Promise.all(expiring.map(({ released }) => released)));
  }

  /** Waits for the holders that have a `graceMs`. Resolves to the time at which the longest of their grace periods ends. */
  async #awaitGraces(sessions: () => readonly SessionKeeper[], end: LeaseEnd): Promise<number> {
    const now = this.#clock.now();
    const holders = holdersIn(sessions()).filter(({ hasGrace }) => hasGrace);
    const ends = new Map<Lease, number>(holders.map((each) => [each, each.graceEndsAt ?? now + each.graceMs]));
    const cancels = holders.filter(({ isRun }) => isRun).map((run) => this.#followRun(run, sessions, end));
    for (const holder of holders) {
      if (this.#isInRun(holder)) continue;
      // If a lease was taken inside another one, its shorter grace period would abort the outer job too early. So the inner period starts later,
      // and both end together.
      const outerEnd = Math.max(...(holder.caller?.within ?? []).map((outer) => ends.get(outer) ?? now));
      const delayMs = holder.graceEndsAt === undefined ? outerEnd - (ends.get(holder) as number) : 0;
      if (delayMs > 0) cancels.push(this.#clock.after(delayMs, () => void holder.windDown(end)));
      else this.#awaited.add(holder);
    }
    // Reject the waiting calls of other callers. They could get their leases during the grace period, and would block other nodes until the stop ends.
    for (const session of sessions()) session.refuseAll(new StoppedError('takeLease'), (by) => this.#isInGrace(by));
    const awaited = holders.filter((holder) => this.#awaited.has(holder));
    await Promise.all(awaited.map((holder) => holder.windDown(end).then(() => this.#awaited.delete(holder))));
    for (const cancel of cancels) cancel();
    return [...ends.values()].reduce((one, other) => Math.max(one, other), now);
  }

  /** Ends the leases of a run once its signal is aborted. Returns a function that cancels that. */
  #followRun(run: LeaseHandle, sessions: () => readonly SessionKeeper[], end: LeaseEnd): () => void {
    if (run.isHeld) this.#runs.add(run);
    return whenAborted(run.signal, () => {
      this.#runs.delete(run);
      const hasFinished = run.signal.reason.reason === 'released';
      if (!hasFinished) this.#runsEndAt = this.#clock.now() + lastWriteMs;
      for (const holder of holdersIn(sessions())) {
        const isOfRun = holder.caller?.within.includes(run) && !this.#isInRun(holder);
        // A finished run may have left a lease without a grace period for other runs to use. That lease ends last.
        if (isOfRun && (!hasFinished || holder.hasGrace)) void holder.windDown(end);
      }
    });
  }

  async #waitUntil(at: number, works: readonly Promise<void>[]): Promise<void> {
    const ms = at - this.#clock.now();
    if (works.length > 0 && ms > 0) await endWithin(this.#clock, ms, Promise.all(works));
  }
}
