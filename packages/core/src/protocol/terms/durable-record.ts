import type { ClusterId, CoordNum, Founding, NodeId, Proposal, RoundNum } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';

/**
 * Names the node and the cluster to which this storage belongs. This is always the first record. A second one follows if an operator forces the
 * node to vote under the incarnation in the log, although the node has lost the promises of that incarnation. One with a new
 * incarnation and a new secret follows if the storage is a copy.
 */
export interface IdentityRecord {
  readonly type: 'identity';
  /** The name of the cluster. */
  readonly cluster: string;
  readonly node: NodeId;
  readonly incarnation: IncarnationId;
  /**
   * A value from which the end of each life id (the id of one run of the process) is computed. With it, the node recognises the ids of its own
   * earlier runs, even if a rolled-back storage has forgotten them (H9). Never sent.
   */
  readonly secret: string;
}

/** This node has decided to form a cluster with the initial configuration `founding`, and will never form another one (rule P10). */
export interface BindRecord {
  readonly type: 'bind';
  readonly founding: Founding;
}

/** A running cluster with this id has answered, so this node never founds another one (rule P10). */
export interface LateRecord {
  readonly type: 'late';
  readonly cluster: ClusterId;
}

/** The cluster was founded with these facts. */
export interface FoundingRecord {
  readonly type: 'founding';
  readonly founding: Founding;
}

/** The acceptor promised a coordination number. The promise holds for every round. */
export interface PromiseRecord {
  readonly type: 'promise';
  readonly number: CoordNum;
}

/** The acceptor accepted a run of entries, and thereby promised their number. */
export interface AcceptRecord {
  readonly type: 'accept';
  readonly number: CoordNum;
  readonly from: RoundNum;
  readonly entries: readonly Entry[];
}

/** The entries accepted under `number` in rounds `from` through `to` are committed. */
export interface CommitRecord {
  readonly type: 'commit';
  readonly number: CoordNum;
  readonly from: RoundNum;
  readonly to: RoundNum;
}

/** Committed entries that this node had not accepted before. */
export interface EntriesRecord {
  readonly type: 'entries';
  readonly entries: readonly Proposal[];
}

/** A fact that a node must remember. A replay of all records restores the acceptor and the learner. */
export type DurableRecord =
  | IdentityRecord
  | BindRecord
  | LateRecord
  | FoundingRecord
  | PromiseRecord
  | AcceptRecord
  | CommitRecord
  | EntriesRecord;
