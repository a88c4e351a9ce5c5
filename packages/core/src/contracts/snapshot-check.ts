import type { Snapshot } from './snapshot.ts';

/** The key of a function that rejects if a snapshot would lose data. A storage that reads the snapshot gets the same error from the stream. */
export const snapshotCheck: unique symbol = Symbol('snapshotCheck');

/** The snapshot that a node passes to its storage. */
export type SavedSnapshot = Snapshot & { readonly [snapshotCheck]?: () => Promise<void> | undefined };

/** The key is the iterator function of a snapshot, and not the snapshot. So a wrapper that replaces this function is never bypassed. */
const transientReaders = new WeakMap<object, () => AsyncIterable<Uint8Array>>();

/** Registers a function that yields the chunks of a snapshot in reused memory. */
export function offerTransientChunks(snapshot: Snapshot, read: () => AsyncIterable<Uint8Array>): void {
  transientReaders.set(Reflect.get(snapshot, Symbol.asyncIterator), read);
}

/** Returns the chunks of a snapshot. Each may be valid only until the reader asks for the next one. */
export function transientChunksOf(snapshot: Snapshot): AsyncIterable<Uint8Array> {
  return transientReaders.get(Reflect.get(snapshot, Symbol.asyncIterator))?.() ?? snapshot;
}
