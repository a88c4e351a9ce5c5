import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import {
  decodeFrameHeader,
  decodeSegmentHeader,
  decodeSnapshotHeader,
  formatVersion,
  frameHeaderBytes,
  seedOf,
  segmentHeaderBytes,
  snapshotHeaderBytes,
  startsWith,
  tableEntryBytes,
  versionOffset,
  viewOf,
} from '../log/format.ts';
import { isWhole } from '../log/scan-segment.ts';
import { segmentPath } from '../log/segment.ts';
import { backupNumber, snapshotPath, snapshotsAmong } from '../snapshots/snapshot-names.ts';
import { storageErrors, unlessShortage } from '../storage-errors.ts';
import { currentViewOf } from './version-1.ts';

/**
 * The bytes with which core begins a snapshot's data. In the format of the early release, these bytes directly follow the file's header. The current
 * format splits the data into blocks, and puts a checksum first.
 */
const earlySnapshotStart = Uint8Array.of(0x50, 0x58, 0x53, 0x97, 1);
/** The number of bytes to read from the start of a file. The first frame of a log contains only the node's identity, which is much shorter. */
const headBytes = 4_096;

/**
 * Rejects with a `StorageError` if a directory has the early format, which `@paxakos/migrate` converts. That format also has the version number
 * 1, so only its content identifies it. The check takes no lock, because it must not write. It rejects for a shortage too, but ignores
 * all other errors, which `open` reports.
 */
export async function refuseEarlyFormat(files: FileSystem, directory: string): Promise<void> {
  if (await isEarly(files, directory).catch(unlessShortage(false))) throw storageErrors.earlyFormat(directory);
}

async function isEarly(stored: FileSystem, directory: string): Promise<boolean> {
  const { files } = await currentViewOf(stored, directory);
  const newest = snapshotsAmong(await files.list(directory)).findLast((number) => number !== backupNumber);
  const path = newest ? snapshotPath(directory, newest) : segmentPath(directory, 1);
  const file = await files.open(path, 'read');
  let head: Uint8Array;
  try {
    head = await readFully(file, 0, headBytes).catch(unlessShortage(new Uint8Array(snapshotHeaderBytes)));
  } finally {
    await file.close();
  }
  if (viewOf(head).getUint32(versionOffset, true) !== formatVersion) return false;
  if (newest === undefined) return beginsWithEarlyIdentity(head);
  return decodeSnapshotHeader(head) === undefined && startsWith(head.subarray(snapshotHeaderBytes), earlySnapshotStart);
}

/**
 * Returns true if the first record of a log file is a node identity in the early format: version 1, type 1, the cluster name, the node id and one id
 * of 16 bytes. The identity records of later releases have a second id.
 */
function beginsWithEarlyIdentity(segment: Uint8Array): boolean {
  const header = decodeSegmentHeader(segment);
  const first = header && decodeFrameHeader(segment, segmentHeaderBytes, seedOf(header));
  if (header === undefined || first === undefined) return false;
  const frame = segment.subarray(segmentHeaderBytes, segmentHeaderBytes + frameHeaderBytes + first.bodyBytes);
  if (first.count === 0 || !isWhole(frame, first, seedOf(header))) return false;
  const start = frameHeaderBytes + first.count * tableEntryBytes;
  const record = frame.subarray(start, start + viewOf(frame).getUint32(frameHeaderBytes, true));
  return record[0] === 1 && record[1] === 1 && afterText(record, afterText(record, 2)) + 16 === record.length;
}

/** Returns the offset after the string at `at`. The string begins with its length (at most 255) as a varint. */
function afterText(record: Uint8Array, at: number): number {
  const length = record[at] ?? 0;
  return at + length + (length < 0x80 ? 1 : 2);
}
