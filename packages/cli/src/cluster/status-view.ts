import type { ClusterStatus, MemberStatus } from '@paxakos/admin';
import { tableOf } from '../terminal/output.ts';

/** Returns the lines that show a cluster: one table of all members, a summary, and the problems. */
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
    // The row of the missing member says so once.
    problems.filter(({ code }) => code !== 'memberDown').map(({ message, remedy }) => `${id}: ${message}: ${remedy}`),
  );
  return [
    ...tableOf([['ID', 'ROLE', 'STATE', 'ROUND', 'LAG', 'CAN STOP', 'ADDRESS'], ...rows]),
    '',
    summaryOf(cluster),
    ...problems,
  ];
}

function stateOf({ isCaughtUp, isReachable, isVoting, role }: MemberStatus): string {
  if (!isReachable) return 'unreachable';
  if (!isCaughtUp) return 'catching up';
  return isVoting || role === 'learner' ? 'up' : 'not voting';
}

function summaryOf({ canLose, hasMajority, leader, node }: ClusterStatus): string {
  if (!hasMajority) return `no majority, as ${node} sees it`;
  return `${leader === null ? 'no leader' : `leader ${leader}`}; can lose ${canLose} more member${canLose === 1 ? '' : 's'}`;
}
