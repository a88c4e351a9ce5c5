import { join } from 'node:path';
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { syncPath } from '../files/make-directories.ts';
import { readFully } from '../files/read-fully.ts';
import { writeAll } from '../files/write-all.ts';
import { placedBackup } from '../snapshots/placed-backup.ts';
import { readSnapshotHeader, snapshotNumber, snapshotPath } from '../snapshots/snapshot-file.ts';
import { frameKinds, type SnapshotHeader } from './format.ts';
import { makeSegment, writeZeros } from './make-segment.ts';
import { beginning, type ScannedLog, scanLog } from './scan-log.ts';
import type { LastFrame } from './scan-segment.ts';
import { Segment, segmentNumber, segmentPath } from './segment.ts';
import { readSyncMark } from './sync-mark.ts';

/** The log that a directory contains. */
export interface RecoveredLog extends Pick<ScannedLog, 'retainedFrom' | 'segments' | 'spare' | 'tornEnd'> {
  readonly logId: Uint8Array;
  /** The newest snapshot. Its data is checked when it is read. */
  readonly snapshot: SnapshotHeader | undefined;
  /** True if the directory has a placed backup. A snapshot replaces it. */
  readonly hasBackup: boolean;
  /** True if the log ends with a `close` or `seal` frame, or has no frames. Unless more is appended, it needs no `close` frame. */
  readonly isClean: boolean;
  /** The number of records that the sync mark states. */
  readonly markedRecords: number;
  /** Clears the remains of a crash, or creates the log if it is new. Resolves to the last segment, open for writing. */
  repair(): Promise<OpenFile>;
}

/**
 * Reads the log in a directory, and changes nothing. Rejects with a `StorageError` if a record not covered by the snapshot has damage that
 * a crash cannot explain. If only covered records are damaged, the log begins after them. With `skipsCovered`, most of them stay unchecked.
 */
export async function recoverLog(
  files: FileSystem,
  directory: string,
  capacityBytes: number,
  skipsCovered = false,
  onSegment?: (scanned: number, total: number) => void,
): Promise<RecoveredLog> {
  const names = await files.list(directory);
  const newest = names.reduce((highest, name) => Math.max(highest, snapshotNumber(name) ?? 0), 0);
  const snapshot = newest === 0 ? undefined : await readSnapshotHeader(files, directory, newest);
  const numbers = names.flatMap((name) => segmentNumber(name) ?? []).sort((a, b) => a - b);
  const first = snapshot?.firstSegment ?? 1;
  const markedRecords = readSyncMark(names);
  const isNew = numbers.length === 0 && snapshot === undefined && markedRecords === 0;
  if (isNew) return newLog(files, directory, names, capacityBytes);
  const found = await scanLog(files, directory, numbers, snapshot, markedRecords, skipsCovered, onSegment);
  const repair = async (): Promise<OpenFile> => {
    const file = await repairEnd(files, found);
    try {
      await removeLeftovers(files, directory, names, first, newest);
      return file;
    } catch (error) {
      await file.close().catch(() => {});
      throw error;
    }
  };
  const { last, retainedFrom, segments, spare, tornEnd } = found;
  const { logId } = (segments[0] as Segment).header;
  const isClean = last === undefined || last.frame.kind !== frameKinds.records;
  const hasBackup = names.includes(placedBackup.name);
  return { logId, snapshot, hasBackup, segments, spare, isClean, markedRecords, retainedFrom, tornEnd, repair };
}

function newLog(files: FileSystem, directory: string, names: readonly string[], capacityBytes: number): RecoveredLog {
  const header = { logId: files.uniqueId(), number: 1, capacityBytes };
  const repair = async (): Promise<OpenFile> => {
    // The name of the directory must be durable before anything is stored in it.
    await syncPath(files, directory);
    await removeLeftovers(files, directory, names, 1, 0);
    return (await makeSegment(files, directory, header, () => false)) as OpenFile;
  };
  const segments = [new Segment(directory, header, beginning)];
  const { logId } = header;
  return {
    logId,
    snapshot: undefined,
    hasBackup: names.includes(placedBackup.name),
    segments,
    repair,
    spare: undefined,
    isClean: true,
    markedRecords: 0,
    retainedFrom: 1,
    tornEnd: 0,
  };
}

/**
 * Clears the remains of an incomplete write, and writes the last complete frame again. The sync of this frame may have failed
 * before the restart. In that case, the frame may exist only in the cache of the operating system, and no later sync would report
 * that.
 */
async function repairEnd(files: FileSystem, { segments, last, tornEnd }: ScannedLog): Promise<OpenFile> {
  const end = segments.at(-1) as Segment;
  const file = await files.open(end.path, 'write');
  try {
    await writeZeros(file, end.endOffset, tornEnd);
    if (last !== undefined && last.segment === end) await writeAgain(file, last.frame);
    await file.sync();
    if (last !== undefined && last.segment !== end) {
      const before = await files.open(last.segment.path, 'write');
      try {
        await writeAgain(before, last.frame);
        await before.sync();
      } finally {
        await before.close();
      }
    }
    return file;
  } catch (error) {
    await file.close().catch(() => {});
    throw error;
  }
}

async function writeAgain(file: OpenFile, { offset, bytesLength }: LastFrame): Promise<void> {
  const chunkBytes = 1_048_576;
  for (let at = 0; at < bytesLength; at += chunkBytes) {
    const bytes = await readFully(file, offset + at, Math.min(chunkBytes, bytesLength - at));
    await writeAll(file, [bytes], offset + at);
  }
}

/** Deletes files that a crash has left incomplete, and files that the newest snapshot has replaced. */
async function removeLeftovers(
  files: FileSystem,
  directory: string,
  names: readonly string[],
  firstSegment: number,
  newestSnapshot: number,
): Promise<void> {
  // An earlier process may have ended before the name of the newest snapshot was durable. Until the name is durable, the files
  // that the snapshot replaces are still needed.
  await files.syncDirectory(directory);
  for (const name of names) {
    const isDraft = /^(log|snapshot)-\d{16}\.(seg|snap)\.tmp$/.test(name);
    const segment = segmentNumber(name);
    const number = snapshotNumber(name);
    if (segment !== undefined && segment < firstSegment) await files.remove(segmentPath(directory, segment));
    else if (number !== undefined && number < newestSnapshot) await files.remove(snapshotPath(directory, number));
    else if (isDraft) await files.remove(join(directory, name));
  }
  await files.syncDirectory(directory);
}
