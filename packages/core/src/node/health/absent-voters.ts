import type { HealthProblem, NodeId } from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import type { Protocol } from '../../protocol/index.ts';

/**
 * Returns a message and a remedy if the log stands still in the middle of a change of the members, because the `silent` members do not answer.
 * Returns `undefined` for any other outage.
 */
export function absentVoters(
  { learner, window }: Protocol['view'],
  silent: readonly NodeId[],
): Omit<HealthProblem, 'code'> | undefined {
  const epoch = window.epochOf(learner.committed + 1);
  const absent = silent.filter((id) => epoch?.incarnations.has(id));
  if (epoch === undefined || absent.length === 0) return undefined;
  // Finds the round of the entry that made the change. A change of the members takes effect `concurrency` rounds after its entry.
  const round = epoch.from === learner.committed + 1 ? epoch.from - window.concurrency : 0;
  const promoted = absent.filter((id) => round > 0 && window.factOf(id)?.since === round);
  if (promoted.length > 0) {
    const message = `round ${round} has given a vote to ${listOf(promoted)}, and now even a removal needs that vote`;
    return { message, remedy: remedyFor(promoted) };
  }
  const listed = window.members.flatMap(({ id, votes }) => (votes === false ? [] : id));
  const voters = [...epoch.incarnations.keys()];
  if (listed.length === voters.length && listed.every((id) => voters.includes(id))) return undefined;
  const message = `the change of the voters to ${listOf(listed)} takes effect only with a majority of ${listOf(voters)}`;
  // A listed voter comes first, because a removed one may have been dead for long.
  return { message, remedy: remedyFor([...new Set([...listed.filter((id) => absent.includes(id)), ...absent])]) };
}

const listOf = (ids: readonly NodeId[]): string => escapeText(ids.join(', '));

/** The last resort. A forced vote loses the writes that only the lost disk and the absent members have. */
export const forceRemedy =
  'use forceActive() or paxakos force-active, which can lose the last writes if there are more than two voters';

const remedyFor = (ids: readonly NodeId[]): string =>
  `start ${listOf(ids)}; or repair the network. Only if no majority of the disks is left, start a node whose disk is gone on an empty one, with all members in its members option, and there ${forceRemedy}`;
