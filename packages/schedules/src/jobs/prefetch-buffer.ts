import type { Clock } from '@paxakos/core/contracts';
import type { OfferedJob } from './job-record.ts';
import { offerMs } from './job-view.ts';

/** A worker prefetches jobs after this many runs in a row have each taken less than `shortMs`. */
const streakMin = 32;
const shortMs = 10;

/**
 * Holds offered jobs for the slots that are about to become free, so that short jobs need not wait for a query. These jobs are not claimed yet:
 * if the running jobs take long after all, the member offers them to other workers a second later.
 */
export class PrefetchBuffer {
  readonly #clock: Clock;
  #offers: { readonly job: OfferedJob; readonly until: number }[] = [];
  #streak = 0;
  #endedAt = 0;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /**
   * True if the worker should prefetch jobs, because its recent runs were short. It is false during a long run, or else the worker would fetch the
   * same jobs again and again, and keep them from other workers.
   */
  get isWanted(): boolean {
    return this.#streak >= streakMin && this.#clock.now() < this.#endedAt + shortMs;
  }

  get size(): number {
    const now = this.#clock.now();
    if ((this.#offers[0]?.until ?? now) < now) this.#offers = this.#offers.filter(({ until }) => until >= now);
    return this.#offers.length;
  }

  noteRun(durationMs: number): void {
    this.#endedAt = this.#clock.now();
    this.#streak = durationMs < shortMs ? this.#streak + 1 : 0;
  }

  add(jobs: readonly OfferedJob[]): void {
    const until = this.#clock.now() + offerMs;
    for (const job of jobs) this.#offers.push({ job, until });
  }

  take(count: number): readonly OfferedJob[] {
    return this.size === 0 ? [] : this.#offers.splice(0, count).map(({ job }) => job);
  }
}
