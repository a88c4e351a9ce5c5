import type { NodeInfo, PaxakosNode } from '@paxakos/core/contracts';

/** The fraction of the interval over which the nodes' first turns are spread. */
const spread = 0.75;

/** The inputs that determine when a node's turns occur. */
export interface TurnParts {
  readonly node: Pick<PaxakosNode, 'id' | 'leader'>;
  readonly voters: readonly NodeInfo[];
  readonly intervalMs: number;
  /** A random number from 0 to 1. */
  readonly draw: number;
}

/**
 * Returns the time of this node's first turn after `afterMs`. Both times are measured from the last entry, in milliseconds. When
 * its turn comes, a node asks whether the leader is still there.
 *
 * Soon after the last entry, each voter has a turn in its own slot, in the order of the ids. The first slot belongs to the voter
 * after the last leader. The last leader is probably dead, so it gets the last slot. `draw` selects a moment in the first half of
 * the slot. If the node then bids for leadership, the other nodes learn of the bid during the second half.
 *
 * From then on, each follower has a turn every two intervals. The turns are evenly spread, so that at least one follower asks in
 * each interval, even if almost half of the nodes are dead.
 */
export function turnMs({ node, voters, intervalMs, draw }: TurnParts, afterMs: number): number {
  const { id, leader } = node;
  const ids = voters.map((voter) => voter.id).sort();
  const after = leader === undefined ? -1 : ids.indexOf(leader);
  const rank = (ids.indexOf(id) - after - 1 + ids.length) % Math.max(ids.length, 1);
  const slotMs = (spread * intervalMs) / (ids.length + 0.5);
  const firstMs = intervalMs / 2 + (rank + 1 + draw / 2) * slotMs;
  if (firstMs > afterMs) return firstMs;
  const cycleMs = intervalMs * 2;
  const secondMs = intervalMs * 1.5 + (rank * cycleMs) / Math.max(ids.length - 1, 1);
  // Skips the next turn if this node last asked so late that the two turns would be close together.
  const cycles = Math.max(0, Math.floor((afterMs - secondMs) / cycleMs + 0.25) + 1);
  return secondMs + cycles * cycleMs;
}
