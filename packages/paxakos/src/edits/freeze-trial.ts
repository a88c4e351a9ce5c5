import type { Sample } from './journal-format.ts';
import { attempt, type StateCopies } from './state-copies.ts';
import { past } from './trial-environment.ts';
import { digestOf } from './value-digest.ts';

/**
 * Returns a sample whose entry changes something that `freeze` or `thaw` forgets. Such a field may be private, so this repeats the entry,
 * with and without a restart in between.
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
