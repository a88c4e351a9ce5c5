import type { ClusterStatus, MemberStatus, Problem } from '@paxakos/admin';
import { tableOf } from '../terminal/output.ts';

/** The codes of the problems that each member finds in the replicated state. Their figures differ if a member lags. */
const ofSharedState: ReadonlySet<string> = new Set([
  'jobsFailed',
  'jobsPaused',
  'mapsNearlyFull',
  'runsFailing',
  'runsHanging',
]);
/** The codes of the problems that concern the cluster if several members report them in the same words. */
const ofCluster: ReadonlySet<string> = new Set([
  'memberJoining',
  'memberStranded',
  'memberTooOld',
  'noVotes',
  'workOverdue',
]);

/** Returns the lines that show a cluster: one table of all members, one of their processes, a summary, and the problems. */
export function statusLines(cluster: ClusterStatus): string[] {
  const rows = cluster.members.map((member) => [
    member.id,
    member.role,
    stateOf(member),
    `${member.appliedRound ?? '-'}`,
    `${member.lagRounds ?? '-'}`,
    member.canStop ? 'yes' : 'no',
    member.address ?? '-',
  ]);
  return [
    ...tableOf([['ID', 'ROLE', 'STATE', 'ROUND', 'LAG', 'CAN STOP', 'ADDRESS'], ...rows]),
    '',
    ...processLines(cluster),
    summaryOf(cluster),
    ...versionLines(cluster),
    ...problemLines(cluster),
  ];
}

/** Returns the problems of the members. If several members report one problem of the cluster, the line of the answering node stands for all. */
function problemLines({ members, node }: ClusterStatus): string[] {
  const lines = new Map<unknown, string>();
  // Leave out `memberDown`: the table already shows that member as unreachable.
  for (const { id, problems } of members)
    for (const problem of problems.filter(({ code }) => code !== 'memberDown')) {
      const key = keyOf(problem);
      if (id === node || !lines.has(key)) lines.set(key, `${id}: ${problem.message}: ${problem.remedy}`);
    }
  return [...lines.values()];
}

/** Returns the same key for the reports of one problem of the cluster, and a key of its own for a problem of a member. */
function keyOf(problem: Problem): unknown {
  if (ofSharedState.has(problem.code)) return problem.code;
  return ofCluster.has(problem.code) ? problem.message : problem;
}

function versionLines({ version }: ClusterStatus): string[] {
  if (version === undefined) return [];
  const { heldBackBy, inForce, newest, previous } = version;
  const advice = {
    absent: '',
    deletable: '; previous can be deleted',
    needed: '; keep previous until every member has confirmed a snapshot',
  };
  const rest =
    inForce < newest ? `; version ${newest} is ${heldBackBy.length > 0 ? 'held back' : 'next'}` : advice[previous];
  return [`version ${inForce} is in force${rest}`, ...heldBackBy.map(({ member, reason }) => `  ${member} ${reason}`)];
}

function processLines({ members }: ClusterStatus): string[] {
  const rows = members.flatMap(({ id, processes = [] }) =>
    processes.map(({ hostname, lacks, pid, release, role, version }) => [
      `${pid ?? '?'}`,
      id,
      lacks ? `${role}: lacks ${lacks}` : role,
      release ?? '0.4 or older',
      `${version ?? '-'}`,
      hostname ?? '-',
    ]),
  );
  return rows.length === 0
    ? []
    : [...tableOf([['PID', 'MEMBER', 'ROLE', 'RELEASE', 'VERSION', 'HOSTNAME'], ...rows]), ''];
}

export const hasThrown = ({ problems }: MemberStatus): boolean => problems.some(({ code }) => code === 'handlerThrew');

function stateOf(member: MemberStatus): string {
  const { isCaughtUp, isReachable, isVoting, role } = member;
  if (!isReachable) return member.problems.some(({ code }) => code === 'unasked') ? 'unknown' : 'unreachable';
  if (member.status === 'failed') return 'failed';
  if (hasThrown(member)) return 'handler threw';
  if (!isCaughtUp) return 'catching up';
  return isVoting || role === 'learner' ? 'up' : 'not voting';
}

function summaryOf({ canLose, hasMajority, leader, members, node }: ClusterStatus): string {
  if (members.some(({ id, status }) => id === node && status === 'failed')) return `${node} has failed`;
  if (!hasMajority) return `no majority, as ${node} sees it`;
  if (members.length === 1) return `running on one machine; ${node} is the only member`;
  return `${leader === null ? 'no leader' : `leader ${leader}`}; can lose ${canLose} more member${canLose === 1 ? '' : 's'}`;
}
