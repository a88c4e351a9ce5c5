import { join } from 'node:path';
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { syncPath } from '../files/make-directories.ts';
import { readFully } from '../files/read-fully.ts';
import { removeIfThere } from '../files/remove-if-there.ts';
import { writeAll } from '../files/write-all.ts';
import { readSnapshotHeader } from '../snapshots/snapshot-file.ts';
import { backupNumber, snapshotPath, snapshotsAmong } from '../snapshots/snapshot-names.ts';
import { storageErrors } from '../storage-errors.ts';
import { dropFirstSegment, readFirstSegment } from './fence.ts';
import { frameKinds, type SnapshotHeader, segmentVersions } from './format.ts';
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
  /** True if the directory has a backup that `paxakos restore --data` has placed. The first snapshot replaces it. */
  readonly hasBackup: boolean;
  /** True if the log ends with a `close` or `seal` frame, or has no frames. Unless more is appended, it needs no `close` frame. */
  readonly isClean: boolean;
  /** The number N in the name of the file `synced-N` (see `SyncMark`): at least this many records were durable. */
  readonly markedRecords: number;
  /** Clears the remains of a crash, or creates the log if it is new. Resolves to the last segment, open for writing. */
  repair(): Promise<OpenFile>;
}

/**
 * Reads the log in a directory, and changes nothing. Rejects with a `StorageError` if a record not covered by the snapshot has damage that a crash
 * cannot explain. If only covered records are damaged, the log begins after them. With `skipsCovered`, most covered records are not checked.
 */
export async function recoverLog(
  files: FileSystem,
  directory: string,
  capacityBytes: number,
  skipsCovered = false,
  onSegment?: (scanned: number, total: number) => void,
): Promise<RecoveredLog> {
  const names = await files.list(directory);
  const stored = snapshotsAmong(names);
  const newest = stored.at(-1);
  const snapshot =
    newest === undefined || newest === backupNumber
      ? undefined
      : await readSnapshotHeader(files, snapshotPath(directory, newest), newest);
  const hasBackup = stored[0] === backupNumber;
  const numbers = names.flatMap((name) => segmentNumber(name) ?? []).sort((a, b) => a - b);
  const first = numbers[0] === 1 ? await readFirstSegment(files, directory) : undefined;
  if (first?.isStub && !segmentVersions.includes(first.version))
    throw storageErrors.unknownVersion(segmentPath(directory, 1), first.version, segmentVersions);
  if (first?.isStub) numbers.shift();
  const markedRecords = readSyncMark(names);
  const isEmpty = numbers.length === 0 && snapshot === undefined && markedRecords === 0;
  if (first?.isStub && snapshot === undefined && !(isEmpty && hasBackup))
    throw storageErrors.corrupt(segmentPath(directory, 1), 0, 'the snapshot that has replaced this segment is missing');
  if (isEmpty) return { ...newLog(files, directory, names, capacityBytes), hasBackup };
  const found = await scanLog(files, directory, numbers, snapshot, markedRecords, skipsCovered, onSegment);
  const { last, retainedFrom, segments, spare, tornEnd } = found;
  const { logId, number } = (segments[0] as Segment).header;
  const repair = async (): Promise<OpenFile> => {
    const file = await repairEnd(files, found);
    try {
      await removeLeftovers(files, directory, names, snapshot);
      if (number > 1 && first?.isStub !== true) await dropFirstSegment(files, directory);
      return file;
    } catch (error) {
      await file.close().catch(() => {});
      throw error;
    }
  };
  const isClean = last === undefined || last.frame.kind !== frameKinds.records;
  const log = { logId, segments, spare, isClean, markedRecords, retainedFrom, tornEnd };
  return { ...log, snapshot, hasBackup, repair };
}

function newLog(
  files: FileSystem,
  directory: string,
  names: readonly string[],
  capacityBytes: number,
): Omit<RecoveredLog, 'hasBackup'> {
  const header = { logId: files.uniqueId(), number: 1, capacityBytes };
  const repair = async (): Promise<OpenFile> => {
    // The name of the directory must be durable before anything is stored in it.
    await syncPath(files, directory);
    await removeLeftovers(files, directory, names, undefined);
    return (await makeSegment(files, directory, header, () => false)) as OpenFile;
  };
  const segments = [new Segment(directory, header, beginning)];
  const { logId } = header;
  return {
    logId,
    snapshot: undefined,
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

/** Deletes files that a crash has left incomplete, and files that the newest snapshot has replaced, except for segment 1, which is the fence. */
async function removeLeftovers(
  files: FileSystem,
  directory: string,
  names: readonly string[],
  newest: SnapshotHeader | undefined,
): Promise<void> {
  // An earlier process may have ended before the name of the newest snapshot was durable. Until the name is durable, the files
  // that the snapshot replaces are still needed.
  await files.syncDirectory(directory);
  for (const name of names) {
    const isDraft = /^(log|snapshot)-\d{16}\.(seg|state)\.tmp$/.test(name);
    const segment = segmentNumber(name) ?? 0;
    const isOldSegment = segment > 1 && segment < (newest?.firstSegment ?? 1);
    const isOldSnapshot = snapshotsAmong([name]).some((number) => number < (newest?.number ?? 0));
    if (isDraft || isOldSegment || isOldSnapshot) await removeIfThere(files, join(directory, name));
  }
  await files.syncDirectory(directory);
}
