// A data directory has format version 1 or 8. The versions differ in the file names of the snapshots, and in the first file (segment) of the log.
import { join } from 'node:path';
import { numberIn, paddedNumber } from '../files/number-in.ts';

/**
 * The format version of a data directory. It jumps from 1 to 8, because the option `formatVersionMax` limits all formats of paxakos with one number,
 * and release 0.5 already uses the number 7 for another format.
 */
export type DirectoryVersion = 1 | 8;

export const latestVersion = 8;
export const directoryVersions: readonly number[] = [1, latestVersion];

/** The file extension of snapshots in each version. Version 8 avoids `.snap`, because Jest deletes each such file that belongs to no test. */
const endings = { 1: 'snap', 8: 'state' } as const;
const snapshotName = /^snapshot-(\d{16})\.(?:snap|state)$/;

/**
 * `paxakos restore --data` stores a backup as a snapshot file with this number. An older release takes that file for the newest snapshot, and refuses
 * its header instead of starting without the backup.
 */
export const backupNumber: number = Number.MAX_SAFE_INTEGER;

export function snapshotNameOf(number: number, version: DirectoryVersion): string {
  return `snapshot-${paddedNumber(number)}.${endings[version]}`;
}

export function snapshotPath(directory: string, number: number, version: DirectoryVersion): string {
  return join(directory, snapshotNameOf(number, version));
}

/** The parts of the file name of a snapshot, or of a backup that `paxakos restore --data` has put into the directory. */
export interface SnapshotName {
  readonly number: number;
  readonly version: DirectoryVersion;
}

/** Returns the snapshots and the restored backups among these file names, the oldest first. A backup counts as older than any snapshot. */
export function snapshotsAmong(names: readonly string[]): SnapshotName[] {
  const found = names.flatMap((name): SnapshotName | [] => {
    const number = numberIn(snapshotName, name);
    return number === undefined ? [] : { number, version: name.endsWith(endings[1]) ? 1 : 8 };
  });
  const ageOf = ({ number }: SnapshotName): number => (number === backupNumber ? 0 : number);
  return found.sort((a, b) => ageOf(a) - ageOf(b) || a.version - b.version);
}
