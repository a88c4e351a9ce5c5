import type { Labels, Sample } from './families.ts';

/** The upper bounds of the buckets, in milliseconds. */
const shortBounds: readonly number[] = [0.25, 0.5, 1, 2.5, 5, 10, 25, 50, 100, 250, 500, 1_000, 2_500, 10_000];
export const longBounds: readonly number[] = [1, 5, 25, 100, 250, 1_000, 5_000, 15_000, 60_000, 300_000, 3_600_000];

/** A histogram of durations. The histogram of prom-client hashes and checks its labels at each observation, which is too slow for appends. */
export class Durations {
  readonly #bounds: Float64Array;
  readonly #counts: Float64Array;
  #sumMs = 0;

  constructor(bounds: readonly number[] = shortBounds) {
    this.#bounds = Float64Array.of(...bounds, Number.POSITIVE_INFINITY);
    this.#counts = new Float64Array(this.#bounds.length);
  }

  add(ms: number, count = 1): void {
    let bucket = 0;
    while (ms > (this.#bounds[bucket] as number)) bucket += 1;
    this.#counts[bucket] = (this.#counts[bucket] as number) + count;
    this.#sumMs += ms * count;
  }

  samples(labels: Labels = {}): readonly Sample[] {
    let count = 0;
    const buckets = Array.from(this.#bounds, (bound, bucket) => {
      count += this.#counts[bucket] as number;
      const le = Number.isFinite(bound) ? bound / 1_000 : '+Inf';
      return { suffix: '_bucket', value: count, labels: { ...labels, le } };
    });
    return [
      ...buckets,
      { suffix: '_sum', value: this.#sumMs / 1_000, labels },
      { suffix: '_count', value: count, labels },
    ];
  }
}
