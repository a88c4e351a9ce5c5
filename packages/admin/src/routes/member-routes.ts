import { cleanSetting, type ForcibleChangeOptions, type Member, type Members, showText } from '@paxakos/core/contracts';
import { unlessAborted, whenAborted } from '@paxakos/core/plugin-kit';
import type { CanStopAnswer, MembersAnswer, Problem, TransferAnswer } from '../answers.ts';
import { answerMs, longAnswerMs, noMajority } from '../cluster/admin-node.ts';
import { heldChange } from '../cluster/held-changes.ts';
import { lackingAddress, noAddress, refuseOtherMember, unlessTaken } from '../cluster/member-conflicts.ts';
import type { Survey } from '../cluster/survey.ts';
import { answerOf, Refusal, Timeout } from '../http/refusal.ts';
import type { Call, Route } from '../http/route.ts';
import { isStaleNow } from './listing-routes.ts';
import { plainCluster, plainStatus } from './without-values.ts';

/** The time for which a follower waits until the leader has carried out a transfer, in milliseconds. */
const transferMs = 8_000;
/** A transfer of leadership looks for the current leader this many times. If it finds none, the request is refused. */
const transferAttemptsMax = 10;

/** Returns the member that a field names. */
function memberIn({ fields, node }: Call, field = 'id'): Member {
  const typed = fields.text(field);
  const { all } = node.host.node.members;
  const member = all.find(({ id }) => id === typed) ?? all.find(({ id }) => id === cleanSetting(typed));
  if (member !== undefined) return member;
  const remedy =
    all.length === 0 ? 'wait until this node has joined' : `name one of ${all.map(({ id }) => id).join(', ')}`;
  throw new Refusal('PAXAKOS_MEMBERS', `no member has the id ${showText(typed)}`, remedy, 'none');
}

/** Returns the `member` field of a request, or `undefined` if it is malformed. The later call of `node.members` then throws a precise error. */
function newMemberIn({ fields }: Call): Member | undefined {
  const given = fields.any('member');
  const member = (typeof given === 'string' ? { id: given } : given) as Member | undefined;
  return typeof member?.id === 'string' ? member : undefined;
}

function membersAnswer({ node: { host } }: Pick<Call, 'node'>, isStale: boolean): MembersAnswer {
  const warnings = lackingAddress(host).map(noAddress);
  return { members: host.node.members.all, isStale, ...(warnings.length > 0 && { warnings }) };
}

/** Returns the reason why a change is unsafe with the members that run now, or `undefined` if it is safe. */
type ObstacleOf = (survey: Survey, call: Call) => string | undefined;

/**
 * Throws if a change of the members is unsafe, or if another change may be in progress: two changes can each be safe alone, but unsafe together.
 *
 * To detect that, each request increments `node.changes` before it asks the members for their status. So of two concurrent requests, at least one
 * sees the other, in that counter, in a member's status or in the log, and is refused. The exception is the removal of a member for which the other change
 * waits. That removal is the way out of the wait, and the other change has not relied on the vote of this member.
 */
async function demandSafety(call: Call, obstacleOf: ObstacleOf, isRemoval: boolean): Promise<void> {
  const { node, signal } = call;
  const listed = (): string => JSON.stringify(node.host.node.members.all);
  const before = listed();
  const survey = await node.surveyUntil((each) => obstacleOf(each, call) === undefined);
  const obstacle = obstacleOf(survey, call);
  const remedy = 'start, connect or remove these members first, or force the change';
  if (obstacle !== undefined) throw new Refusal('PAXAKOS_ADMIN_UNSAFE', obstacle, remedy, 'none');
  const isAlone = node.changes === 1 && !survey.hasRivalChange;
  const isWayOut = isRemoval && survey.isAwaited(memberIn(call).id);
  if ((isAlone || isWayOut) && (await node.isCurrent(longAnswerMs, signal)) && listed() === before) return;
  const problem = 'another change of the members may be in progress';
  throw new Refusal('PAXAKOS_ADMIN_UNSAFE', problem, 'make one change at a time, and try again', 'none');
}

/** Returns the route for a change of the members. */
function changeRoute(
  name: string,
  fields: readonly string[],
  change: (members: Members, call: Call, options: ForcibleChangeOptions) => Promise<void>,
  obstacleOf?: ObstacleOf,
): Route {
  return {
    method: 'POST',
    path: `/api/members/${name}`,
    access: 'token',
    fields: [...fields, 'force'],
    timeoutMs: 60_000,
    async answer(call): Promise<MembersAnswer> {
      const { node, signal } = call;
      const force = call.fields.flag('force');
      const weight = obstacleOf === undefined ? 0 : 1;
      node.changes += weight;
      let hasBegun = false;
      let held: Problem | undefined;
      // The cause of a wait is read when the time is up, because the abort ends the wait.
      const unwatch = whenAborted(signal, () => {
        held = hasBegun ? heldChange(node.host) : undefined;
      });
      const check = async (): Promise<void> => {
        // Even a forced change is an entry, which a majority must commit.
        await node.demandMajority(signal);
        if (!force && obstacleOf !== undefined) await demandSafety(call, obstacleOf, name === 'remove');
      };
      try {
        // The checks can wait seconds for a silent member. A client that got no answer in time could not know that the change has no effect.
        await unlessAborted(check(), signal, (reason) => reason as Error);
        const { members } = node.host.node;
        hasBegun = true;
        await change(members, call, { force, signal });
        return membersAnswer(call, false);
      } catch (error) {
        const hasNoEffect = !hasBegun || answerOf(error, true).effect === 'none';
        throw signal.reason instanceof Timeout && hasNoEffect ? new Timeout(signal.reason.ms, 'none', held) : error;
      } finally {
        unwatch();
        node.changes -= weight;
      }
    },
  };
}

/**
 * Refuses to add a member if `startReplica` runs this node without a transport. Such replicas refuse to run a cluster that has other members, so
 * after the change they could never start again.
 */
function demandBus({ node: { host } }: Call, member: Member | undefined, { force }: ForcibleChangeOptions): void {
  if (force || member === undefined || member.id === host.node.id || host.uses.sharedMember?.hasBus !== false) return;
  const problem = `the replicas of ${host.node.id} have no bus on which ${showText(member.id)} could reach them`;
  const remedy = 'first restart all of them with the options id, members and transport';
  throw new Refusal('PAXAKOS_MEMBERS', problem, remedy, 'none');
}

async function add(members: Members, call: Call, options: ForcibleChangeOptions): Promise<void> {
  const { host } = call.node;
  const member = newMemberIn(call);
  demandBus(call, member, options);
  if (member !== undefined) refuseOtherMember(host, member);
  await unlessTaken(host, { node: member, ...options }, () =>
    members.add(call.fields.any('member') as Member, options),
  );
  // Check again, because a concurrent request may have added the same id first.
  if (member !== undefined) refuseOtherMember(host, member);
}

function replace(members: Members, call: Call, options: ForcibleChangeOptions): Promise<void> {
  const [{ id }, member] = [memberIn(call), newMemberIn(call)];
  demandBus(call, member, options);
  const change = (): Promise<void> => members.replace(id, call.fields.any('member') as Member, options);
  return unlessTaken(call.node.host, { node: member, changed: id, ...options }, change);
}

function setAddress(members: Members, call: Call, options: ForcibleChangeOptions): Promise<void> {
  const [{ id }, address] = [memberIn(call), call.fields.text('address')];
  const change = (): Promise<void> => members.setAddress(id, address, options);
  return unlessTaken(call.node.host, { node: { id, address }, changed: id, ...options }, change);
}

async function canStop(call: Call): Promise<CanStopAnswer> {
  const { id } = memberIn(call);
  // A member that is waiting for a silent peer sends its report late. So ask again with a longer timeout if reports are missing.
  const survey = await call.node.surveyUntil(
    (each) => each.stopObstacle(id) !== undefined || each.unchecked(id).length === 0,
  );
  const [obstacle, unchecked] = [survey.stopObstacle(id), survey.unchecked(id).join(', ')];
  const proviso = unchecked && `, if ${unchecked} hear each other, which only members with admin report`;
  return { id, canStop: obstacle === undefined, reason: obstacle ?? `a majority votes without ${id}${proviso}` };
}

const removalObstacle = (survey: Survey, call: Call): string | undefined => survey.removalObstacle(memberIn(call).id);

function promotionObstacle({ status }: Survey, call: Call): string | undefined {
  const { id, votes } = memberIn(call);
  const isRunning = status.members.some((member) => member.id === id && member.isReachable);
  return isRunning || votes !== false ? undefined : `${id} does not answer, so it could not vote`;
}

/** Transfers the leadership. Retries while there is no leader: an election may also begin between the survey and the request to the leader. */
async function transfer(call: Call): Promise<TransferAnswer> {
  for (let attempt = 1; attempt <= transferAttemptsMax; attempt += 1) {
    call.signal.throwIfAborted();
    const answer = await askLeader(call).catch((error: unknown) => {
      if (answerOf(error, true).code !== 'PAXAKOS_LOST') throw error;
    });
    if (answer !== undefined) return answer;
    await new Promise<void>((resolve) => call.node.host.clock.after(answerMs, resolve));
  }
  throw new Refusal('PAXAKOS_TRANSFER', 'no member leads now', 'try again', 'none');
}

/** Makes one attempt to have the current leader hand over its leadership. Resolves to the new leader, or to `undefined` if no member leads. */
async function askLeader(call: Call): Promise<TransferAnswer | undefined> {
  const { fields, node, signal } = call;
  const leadership = node.use('leadership');
  const to = fields.any('to') === undefined ? undefined : memberIn(call, 'to').id;
  const survey = await node.surveyUntil(({ status }) => status.leader !== null);
  if (!survey.health.hasQuorum) throw noMajority(survey.health);
  const leader = node.host.node.members.all.find(({ id }) => id === survey.status.leader);
  if (leader === undefined) return undefined;
  if (leader.id === to) return { leader: to };
  if (leader.id === node.host.node.id) return { leader: await leadership.transfer(to) };
  const answer = await node.peers.transfer(leader, to, transferMs, signal);
  if (answer === undefined) {
    const remedy = 'start it with the admin option, and with the leadership decoration';
    throw new Refusal('PAXAKOS_TRANSFER', `the leader ${leader.id} has not answered`, remedy, 'unknown');
  }
  if ('code' in answer) throw new Refusal(answer.code, answer.message, answer.remedy);
  return answer;
}

async function forceActive({ fields, node }: Call): Promise<object> {
  const own = node.host.node;
  if (fields.text('id') !== own.id) {
    const problem = `this node is ${showText(own.id)}, not ${showText(fields.text('id'))}`;
    throw new Refusal('PAXAKOS_INVALID', problem, 'send the request to the node that must vote', 'none');
  }
  if (!fields.flag('force') && (await node.surveyUntil(({ health }) => health.hasQuorum)).health.hasQuorum) {
    const problem = 'a majority runs, and a forced vote can lose committed entries';
    throw new Refusal(
      'PAXAKOS_ADMIN_UNSAFE',
      problem,
      'wait, because a node with an empty disk rejoins by itself',
      'none',
    );
  }
  await own.forceActive();
  return node.status();
}

export const memberRoutes: readonly Route[] = [
  {
    method: 'GET',
    path: '/api/status',
    access: 'local',
    answer: async ({ hasToken, node }) => (hasToken ? node.status() : plainStatus(await node.status())),
  },
  {
    method: 'GET',
    path: '/api/cluster',
    access: 'local',
    async answer({ hasToken, node }) {
      const { status } = await node.survey();
      return hasToken ? status : plainCluster(status);
    },
  },
  { method: 'GET', path: '/api/can-stop', access: 'local', fields: ['id'], answer: canStop },
  {
    method: 'GET',
    path: '/api/members',
    access: 'local',
    answer: async (call) => membersAnswer(call, await isStaleNow(call)),
  },
  changeRoute('add', ['member'], add),
  changeRoute(
    'remove',
    ['id'],
    (members, call, options) => members.remove(memberIn(call).id, options),
    removalObstacle,
  ),
  changeRoute('replace', ['id', 'member'], replace, removalObstacle),
  changeRoute(
    'promote',
    ['id'],
    (members, call, options) => members.promote(memberIn(call).id, options),
    promotionObstacle,
  ),
  changeRoute('set-address', ['id', 'address'], setAddress),
  {
    method: 'POST',
    path: '/api/leader/transfer',
    access: 'token',
    fields: ['to'],
    timeoutMs: 60_000,
    answer: transfer,
  },
  { method: 'POST', path: '/api/force-active', access: 'token', fields: ['id', 'force'], answer: forceActive },
];
