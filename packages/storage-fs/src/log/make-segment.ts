import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { writeAll } from '../files/write-all.ts';
import { encodeSegmentHeader, type SegmentHeader, segmentHeaderBytes } from './format.ts';
import { segmentPath } from './segment.ts';

const chunkBytes = 262_144;
const zeros = new Uint8Array(chunkBytes);

/**
 * Creates a segment, which consists of a header and zeros. The file is synced before it gets its final name. After a crash,
 * either the whole segment exists under this name, or nothing does. Resolves to undefined if `shallStop` returns true.
 */
export async function makeSegment(
  files: FileSystem,
  directory: string,
  header: SegmentHeader,
  shallStop: () => boolean,
): Promise<OpenFile | undefined> {
  const path = segmentPath(directory, header.number);
  const temporary = `${path}.tmp`;
  const file = await files.open(temporary, 'create');
  try {
    await writeAll(file, [encodeSegmentHeader(header)], 0);
    await writeZeros(file, segmentHeaderBytes, header.capacityBytes, shallStop);
    if (!shallStop()) {
      await file.sync();
      await files.rename(temporary, path);
      await files.syncDirectory(directory);
      return file;
    }
  } catch (error) {
    await file.close().catch(() => {});
    // Delete the incomplete file. If the disk is full, the log needs that space.
    await files.remove(temporary).catch(() => {});
    throw error;
  }
  await file.close();
  await files.remove(temporary);
  return undefined;
}

/** Writes zeros from one offset up to another. */
export async function writeZeros(
  file: OpenFile,
  from: number,
  to: number,
  shallStop: () => boolean = () => false,
): Promise<void> {
  for (let at = from; at < to && !shallStop(); at += chunkBytes) {
    await writeAll(file, [zeros.subarray(0, Math.min(chunkBytes, to - at))], at);
  }
}
