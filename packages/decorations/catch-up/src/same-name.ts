import type { SnapshotName } from './catch-up-message.ts';

/** Returns true if both names identify the same bytes. */
export function sameName(a: SnapshotName | undefined, b: SnapshotName | undefined): boolean {
  if (a === undefined || b === undefined) return false;
  return a.round === b.round && a.length === b.length && a.high === b.high && a.low === b.low;
}
