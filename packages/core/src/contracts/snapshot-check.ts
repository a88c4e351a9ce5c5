import type { Snapshot } from './snapshot.ts';

/** The key of a function that rejects if a snapshot would lose data. A storage that reads the snapshot gets the same error from the stream. */
export const snapshotCheck: unique symbol = Symbol('snapshotCheck');

/** The key of a function that yields the chunks of a snapshot in reused memory. Each chunk is valid only until the reader asks for the next one. */
export const transientChunks: unique symbol = Symbol('transientChunks');

/** The snapshot that a node passes to its storage. */
export interface SavedSnapshot extends Snapshot {
  readonly [snapshotCheck]?: () => Promise<void> | undefined;
  readonly [transientChunks]?: () => AsyncIterable<Uint8Array>;
}
