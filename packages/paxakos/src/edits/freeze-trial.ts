import type { Sample } from './journal-format.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import { past } from './trial-environment.ts';
import { digestOf } from './value-digest.ts';

/**
 * Returns a sample whose entry changes data that does not survive `freeze` and `thaw`. Such data may be in a private field, which cannot
 * be compared. So this applies the entry twice, with and without a simulated restart in between, and compares the results.
 */
export function forgottenBy(copies: StateCopies, samples: Iterable<Sample>): Sample | undefined {
  const repeated = (sample: Sample, restarts: boolean): string | undefined =>
    attempt(() => {
      const first = past(() => copies.thaw(sample.before));
      past(() => copies.apply(first, sample));
      const second = restarts ? past(() => copies.thaw(copies.codec.encode(first.freeze()))) : first;
      return past(() => `${copies.apply(second, sample)} ${digestOf(second.freeze())}`);
    });
  return [...samples].find((sample) => {
    const expected = repeated(sample, false);
    return expected !== repeated(sample, true) && expected === repeated(sample, false);
  });
}
