// The two versions of a directory. They differ in the names of the snapshots, and in the first segment.
import { join } from 'node:path';
import { numberIn, paddedNumber } from '../files/number-in.ts';

/** There are no versions 2 to 7: `formatVersionMax` limits all formats with one number, and release 0.5 already uses 7 for another format. */
export type DirectoryVersion = 1 | 8;

export const latestVersion = 8;
export const directoryVersions: readonly number[] = [1, latestVersion];

/** The file extension of snapshots in each version. Version 8 avoids `.snap`, because Jest deletes each such file that belongs to no test. */
const endings = { 1: 'snap', 8: 'state' } as const;
const snapshotName = /^snapshot-(\d{16})\.(?:snap|state)$/;

/**
 * The snapshot number of a backup that `paxakos restore --data` has placed. Older releases read the file as the newest snapshot, and refuse its
 * header.
 */
export const backupNumber: number = Number.MAX_SAFE_INTEGER;

export function snapshotNameOf(number: number, version: DirectoryVersion): string {
  return `snapshot-${paddedNumber(number)}.${endings[version]}`;
}

export function snapshotPath(directory: string, number: number, version: DirectoryVersion): string {
  return join(directory, snapshotNameOf(number, version));
}

/** A snapshot or a placed backup. */
export interface SnapshotName {
  readonly number: number;
  readonly version: DirectoryVersion;
}

/** Returns the snapshots and the placed backups among some names, the oldest first. Any snapshot is newer than a backup. */
export function snapshotsAmong(names: readonly string[]): SnapshotName[] {
  const found = names.flatMap((name): SnapshotName | [] => {
    const number = numberIn(snapshotName, name);
    return number === undefined ? [] : { number, version: name.endsWith(endings[1]) ? 1 : 8 };
  });
  const ageOf = ({ number }: SnapshotName): number => (number === backupNumber ? 0 : number);
  return found.sort((a, b) => ageOf(a) - ageOf(b) || a.version - b.version);
}
