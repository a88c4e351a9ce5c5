import type { RoundNum } from '@paxakos/core/contracts';

/** Limits how much of the log is kept for lagging peers after a snapshot has covered it. */
export interface RetentionLimits {
  /** The number of rounds that are kept, counted back from the round of the snapshot. */
  readonly entries: number;
  /** The total size of the kept segments, in bytes. */
  readonly bytes: number;
}

/** The fields of a segment that determine whether it is kept. */
export interface RetainedSegment {
  readonly isSealed: boolean;
  readonly endOffset: number;
  readonly endSequence: number;
  readonly highestRound: RoundNum;
}

/**
 * Returns how many of the oldest segments can be dropped after a snapshot at `round` has covered all records before `position`. A
 * segment is dropped if keeping it would exceed either limit. The last segment is always kept, and so are all
 * segments after a kept one.
 */
export function countDropped(
  segments: readonly RetainedSegment[],
  round: RoundNum,
  position: number,
  limits: RetentionLimits,
): number {
  const keptFrom = round - limits.entries + 1;
  // Exclude the last segment explicitly. `isSealed` is not enough, because that segment is already sealed while the writer moves to the next one.
  const candidates = segments.slice(0, -1).filter((segment) => segment.isSealed && segment.endSequence <= position);
  let bytes = candidates.reduce((sum, segment) => sum + segment.endOffset, 0);
  let dropped = 0;
  for (const segment of candidates) {
    if (segment.highestRound >= keptFrom && bytes <= limits.bytes) break;
    bytes -= segment.endOffset;
    dropped += 1;
  }
  return dropped;
}
