import type { NodeInfo, RoundNum } from '@paxakos/core/contracts';

/** The message format version. Messages of other versions are refused. */
export const messageVersion = 1;

/** The maximum number of members, and of chunk indexes, in one message. */
export const membersMax = 32;
export const indexesMax = 1_024;

/** Identifies the bytes of a snapshot. `high` and `low` are the two halves of a 64-bit hash. */
export interface SnapshotName {
  readonly round: RoundNum;
  readonly length: number;
  readonly high: number;
  readonly low: number;
}

/** The messages that nodes exchange to transfer a snapshot. An answer echoes the request's nonce. */
export type CatchUpMessage =
  /** Asks for nodes that can serve a snapshot of round `atLeast` or later. */
  | { readonly type: 'find'; readonly nonce: number; readonly atLeast: RoundNum }
  /**
   * The sender can serve a snapshot, and has applied all rounds up to `round`. `held` is the snapshot that it has ready, if any.
   */
  | { readonly type: 'have'; readonly nonce: number; readonly round: RoundNum; readonly held: SnapshotName | undefined }
  /** The sender cannot serve a snapshot. `members` lists the members that it knows about. */
  | { readonly type: 'none'; readonly nonce: number; readonly members: readonly NodeInfo[] }
  /**
   * Asks for a snapshot of round `atLeast` or later. If `resume` is set, the sender already has some chunks of that snapshot, and would
   * prefer to finish it.
   */
  | {
      readonly type: 'open';
      readonly nonce: number;
      readonly atLeast: RoundNum;
      readonly resume: SnapshotName | undefined;
    }
  /** The sender is still preparing the snapshot. */
  | { readonly type: 'pending'; readonly nonce: number }
  | { readonly type: 'opened'; readonly nonce: number; readonly name: SnapshotName; readonly chunkBytes: number }
  | { readonly type: 'want'; readonly name: SnapshotName; readonly indexes: readonly number[] }
  | { readonly type: 'chunk'; readonly name: SnapshotName; readonly index: number; readonly bytes: Uint8Array }
  /** The sender no longer has this snapshot. */
  | { readonly type: 'gone'; readonly name: SnapshotName };
