import type { Clock, Codec, StateFactory } from '@paxakos/core/contracts';
import { isSmallValue, isThenable, syncResult } from '@paxakos/core/plugin-kit';
import type { OwnState } from '../state/combined/combined-state.ts';
import { isSameBytes } from '../state/combined/same-bytes.ts';

/** The bytes of states or results that the trials of one query may copy: at once, and then in each millisecond. Other calls run without a trial. */
const budgetBytesMax = 1024 * 1024;
const budgetBytesPerMs = 8;
/** What a trial costs at least, in the same bytes. */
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

  /** Without `mayCopy`, the query runs on the state itself, and a change is undone. So `thaw` only makes states that the member uses. */
  constructor(factory: StateFactory<OwnState, never>, mayCopy: boolean, codec: Codec, clock: Clock) {
    this.#mayCopy = mayCopy;
    this.#factory = factory;
    this.#codec = codec;
    this.#clock = clock;
    this.#filledAt = clock.now();
  }

  /**
   * Returns true if `run` changes a copy of `state`, or if an earlier call has done so. `replace` gets the successor of a changed `state`.
   * `run` returns the size of its result.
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

  /** An asynchronous `thaw` is too late for the next entry, so the change then stays, as in a state that is too large for a trial. */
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
      // The next snapshot reports this fault of the state.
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
