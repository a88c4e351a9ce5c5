import { awaitShared } from './await-shared.ts';
import type { StoreMap } from './store-map.ts';

/** Clocks that differ by at most this many milliseconds count as equal. */
const toleranceMs = 250;
/** A store that is in use measures the offset again after this many milliseconds. No call waits for that. */
const refreshMs = 5_000;

/** This number changes only if the wall clock steps, or if the machine is suspended. */
const wallOrigin = (): number => Date.now() - performance.now();

/**
 * Measures how far the cluster's time is ahead of the wall clock of this process. A process with a right clock has an offset of exactly 0. So has
 * each process while the cluster cannot tell its time.
 */
export class ClockOffset {
  ms = 0;
  readonly #map: StoreMap;
  #measuring: Promise<void> | undefined;
  #measuredAt = 0;
  /** The result of `wallOrigin` at the last measurement. */
  #origin = Number.NEGATIVE_INFINITY;

  constructor(map: StoreMap) {
    this.#map = map;
  }

  /** False before the first measurement, and after a step of the wall clock. */
  get isKnown(): boolean {
    return Math.abs(wallOrigin() - this.#origin) <= toleranceMs;
  }

  /** Returns a promise if `ms` is valid only after a measurement. */
  update(signal: AbortSignal): Promise<void> | undefined {
    if (!this.isKnown) return awaitShared(signal, () => this.#measureOnce(signal));
    // After a failure, the present offset stays, and the next call tries again.
    if (performance.now() - this.#measuredAt >= refreshMs) this.#measureOnce(signal).catch(() => {});
    return undefined;
  }

  #measureOnce(signal: AbortSignal): Promise<void> {
    this.#measuring ??= this.#measure(signal).finally(() => {
      this.#measuring = undefined;
    });
    return this.#measuring;
  }

  async #measure(signal: AbortSignal): Promise<void> {
    const askedAt = performance.now();
    const time = await this.#map.getClusterTime({ signal });
    this.#measuredAt = performance.now();
    this.#origin = wallOrigin();
    if (time === undefined) return;
    // The member has read the time at some moment of the round trip.
    const lowest = time.reached - Date.now();
    const highest = time.ceiling - Date.now() + (this.#measuredAt - askedAt);
    const isPossible = (ms: number): boolean => ms >= lowest - toleranceMs && ms <= highest + toleranceMs;
    // Keep the offset if possible, so that dates do not move with each measurement.
    this.ms = [this.ms, 0].find(isPossible) ?? Math.round((lowest + highest) / 2);
  }
}
