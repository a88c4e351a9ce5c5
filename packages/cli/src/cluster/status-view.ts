import type { ClusterStatus, MemberStatus } from '@paxakos/admin';
import { tableOf } from '../terminal/output.ts';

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
  const problems = cluster.members.flatMap(({ id, problems }) =>
    // Leave out `memberDown`: the table already shows that member as unreachable.
    problems.filter(({ code }) => code !== 'memberDown').map(({ message, remedy }) => `${id}: ${message}: ${remedy}`),
  );
  return [
    ...tableOf([['ID', 'ROLE', 'STATE', 'ROUND', 'LAG', 'CAN STOP', 'ADDRESS'], ...rows]),
    '',
    ...processLines(cluster),
    summaryOf(cluster),
    ...versionLines(cluster),
    ...problems,
  ];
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
  if (!isReachable) return 'unreachable';
  if (hasThrown(member)) return 'handler threw';
  if (!isCaughtUp) return 'catching up';
  return isVoting || role === 'learner' ? 'up' : 'not voting';
}

function summaryOf({ canLose, hasMajority, leader, members, node }: ClusterStatus): string {
  if (!hasMajority) return `no majority, as ${node} sees it`;
  if (members.length === 1) return `running on one machine; ${node} is the only member`;
  return `${leader === null ? 'no leader' : `leader ${leader}`}; can lose ${canLose} more member${canLose === 1 ? '' : 's'}`;
}
