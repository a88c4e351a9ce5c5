import type { Sample } from './journal-format.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import { digestOf } from './value-digest.ts';

/**
 * Returns a sample whose entry changes data that does not survive `freeze` and `thaw`. Such data may be in a private field, which cannot
 * be compared. So this applies the entry twice, with and without a simulated restart in between, and compares the results.
 */
export function forgottenBy(copies: StateCopies, samples: Iterable<Sample>): Sample | undefined {
  const repeated = (sample: Sample, restarts: boolean): string | undefined =>
    attempt(() => {
      const first = copies.thaw(sample.before);
      copies.apply(first, sample);
      const second = restarts ? copies.thaw(copies.codec.encode(first.freeze())) : first;
      return `${copies.apply(second, sample)} ${digestOf(second.freeze())}`;
    });
  return [...samples].find((sample) => {
    const expected = repeated(sample, false);
    // The last run rules out that the clock or chance has caused the difference.
    return expected !== repeated(sample, true) && expected === repeated(sample, false);
  });
}
