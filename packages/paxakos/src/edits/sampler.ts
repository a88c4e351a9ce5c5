import type { AnyLogEntry, AnyState, Clock, RoundNum } from '@paxakos/core';
import { bytesOf } from './journal.ts';
import type { Sample } from './journal-format.ts';
import type { StateCopies } from './state-copies.ts';

/** The bytes that samples may encode: at once, and then in each millisecond. */
const budgetBytesMax = 512 * 1024;
const budgetBytesPerMs = 16;
/** What a sample costs at least. So a tiny state has 64 samples at once, and then two in a second. */
const sampleBytesMin = 8 * 1024;

/** Takes samples of the entries of a small state. */
export class Sampler {
  /** False once the state was too large, or could not be frozen. */
  isSmall = true;
  readonly #copies: StateCopies;
  readonly #clock: Clock;
  /** The time at which the budget is zero. */
  #emptyAt = Number.NEGATIVE_INFINITY;
  #isEmpty = false;

  constructor(copies: StateCopies, clock: Clock) {
    this.#copies = copies;
    this.#clock = clock;
  }

  /** If the budget allows, returns a function that completes the sample once the entry is applied. */
  begin(
    state: AnyState,
    entry: AnyLogEntry,
    round: RoundNum,
    isInBatch: boolean,
  ): ((outcome: number) => Sample | undefined) | undefined {
    // Reading the clock costs as much as a small entry.
    if (!this.isSmall || (this.#isEmpty && isInBatch)) return undefined;
    this.#isEmpty = this.#clock.now() < this.#emptyAt;
    if (this.#isEmpty) return undefined;
    const { id, ...fields } = entry;
    const payload = this.#copies.encode(fields);
    const before = this.#copies.freeze(state);
    return (outcome) => {
      const after = before && this.#copies.freeze(state);
      this.isSmall = after !== undefined;
      const sample = payload && before && after && { round, id, type: fields.type, payload, outcome, before, after };
      const cost = sample === undefined ? budgetBytesMax : Math.max(bytesOf(sample), sampleBytesMin);
      const fullAt = this.#clock.now() - budgetBytesMax / budgetBytesPerMs;
      this.#emptyAt = Math.max(this.#emptyAt, fullAt) + cost / budgetBytesPerMs;
      return sample;
    };
  }
}
