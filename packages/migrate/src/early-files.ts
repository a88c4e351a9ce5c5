import { readdir, readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { crc32 } from 'node:zlib';
import { StorageError } from '@paxakos/core/contracts';

// Reads the files of the early storage format, which `migrate` converts. Segments have the layout in format.md of storage-fs. Snapshots differ
// from that layout: they have no blocks, and the checksum in the header also covers the data.

/** The content of a directory: its latest snapshot, and the records that follow it. */
export interface EarlyFiles {
  readonly snapshot: Uint8Array | undefined;
  readonly records: readonly Uint8Array[];
}

/** A position in the log: the numbers of a segment, a frame and a record. */
interface LogPosition {
  segment: number;
  frame: number;
  sequence: number;
}

interface SnapshotFile {
  readonly bytes: Uint8Array;
  readonly logId: Buffer;
  /** The number of the first record that the snapshot does not cover. */
  readonly position: number;
  readonly beginning: LogPosition;
}

const segmentHeaderBytes = 512;
const snapshotHeaderBytes = 96;
const frameHeaderBytes = 64;
const tableEntryBytes = 20;
const sealKind = 3;

const integerAt = (bytes: Buffer, at: number): number => Number(bytes.readBigUInt64LE(at));
const padded = (number: number): string => String(number).padStart(16, '0');

/** Returns the error for a file that cannot be read. */
export function unreadable(path: string, what: string, cause?: unknown): StorageError {
  const remedy =
    'it is damaged, or does not have the early format; keep it, but leave this directory out if other nodes have one, and pass theirs';
  return new StorageError(
    'PAXAKOS_STORAGE_CORRUPT',
    `${path}: ${what}: ${remedy}`,
    cause === undefined ? {} : { cause },
  );
}

/** Reads a directory without changing it. Ignores an incomplete last write, and rejects with a `StorageError` for any other damage. */
export async function readEarlyFiles(directory: string): Promise<EarlyFiles> {
  const names = await readdir(directory);
  const highest = (pattern: RegExp): number =>
    names.reduce((max, name) => Math.max(max, Number(pattern.exec(name)?.[1] ?? 0)), 0);
  const [newest, lastSegment] = [highest(/^snapshot-(\d{16})\.snap$/), highest(/^log-(\d{16})\.seg$/)];
  if (newest === 0 && lastSegment === 0)
    throw new StorageError(
      'PAXAKOS_STORAGE_FAILED',
      `${directory} contains no log: pass the directory of each node, not their parent`,
    );
  const snapshot = newest === 0 ? undefined : await readSnapshot(join(directory, `snapshot-${padded(newest)}.snap`));
  const log = new LogReader(snapshot);
  for (let number = log.cursor.segment; number <= Math.max(lastSegment, log.cursor.segment); number += 1) {
    const name = `log-${padded(number)}.seg`;
    if (!names.includes(name)) throw unreadable(join(directory, name), 'this segment is missing');
    log.read(join(directory, name), number, await readFile(join(directory, name)));
  }
  if (log.cursor.sequence < (snapshot?.position ?? 1)) throw unreadable(directory, 'the log ends before its snapshot');
  return { snapshot: snapshot?.bytes, records: log.records };
}

function hasHeader(file: Buffer, magic: string, checkedEnd: number): boolean {
  const isNamed = file.length >= snapshotHeaderBytes && file.toString('latin1', 0, 8) === magic;
  return isNamed && file.readUInt32LE(8) === 1 && file.readUInt32LE(12) === crc32(file.subarray(16, checkedEnd));
}

async function readSnapshot(path: string): Promise<SnapshotFile> {
  const file = await readFile(path);
  if (!hasHeader(file, 'PAXAKSNP', file.length)) throw unreadable(path, 'the checksum of the snapshot does not match');
  return {
    bytes: new Uint8Array(file.buffer, file.byteOffset + snapshotHeaderBytes, file.length - snapshotHeaderBytes),
    logId: file.subarray(16, 32),
    position: integerAt(file, 48),
    beginning: { segment: integerAt(file, 56), frame: integerAt(file, 64), sequence: integerAt(file, 72) },
  };
}

/** Collects the records of consecutive segments. */
class LogReader {
  readonly records: Uint8Array[] = [];
  /** The position of the next frame to read. */
  readonly cursor: LogPosition;
  readonly #position: number;
  #logId: Buffer | undefined;

  constructor(snapshot: SnapshotFile | undefined) {
    this.cursor = { segment: 1, frame: 1, sequence: 1, ...snapshot?.beginning };
    this.#position = snapshot?.position ?? 1;
    this.#logId = snapshot?.logId;
  }

  read(path: string, number: number, file: Buffer): void {
    if (!hasHeader(file, 'PAXAKLOG', segmentHeaderBytes) || integerAt(file, 16) !== number)
      throw unreadable(path, 'the header of the segment is wrong');
    if (file.length < integerAt(file, 24)) throw unreadable(path, 'the segment is truncated');
    this.#logId ??= file.subarray(32, 48);
    if (!this.#logId.equals(file.subarray(32, 48))) throw unreadable(path, 'the segment belongs to another log');
    const seed = crc32(file.subarray(16, 24), crc32(this.#logId));
    let at = segmentHeaderBytes;
    // A segment after the end of the log was created in advance, and has no frames.
    while (number === this.cursor.segment && this.#isNext(file, at, seed)) {
      const frame = file.subarray(at, at + frameHeaderBytes + integerAt(file, at + 24));
      if (frame.readUInt32LE(8) !== crc32(frame.subarray(frameHeaderBytes), seed)) {
        at += frameHeaderBytes;
        break;
      }
      this.#take(frame);
      at += frame.length;
    }
    // A valid frame header after this point means corruption. Each frame was written only after the previous one was durable, so a crash can damage
    // only the last frame.
    for (at = file.indexOf('PxFr', at); at >= 0; at = file.indexOf('PxFr', at + 1))
      if (isFrameHeader(file, at, seed)) throw unreadable(path, `records are missing before byte ${at}`);
  }

  #isNext(file: Buffer, at: number, seed: number): boolean {
    const { frame, sequence } = this.cursor;
    return isFrameHeader(file, at, seed) && integerAt(file, at + 32) === frame && integerAt(file, at + 40) === sequence;
  }

  #take(frame: Buffer): void {
    const count = frame.readUInt32LE(16);
    let start = frameHeaderBytes + count * tableEntryBytes;
    for (let index = 0; index < count; index += 1) {
      const end = start + frame.readUInt32LE(frameHeaderBytes + index * tableEntryBytes);
      if (this.cursor.sequence + index >= this.#position) this.records.push(new Uint8Array(frame.subarray(start, end)));
      start = end;
    }
    this.cursor.frame += 1;
    this.cursor.sequence += count;
    if (frame.readUInt32LE(12) === sealKind) this.cursor.segment += 1;
  }
}

function isFrameHeader(file: Buffer, at: number, seed: number): boolean {
  const header = file.subarray(at, at + frameHeaderBytes);
  const isNamed = header.length === frameHeaderBytes && header.toString('latin1', 0, 4) === 'PxFr';
  return isNamed && header.readUInt32LE(4) === crc32(header.subarray(8), seed);
}
