// `open` does not need the records that the snapshot covers, and checking hundreds of megabytes of them would take seconds. These functions find
// the frame at which the check of the log can begin. The frames before it are checked when a peer first needs them.
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { storageErrors } from '../storage-errors.ts';
import {
  decodeFrameHeader,
  type FrameHeader,
  frameHeaderBytes,
  frameMagic,
  getInteger,
  seedOf,
  segmentHeaderBytes,
  viewOf,
} from './format.ts';
import { SalvagedFile } from './salvaged-file.ts';
import { scanSegment } from './scan-segment.ts';
import { Segment, type SkippedFrames, segmentPath } from './segment.ts';

/** The minimum number of bytes to skip. Checking fewer bytes is as fast as skipping them. */
const skippedBytesMin = 65_536;
const chunkBytes = 1_048_576;
const magic = viewOf(frameMagic).getUint32(0, true);

/**
 * Moves the end of a newly created `Segment` past the frames whose records all precede `position`. The last such frame is not skipped, so that
 * the scan still checks that the needed records follow it without a gap. If anything looks wrong, skips nothing, and lets the scan report it.
 */
export async function skipCovered(
  files: FileSystem,
  directory: string,
  file: OpenFile,
  segment: Segment,
  position: number,
): Promise<void> {
  const isUseful = (header: FrameHeader | undefined): header is FrameHeader =>
    header !== undefined && header.number > segment.endFrame && header.sequence < position;
  const length = await file.length();
  if (length < skippedBytesMin || segment.endSequence >= position) return;
  const next = await firstFrameAfter(files, directory, segment).catch(() => undefined);
  if (isUseful(next)) {
    segment.skipTo(length, next);
    segment.isSealed = true;
    return;
  }
  const offset = await lastCoveredOffset(file, length, position).catch(() => 0);
  if (offset < skippedBytesMin) return;
  const header = await frameAt(file, offset, segment.seed).catch(() => undefined);
  if (isUseful(header)) segment.skipTo(offset, header);
}

async function frameAt(file: OpenFile, offset: number, seed: number): Promise<FrameHeader | undefined> {
  return decodeFrameHeader(await readFully(file, offset, frameHeaderBytes), 0, seed);
}

/**
 * Resolves to the header of the next segment's first frame, or to `undefined` if there is none. Such a frame proves that this segment is complete,
 * because the writer moves on only after this segment's final `seal` frame is durable.
 */
async function firstFrameAfter(
  files: FileSystem,
  directory: string,
  { header }: Segment,
): Promise<FrameHeader | undefined> {
  const number = header.number + 1;
  const file = await files.open(segmentPath(directory, number), 'read');
  try {
    return await frameAt(file, segmentHeaderBytes, seedOf({ ...header, number }));
  } finally {
    await file.close();
  }
}

/** Follows the lengths of the frames, without checking a checksum. Returns the offset of the last frame that begins before `position`. */
async function lastCoveredOffset(file: OpenFile, length: number, position: number): Promise<number> {
  const buffer = new Uint8Array(Math.min(chunkBytes, length));
  let last = 0;
  let offset = segmentHeaderBytes;
  while (offset + frameHeaderBytes <= length) {
    const start = offset;
    const view = viewOf(await readFully(file, start, Math.min(chunkBytes, length - start), buffer));
    if (view.byteLength < frameHeaderBytes) break;
    for (let at = 0; at + frameHeaderBytes <= view.byteLength; at = offset - start) {
      if (view.getUint32(at, true) !== magic || getInteger(view, at + 40) >= position) return last;
      last = offset;
      offset += frameHeaderBytes + getInteger(view, at + 24);
    }
  }
  return last;
}

/** Checks the frames that `open` has skipped, and returns their index. Rejects with a `StorageError` if one of them is damaged. */
export async function scanSkipped(
  files: FileSystem,
  directory: string,
  { header, path }: Segment,
  { begin, end, endOffset }: SkippedFrames,
): Promise<Segment> {
  const index = new Segment(directory, header, begin);
  const file = await files.open(path, 'read');
  try {
    const { lostThrough } = await scanSegment(new SalvagedFile(file), endOffset, index, end.sequence);
    if (lostThrough === 0 && index.firstFrame === begin.frame && index.endFrame === end.frame) return index;
    throw storageErrors.corrupt(path, index.beginOffset, 'a record group that the snapshot has replaced is damaged');
  } finally {
    await file.close();
  }
}
