// Finds the problems of this node itself.
import type { HealthProblem } from '../../contracts/index.ts';
import { thrownText } from '../../internal/index.ts';
import { problem, removedProblem } from '../runtime/health-problem.ts';
import { forceRemedy } from './absent-voters.ts';
import type { HealthParts } from './health-parts.ts';
import { lostMajority } from './unconfirmed-voters.ts';
import { isBehind, lagOf, nextEpochOf } from './voter-progress.ts';

export function nodeProblem(core: HealthParts): HealthProblem | undefined {
  const { applier, failure, protocol, status } = core;
  const { isMember } = protocol.view;
  if (status === 'failed') return problem(status, `this node has failed: ${thrownText(failure)}`);
  if (status === 'stopped') return problem(status, 'this node has stopped');
  if (status === 'disoriented' && applier.fault !== undefined)
    return {
      ...problem(status, `this node has no state, because it cannot apply round ${applier.round + 1}`),
      remedy: 'correct the handler',
    };
  if (status === 'disoriented') return problem(status, 'this node has no state, and needs a snapshot');
  if (status === 'outdated') return problem(status, applier.outdatedError('none')?.message ?? 'this node is outdated');
  const removal = removalOf(core);
  if (removal !== undefined) return removedProblem('notMember', `this node ${removal}`);
  const stranded = core.missing.ownProblem;
  if (stranded !== undefined) return stranded;
  if (isMember === false && !core.newcomers.isJoining)
    return problem('notMember', 'this node is not a member of the cluster');
  return undefined;
}

/** Returns a phrase that says that this node was removed; `undefined` if it is a member or never was one. */
export function removalOf(core: HealthParts): string | undefined {
  const { isMember } = core.protocol.view;
  const { unlistedBy } = core.contacts;
  if (isMember === true) return unlistedBy && `was removed from the cluster, according to the log of ${unlistedBy}`;
  return core.isRemoved ? 'was removed, and is not a member of the cluster' : undefined;
}

export function votingProblem(core: HealthParts, hasQuorum: boolean): HealthProblem | undefined {
  const { isMember, isConfirmed, isDisplaced, participation, self, window } = core.protocol.view;
  const isLearner = window.members.some(({ id, votes }) => id === self.id && votes === false);
  if (core.driver.halted || (isMember !== true && !core.newcomers.isJoining) || isDisplaced || isLearner)
    return undefined;
  if (removalOf(core) !== undefined) return undefined;
  const because = (cause: string): HealthProblem =>
    problem('notVoting', `this node does not vote yet, because ${cause}`);
  if (participation.type !== 'active') {
    if (core.newcomers.isJoining || window.incarnationOf(self.id) === undefined)
      return because('it is new, and is catching up');
    const found = because('it is new, has lost its disk, or runs on a copy');
    if (hasQuorum || !nextEpochOf(core).incarnations.has(self.id)) return found;
    const remedy = `start the missing members. Only if no majority of the original disks is left, ${forceRemedy}`;
    return { ...found, remedy: lostMajority(core)?.remedy ?? remedy };
  }
  if (!isConfirmed) return because('the other members have not confirmed its start');
  return isBehind(core, self.id) ? because(`it is ${lagOf(core, self.id)} rounds behind`) : undefined;
}
