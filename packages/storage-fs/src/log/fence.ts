// The first segment is a fence: its header has the version of the directory. A release that does not recognise the names of the snapshots reads the
// log from that segment, and refuses the version (H115). So a stub takes the place of the segment once the log no longer needs its records.
import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { isFull, unlessShortage } from '../storage-errors.ts';
import { decodeSegmentHeader, type SegmentHeader, segmentHeaderBytes, versionOffset, viewOf } from './format.ts';
import { makeSegment } from './make-segment.ts';
import { segmentPath } from './segment.ts';

/** The header of a stub, which holds no records, and belongs to no log. */
export const stubHeader: SegmentHeader = { logId: new Uint8Array(16), number: 1, capacityBytes: segmentHeaderBytes };

/** What the header of the first segment says. */
export interface FirstSegment {
  readonly version: number;
  readonly isStub: boolean;
}

/**
 * Reads the header of segment 1. Resolves to `undefined` if the header is damaged. The scan of the log reports that damage later, if it needs the
 * file.
 */
export async function readFirstSegment(files: FileSystem, directory: string): Promise<FirstSegment | undefined> {
  const file = await files.open(segmentPath(directory, 1), 'read');
  let bytes: Uint8Array | undefined;
  try {
    bytes = await readFully(file, 0, segmentHeaderBytes).catch(unlessShortage(undefined));
  } finally {
    await file.close();
  }
  const header = bytes?.length === segmentHeaderBytes ? decodeSegmentHeader(bytes) : undefined;
  if (bytes === undefined || header === undefined) return undefined;
  return { version: viewOf(bytes).getUint32(versionOffset, true), isStub: header.capacityBytes === segmentHeaderBytes };
}

export async function makeStub(files: FileSystem, directory: string): Promise<void> {
  const file = await makeSegment(files, directory, stubHeader, () => false);
  await file?.close();
}

/** Frees the space of the first segment. If the disk is too full for the stub, the old segment remains the fence until the next start. */
export async function dropFirstSegment(files: FileSystem, directory: string): Promise<void> {
  try {
    await makeStub(files, directory);
  } catch (error) {
    if (!isFull(error)) throw error;
  }
}
