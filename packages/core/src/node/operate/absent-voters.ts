import type { HealthProblem, NodeId } from '../../contracts/index.ts';
import { escapeText } from '../../contracts/index.ts';
import type { Replica } from '../../protocol/index.ts';

/**
 * Returns a message and a remedy if the log stands still because a change of the members has just given a vote to some of the `silent` members, which
 * do not answer. Returns `undefined` for any other outage.
 */
export function absentVoters(
  { learner, window }: Replica['view'],
  silent: readonly NodeId[],
): Omit<HealthProblem, 'code'> | undefined {
  const epoch = window.epochOf(learner.committed + 1);
  if (epoch?.from !== learner.committed + 1) return undefined;
  // Finds the round of the entry that made the change. A change of the members takes effect `concurrency` rounds after its entry.
  const round = epoch.from - window.concurrency;
  const absent = silent.filter((id) => round > 0 && epoch.incarnations.has(id) && window.factOf(id)?.since === round);
  if (absent.length === 0) return undefined;
  const ids = escapeText(absent.join(', '));
  return {
    message: `round ${round} has given a vote to ${ids} (context.setMembers and a forced promotion do not check that a learner runs), and now even a removal needs that vote`,
    remedy: `start ${ids}; if a disk is gone, start its node on an empty one, and use forceActive() or paxakos force-active there`,
  };
}
