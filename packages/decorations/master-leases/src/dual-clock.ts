import type { Clock } from '@paxakos/core/contracts';

/** A moment on the node's clock, and on a wall clock that never goes back. If there is no wall clock, both values are equal. */
export interface Moment {
  readonly own: number;
  readonly wall: number;
}

/** A moment before all others. */
export const distantPast: Moment = { own: Number.NEGATIVE_INFINITY, wall: Number.NEGATIVE_INFINITY };

/** The maximum number of moments that `DualClock.keep` records. They are spread over the longest duration of a lease. */
const keptMax = 64;

/**
 * Combines the node's clock with a wall clock, if there is one. On some systems, the node's clock stops while the machine is suspended. The
 * wall clock keeps running, but can be adjusted. If the wall clock is set back, it is treated as if it had stopped.
 */
export class DualClock {
  readonly #clock: Clock;
  readonly #wallClock: (() => number) | undefined;
  readonly #spacingMs: number;
  readonly #ratioMax: number;
  #wall = 0;
  /** The last readings of both clocks. */
  #own: number;
  #shown = Number.POSITIVE_INFINITY;
  #kept: Moment[] = [];

  constructor(clock: Clock, wallClock: (() => number) | undefined, leaseMsMax: number, ratioMax: number) {
    this.#clock = clock;
    this.#wallClock = wallClock;
    this.#spacingMs = leaseMsMax / keptMax;
    this.#ratioMax = ratioMax;
    this.#own = clock.now();
  }

  now(): Moment {
    const own = this.#clock.now();
    if (this.#wallClock === undefined) return { own, wall: own };
    const shown = readingOf(this.#wallClock);
    // Without a valid reading, the wall clock is assumed to advance with the node's clock.
    this.#wall += Number.isFinite(shown) ? Math.max(0, shown - this.#shown) : own - this.#own;
    this.#own = own;
    if (Number.isFinite(shown)) this.#shown = shown;
    return { own, wall: this.#wall };
  }

  /** Records the current readings of both clocks. From these records, `at` later derives the wall time for a reading of the node's clock. */
  keep(): void {
    if (this.#wallClock === undefined) return;
    const last = this.#kept.at(-1)?.own ?? Number.NEGATIVE_INFINITY;
    if (this.#clock.now() < last + this.#spacingMs) return;
    this.#kept.push(this.now());
    if (this.#kept.length > keptMax) this.#kept.shift();
  }

  /**
   * Returns the moment at which the node's clock showed `own`. The wall time of this moment is a lower bound, which follows from the
   * recorded moments before and after it. The bound is correct if the wall clock was not adjusted, and ran no slower than the drift
   * permits.
   */
  at(own: number): Moment {
    if (this.#wallClock === undefined) return { own, wall: own };
    for (let index = this.#kept.length - 1; index >= 0; index -= 1) {
      const kept = this.#kept[index] as Moment;
      if (kept.own > own) continue;
      const least = kept.wall + (own - kept.own) / this.#ratioMax;
      return { own, wall: Math.min(least, this.#kept[index + 1]?.wall ?? kept.wall + this.#spacingMs) };
    }
    return distantPast;
  }
}

function readingOf(wallClock: () => number): number {
  try {
    return wallClock();
  } catch {
    return Number.NaN;
  }
}

/** Returns the moment that is `ms` later by both clocks. */
export function momentAfter({ own, wall }: Moment, ms: number): Moment {
  return { own: own + ms, wall: wall + ms };
}
