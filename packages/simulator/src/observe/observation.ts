import type {
  AnyLogEntry,
  Message,
  NodeId,
  NodeInfo,
  PaxakosEvent,
  RoundNum,
  RoundRange,
} from '@paxakos/core/contracts';
import type { DurableRecord, SnapshotImage } from '@paxakos/core/internal/protocol';
import type { Harm } from '../checkers/is-caused-by.ts';
import type { Life } from '../engine/life.ts';

/** An append or a read by a client. */
export interface Operation {
  /**
   * The entry. If an append fails without effect and is tried again, the new attempt is another operation with the same entry id.
   */
  readonly entry: AnyLogEntry;
  readonly node: NodeId;
  /** True for a read. The entry of a read is never appended. */
  readonly isRead?: boolean;
  /** True for an append with a session ticket. Several operations with the same entry may then be in progress at once. */
  readonly hasTicket?: boolean;
}

/** The result of an operation. */
export type OperationResult =
  /** Acknowledged as committed in a round. */
  | { readonly kind: 'committed'; readonly round: RoundNum }
  /** Applied after it was committed. */
  | { readonly kind: 'applied'; readonly round: RoundNum; readonly outcome: unknown }
  /** Failed. If `isFinal` is true, no client will append the entry again. */
  | { readonly kind: 'failed'; readonly code: string; readonly effect: 'none' | 'unknown'; readonly isFinal: boolean }
  /** The node crashed before the result was known, or the outcome is not available. */
  | { readonly kind: 'unknown' };

/** An event that is visible from outside the nodes. Observations are reported in the order in which they happen. */
export type Observation =
  /** A node's process starts. `life` stands for this run of the process, and `as` says how the node starts, such as `'founder'` or `'join'`. */
  | { readonly type: 'started'; readonly life: Life; readonly as: string }
  /**
   * A node with an empty storage is given a snapshot taken by its former incarnation. The node may use only the snapshot's state and log.
   */
  | { readonly type: 'backupGiven'; readonly life: Life; readonly round: RoundNum }
  /** The node is initialised, and its incarnation is known. */
  | { readonly type: 'running'; readonly life: Life; readonly incarnation: string }
  | { readonly type: 'ended'; readonly life: Life; readonly how: 'crash' | 'stop' }
  /** A disk was wiped, or was rolled back to an earlier state. */
  | { readonly type: 'forgot'; readonly disk: string }
  /** From now on, nodes may receive messages from strangers, from another cluster, or from nodes whose options differ. */
  | { readonly type: 'intruded' }
  /** From now on, nodes may receive frames with a different format version. */
  | { readonly type: 'formatsDiffer' }
  /** From now on, a process with this id may end with one of these errors. */
  | { readonly type: 'conflicting'; readonly node: NodeId; readonly codes: readonly string[] }
  /** A disk fault that may make the storage of the node fail. */
  | { readonly type: 'harmed'; readonly life: Life; readonly by: Harm }
  /** A node could not start or stop. `error` is the reason. */
  | { readonly type: 'refused'; readonly life: Life; readonly what: 'start' | 'stop'; readonly error: unknown }
  /** A node sent a message. */
  | { readonly type: 'sent'; readonly life: Life; readonly to: readonly NodeInfo[]; readonly message: Message }
  /** Records were handed to the storage, became durable, or were found when the storage was opened. */
  | {
      readonly type: 'written' | 'durable' | 'recovered';
      readonly life: Life;
      readonly records: readonly DurableRecord[];
    }
  /** A snapshot was passed to the storage. From now on, it replaces all data that was written before. */
  | { readonly type: 'saving'; readonly life: Life }
  /** A snapshot became durable. */
  | { readonly type: 'saved'; readonly life: Life; readonly image: SnapshotImage; readonly bytes: number }
  /** A life began with this snapshot. `bytes` is its size in the storage. */
  | { readonly type: 'restored'; readonly life: Life; readonly image: SnapshotImage; readonly bytes?: number }
  /** The storage is reading entries that a peer lacks. */
  | { readonly type: 'served'; readonly life: Life; readonly rounds: RoundRange }
  /** The storage has returned all its contents. */
  | { readonly type: 'opened'; readonly life: Life }
  | { readonly type: 'event'; readonly life: Life; readonly event: PaxakosEvent }
  /** A state has applied an entry. `digest` is the digest of the resulting state. */
  | {
      readonly type: 'applied';
      readonly life: Life;
      readonly round: RoundNum;
      readonly entry: AnyLogEntry;
      readonly outcome: unknown;
      /** The jobs that the state planned or cancelled for this entry, if any: one text for each call of `context.plan` or `context.cancel`. */
      readonly jobs?: readonly string[];
      readonly digest: string;
    }
  /** A state was created from a snapshot. */
  | { readonly type: 'thawed'; readonly life: Life; readonly digest: string }
  /**
   * The result of a check during the fault phase. `majority`: a majority whose nodes have all been healthy for some time, or `undefined` if
   * no such majority exists. `stillMs`: how long the log has been stalled.
   */
  | { readonly type: 'surveyed'; readonly majority: readonly NodeId[] | undefined; readonly stillMs: number }
  /** The links of a node are slow. `waitingBytes` is the number of bytes that are still waiting to be sent. */
  | { readonly type: 'congested'; readonly life: Life; readonly waitingBytes: number }
  | { readonly type: 'invoked'; readonly operation: Operation }
  /**
   * An append has passed through all decorations of a node, and reaches the node's own append function. A decoration may have created the entry
   * itself.
   */
  | { readonly type: 'offered'; readonly life: Life; readonly entry: AnyLogEntry }
  | { readonly type: 'settled'; readonly operation: Operation; readonly settled: OperationResult }
  /** A fault, or a note about the run. */
  | { readonly type: 'fault'; readonly text: string }
  | { readonly type: 'healed' };

/** Watches a run, and reports each property that does not hold. */
export interface Checker {
  /** The number of objects whose histories were too complex to check. */
  readonly undecided?: number;
  see(observation: Observation): void;
  /** Called when the run is over. */
  end?(): void;
}

/** Reports that a property does not hold. */
export type ReportViolation = (problem: string) => void;
