import type { AnyState, StateFactory } from '@paxakos/core';
import { jsonCodec } from '@paxakos/core';
import type { Codec, RoundNum, Snapshot } from '@paxakos/core/contracts';
import { openSnapshot, thawState } from '@paxakos/core/internal/formats';

/** A snapshot from which the founders restore a cluster. */
export interface Backup {
  readonly bytes: Uint8Array;
  readonly round: RoundNum;
  /** The snapshot's state, used by the log model. */
  readonly state: AnyState;
}

/** Reads an entire snapshot into a single byte array. */
export async function bytesOf(snapshot: Snapshot): Promise<Uint8Array> {
  return new Uint8Array(Buffer.concat(await Array.fromAsync(snapshot)));
}

export async function backupOf(
  snapshot: Snapshot,
  factory: StateFactory<AnyState>,
  codec: Codec = jsonCodec,
): Promise<Backup> {
  const bytes = await bytesOf(snapshot);
  const { image, parts } = await openSnapshot(bytes);
  return { bytes, round: image.round, state: await thawState({ codec, state: factory }, parts) };
}
