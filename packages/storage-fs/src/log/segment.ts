import { join } from 'node:path';
import type { RoundRange } from '@paxakos/core/contracts';
import { numberIn, paddedNumber } from '../files/number-in.ts';
import { type FrameHeader, type SegmentHeader, seedOf, segmentHeaderBytes } from './format.ts';

/** Several consecutive frames that are read together. */
export interface Block {
  readonly offset: number;
  readonly end: number;
}

/** A position in the log: the numbers of the next frame and the next record, and the highest round of all earlier records. */
export interface LogPosition {
  readonly frame: number;
  readonly sequence: number;
  readonly highestRound: number;
}

/** The frames at the beginning of a segment that `open` has neither checked nor indexed, because a snapshot covers them. */
export interface SkippedFrames {
  readonly begin: LogPosition;
  /** The position after these frames. Its `highestRound` is only an upper bound. */
  readonly end: LogPosition;
  readonly endOffset: number;
  /** The index of these frames. It is built when a reader first needs one of them. */
  index?: Promise<Segment> | undefined;
}

const blockBytesMin = 65_536;

/** One file of the log, with a sparse index of its rounds. The index has one entry for each block of about 64 KiB. */
export class Segment {
  readonly header: SegmentHeader;
  readonly path: string;
  readonly seed: number;
  /** The offset of the first frame, in bytes. */
  beginOffset: number = segmentHeaderBytes;
  /** The offset of the next frame, in bytes. All bytes before it are durable. */
  endOffset: number = segmentHeaderBytes;
  /** The numbers of the next frame and the next record. */
  endFrame: number;
  endSequence: number;
  firstFrame: number;
  firstSequence: number;
  /** The highest round of all records up to the end of this segment; 0 if they have no rounds. */
  highestRound: number;
  isSealed = false;
  /** The number of readers that need the file. */
  readers = 0;
  skipped: SkippedFrames | undefined;
  readonly #offsets: number[] = [];
  readonly #from: number[] = [];
  readonly #to: number[] = [];

  constructor(directory: string, header: SegmentHeader, { frame, sequence, highestRound }: LogPosition) {
    this.header = header;
    this.path = segmentPath(directory, header.number);
    this.seed = seedOf(header);
    this.firstFrame = frame;
    this.firstSequence = sequence;
    this.endFrame = frame;
    this.endSequence = sequence;
    this.highestRound = highestRound;
  }

  get number(): number {
    return this.header.number;
  }

  /** The end of the segment, at which the next one begins. */
  get end(): LogPosition {
    return { frame: this.endFrame, sequence: this.endSequence, highestRound: this.highestRound };
  }

  /** Continues with a later frame, and leaves the frames before it out of the index. */
  skipTo(offset: number, { number, sequence, to }: FrameHeader): void {
    const begin = this.end;
    this.endOffset = offset;
    this.endFrame = number;
    this.endSequence = sequence;
    this.highestRound = Math.max(this.highestRound, to);
    this.skipped = { begin, end: this.end, endOffset: offset };
  }

  /** Begins this segment at a later frame, because an earlier one is damaged. */
  beginAt(offset: number, { number, sequence }: FrameHeader): void {
    this.skipped = undefined;
    this.beginOffset = offset;
    this.endOffset = offset;
    this.firstFrame = number;
    this.firstSequence = sequence;
    this.endFrame = number;
    this.endSequence = sequence;
    for (const column of [this.#offsets, this.#from, this.#to]) column.length = 0;
  }

  /** Adds a durable frame to the index. `from` and `to` are the rounds in the frame header. */
  note(bytesLength: number, count: number, from: number, to: number): void {
    const last = this.#offsets.length - 1;
    const start = this.#offsets[last];
    if (start === undefined || this.endOffset - start >= blockBytesMin) {
      this.#offsets.push(this.endOffset);
      this.#from.push(from === 0 ? Number.POSITIVE_INFINITY : from);
      this.#to.push(to);
    } else {
      if (from !== 0) this.#from[last] = Math.min(this.#from[last] as number, from);
      this.#to[last] = Math.max(this.#to[last] as number, to);
    }
    this.highestRound = Math.max(this.highestRound, to);
    this.endOffset += bytesLength;
    this.endFrame += 1;
    this.endSequence += count;
  }

  /** Returns the blocks that may contain records of these rounds. Returns all blocks if `rounds` is omitted. */
  blocks(rounds?: RoundRange): Block[] {
    const blocks: Block[] = [];
    for (const [index, offset] of this.#offsets.entries()) {
      const from = this.#from[index] as number;
      const to = this.#to[index] as number;
      if (rounds !== undefined && (to < rounds.from || from > rounds.to)) continue;
      blocks.push({ offset, end: this.#offsets[index + 1] ?? this.endOffset });
    }
    return blocks;
  }
}

const segmentName = /^log-(\d{16})\.seg$/;

export function segmentPath(directory: string, number: number): string {
  return join(directory, `log-${paddedNumber(number)}.seg`);
}

/** Returns the number in the name of a segment, or undefined for any other name. */
export function segmentNumber(name: string): number | undefined {
  return numberIn(segmentName, name);
}
