import type { Health, NodeId, Status } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { majorityOf } from '@paxakos/core/plugin-kit';
import { labelled, type Samples, single } from './families.ts';
import { Tally } from './tally.ts';

const statuses: readonly Status[] = ['leading', 'following', 'lagging', 'cutOff', 'disoriented', 'outdated', 'failed'];
const expectedTroubles = ['damaged', 'deadlock', 'disconnected', 'dropped', 'failing', 'full', 'refused', 'slow'];

/** Measures the condition of a node and its cluster. */
export class ClusterMeter {
  readonly #host: InternalHost;
  readonly #troubles = new Tally('type', expectedTroubles);
  #leader: NodeId | undefined;
  #leaderChanges = 0;

  constructor(host: InternalHost) {
    this.#host = host;
    host.onEvent('directive', () => this.#noteLeader());
    host.onEvent('statusChange', () => this.#noteLeader());
    host.onEvent('trouble', ({ trouble }) => this.#troubles.add(trouble.type));
  }

  samples(health: Health): Samples {
    this.#noteLeader();
    const { details, hasQuorum, leader, members, status } = health;
    const answered = members.filter(({ hasAnswered }) => hasAnswered).map(({ id }) => id);
    const isLeader = hasQuorum && status === 'leading';
    const { voters, spare } = this.#votes(answered);
    return {
      status: labelled(
        'status',
        statuses.map((each) => [each, each === status]),
      ),
      healthy: single(health.isHealthy),
      problem: labelled('code', new Map(details.map(({ code }) => [code, true]))),
      has_majority: single(hasQuorum),
      spare_members: single(hasQuorum ? spare : 0),
      voters: single(voters),
      // `leader` is the node that last led, which may be dead. So it counts only if it has answered this scrape.
      has_leader: single(isLeader || (hasQuorum && answered.includes(leader as NodeId))),
      is_leader: single(isLeader),
      leader_changes_total: single(this.#leaderChanges),
      applied_round: single(health.round),
      lag_rounds: single(health.lagRounds),
      peer_up: labelled(
        'peer',
        members.map(({ id, hasAnswered }) => [id, hasAnswered]),
      ),
      troubles_total: this.#troubles.samples(),
    };
  }

  /**
   * Counts the voters of the next round. `spare` is the number of answering voters beyond a majority, so the number that may still fail. Learners do
   * not count.
   */
  #votes(answered: readonly NodeId[]): { readonly voters: number; readonly spare: number } {
    const { node, openRounds } = this.#host;
    const cluster = openRounds().clusters.findLast(({ from }) => from <= node.committed + 1);
    if (cluster === undefined) return { voters: 0, spare: 0 };
    const { incarnations, members } = cluster;
    const isVoting = node.status !== 'failed' && incarnations.get(node.id) === node.incarnation;
    const votes = answered.filter((id) => incarnations.has(id)).length + Number(isVoting);
    return { voters: members.length, spare: Math.max(0, votes - majorityOf(members.length)) };
  }

  #noteLeader(): void {
    const { leader } = this.#host.node;
    if (leader === undefined || leader === this.#leader) return;
    this.#leader = leader;
    this.#leaderChanges += 1;
  }
}
