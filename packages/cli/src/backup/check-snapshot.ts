import type { Member, SnapshotSource } from '@paxakos/core';
import { openSnapshot } from '@paxakos/core/internal/formats';
import { clusterIdOf, type SnapshotImage } from '@paxakos/core/internal/protocol';
import { sizeOf } from '../terminal/output.ts';

/** A snapshot whose checksums match. */
export interface CheckedSnapshot {
  readonly image: SnapshotImage;
  readonly stateBytes: number;
}

/** What a snapshot says about its cluster. */
export interface SnapshotSummary {
  readonly cluster: string;
  readonly clusterId: string;
  /** The member that took the snapshot. */
  readonly node: string;
  readonly round: number;
  readonly members: readonly Member[];
  readonly stateBytes: number;
}

/** Reads a snapshot to its end, and keeps none of its state. Rejects with a `SnapshotError` if it is truncated or damaged. */
export async function checkSnapshot(source: SnapshotSource): Promise<CheckedSnapshot> {
  const { image, parts } = await openSnapshot(source);
  let stateBytes = 0;
  for await (const part of parts) stateBytes += part.length;
  return { image, stateBytes };
}

export function summaryOf({ image, stateBytes }: CheckedSnapshot): SnapshotSummary {
  const { cluster, facts, founding, node, round } = image;
  return { cluster, clusterId: clusterIdOf(cluster, founding), node, round, members: facts.members, stateBytes };
}

export function rowsOf({ cluster, clusterId, members, node, round, stateBytes }: SnapshotSummary): string[][] {
  return [
    ['cluster', `${cluster} (${clusterId})`],
    ['node', node],
    ['snapshot', `round ${round}, with a state of ${sizeOf(stateBytes)}`],
    ...members.map(({ id, address = '', votes }) => [
      'member',
      `${id} ${address}${votes === false ? ' (learner)' : ''}`,
    ]),
  ];
}
