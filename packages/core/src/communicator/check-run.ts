import type { CoordNum, Proposal } from '../contracts/index.ts';
import { MalformedError } from '../plugin-kit/byte-reader.ts';

/** Returns true if a run is not empty and does not extend past the last possible round. */
function isRun(from: number, count: number): boolean {
  return count > 0 && from > 0 && count - 1 <= Number.MAX_SAFE_INTEGER - from;
}

/** Throws a `MalformedError` if a run is empty or goes beyond the last possible round. */
export function checkRun(from: number, count: number): void {
  if (!isRun(from, count)) throw new MalformedError('a run is empty, or ends after the last possible round');
}

function isSameNumber(a: CoordNum, b: CoordNum): boolean {
  return a === b || (a.counter === b.counter && a.node === b.node && a.life === b.life);
}

/**
 * Calls `run` for each sequence of proposals with consecutive rounds and the same coordination number. `from` is the index of the
 * first proposal, and `to` is the index after the last one.
 */
export function eachRun(proposals: readonly Proposal[], run: (from: number, to: number) => void): void {
  let from = 0;
  for (let at = 1; at <= proposals.length; at++) {
    const previous = proposals[at - 1] as Proposal;
    const next = proposals[at];
    if (next === undefined || next.round !== previous.round + 1 || !isSameNumber(next.number, previous.number)) {
      run(from, at);
      from = at;
    }
  }
}
