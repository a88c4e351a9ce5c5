// Every time limit of the failure detector and of the survey of the links, with its reason. All times are in milliseconds.
import type { NodeInfo, PaxakosNode } from '@paxakos/core/contracts';
import type { Timing } from './detector-terms.ts';

export const never: number = Number.POSITIVE_INFINITY;
export const longAgo: number = Number.NEGATIVE_INFINITY;

/** The number of unanswered questions after which the leader counts as out of reach. One lost message must not cause an election. */
export const questions = 3;
/** The longest time between two questions on a fast network, so that a long interval does not delay the calls that wait for a leader. */
export const stepMsMax = 100;
/**
 * If the leader has not answered for this long, a node asks less often. If the node reaches the leader only through other members, it also warns the
 * operator.
 */
const lastingMs = 3_000;
/**
 * A pause of this process restarts the leader's timeout, but at most this many times in a row. Without a limit, a busy process would never start an
 * election.
 */
export const pausesMax = 3;
/**
 * The number of intervals, or of commit times if these are longer, for which a leader may leave a proposal open. After that, its heartbeats
 * no longer count. The number doubles with each leader that commits nothing, because a large entry takes a long time on a slow network.
 */
export const patienceMin = 4;
/**
 * The number of consecutive bids of other nodes for which this node postpones its own. Without a limit, a candidate that cannot win would prevent
 * any election.
 */
export const bidsMax = 3;
/**
 * The longest time that this node waits for another node's bid on a fast network. It is short, because appends stall for this long if that bid
 * fails.
 */
const electionMsMax = 500;
/** After the last entry, the nodes check the leader one after another. Their first checks are spread over this fraction of the interval. */
const spread = 0.75;

/** The time that a check waits for the leader. After that, the node appends an entry to start an election. */
export const checkMs = ({ intervalMs }: Timing): number => intervalMs / 2;

/** The time without an answer from the leader that counts as one missed question. `questions` such steps fit into `checkMs`. */
export const stepMs = (timing: Timing): number => Math.min(checkMs(timing) / questions, stepMsMax);

/**
 * Converts a time without an answer into a number of missed questions. An almost complete step counts, because the timers of two nodes differ a
 * little.
 */
export const missesIn = (timing: Timing, silenceMs: number): number =>
  Math.min(Math.max(Math.floor(silenceMs / stepMs(timing) + 0.25), 0), questions);

/**
 * Returns the time from a question at `askedAt` to the next one. `since` is the time of the first question. On a slow network, the gap grows, so that
 * about eight questions are in flight at once.
 */
export const gapMs = (timing: Timing, since: number, askedAt: number): number =>
  Math.max(stepMs(timing) * (askedAt > since + lastingMs ? questions : 1), timing.answerMs / 8);

/**
 * The time after which another node's question or answer counts as stale. It is long enough even if that node asks at its slowest rate, and two of
 * its messages are lost.
 */
export const freshMs = ({ answerMs }: Timing): number => Math.max(stepMsMax * questions, answerMs / 8) * questions;

/**
 * Returns the time at which to warn that this node reaches the leader only through other members. `since` is the time of the first unanswered
 * question.
 */
export const warnAt = ({ answerMs }: Timing, since: number): number => since + answerMs * 4 + lastingMs;

/** If a timer fires more than this long after it was due, the process counts as having been paused. */
export const pauseMs = ({ intervalMs }: Timing): number => intervalMs / 4;

/** The time between two checks of the leader by one node in an idle cluster. A node in a busy cluster asks no more often. */
export const cycleMs = ({ intervalMs }: Pick<Timing, 'intervalMs'>): number => intervalMs * 2;

/**
 * The time that a candidate gets to win an election. It covers three writes: the candidate's own promise, the voters' promises, and the first
 * entry. An earlier rival bid would only depose the candidate.
 */
export const electionMs = ({ commitMs, intervalMs }: Timing): number =>
  Math.max(Math.min(intervalMs / 6, electionMsMax), commitMs * 3);

/**
 * The time between two probes, which are the numbered messages that measure packet loss. Losses are counted over the last 32 probes, which span 1.3
 * s.
 */
export const probeMs = 40;
/**
 * The time for which a node sends probes after another node has invited it to. It is longer than the 32 probes over which losses are counted, so no
 * count from an earlier measurement remains.
 */
export const invitedMs = 1_500;
/**
 * The time for which a node's probes invite their receivers to send probes too. Several probes carry the invitation, so one lost probe does not
 * matter.
 */
export const invitingMs = 200;
/** A link counts as silent this long after its last probe. Even a link that loses 90 % of its messages rarely stays silent for longer. */
export const heardMs = 2_000;
/**
 * The cool-down after a measurement of packet loss (a survey). Signs of loss start no new survey during it, so that probes do not flood a network
 * with a few losses.
 */
export const restMs = 3_000;
/** The time after which a node with lossy links measures their packet loss again. */
export const recheckMs = 10_000;
/**
 * The longest time for which a node does not bid after it has stepped down because of lossy links. It must give a successor enough time to win. The
 * master leases that the other nodes have granted must expire first. The successor may also need a snapshot, which takes many round trips over the
 * lossy links.
 */
export const holdMs = ({ answerMs }: Timing): number => Math.max(30_000, answerMs * 30);
/** `proofMs` doubles with each step-down of a node. If the node has not stepped down for this long, `proofMs` starts again from its lowest value. */
export const yieldsKeptMs = 600_000;
/**
 * The upper limit of `lossMs`, the extra time to wait for the leader on a lossy network. The limit ensures that a dead leader is replaced on any
 * network.
 */
const lossMsMax = 8_000;

/**
 * Returns how long a leader's links must stay much worse than another voter's before the leader steps down. The time is longer than the 32 probes
 * over which losses are counted, so one short outage is not enough. It doubles with each recent step-down of this node (`yields`), up to five times.
 * The reason: if the load of leading causes the losses, each successor would step down too.
 */
export const proofMs = ({ answerMs }: Timing, yields: number): number =>
  (invitedMs + answerMs * 2) * 2 ** Math.min(yields, 5);

/** Returns a timeout that a live leader exceeds only once in 10,000 times, if each link loses this share of its messages. */
export const lossMs = (timing: Timing, share: number): number =>
  Math.min((stepMs(timing) * Math.log(1e-4)) / Math.log(1 - (1 - share) ** 2), lossMsMax);

/** The inputs that determine when it is a node's turn to check the leader. */
interface TurnParts {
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
  const everyMs = cycleMs({ intervalMs });
  const secondMs = intervalMs * 1.5 + (rank * everyMs) / Math.max(ids.length - 1, 1);
  // Skips the next turn if this node last asked so late that the two turns would be close together.
  const cycles = Math.max(0, Math.floor((afterMs - secondMs) / everyMs + 0.25) + 1);
  return secondMs + cycles * everyMs;
}
