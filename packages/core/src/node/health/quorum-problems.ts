// Finds the problems that keep a majority from voting, or that endanger it.
import type { HealthProblem, NodeId } from '../../contracts/index.ts';
import { NoQuorumError } from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import { spareVotes } from '../../protocol/terms/quorum.ts';
import { problem, removedProblem, seconds } from '../runtime/health-problem.ts';
import type { Answers, HealthParts } from './health-parts.ts';
import { removalOf } from './own-problems.ts';
import { lostMajority, unconfirmedVoters } from './unconfirmed-voters.ts';
import { cannotVote, lagOf, nextEpochOf } from './voter-progress.ts';
import { absenceOf } from './wait-causes.ts';

export function quorumProblem(core: HealthParts, answers: Answers, waitedMs: number): HealthProblem | undefined {
  const { contacts, driver, newcomers, protocol } = core;
  const { clusterId, incarnation, self } = protocol.view;
  if (protocol.view.isDisplaced) return problem('occupied', 'another process is running under the id of this node');
  if (clusterId === undefined) return foundingProblem(core);
  const voters = [...nextEpochOf(core).incarnations];
  const own = driver.halted ? undefined : incarnation;
  const hasVoted = (id: NodeId, voter: IncarnationId): boolean => (id === self.id ? own : answers.get(id)) === voter;
  const missing = voters.filter((voter) => !hasVoted(...voter)).map(([id]) => id);
  const silent = missing.filter((id) => id !== self.id);
  const spare = spareVotes(nextEpochOf(core), hasVoted);
  const removal = removalOf(core);
  // The members need not answer a removed node, so their silence does not mean that they are down.
  if (removal !== undefined) {
    const message = `no majority of ${voters.map(([id]) => id).join(', ')} answers this node, which ${removal}`;
    return spare < 0 ? removedProblem('noMajority', message) : undefined;
  }
  // A node that is joining knows only the voters of a former round, which may have left long ago.
  if (newcomers.isJoining) {
    const message = `no answer from ${silent.join(', ')}, which this node takes for voters until it has caught up`;
    return spare < 0 ? problem('noMajority', [message, ...obstaclesOf(core, silent)].join('; ')) : undefined;
  }
  if (spare < 0 && protocol.view.isMember === false && obstaclesOf(core, silent).length === 0) {
    const message = `no majority of ${voters.map(([id]) => id).join(', ')} answers this node, which is not a member`;
    return { ...problem('notMember', message), code: 'noMajority' };
  }
  if (spare < 0) {
    const unconfirmed = unconfirmedVoters(core);
    const { discards = [], communicationErrors = [] } = Object.groupBy(
      missing.map((node) => ({ node, data: undefined })),
      ({ node }) => (unconfirmed.includes(node) ? 'discards' : 'communicationErrors'),
    );
    const reasons = { abstentions: [], rejections: [], discards, communicationErrors };
    const ids = voters.map(([id]) => id);
    const silentMs = contacts.silentMsOf(silent.filter((id) => !unconfirmed.includes(id)));
    const { message } = new NoQuorumError('none', reasons, ids, silentMs);
    const absent = absenceOf(core, silent, waitedMs);
    const causes = [message, absent?.message, ...obstaclesOf(core, silent), core.moved.remedy];
    const found = problem('noMajority', causes.filter((cause) => cause !== undefined).join('; '));
    return { ...found, remedy: (lostMajority(core) ?? absent ?? found).remedy };
  }
  // A member that has not answered the probe counts as down only if it has sent nothing else during the wait. Otherwise, it is only busy.
  const down = silent.filter((id) => contacts.silentMsOf([id]) >= waitedMs && !newcomers.isAdvanceVoter(id));
  if (down.length === 0 || driver.halted) return undefined;
  const left = spareVotes(nextEpochOf(core), (id, voter) => hasVoted(id, voter) && !newcomers.isAdvanceVoter(id));
  const margin = left <= 0 ? 'no further member may fail' : `only ${left} more may fail`;
  const message = `no answer from ${down.join(', ')} for ${seconds(contacts.silentMsOf(down))}, so ${margin}`;
  return problem('memberDown', [message, ...obstaclesOf(core, down)].join('; '));
}

/** Returns a problem if a majority answers, but some voters of that majority lag too far to accept entries, so that nothing is committed. */
export function lagProblem(
  core: HealthParts,
  answers: Answers,
  reported: ReadonlySet<NodeId>,
): HealthProblem | undefined {
  const { self } = core.protocol.view;
  const behind = [...nextEpochOf(core).incarnations.keys()].filter((id) => reported.has(id) && cannotVote(core, id));
  const canVote = (id: NodeId, voter: IncarnationId): boolean =>
    (id === self.id || answers.get(id) === voter) && !behind.includes(id);
  if (spareVotes(nextEpochOf(core), canVote) >= 0) return undefined;
  const { missing } = core;
  const lags = behind.map((id) => `${id} is ${lagOf(core, id)} rounds behind`).join(', ');
  const message = `nothing commits until a needed voter has caught up: ${lags}`;
  const stranded = missing.stranded.describe(behind);
  if (stranded === undefined) return problem('voterBehind', message);
  return { ...problem('voterBehind', `${message}; ${stranded}`), remedy: missing.snapshotRemedy };
}

function foundingProblem(core: HealthParts): HealthProblem {
  const { contacts, protocol } = core;
  const { audience, settings } = protocol.view;
  const { waitingFor } = protocol;
  if (waitingFor.length === 0 || settings.origin !== 'founder') {
    const obstacles = obstaclesOf(
      core,
      audience.map(({ id }) => id),
    );
    return problem('unjoined', ['this node has not joined a cluster yet', ...obstacles].join('; '));
  }
  const unheard = waitingFor.filter((id) => contacts.obstacleOf(id)?.isRefusal !== true);
  const causes = [
    ...(unheard.length > 0 ? [`no message from ${unheard.join(', ')}`] : []),
    ...obstaclesOf(core, waitingFor),
  ];
  return problem('unfounded', `the cluster has not formed yet: ${causes.join('; ')}`);
}

/** Returns the known reasons why these members are not heard. */
function obstaclesOf(core: HealthParts, members: readonly NodeId[]): readonly string[] {
  return [undefined, ...members].flatMap((id) => {
    const obstacle = core.contacts.obstacleOf(id);
    if (obstacle === undefined) return [];
    return `${id ?? 'the bus'} ${obstacle.isRefusal ? 'is refused' : 'cannot be reached'}: ${obstacle.reason}`;
  });
}
