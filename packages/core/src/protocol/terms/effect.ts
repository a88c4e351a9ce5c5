import type {
  AppendEffect,
  ChangeRefusal,
  ClusterId,
  CoordNum,
  Message,
  NodeId,
  NodeInfo,
  Participation,
  Proposal,
  ReplacedEntry,
  RoundNum,
  RoundRange,
} from '../../contracts/index.ts';
import type { IncarnationId } from '../../contracts/numbers.ts';
import type { DurableRecord } from './durable-record.ts';
import type { UnknownEntry } from './input.ts';

/** A member that did not support an append, and the reason. If the reason comes from a voter hook, it is still encoded. */
export interface EncodedRefusal {
  readonly node: NodeId;
  readonly data: Uint8Array | string;
}

/** There was no majority: too few voters answered, or too few agreed. */
export interface NoQuorum {
  readonly code: 'noQuorum';
  readonly effect: AppendEffect;
  readonly abstentions: readonly EncodedRefusal[];
  readonly rejections: readonly EncodedRefusal[];
  readonly discards: readonly EncodedRefusal[];
  readonly unreachable: readonly EncodedRefusal[];
  /** The members that vote in the round; empty if they are not known. */
  readonly voters: readonly NodeId[];
}

/** The reason why an attempt to append failed. */
export type AttemptFailure =
  | NoQuorum
  | { readonly code: 'converged'; readonly effect: AppendEffect; readonly caughtUp: boolean }
  | { readonly code: 'lost'; readonly effect: AppendEffect; readonly leader: NodeId | undefined }
  | { readonly code: 'railroaded'; readonly effect: 'none'; readonly round: RoundNum }
  | { readonly code: 'unfounded'; readonly effect: 'none'; readonly waitingFor: readonly NodeId[] }
  | { readonly code: 'unacceptable'; readonly effect: 'none'; readonly data: Uint8Array }
  | { readonly code: 'passive' | 'disoriented' | 'exiled' | 'aborted' | 'shutDown'; readonly effect: AppendEffect }
  | ({ readonly code: 'outdated'; readonly effect: AppendEffect } & UnknownEntry)
  /** Too many bytes are waiting for a round. `isDiskBusy` is true if this node's slow disk is the cause. */
  | { readonly code: 'overloaded'; readonly effect: 'none'; readonly isDiskBusy: boolean };

/**
 * The result of an attempt to append. If an attempt fails with the effect `unknown`, a second result can follow for the same append, which says
 * whether the entry was committed. No second result follows if the caller has abandoned the append.
 */
export type Settlement =
  | { readonly type: 'committed'; readonly round: RoundNum }
  | { readonly type: 'failed'; readonly failure: AttemptFailure };

/** Says whether the storage is keeping up with the writes of its node. */
export interface DiskReport {
  readonly isSlow: boolean;
  /** The memory used by pending writes, in bytes. */
  readonly bytes: number;
  /** The age of the oldest pending write, or the duration of the slowdown, in milliseconds. */
  readonly ms: number;
}

/** An event emitted by the protocol. */
export type ProtocolEvent =
  | ({ readonly type: 'commit'; readonly number: CoordNum } & RoundRange)
  | { readonly type: 'activate'; readonly participation: Participation }
  | { readonly type: 'gaps'; readonly gaps: readonly RoundRange[] }
  | {
      readonly type: 'directive';
      readonly kind: 'prepare' | 'accept' | 'commit' | 'lead';
      readonly leader: NodeId;
      readonly number: CoordNum;
      readonly rounds: RoundRange;
      readonly at: number;
    }
  | { readonly type: 'stranded'; readonly round: RoundNum; readonly retained: RoundNum }
  /** This node's code does not handle a log entry. The node applies nothing from that entry on. */
  | ({ readonly type: 'outdated' } & UnknownEntry)
  /** A no-op was committed in place of an entry that voters had rejected. */
  | ({ readonly type: 'replaced'; readonly round: RoundNum } & ReplacedEntry)
  /**
   * The voter hook of `peer` has rejected a proposal from this leader. `data` is the reason. Each reason is reported only once per peer.
   */
  | { readonly type: 'rejects'; readonly peer: NodeId; readonly data: Uint8Array }
  /** A `members` entry was applied. If it had no effect, `refusal` is the reason. */
  | { readonly type: 'memberChange'; readonly round: RoundNum; readonly refusal: ChangeRefusal | undefined }
  /**
   * This node does not have the state with which the cluster began. That is the state in a snapshot of round `round`, or the
   * initial state if `round` is 0.
   */
  | { readonly type: 'baseless'; readonly round: RoundNum }
  /** The list of founders that this node is waiting for has changed. `cluster` is the id of the cluster once it is founded. */
  | { readonly type: 'founding'; readonly waitingFor: readonly NodeId[]; readonly cluster: ClusterId | undefined }
  /** A mismatch for the operator: the options differ from the log, which takes precedence, or a node's id or membership is in doubt. */
  | { readonly type: 'difference'; readonly reason: string; readonly isHarmless?: true }
  /** The storage has become slow, or has recovered. */
  | ({ readonly type: 'disk' } & DiskReport)
  /** A peer made an impossible claim. Its message was dropped (H80). */
  | { readonly type: 'distrust'; readonly peer: NodeId; readonly reason: string }
  | {
      readonly type: 'vote';
      readonly kind: 'promise' | 'abstention' | 'acceptance' | 'rejection' | 'support';
      readonly voter: NodeId;
      readonly incarnation: IncarnationId;
      readonly number: CoordNum;
      readonly round: RoundNum;
      readonly data: Uint8Array;
      readonly requestedAt: number;
    };

/** An action for the driver, which must carry out all effects in order. */
export type Effect =
  /** Makes the records durable. The driver then carries out `then`, and passes the protocol a `persisted` input with this `ticket`. */
  | {
      readonly type: 'persist';
      readonly ticket: number;
      readonly records: readonly DurableRecord[];
      readonly then: readonly Effect[];
    }
  | { readonly type: 'send'; readonly to: readonly NodeInfo[]; readonly message: Message }
  /** Applies consecutive rounds. They directly follow the rounds of the previous `apply` effect. */
  | { readonly type: 'apply'; readonly proposals: readonly Proposal[] }
  /** Reads committed entries from the storage and sends them in an `entries` message. */
  | { readonly type: 'serve'; readonly to: NodeInfo; readonly rounds: RoundRange; readonly committed: RoundNum }
  | { readonly type: 'settle'; readonly key: number; readonly settlement: Settlement }
  /** The state is now recent enough for the linearizable reads with this key, unless there is a `failure`. */
  | { readonly type: 'readable'; readonly key: number; readonly failure: AttemptFailure | undefined }
  | { readonly type: 'emit'; readonly event: ProtocolEvent }
  /** Puts the id of this cluster into all later frames (rule P13). */
  | { readonly type: 'join'; readonly cluster: ClusterId }
  /** Makes the driver pass the protocol a `time` input at the time `at`, or soon after. A later `wakeAt` effect replaces this one. */
  | { readonly type: 'wakeAt'; readonly at: number };
