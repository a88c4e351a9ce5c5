import { crc32 } from 'node:zlib';
import type { StorageError } from '@paxakos/core/contracts';
import type { OpenFile } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { storageErrors } from '../storage-errors.ts';
import {
  decodeFrameHeader,
  type FrameHeader,
  frameHeaderBytes,
  frameKinds,
  frameMagic,
  tableEntryBytes,
} from './format.ts';
import type { Segment } from './segment.ts';

/** The last complete frame of a segment. */
export interface LastFrame {
  readonly offset: number;
  readonly bytesLength: number;
  readonly kind: number;
}

/** The result of `scanSegment`. */
export interface ScannedSegment {
  readonly last: LastFrame | undefined;
  /** The offset at which an incomplete last write ends. If there is no such write, this is the end of the frames. */
  readonly tornEnd: number;
  /** The highest round of the records that are lost because frames are damaged; 0 if none are lost. */
  readonly lostThrough: number;
}

/** A frame that follows damaged frames. */
interface LaterFrame {
  readonly offset: number;
  readonly header: FrameHeader;
}

const chunkBytes = 1_048_576;

/**
 * Reads the frames of a segment and adds them to its index. Each frame is written only after the previous one was synced, so a
 * crash can only damage the last frame. If a damaged frame is followed by another frame's header, no crash can have caused the damage.
 *
 * A snapshot covers all records before `position`. If only such records are lost, the segment begins at the later frame.
 * Otherwise, rejects with a `StorageError`.
 */
export async function scanSegment(
  file: Pick<OpenFile, 'read'>,
  length: number,
  segment: Segment,
  position: number,
): Promise<ScannedSegment> {
  let last: LastFrame | undefined;
  let lostThrough = 0;
  for (;;) {
    last = (await scanFrames(file, length, segment)) ?? last;
    const { tornEnd, later } = await examineRest(file, length, segment);
    if (later === undefined) return { last, tornEnd, lostThrough };
    const { header, offset } = later;
    const isLater = header.number >= segment.endFrame && header.sequence >= segment.endSequence && !segment.isSealed;
    if (!isLater || header.sequence > position) throw damageOf(segment, header);
    // Record the loss, unless this is the frame that the log expects next. In that case, the log already began at this frame when the snapshot was
    // saved, so no further records are lost.
    if (!isNext(header, segment)) lostThrough = header.to;
    segment.beginAt(offset, header);
  }
}

function damageOf(segment: Segment, later: FrameHeader): StorageError {
  const what = segment.isSealed
    ? 'a record group follows the end of the segment'
    : `record group ${segment.endFrame} is damaged or missing, and group ${later.number} follows`;
  return storageErrors.corrupt(segment.path, segment.endOffset, what);
}

/** Reads all intact frames that continue the segment. Returns the last one. */
async function scanFrames(
  file: Pick<OpenFile, 'read'>,
  length: number,
  segment: Segment,
): Promise<LastFrame | undefined> {
  let last: LastFrame | undefined;
  let buffer: Uint8Array = new Uint8Array(0);
  let start = segment.endOffset;
  /** Returns the next bytes after the last frame. Returns fewer than `count` only at the end of the file. */
  const peek = async (count: number): Promise<Uint8Array> => {
    const offset = segment.endOffset - start;
    if (buffer.length - offset < count && start + buffer.length < length) {
      start = segment.endOffset;
      buffer = await readFully(file, start, Math.min(Math.max(count, chunkBytes), length - start));
      return buffer.subarray(0, count);
    }
    return buffer.subarray(offset, offset + count);
  };
  while (!segment.isSealed) {
    const header = decodeFrameHeader(await peek(frameHeaderBytes), 0, segment.seed);
    if (header === undefined || !isNext(header, segment)) break;
    const bytesLength = frameHeaderBytes + header.bodyBytes;
    if (bytesLength > length - segment.endOffset) break;
    const frame = await peek(bytesLength);
    if (frame.length < bytesLength || !isWhole(frame, header, segment.seed)) break;
    last = { offset: segment.endOffset, bytesLength, kind: header.kind };
    segment.isSealed = header.kind === frameKinds.seal;
    segment.note(bytesLength, header.count, header.from, header.to);
  }
  return last;
}

/** Returns true if the content of the frame matches the checksum in its header. */
export function isWhole(frame: Uint8Array, header: FrameHeader, seed: number): boolean {
  return (
    header.count * tableEntryBytes <= header.bodyBytes &&
    crc32(frame.subarray(frameHeaderBytes), seed) === header.bodyChecksum
  );
}

function isNext(header: FrameHeader, segment: Segment): boolean {
  return header.number === segment.endFrame && header.sequence === segment.endSequence;
}

/**
 * Checks all bytes after the last complete frame. Returns the position after the last byte that is not zero. If there are further
 * valid frame headers, also returns one of these frames as `later`, preferably one that can continue the log.
 */
async function examineRest(
  file: Pick<OpenFile, 'read'>,
  length: number,
  segment: Segment,
): Promise<{ readonly tornEnd: number; readonly later: LaterFrame | undefined }> {
  const begin = segment.endOffset;
  let tornEnd = begin;
  let later: LaterFrame | undefined;
  const buffer = new Uint8Array(Math.min(chunkBytes + frameHeaderBytes, Math.max(0, length - begin)));
  for (let at = begin; at < length; at += chunkBytes) {
    // The chunks overlap, so that a header at their boundary is found.
    const bytes = await readFully(file, at, Math.min(chunkBytes + frameHeaderBytes, length - at), buffer);
    const end = endOfNonZero(bytes);
    if (end > 0) tornEnd = Math.max(tornEnd, at + end);
    for (let offset = indexOf(bytes, 0); offset >= 0; offset = indexOf(bytes, offset + 1)) {
      const header = decodeFrameHeader(bytes, offset, segment.seed);
      if (header === undefined || (at + offset === begin && isNext(header, segment))) continue;
      later = { offset: at + offset, header };
      if (header.number >= segment.endFrame) return { tornEnd, later };
    }
  }
  if (tornEnd > begin && segment.isSealed && later === undefined)
    throw storageErrors.corrupt(segment.path, begin, 'data follows the end of the segment');
  return { tornEnd, later };
}

function indexOf(bytes: Uint8Array, from: number): number {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength).indexOf(frameMagic, from);
}

function endOfNonZero(bytes: Uint8Array): number {
  let end = bytes.length;
  const blank = Buffer.alloc(4_096);
  while (end >= blank.length && blank.compare(bytes, end - blank.length, end) === 0) end -= blank.length;
  while (end > 0 && bytes[end - 1] === 0) end -= 1;
  return end;
}
