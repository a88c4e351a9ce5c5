import type { RoundRange } from '@paxakos/core/contracts';
import type { FileSystem, OpenFile } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { storageErrors } from '../storage-errors.ts';
import {
  decodeFrameHeader,
  type FrameHeader,
  frameHeaderBytes,
  getInteger,
  tableEntryBytes,
  viewOf,
} from './format.ts';
import { isWhole } from './scan-segment.ts';
import type { Block, Segment } from './segment.ts';

/** Some of the blocks of a segment. */
export interface SegmentBlocks {
  readonly segment: Segment;
  /** The blocks, or a function that loads them when the reader reaches the segment. */
  readonly blocks: readonly Block[] | (() => Promise<readonly Block[]>);
}

/** Selects all records from a sequence number onwards, or all records that concern certain rounds. */
export type RecordSelection = { readonly position: number } | { readonly rounds: RoundRange };

/**
 * Yields the selected records in the order in which they were appended. Reads one block at a time. `check` must throw if the
 * storage was closed. At the end, `done` is called for each segment, because this reader no longer needs its file.
 */
export async function* readRecords(
  files: FileSystem,
  captured: readonly SegmentBlocks[],
  selection: RecordSelection,
  check: (next?: Block) => void,
  done: (segment: Segment) => Promise<void>,
): AsyncGenerator<Uint8Array> {
  for (const { segment } of captured) segment.readers += 1;
  try {
    for (const { segment, blocks: given } of captured) {
      check();
      const blocks = typeof given === 'function' ? await given() : given;
      if (blocks.length === 0) continue;
      const file = await files.open(segment.path, 'read');
      try {
        for (const block of blocks) {
          check(block);
          yield* recordsOf(segment, block.offset, await blockOf(file, block), selection);
        }
      } finally {
        await file.close();
      }
    }
  } finally {
    for (const { segment } of captured) {
      segment.readers -= 1;
      await done(segment);
    }
  }
}

function blockOf(file: OpenFile, { offset, end }: Block): Promise<Uint8Array> {
  return readFully(file, offset, end - offset);
}

function* recordsOf(
  segment: Segment,
  offset: number,
  bytes: Uint8Array,
  selection: RecordSelection,
): Generator<Uint8Array> {
  let at = 0;
  do {
    const header = decodeFrameHeader(bytes, at, segment.seed);
    if (header === undefined)
      throw storageErrors.corrupt(segment.path, offset + at, 'the header of a record group is damaged');
    const frame = bytes.subarray(at, at + frameHeaderBytes + header.bodyBytes);
    at += frameHeaderBytes + header.bodyBytes;
    if (isExcluded(header, selection)) continue;
    if (frame.length < frameHeaderBytes + header.bodyBytes || !isWhole(frame, header, segment.seed)) {
      throw storageErrors.corrupt(segment.path, offset + at - frame.length, `record group ${header.number} is damaged`);
    }
    yield* selectedOf(frame, header, selection);
  } while (at < bytes.length);
}

function isExcluded(header: FrameHeader, selection: RecordSelection): boolean {
  if ('position' in selection) return header.sequence + header.count <= selection.position;
  return header.from === 0 || header.to < selection.rounds.from || header.from > selection.rounds.to;
}

/**
 * Yields the selected records of a frame. Each is a copy, because a view would keep its whole block in memory for as long as the caller keeps the
 * record.
 */
function* selectedOf(frame: Uint8Array, header: FrameHeader, selection: RecordSelection): Generator<Uint8Array> {
  const view = viewOf(frame);
  let start = frameHeaderBytes + header.count * tableEntryBytes;
  for (let index = 0; index < header.count; index += 1) {
    const entry = frameHeaderBytes + index * tableEntryBytes;
    const end = start + view.getUint32(entry, true);
    const from = getInteger(view, entry + 4);
    const to = getInteger(view, entry + 12);
    const isSelected =
      'position' in selection
        ? header.sequence + index >= selection.position
        : to > 0 && from <= selection.rounds.to && to >= selection.rounds.from; // a record without rounds has the range 0 to 0
    if (isSelected) yield frame.slice(start, end);
    start = end;
  }
}
