import type { AnyState } from '@paxakos/core';
import { InvalidError } from '@paxakos/core/contracts';
import type { SimulationOptions } from '../options/simulation-options.ts';
import { type SimulationResult, simulate } from './simulate.ts';

/**
 * Finds a smaller set of faults that still makes the run fail the same checker. Resolves to the result of the run with these faults.
 * `shrink` first tries to leave out half of the faults, and then smaller and smaller groups (Zeller and Hildebrandt, 2002).
 *
 * @param runsMax - The maximum number of further runs. The default is 300.
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the run passes or an option is invalid.
 */
export async function shrink<S extends AnyState, Apis extends object = object>(
  options: SimulationOptions<S, Apis>,
  runsMax = 300,
): Promise<SimulationResult> {
  let best = await simulate<S, Apis>(options);
  const checker = best.violation?.checker;
  if (checker === undefined) throw new InvalidError('seed', options.seed, 'pass a seed whose run fails');
  let kept: readonly number[] = options.keep ?? best.faults.map((_, index) => index);
  let runs = 0;
  for (let part = Math.ceil(kept.length / 2); part >= 1 && runs < runsMax;) {
    let hasShrunk = false;
    for (let at = 0; at < kept.length && runs < runsMax;) {
      const fewer = [...kept.slice(0, at), ...kept.slice(at + part)];
      const result = await simulate<S, Apis>({ ...options, keep: fewer });
      runs += 1;
      if (result.violation?.checker === checker) {
        kept = fewer;
        best = result;
        hasShrunk = true;
      } else {
        at += part;
      }
    }
    if (part === 1 && !hasShrunk) break;
    part = Math.max(1, Math.ceil(part / 2));
  }
  return best;
}
