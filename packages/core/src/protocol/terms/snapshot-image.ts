import type {
  CoordNum,
  Founding,
  Member,
  MemberFact,
  NodeId,
  NodeInfo,
  Participation,
  Proposal,
  RoundNum,
} from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';

/** The voters of the rounds from `from` until the next epoch. Each of them votes under one incarnation. */
export interface Epoch {
  readonly from: RoundNum;
  readonly members: readonly NodeInfo[];
  /** The incarnation of each member. */
  readonly incarnations: ReadonlyMap<NodeId, IncarnationId>;
}

/** The data from the applied log that determines the voters of each round (rule P9). */
export interface LogFacts {
  readonly members: readonly Member[];
  readonly concurrency: number;
  /** The log's record of each node that is a member, or that was removed but still votes in the last rounds of the window. */
  readonly nodes: readonly (readonly [NodeId, MemberFact])[];
  /** The last round that the window covers. */
  readonly reach: RoundNum;
  /** The sets of voters for the rounds after the last applied one, in round order. */
  readonly epochs: readonly Epoch[];
}

/** The contents of a snapshot, except for the state. */
export interface SnapshotImage {
  readonly cluster: string;
  /** The node that made the promises and accepted the proposals. */
  readonly node: NodeId;
  readonly incarnation: IncarnationId;
  readonly secret: string;
  /** The last round that the state includes. */
  readonly round: RoundNum;
  /** True if the node took this snapshot when it stopped, so that the snapshot contains every promise that the node has made. */
  readonly final: boolean;
  /**
   * The highest application version that any entry in the state needs, according to the node's options.
   * @defaultValue 1
   */
  readonly version?: number;
  /**
   * The session table after `round`, encoded in parts.
   * @defaultValue no sessions
   */
  readonly sessions?: Iterable<Uint8Array>;
  /**
   * True if the node has copied this state from another node, and nothing has confirmed the copy yet.
   * @defaultValue false
   */
  readonly isCopy?: boolean;
  /** True if the application has migrated the state, so that only code of `version` or above can restore it. */
  readonly isMigrated?: boolean;
  readonly founding: Founding;
  readonly facts: LogFacts;
  readonly participation: Participation;
  readonly promised: CoordNum | undefined;
  /** The greatest coordination number that the node had seen. */
  readonly greatest: CoordNum | undefined;
  /** The accepted proposals for rounds after `round`, in round order. */
  readonly accepted: readonly Proposal[];
  /** The entries after `round` that are known to be committed and that the state does not contain yet, in order. */
  readonly committed: readonly Proposal[];
}
