import type { AppendOptions } from './append.ts';
import type { NodeInfo } from './node-info.ts';
import type { NodeId, RoundNum } from './numbers.ts';

/**
 * What a node has found out before a bid. `'vacant'`: a majority has lost the leader. `'led'`: a leader works, so the appends that wait for
 * the bid fail with a `LostError`. `'unknown'`: the bid waits. `'free'`: the node bids as it does without a guard.
 */
export type BidVerdict = 'vacant' | 'led' | 'unknown' | 'free';

/**
 * Decides whether a node may bid. `since` is the time since which the bid waits, on the node's clock. `hasAnswered` tells whether a member
 * has answered recently, even one without the decoration. If the guard throws, the node bids, and emits a `hookError` event.
 */
export type BidGuard = (since: number, hasAnswered: (member: NodeId) => boolean) => BidVerdict;

/** What the decoration that guards the bids can do, so that a node which must not bid keeps working. */
export interface GuardedBids {
  /** The options of an append that makes one attempt, and bids only if the guard agrees. */
  readonly appendOptions: AppendOptions;
  /** Makes the node ask the guard again now, if a bid waits. */
  reconsider(): void;
  /** Calls `listener` whenever the node sends a query for linearizable reads that no majority has answered. New queries have greater ids. */
  onReadQuery(listener: (query: number) => void): void;
  /** Lets these reads go on once `round` is applied. It must be the round of a linearizable read that began after the query was sent. */
  answerReadQuery(query: number, round: RoundNum): void;
  /** Sets `likelyLeader.detour`. */
  reportDetour(detour: readonly NodeId[] | undefined): void;
  /** Sends the committed entries from the round `from` on to a member. If they are many, the member fetches the rest. */
  shareLog(member: NodeInfo, from: RoundNum): void;
}
