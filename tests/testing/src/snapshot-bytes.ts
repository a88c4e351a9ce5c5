import type { SnapshotSource, StoredSnapshot } from '@paxakos/core';

/** Reads all bytes of a snapshot. */
export async function bytesOf(snapshot: SnapshotSource): Promise<Uint8Array> {
  if (snapshot instanceof Uint8Array) return snapshot;
  const chunks: Uint8Array[] = [];
  for await (const chunk of snapshot) chunks.push(chunk);
  return new Uint8Array(Buffer.concat(chunks));
}

/** Returns a stored snapshot with these bytes. */
export function storedSnapshot(round: number, bytes: Uint8Array): StoredSnapshot {
  return {
    round,
    bytesLength: bytes.length,
    async *read(from = 0, to = bytes.length) {
      yield bytes.slice(from, to);
    },
    close: async () => {},
  };
}
