import { isPaxakosError } from '@paxakos/core/contracts';
import { labelled, type Sample } from './families.ts';

/** The maximum number of distinct values of a label. Plugins can invent error codes and trouble types, so further values are counted as `other`. */
const valuesMax = 64;

/** Counts events by the value of one label. */
export class Tally {
  readonly #label: string;
  readonly #counts: Map<string, number>;

  /**
   * The counts of the `expected` label values are exported as 0 from the start, because Prometheus sees no increase in the first sample of a series.
   */
  constructor(label: string, expected: readonly string[]) {
    this.#label = label;
    this.#counts = new Map(expected.map((value) => [value, 0]));
  }

  add(value: string, amount = 1): void {
    const key =
      this.#counts.has(value) || (this.#counts.size < valuesMax && /^\w{1,64}$/.test(value)) ? value : 'other';
    this.#counts.set(key, (this.#counts.get(key) ?? 0) + amount);
  }

  addError(error: unknown): void {
    this.add(isPaxakosError(error) ? error.code : 'other');
  }

  samples(): readonly Sample[] {
    return labelled(this.#label, this.#counts);
  }
}
