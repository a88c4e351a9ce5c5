import type { ClusterTime } from '@paxakos/coordination';
import type { memberClocksOf } from '@paxakos/coordination/internal';
import type { Clock } from '@paxakos/core/contracts';

type MemberClocks = ReturnType<typeof memberClocksOf>;

/** A correction is valid for this many milliseconds. */
const validMs = 60_000;
/** If the member's wall clock and its monotonic clock drift apart by more than this many milliseconds, the wall clock has stepped. */
const driftMsMax = 1_000;

/** A member's wall clock, less its known difference from the cluster's time. Reports use it, because they must also work without a majority. */
export class CorrectedClock {
  readonly #clock: Clock;
  readonly #clocks: MemberClocks;
  #errorMs = 0;
  /** The cluster time of the last `read`, minus the member's monotonic time. */
  #offsetMs: number | undefined;
  #checked: { readonly monotonic: number; readonly wall: number } | undefined;

  constructor(clock: Clock, clocks: MemberClocks) {
    this.#clock = clock;
    this.#clocks = clocks;
  }

  /** The milliseconds by which the member's wall clock was ahead of the cluster's time at the last `read`. */
  get errorMs(): number {
    return this.#errorMs;
  }

  /** True if `now` needs a `read` to be right. */
  get isStale(): boolean {
    if (this.#checked === undefined) return true;
    const ageMs = this.#clock.now() - this.#checked.monotonic;
    const wallMs = this.#clocks.wallClock() - this.#checked.wall;
    return ageMs > validMs || Math.abs(wallMs - ageMs) > driftMsMax;
  }

  now(): number {
    return this.#clocks.wallClock() - this.#errorMs;
  }

  /** Returns an estimate of the time that a `read` would report as reached. `now` can be ahead of it, because the members' clocks differ. */
  reached(): number {
    return this.#offsetMs === undefined ? this.now() : this.#clock.now() + this.#offsetMs;
  }

  /** Asks the members for their time, and corrects this clock. If no majority answers, the last correction stays. */
  async read(): Promise<ClusterTime> {
    try {
      const time = await this.#clocks.read();
      const own = this.#clocks.wallClock();
      this.#errorMs = own - Math.min(Math.max(own, time.reached), time.ceiling);
      this.#offsetMs = time.reached - this.#clock.now();
      return time;
    } finally {
      this.#checked = { monotonic: this.#clock.now(), wall: this.#clocks.wallClock() };
    }
  }
}
