import type { Proposal, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { compareCoordNums } from '../terms/coord-num.ts';
import { spareVotes } from '../terms/quorum.ts';
import { sameBytes } from '../terms/same-bytes.ts';
import type { Epoch } from '../terms/snapshot-image.ts';
import type { Mandate } from './mandate.ts';

type Report = readonly [IncarnationId, Proposal];

/** An entry that a voter had accepted for a round, according to its promise (Paxos phase 1b). */
export interface ReportedEntry {
  readonly entry: Entry;
  /** True if a majority may have accepted the entry. In that case, voters must not reject it. */
  readonly isRepeated: boolean;
}

/**
 * Returns the entry that a new leader must propose in a round, because voters have reported it as accepted; `undefined` if the leader may propose
 * any entry. If voter hooks have rejected an entry in this round, `rejected` is that entry.
 *
 * The reports of any majority of the round's voters are sufficient: the leader proposes the reported entry with the greatest coordination number,
 * or any entry if this majority reports none (Paxos Made Simple, section 2.2, P2c). The leader may choose the majority, so it leaves out the voters
 * that report `rejected`. If no majority remains without these voters, they count too, because `rejected` may already be committed.
 */
export function chooseEntry(
  mandate: Mandate,
  epoch: Epoch,
  round: RoundNum,
  rejected: Entry | undefined,
): ReportedEntry | undefined {
  const reports = [...mandate.takeReports(round)];
  const isMajorityWithout = (avoided: readonly Report[]): boolean => {
    const voters = new Map(avoided);
    return spareVotes(epoch, (node, voter) => !voters.has(voter) && mandate.coverage.covers(node, voter, round)) >= 0;
  };
  const isFree = isMajorityWithout(reports);
  if (isFree && rejected !== undefined) return undefined;
  const isRejected = ([, { entry }]: Report): boolean =>
    rejected !== undefined && sameBytes(entry.bytes, rejected.bytes);
  const isAvoidable = isMajorityWithout(reports.filter(isRejected));
  const greatest = greatestOf(isAvoidable ? reports.filter((report) => !isRejected(report)) : reports);
  return greatest && { entry: greatest.entry, isRepeated: !isFree };
}

function greatestOf(reports: readonly Report[]): Proposal | undefined {
  let greatest: Proposal | undefined;
  for (const [, proposal] of reports)
    if (greatest === undefined || compareCoordNums(greatest.number, proposal.number) < 0) greatest = proposal;
  return greatest;
}
