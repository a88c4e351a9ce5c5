import type { AppendOptions } from './append.ts';
import type { NodeInfo } from './node-info.ts';
import type { NodeId, RoundNum } from './numbers.ts';

/**
 * The answer of a `BidGuard`, which decides whether a node may bid for leadership (start an election). `'vacant'`: a majority has lost the leader,
 * so the node bids. `'led'`: a leader is working, so the appends that wait for the bid fail with a `LostError`. `'unknown'`: the bid waits.
 * `'free'`: the node bids as it does without a guard.
 */
export type BidVerdict = 'vacant' | 'led' | 'unknown' | 'free';

/**
 * Decides whether a node may bid for leadership (a pre-vote). `since` is the time at which the bid began to wait, on the node's clock.
 * `hasAnswered` returns true if a member has sent a protocol message recently, so it also works for members that do not run the guard's decoration.
 * If the guard throws, the node bids, and emits a `hookError` event.
 */
export type BidGuard = (since: number, hasAnswered: (member: NodeId) => boolean) => BidVerdict;

/**
 * The result of `host.guardBids`. With these functions, a decoration can keep a node's reads and log going while its guard allows no election, for
 * example because the node reaches the leader only through other members.
 */
export interface GuardedBids {
  /** The options of an append that makes one attempt, and bids only if the guard agrees. */
  readonly appendOptions: AppendOptions;
  /** Makes the node ask the guard again now, if a bid waits. */
  reconsider(): void;
  /** Calls `listener` whenever the node sends a query for linearizable reads that no majority has answered. Later queries have greater ids. */
  onReadQuery(listener: (query: number) => void): void;
  /** Lets the reads of `query` proceed once `round` is applied. `round` must come from a linearizable read that began after the query was sent. */
  answerReadQuery(query: number, round: RoundNum): void;
  /**
   * Reports the members through which this node reaches the leader, which becomes `host.likelyLeader.detour`. Pass
   * `undefined` if there is no such path.
   */
  reportDetour(detour: readonly NodeId[] | undefined): void;
  /** Sends a member the committed entries from the round `from` on. If they do not fit into one message, the member fetches the rest. */
  shareLog(member: NodeInfo, from: RoundNum): void;
}
