/** The time taken to handle one frame, in milliseconds. `index` is the frame's position among the measured frames. */
export interface FrameCost {
  readonly index: number;
  readonly type: string;
  readonly ms: number;
}

/** The time and memory readings that the measurement needs. */
export interface Meter {
  /** Returns the time of a monotonic clock, in milliseconds. */
  now(): number;
  /** Returns how long this thread has waited for a processor, in milliseconds. */
  waited(): number;
  /** Returns how long the garbage collector paused the process between two readings of `now`, in milliseconds. */
  pausedBetween(from: number, to: number): number;
  /** Returns the size of the heap after a garbage collection, in bytes. */
  heapBytes(): number;
}

/** The threshold above which a frame counts as slow and is measured more precisely. */
const slowFrameMs = 0.5;

/** Measures how long each frame takes to handle. For slow frames, subtracts pauses caused by garbage collection and other processes. */
export class FrameCosts {
  readonly #meter: Meter;
  readonly #slowFrames: {
    readonly index: number;
    readonly type: string;
    readonly from: number;
    readonly to: number;
    readonly waited: number;
  }[] = [];
  #sum = 0;
  #count = 0;

  constructor(meter: Meter) {
    this.#meter = meter;
  }

  async measure(type: string, handle: () => Promise<void>): Promise<void> {
    const waitedBefore = this.#meter.waited();
    const from = this.#meter.now();
    await handle();
    const to = this.#meter.now();
    this.#count += 1;
    this.#sum += to - from;
    if (to - from <= slowFrameMs) return;
    const waited = this.#meter.waited() - waitedBefore;
    this.#slowFrames.push({ index: this.#count, type, from, to, waited });
  }

  get meanMs(): number {
    return this.#sum / this.#count;
  }

  /** The frames that took more than 0.5 ms. */
  get slow(): readonly FrameCost[] {
    return this.#slowFrames
      .map(({ from, index, to, type, waited }) => {
        return { index, type, ms: to - from - waited - this.#meter.pausedBetween(from, to) };
      })
      .filter(({ ms }) => ms > slowFrameMs);
  }
}

/**
 * Returns the frames that took more than 0.5 ms in each of several identical runs, the slowest first. Only each frame's best time counts,
 * because the machine pauses each run at a different frame.
 */
export function slowInAll(runs: readonly (readonly FrameCost[])[]): readonly FrameCost[] {
  const [first = [], ...others] = runs;
  const common = first.flatMap((cost) => {
    const same = others.map((run) => run.find(({ index }) => index === cost.index));
    if (same.includes(undefined)) return [];
    return [{ ...cost, ms: Math.min(cost.ms, ...same.map((other) => other?.ms ?? 0)) }];
  });
  return common.sort((a, b) => b.ms - a.ms);
}
