// What a command says about a change of the members: for whom the change waits, and what the cluster can stand afterwards.

import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterStatus, MemberStatus, NodeStatus, Problem } from '@paxakos/admin';
import { majorityOf } from '@paxakos/core/plugin-kit';
import { shellCommand } from '@paxakos/settings/internal';
import { countOf } from '../terminal/output.ts';
import { withProgress } from '../terminal/progress.ts';
import type { AdminClient } from './admin-client.ts';

const pollMs = 1_000;
/** The time limit for the status after a change, in milliseconds. The change has succeeded, so the command must not hang. */
const statusMs = 5_000;

/** Awaits the answer to a change. If the member holds the change back meanwhile, shows the cause and the way out. */
export async function withChangeProgress<Answer>(client: AdminClient, answer: Promise<Answer>): Promise<Answer> {
  const ended = new AbortController();
  let held: Problem | undefined;
  const poll = async (): Promise<never> => {
    for (;;) {
      await sleep(pollMs, undefined, { signal: ended.signal });
      // A failed request is ignored, because the request for the change reports an outage.
      const status = await client.get<NodeStatus>('/api/status', {}, statusMs, ended.signal).catch(() => undefined);
      held = status?.problems.find(({ code }) => code === 'changeWaiting');
    }
  };
  poll().catch(() => {});
  const describe = (): string => held?.message ?? 'waiting until the members have carried out the change';
  try {
    return await withProgress(describe, answer, () => held?.remedy);
  } finally {
    ended.abort();
  }
}

/** Resolves to the lines that say how many members may fail now, and which members count although they cannot vote. */
export async function marginLines(client: AdminClient): Promise<readonly string[]> {
  const cluster = await client.get<ClusterStatus>('/api/cluster', {}, statusMs).catch(() => undefined);
  // The members need not answer a node that was removed, so their silence would prove nothing.
  if (cluster === undefined || (!cluster.hasMajority && cluster.members.every(({ id }) => id !== cluster.node)))
    return [`${client.url} cannot tell how many members may fail now: run paxakos status on a remaining member`];
  const voters = cluster.members.filter(({ role }) => role !== 'learner');
  return [marginOf(cluster, voters), ...voters.flatMap((voter) => warningOf(voter) ?? [])];
}

const canVote = ({ isCaughtUp, isVoting }: MemberStatus): boolean => isVoting && isCaughtUp;

function marginOf({ canLose }: ClusterStatus, voters: readonly MemberStatus[]): string {
  const now = `${countText(canLose)} may fail now`;
  // A member that is down is expected only if it is new, because the operator starts a new member after the change.
  const expected = voters.filter((voter) => !canVote(voter) && (voter.isReachable || !voter.isCounted));
  if (expected.length === 0) return now;
  const later = Math.max(0, voters.filter(canVote).length + expected.length - majorityOf(voters.length));
  const ids = expected.map(({ id }) => id).join(', ');
  return `${now}; once ${ids} ${expected.length === 1 ? 'has' : 'have'} caught up, ${countText(later)} may fail`;
}

const countText = (count: number): string => (count === 0 ? 'no member' : countOf(count, 'member'));

function warningOf(voter: MemberStatus): string | undefined {
  const { id, isCounted, isReachable, status } = voter;
  if (!isCounted || canVote(voter)) return undefined;
  let [cause, remedy] = ['has no state yet, or is catching up', 'stop no other member until it is ready'];
  if (!isReachable) [cause, remedy] = ['does not answer', 'start it'];
  else if (status === 'outdated') [cause, remedy] = ['cannot apply the log', 'restart it with the current code'];
  return `warning: ${id} counts towards the majority, but ${cause}: ${remedy}, or use ${shellCommand('paxakos members remove', [id])}`;
}
