import type { AppendOptions } from '@paxakos/core/contracts';
import { CheckQueue } from '@paxakos/requests';

/** Lets the appends of a client go on in the order of their arrival, however long their checks and their pauses take. */
export class ArrivalOrder {
  readonly checks: CheckQueue = new CheckQueue();
  #retryAt = Number.NEGATIVE_INFINITY;

  /** Returns the pause before the next attempt of an append. With pauses of their own, the appends would overtake one another. */
  sharedPause(now: number, wantedMs: number): number {
    if (now >= this.#retryAt) this.#retryAt = now + wantedMs;
    return this.#retryAt - now;
  }

  /** Lets the later appends of a session wait until `work` has settled. */
  holdUntil(work: Promise<unknown>, session: NonNullable<AppendOptions['session']>): void {
    void this.checks.run({ options: { session }, value: work.catch(() => {}), pass: async () => {} });
  }
}
