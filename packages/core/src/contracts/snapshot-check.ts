import type { Snapshot } from './snapshot.ts';

/** The key of a function that rejects if a snapshot would lose data. A storage that reads the snapshot gets the same error from the stream. */
export const snapshotCheck: unique symbol = Symbol('snapshotCheck');

export type CheckableSnapshot = Snapshot & { readonly [snapshotCheck]?: () => Promise<void> | undefined };
