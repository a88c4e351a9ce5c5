import type { AnyLogEntry } from './log-entry.ts';
import type { CoordNum, NodeId, RoundNum } from './numbers.ts';

/** The bid of a node for leadership of all rounds from `round` on. */
export interface Candidacy {
  readonly round: RoundNum;
  readonly number: CoordNum;
  readonly candidate: NodeId;
  /** The node that last led, as far as this node knows; `undefined` if it knows of no leader. */
  readonly leader: NodeId | undefined;
}

/** An entry that a leader proposes. */
export interface ProposalSeen<E extends AnyLogEntry> {
  readonly round: RoundNum;
  readonly number: CoordNum;
  readonly leader: NodeId;
  /**
   * False for system entries and for entries that may already be committed. Such entries must be accepted so that the log can continue, and
   * a nay counts as a yea.
   */
  readonly mayReject: boolean;
  /** Decodes the entry. Returns `undefined` for a system entry. */
  entry(): E | undefined;
}

/** A vote on a candidate. An abstention's data appears in the candidate's `NoQuorumError.abstentions`. */
export type CandidateVote = { readonly vote: 'yea' } | { readonly vote: 'abstain'; readonly data?: unknown };
/** A vote on a proposal. `data` is sent to the leader. For a nay, it appears in the leader's `NoQuorumError.rejections`. */
export type ProposalVote =
  { readonly vote: 'yea'; readonly data?: unknown } | { readonly vote: 'nay'; readonly data?: unknown };

/**
 * Lets the application take part in its node's votes. Each hook must return synchronously. The node's codec encodes the `data` of a vote.
 *
 * If a hook throws, the vote is `abstain` or `nay`, and the node emits a `hookError` event.
 *
 * If a majority of the voters rejects an entry, a no-op replaces the entry, and its append fails with `NoQuorumError`. A minority can block
 * an entry only if other voters do not answer. In both cases, the log continues. A majority that abstains from every election stops the
 * log.
 */
export interface Voter<E extends AnyLogEntry> {
  /**
   * Called before this node makes a promise to a candidate, which may be the node itself. A node can also accept a proposal
   * without an earlier promise. In that case, this hook is not called.
   * @defaultValue a hook that always votes yea
   */
  contemplateCandidate?(candidacy: Candidacy): CandidateVote;
  /**
   * Called before this node accepts a proposal. If this node is the leader and votes nay on a new entry of its own, the append
   * fails with `UnacceptableError`. If `mayReject` is false, a nay has no effect. Also called for each heartbeat of a leader, as if
   * it were a no-op for the next round.
   * @defaultValue a hook that always votes yea
   */
  contemplateProposal?(proposal: ProposalSeen<E>): ProposalVote;
  /**
   * Called once this node learns that a round is committed. The rounds may come out of order. The hook is not called for rounds
   * that a snapshot skips.
   */
  observeCommit?(round: RoundNum, number: CoordNum): void;
}
