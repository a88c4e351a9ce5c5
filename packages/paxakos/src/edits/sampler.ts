import type { AnyLogEntry, AnyState, Clock, RoundNum } from '@paxakos/core';
import { bytesOf } from './journal.ts';
import type { Sample } from './journal-format.ts';
import type { StateCopies } from './state-copies.ts';

/** A token bucket limits the bytes that sampling encodes. These are its capacity in bytes, and its refill rate in bytes per millisecond. */
const budgetBytesMax = 512 * 1024;
const budgetBytesPerMs = 16;
/** Each sample takes at least this many bytes from the token bucket. A tiny state thus gets a burst of 64 samples, and then two per second. */
const sampleBytesMin = 8 * 1024;

/** Records some entries together with the frozen state before and after them. It is rate-limited, and stops if the state is large. */
export class Sampler {
  /** False once the state was too large, or could not be frozen. */
  isSmall = true;
  readonly #copies: StateCopies;
  readonly #clock: Clock;
  /** The time at which the token bucket is, or was, at zero. No sample is taken before that time. */
  #emptyAt = Number.NEGATIVE_INFINITY;
  #isEmpty = false;

  constructor(copies: StateCopies, clock: Clock) {
    this.#copies = copies;
    this.#clock = clock;
  }

  /** Allows a full burst of samples again. */
  refill(): void {
    this.#emptyAt = Number.NEGATIVE_INFINITY;
    this.#isEmpty = false;
  }

  /**
   * Starts a sample by freezing the state before `entry` is applied. Returns a function that completes the sample afterwards, or `undefined` if the
   * rate limit or the size of the state allows no sample.
   */
  begin(
    state: AnyState,
    entry: AnyLogEntry,
    round: RoundNum,
    isInBatch: boolean,
  ): ((outcome: number) => Sample | undefined) | undefined {
    // If the budget is used up, check the clock only once per batch, because reading it costs as much as applying a small entry.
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
