// Describes what a call is waiting for, for the messages of errors and warnings.
import type { HealthProblem, NodeId } from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import { spareVotes } from '../../protocol/terms/quorum.ts';
import { remedies } from '../runtime/health-problem.ts';
import { absentVoters } from './absent-voters.ts';
import type { HealthParts } from './health-parts.ts';
import { lostMajority } from './unconfirmed-voters.ts';
import { nextEpochOf } from './voter-progress.ts';

/** An error names a new voter as the cause of an outage if that voter has been silent for this many milliseconds. */
export const absentMs = 1_000;

/** Describes what an append is waiting for. `isPlaced` is true if its entry has been assigned a round, and `undefined` if that is not known. */
export function awaitedByAppend(core: HealthParts, isPlaced?: boolean): string {
  const { contacts, protocol } = core;
  if (protocol.waitingFor.length > 0) return `the founders ${protocol.waitingFor.join(', ')}`;
  const snapshot = awaitedSnapshot(core, [
    protocol.view.self.id,
    ...(lacksCurrentVoters(core) ? nextEpochOf(core).incarnations.keys() : []),
  ]);
  if (snapshot !== undefined) return snapshot;
  const silent = protocol.view.audience.map(({ id }) => id).filter((id) => contacts.silentMsOf([id]) >= absentMs);
  const advice = adviceOnSilent(core, silent);
  if (advice !== undefined) return `a majority: ${advice}`;
  if (isPlaced === false && protocol.mandate !== undefined) return 'a free round';
  const voters = [...nextEpochOf(core).incarnations.keys()].join(', ');
  const majority = voters === '' ? 'a majority' : `a majority of ${voters}`;
  return isPlaced === undefined ? majority : `${majority} to ${isPlaced ? 'accept its entry' : 'elect this node'}`;
}

/** Describes what a call is waiting for, if one of these nodes needs a snapshot. */
export function awaitedSnapshot(core: HealthParts, ids: readonly NodeId[]): string | undefined {
  const advice = core.missing.adviceOnStranded(ids);
  return advice && `a catch-up: ${advice}`;
}

/** Describes what a call is waiting for, if one of these nodes needs a snapshot, or cannot vote yet. */
export function awaitedCatchUp(core: HealthParts, ids: readonly NodeId[]): string | undefined {
  const cause = core.newcomers.describe(ids);
  return awaitedSnapshot(core, ids) ?? (cause && `a new member: ${escapeText(cause, Number.POSITIVE_INFINITY)}`);
}

/** Returns true if no majority is possible without a voter that needs a snapshot. */
function lacksCurrentVoters(core: HealthParts): boolean {
  return spareVotes(nextEpochOf(core), (id) => core.missing.stranded.roundOf(id) === undefined) < 0;
}

/** Returns the cause and the remedy if these members are silent for a reason that this node knows. */
export function adviceOnSilent(core: HealthParts, silent: readonly NodeId[]): string | undefined {
  const stranded = core.missing.adviceOnStranded(silent);
  if (stranded !== undefined) return stranded;
  const absent = lostMajority(core) ?? absenceOf(core, silent);
  return absent && `${absent.message}: ${absent.remedy}`;
}

/** Explains an outage that a change of the members has a part in. The votes of the `silent` members have been missing for `waitedMs`. */
export function absenceOf(
  core: HealthParts,
  silent: readonly NodeId[],
  waitedMs: number = absentMs,
): Omit<HealthProblem, 'code'> | undefined {
  const { contacts, newcomers, protocol } = core;
  const { peers, window } = protocol.view;
  const lacksItsVote = (id: NodeId): boolean => (peers.get(id)?.committed ?? 0) < (window.factOf(id)?.since ?? 0);
  const runs = (id: NodeId): boolean =>
    newcomers.isAdvanceVoter(id) ? contacts.isRunning(id) : contacts.silentMsOf([id]) < waitedMs;
  const late = silent.filter((id) => nextEpochOf(core).incarnations.has(id) && lacksItsVote(id) && runs(id));
  if (late.length === 0) return absentVoters(protocol.view, silent);
  return { message: `a new voter is catching up: ${escapeText(late.join(', '))}`, remedy: remedies.voterBehind };
}
