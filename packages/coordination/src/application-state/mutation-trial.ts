import type { Clock, Codec, StateFactory } from '@paxakos/core/contracts';
import { isSmallValue, isThenable, stateCodecOf, syncResult } from '@paxakos/core/internal';
import type { OwnState } from '../state/combined/combined-state.ts';
import { isSameBytes } from '../state/combined/same-bytes.ts';

/**
 * A trial runs a query on a copy of the state, to detect a mutation. A token bucket limits the bytes of states and results that the trials of one
 * query may copy. These are its size and its refill per millisecond. While the bucket is empty, the query runs without a trial.
 */
const budgetBytesMax = 1024 * 1024;
const budgetBytesPerMs = 8;
/** The minimum that one trial takes from the budget, in bytes. */
const trialBytesMin = 256;

/**
 * Finds out whether a query changes the state, which would make this member differ from the others. A read-only view cannot protect private
 * fields, so the query first runs on a copy. That is affordable only for a small state, as in development and in tests.
 */
export class MutationTrial {
  readonly #factory: StateFactory<OwnState, never>;
  readonly #mayCopy: boolean;
  readonly #codec: Codec;
  readonly #clock: Clock;
  #budgetBytes = budgetBytesMax;
  #filledAt: number;
  #canCopy = true;
  #hasMutated = false;

  /**
   * Without `mayCopy`, the query runs on the real state, and a mutation is undone afterwards. The application's `thaw` is then never called for a
   * throwaway copy.
   */
  constructor(factory: StateFactory<OwnState, never>, mayCopy: boolean, codec: Codec, clock: Clock) {
    this.#mayCopy = mayCopy;
    this.#factory = factory;
    this.#codec = stateCodecOf(codec);
    this.#clock = clock;
    this.#filledAt = clock.now();
  }

  /**
   * Returns true if `run` mutates the state, or did so in an earlier call. If the real state was mutated, `replace` receives a restored one. `run`
   * must return the size of its result.
   */
  mutates(state: OwnState, run: (copy: OwnState) => number, replace: (restored: OwnState) => void): boolean {
    if (this.#hasMutated || !this.#canCopy) return this.#hasMutated;
    const now = this.#clock.now();
    this.#budgetBytes = Math.min(this.#budgetBytes + (now - this.#filledAt) * budgetBytesPerMs, budgetBytesMax);
    this.#filledAt = now;
    if (this.#budgetBytes <= 0) return false;
    const made = this.#copyOf(state);
    this.#canCopy = made !== undefined;
    if (made === undefined) return false;
    const { copy, before } = made;
    this.#budgetBytes -= Math.max(before.length, run(copy), trialBytesMin);
    this.#hasMutated = !isSameBytes(this.#encoded(copy), before);
    if (this.#hasMutated && !this.#mayCopy) this.#restore(before, replace);
    return this.#hasMutated;
  }

  /**
   * Undoes a mutation. An asynchronous `thaw` would finish too late for the next entry, so the mutation then stays, as it does in a state too large
   * for a trial.
   */
  #restore(bytes: Uint8Array, replace: (restored: OwnState) => void): void {
    const restored = this.#factory.thaw(this.#codec.decode(new Uint8Array(bytes)) as never);
    if (isThenable(restored)) restored.then(undefined, () => {});
    else replace(restored);
  }

  #copyOf(state: OwnState): { readonly copy: OwnState; readonly before: Uint8Array } | undefined {
    try {
      const frozen = state.freeze();
      if (!isSmallValue(frozen)) return undefined;
      const copy = this.#mayCopy ? this.#thawed(this.#codec.encode(frozen)) : state;
      const before = this.#encoded(copy);
      return before && { copy, before };
    } catch {
      // `freeze` or `thaw` has failed. Skip the trial; the next snapshot reports the error.
      return undefined;
    }
  }

  #thawed(bytes: Uint8Array): OwnState {
    return syncResult('thaw', this.#factory.thaw(this.#codec.decode(new Uint8Array(bytes)) as never));
  }

  #encoded(state: OwnState): Uint8Array | undefined {
    try {
      return new Uint8Array(this.#codec.encode(state.freeze()));
    } catch {
      return undefined;
    }
  }
}
