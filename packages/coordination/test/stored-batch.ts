import { type BatchCall, encodeBatch } from '../src/state/entries/map-batch.ts';

/** Returns a batch as a release with a format below 10 has stored it. Its header has no time. */
export function batchOf(version: number, calls: readonly BatchCall[]): Uint8Array {
  return encodeBatch(calls).slice(1).with(0, version);
}
