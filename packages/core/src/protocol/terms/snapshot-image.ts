import type {
  CoordNum,
  Founding,
  IncarnationId,
  Member,
  MemberFact,
  NodeId,
  NodeInfo,
  Participation,
  Proposal,
  RoundNum,
} from '../../contracts/index.ts';

/** The voters of the rounds from `from` until the next epoch. Each of them votes under one incarnation. */
export interface Epoch {
  readonly from: RoundNum;
  readonly members: readonly NodeInfo[];
  /** The incarnation of each member. */
  readonly incarnations: ReadonlyMap<NodeId, IncarnationId>;
}

/** The facts of the log that decide who governs which rounds (rule P9). */
export interface LogFacts {
  readonly members: readonly Member[];
  readonly concurrency: number;
  /** The record of each node that is a member, or that still governs open rounds. */
  readonly nodes: readonly (readonly [NodeId, MemberFact])[];
  /** The last round that the window covers. */
  readonly reach: RoundNum;
  /** The epochs that govern the rounds above the last applied one, in order. */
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
  /** True if the node took this snapshot when it stopped, and has therefore promised nothing since. */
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
  /** True if only code of `version` or above can thaw the state. */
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
