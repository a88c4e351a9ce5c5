import { type RoundNum, StorageError } from '@paxakos/core/contracts';
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { codeOf, storageErrors } from '../storage-errors.ts';
import {
  decodeSegmentHeader,
  type SegmentHeader,
  type SnapshotHeader,
  segmentHeaderBytes,
  segmentMagic,
  segmentVersions,
  startsWith,
  versionOffset,
  viewOf,
} from './format.ts';
import { SalvagedFile } from './salvaged-file.ts';
import { type LastFrame, type ScannedSegment, scanSegment } from './scan-segment.ts';
import { type LogPosition, Segment, segmentPath } from './segment.ts';
import { skipCovered } from './skip-covered.ts';

/** The beginning of a new log. */
export const beginning: LogPosition = { frame: 1, sequence: 1, highestRound: 0 };

/** The log that a directory contains. */
export interface ScannedLog {
  /** The segments in order. Records may be missing from the start of the log, but only if the snapshot covers them. */
  readonly segments: readonly Segment[];
  /** An empty segment that was created in advance. */
  readonly spare: SegmentHeader | undefined;
  /** The last complete frame of the log. */
  readonly last: { readonly segment: Segment; readonly frame: LastFrame } | undefined;
  /** The offset at which an incomplete last write ends. If there is no such write, this is the end of the log. */
  readonly tornEnd: number;
  /** The segments contain every record of this round and of all later rounds. */
  readonly retainedFrom: RoundNum;
}

/**
 * Scans the segments in a directory. The node needs every record that the snapshot does not cover. Rejects with a `StorageError` if such a
 * record has damage that a crash cannot explain. If only covered records are damaged, the log begins after them.
 *
 * `numbers` are the numbers of the segments, in ascending order. `markedRecords` is the number of records that are known to have been durable (see
 * `SyncMark`). With `skipsCovered`, most records that the snapshot covers stay unchecked.
 */
export async function scanLog(
  files: FileSystem,
  directory: string,
  numbers: readonly number[],
  snapshot: SnapshotHeader | undefined,
  markedRecords: number,
  skipsCovered: boolean,
  onSegment?: (scanned: number, total: number) => void,
): Promise<ScannedLog> {
  const scanner = new LogScanner(files, directory, snapshot, skipsCovered);
  const first = snapshot?.firstSegment ?? 1;
  let next = first;
  const needed = numbers.filter((each) => each >= first);
  for (const [at, number] of needed.entries()) {
    onSegment?.(at, needed.length);
    if (number > next) scanner.skip(next, number);
    await scanner.scan(number);
    next = number + 1;
  }
  scanner.checkEnd(first, markedRecords);
  return scanner;
}

/**
 * Checks the segments of a log in ascending order. Call `scan` for each segment, `skip` for missing ones, and `checkEnd` last.
 *
 * Damage is harmless if it affects only records that the snapshot covers, but only a later segment can show that. So the scanner remembers the first
 * error instead of throwing it. If intact frames resume before any needed record is lost, the scanner forgets the error and the earlier segments.
 * Otherwise, `checkEnd` throws the error. `segments` is always a part of the log without gaps.
 */
class LogScanner implements ScannedLog {
  readonly #files: FileSystem;
  readonly #directory: string;
  /** The sequence number of the first record that the snapshot does not cover. */
  readonly #position: number;
  readonly #skipsCovered: boolean;
  #logId: Uint8Array | undefined;
  #end: LogPosition;
  /**
   * The first damage after the last segment in `segments`. It is harmless if the snapshot covers all lost records, and the log
   * continues in a later segment.
   */
  #damage: unknown;
  segments: Segment[] = [];
  spare: SegmentHeader | undefined;
  last: ScannedLog['last'];
  tornEnd = 0;
  retainedFrom: RoundNum;

  constructor(files: FileSystem, directory: string, header: SnapshotHeader | undefined, skipsCovered: boolean) {
    this.#skipsCovered = skipsCovered;
    this.#files = files;
    this.#directory = directory;
    this.#position = header?.position ?? 1;
    this.#logId = header?.logId;
    this.#end =
      header === undefined ? beginning : { frame: header.firstFrame, sequence: header.firstSequence, highestRound: 0 };
    this.retainedFrom = header?.retainedFrom ?? 1;
  }

  /** Notes that the segments from `missing` up to, but not including, `found` do not exist. */
  skip(missing: number, found: number): void {
    const what = `this segment of the log is missing, but ${segmentPath(this.#directory, found)} exists`;
    this.#damage ??= storageErrors.corrupt(segmentPath(this.#directory, missing), 0, what);
  }

  async scan(number: number): Promise<void> {
    try {
      await this.#scan(segmentPath(this.#directory, number), number);
    } catch (error) {
      if (!(error instanceof StorageError) && codeOf(error) !== 'EIO') throw error;
      this.#damage ??= error;
    }
  }

  #missing(number: number): StorageError {
    return storageErrors.corrupt(segmentPath(this.#directory, number), 0, 'this segment of the log is missing');
  }

  async #scan(path: string, number: number): Promise<void> {
    const opened = await this.#files.open(path, 'read');
    const file = new SalvagedFile(opened);
    try {
      const length = await opened.length();
      const header = await readHeader(file, length, path, number);
      this.#logId ??= header.logId;
      if (Buffer.compare(this.#logId, header.logId) !== 0)
        throw storageErrors.corrupt(path, 32, 'this segment belongs to a different log');
      const segment = new Segment(this.#directory, header, this.#end);
      // After damage, skip nothing: only a full scan finds the frame at which the log resumes.
      const continues = this.#damage === undefined && this.segments.at(-1)?.isSealed !== false;
      if (this.#skipsCovered && continues)
        await skipCovered(this.#files, this.#directory, opened, segment, this.#position);
      const scanned = await scanSegment(file, length, segment, this.#position);
      if (file.unreadableTo > segment.beginOffset) throw file.failure;
      this.#add(segment, scanned);
    } catch (error) {
      throw file.failure ?? error;
    } finally {
      await opened.close();
    }
  }

  #add(segment: Segment, { last, lostThrough, tornEnd }: ScannedSegment): void {
    const before = this.segments.at(-1);
    if (segment.firstFrame !== this.#end.frame) {
      // The log resumes in this segment after a gap, and the snapshot covers all records in that gap. `segments` must have no gap, so drop the
      // earlier segments.
      this.segments = [];
      this.#damage = undefined;
    } else if (this.#damage !== undefined) {
      return;
    } else if (before?.isSealed === false) {
      const isBlank = last === undefined && tornEnd === segment.endOffset;
      if (!isBlank) throw storageErrors.corrupt(before.path, before.endOffset, unended);
      this.spare ??= segment.header;
      return;
    }
    this.segments.push(segment);
    this.#end = segment.end;
    this.tornEnd = tornEnd;
    this.retainedFrom = Math.max(this.retainedFrom, lostThrough + 1);
    if (last !== undefined) this.last = { segment, frame: last };
  }

  /** Throws if records may be missing at the end of the log. */
  checkEnd(firstSegment: number, markedRecords: number): void {
    if (this.#damage !== undefined) throw this.#damage;
    const end = this.segments.at(-1);
    if (end === undefined) throw this.#missing(firstSegment);
    if (end.isSealed) throw this.#missing(end.number + 1);
    if (end.endSequence <= markedRecords) {
      const what = `the log ends after record ${end.endSequence - 1}, but ${markedRecords} records had been synced`;
      throw storageErrors.corrupt(end.path, end.endOffset, what);
    }
    if (this.#position <= end.endSequence) return;
    const what = `the log ends before record ${this.#position}, the first one that the snapshot does not cover`;
    throw storageErrors.corrupt(end.path, end.endOffset, what);
  }
}

const unended = 'the end of this segment is damaged, but the next segment contains data';

async function readHeader(
  file: Pick<OpenFile, 'read'>,
  length: number,
  path: string,
  number: number,
): Promise<SegmentHeader> {
  const bytes = await readFully(file, 0, segmentHeaderBytes);
  if (bytes.length < segmentHeaderBytes)
    throw storageErrors.corrupt(path, bytes.length, 'the segment ends within its header');
  if (!startsWith(bytes, segmentMagic)) throw storageErrors.corrupt(path, 0, 'this file is not a segment of a log');
  const version = viewOf(bytes).getUint32(versionOffset, true);
  if (!segmentVersions.includes(version)) throw storageErrors.unknownVersion(path, version, segmentVersions);
  const header = decodeSegmentHeader(bytes);
  if (header === undefined) throw storageErrors.corrupt(path, 16, 'the header checksum does not match');
  if (header.number !== number)
    throw storageErrors.corrupt(path, 16, `this is segment ${header.number}, but its file name does not match`);
  // A segment is preallocated to its full length, so a crash cannot make it shorter.
  if (length < header.capacityBytes)
    throw storageErrors.corrupt(path, length, `the file is truncated: it should have ${header.capacityBytes} bytes`);
  return header;
}
