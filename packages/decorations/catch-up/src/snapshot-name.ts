import type { StoredSnapshot } from '@paxakos/core/contracts';
import type { SnapshotName } from './catch-up-message.ts';

/** The number of bytes at the beginning and at the end of a snapshot that determine its name. */
const sampleBytes = 512;

/**
 * Returns the `SnapshotName` that identifies a snapshot: its round, its length and a hash. The hash covers only the beginning and the end of the
 * snapshot. That is enough, because the beginning identifies the node that took the snapshot, and the end contains a checksum of all its bytes.
 */
export async function snapshotName(snapshot: StoredSnapshot): Promise<SnapshotName> {
  const { bytesLength, round } = snapshot;
  let high = 0x811c9dc5;
  let low = 0x9e3779b9;
  for (const from of [0, Math.max(0, bytesLength - sampleBytes)]) {
    for await (const bytes of snapshot.read(from, Math.min(from + sampleBytes, bytesLength))) {
      for (const byte of bytes) {
        high = Math.imul(high ^ byte, 0x01000193);
        low = Math.imul(low ^ byte, 0x5bd1e995);
        low ^= low >>> 15;
      }
    }
  }
  return { round, length: bytesLength, high: high >>> 0, low: low >>> 0 };
}
