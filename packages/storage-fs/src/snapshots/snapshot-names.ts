// The file names of snapshots. They avoid the extension `.snap`, because Jest deletes each such file that belongs to no test.
import { join } from 'node:path';
import { numberIn, paddedNumber } from '../files/number-in.ts';

const snapshotName = /^snapshot-(\d{16})\.state$/;

/** `paxakos restore --data` stores a backup as a snapshot file with this number. */
export const backupNumber: number = Number.MAX_SAFE_INTEGER;

export function snapshotNameOf(number: number): string {
  return `snapshot-${paddedNumber(number)}.state`;
}

export function snapshotPath(directory: string, number: number): string {
  return join(directory, snapshotNameOf(number));
}

/** Returns the numbers of the snapshots and of a restored backup among these file names, the oldest first. A backup is older than any snapshot. */
export function snapshotsAmong(names: readonly string[]): number[] {
  const ageOf = (number: number): number => (number === backupNumber ? 0 : number);
  return names.flatMap((name) => numberIn(snapshotName, name) ?? []).sort((a, b) => ageOf(a) - ageOf(b));
}
