import { InvalidError } from '@paxakos/core/contracts';
import type { MapChange, MapItem } from '../entries/map-entry.ts';
import type { FrozenForgotten } from '../items/forgotten-keys.ts';
import type { FrozenKinds } from '../jobs/job-kinds.ts';
import type { FrozenRun } from '../jobs/job-runs.ts';
import type { MapLimits } from './map-quotas.ts';
import type { FrozenOwnLimit } from './own-limits.ts';
import type { FrozenQueue } from './transaction-queue.ts';

/** The versions between these two were skipped after a restore. Only a lost cluster can have issued them. */
export type VersionGap = readonly [before: number, after: number];

/** The result of `MapTable.freeze`. The optional properties exist from format 2 on, `queue` from 3 on, and `limits` and `pages` from 4 on. */
export interface FrozenMaps {
  readonly format: 1 | 2 | 3 | 4 | 5 | 6 | 8 | 9 | 10 | 11;
  /** The version of the last change. */
  readonly version: number;
  /** From format 4 on, `pages` has the items and their deadlines instead. */
  readonly items: readonly MapItem[];
  readonly history: readonly MapChange[];
  /** The version before the first change in `history`. */
  readonly base?: number;
  readonly forgotten?: FrozenForgotten;
  readonly gaps?: readonly VersionGap[];
  readonly elapsedMs?: number;
  /** The version and the deadline of each item that has one. */
  readonly deadlines?: readonly (readonly [version: number, deadline: number])[];
  readonly queue?: FrozenQueue;
  readonly limits?: MapLimits;
  readonly pages?: readonly (readonly [map: string, pages: readonly Uint8Array[]])[];
  /** Exists from format 6 on. */
  readonly lastJobVersion?: number;
  /** These exist from format 8 on. */
  readonly runs?: readonly FrozenRun[];
  readonly ownLimits?: readonly FrozenOwnLimit[];
  /** Exists from format 9 on. */
  readonly kinds?: FrozenKinds;
  /** Exists from format 10 on. */
  readonly epochMs?: number;
  /** From format 10 on: true while the application's maps have the default number of keys, and not that of `limits`. */
  readonly hasWideKeys?: boolean;
}

export const emptyMaps: FrozenMaps = { format: 1, version: 0, items: [], history: [] };

/** Throws if a later release has written the table. */
export function checkFormat({ format }: FrozenMaps): void {
  if (![1, 2, 3, 4, 5, 6, 8, 9, 10, 11].includes(format))
    throw new InvalidError('maps.format', format, 'install the release of @paxakos/coordination that wrote it');
}
