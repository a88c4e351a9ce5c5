import type {
  AppendLeadership,
  Member,
  Message,
  NodeId,
  NodeInfo,
  RoundNum,
  RoundRange,
  Sender,
} from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { SnapshotImage } from './snapshot-image.ts';

/** One entry to append. `key` identifies the append in later inputs and effects. */
export interface AppendRequest {
  readonly key: number;
  readonly entry: Entry;
  readonly rounds: RoundRange | undefined;
  readonly leadership: AppendLeadership;
  /** If true, this append bids for leadership only if the `BidGuard` agrees. */
  readonly sparesLeader?: boolean;
  /**
   * Identifies the appends of one caller. With `keepsOrder`, this append does not overtake an earlier large entry of the same caller that is still
   * being sent to the members.
   */
  readonly sequence?: string | undefined;
  readonly keepsOrder?: boolean;
}

/** The members and the window size that the application set while it applied the entry of `round`. */
export interface StateReport {
  readonly round: RoundNum;
  readonly members?: readonly Member[];
  readonly concurrency?: number;
}

/** The first entry of the log that this node's code does not handle. */
export interface UnknownEntry {
  readonly round: RoundNum;
  readonly entryType: string;
}

/** Anything that can happen to the protocol. */
export type Input =
  | { readonly type: 'message'; readonly sender: Sender; readonly message: Message }
  | { readonly type: 'append'; readonly requests: readonly AppendRequest[] }
  /** Retries an append whose last attempt failed with effect `unknown`. */
  | { readonly type: 'retry'; readonly key: number }
  /** The caller is no longer waiting for this append. */
  | { readonly type: 'abandon'; readonly key: number }
  /** Starts a group of linearizable reads. A `readable` effect with the same key signals when the state is recent enough. */
  | { readonly type: 'read'; readonly key: number }
  /**
   * Another member began a linearizable read after this node sent the `readQuery` with the id `query`, and saw the state of `round`. So the reads
   * of that query can proceed once `round` is applied.
   */
  | { readonly type: 'readElsewhere'; readonly query: number; readonly round: RoundNum }
  /** The records of the `persist` effect with this ticket, and of all earlier ones, are durable. */
  | { readonly type: 'persisted'; readonly ticket: number }
  /**
   * All rounds up to `through` are applied. `reports` lists the rounds in which the application set the members or the window size. If this
   * node's code does not handle the next entry, `unknownType` is the type of that entry.
   */
  | {
      readonly type: 'applied';
      readonly through: RoundNum;
      readonly reports: readonly StateReport[];
      readonly unknownType?: string | undefined;
    }
  /** The state of a snapshot has been installed. */
  | { readonly type: 'installed'; readonly image: SnapshotImage }
  /** A part of a long message to or from `node` has arrived. */
  | { readonly type: 'transfer'; readonly node: NodeId }
  /** Asks another node for its progress, and for proof that it is running under its incarnation in the log. */
  | { readonly type: 'probe'; readonly node: NodeId }
  /** A member has reported a new address for itself, and the report is authenticated. */
  | { readonly type: 'moved'; readonly node: NodeInfo }
  /** Sends a heartbeat to these nodes, or to all members, if this node leads. */
  | { readonly type: 'lead'; readonly to: readonly NodeInfo[] | undefined }
  /** Sends committed entries to a member that does not hear the leader. */
  | { readonly type: 'share'; readonly node: NodeInfo; readonly from: RoundNum }
  /** Ends this node's bid or mandate, so that another node can lead. */
  | { readonly type: 'stepDown' }
  | { readonly type: 'ejected' }
  | { readonly type: 'forceActive' }
  | { readonly type: 'time' }
  | { readonly type: 'stop' };
