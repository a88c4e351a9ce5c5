import type { CoordNum, Proposal, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import { sameCoordNum } from './coord-num.ts';

/** The entries of consecutive rounds under one coordination number. The protocol proposes, stores and commits them together. */
export interface Run {
  readonly from: RoundNum;
  readonly number: CoordNum;
  readonly entries: Entry[];
}

export type ReadonlyRun = Omit<Run, 'entries'> & { readonly entries: readonly Entry[] };

/** Returns the last round of a run. */
export function endOf({ from, entries }: { readonly from: RoundNum; readonly entries: readonly Entry[] }): RoundNum {
  return from + entries.length - 1;
}

export function proposalsOf({ from, number, entries }: ReadonlyRun): Proposal[] {
  return entries.map((entry, at) => ({ round: from + at, number, entry }));
}

/** Adds an entry to the last run if it continues that run, and otherwise begins a new one. */
export function addToRuns(runs: Run[], round: RoundNum, number: CoordNum, entry: Entry): void {
  const last = runs[runs.length - 1];
  if (last !== undefined && endOf(last) + 1 === round && sameCoordNum(last.number, number)) last.entries.push(entry);
  else runs.push({ from: round, number, entries: [entry] });
}
