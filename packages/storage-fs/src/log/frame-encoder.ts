import { crc32 } from 'node:zlib';
import type { LogRecord } from '@paxakos/core/contracts';
import {
  encodeFrameHeader,
  frameHeaderBytes,
  type LogFrameKind,
  putInteger,
  tableEntryBytes,
  viewOf,
} from './format.ts';

/** An encoded frame. Its buffers are valid until the next frame is encoded. */
export interface EncodedFrame {
  readonly buffers: readonly Uint8Array[];
  readonly bytesLength: number;
  readonly from: number;
  readonly to: number;
}

/** The parts of a frame header that the encoder cannot derive from the records. */
export interface FrameIdentity {
  readonly kind: LogFrameKind;
  readonly number: number;
  readonly sequence: number;
  /** The highest round of all earlier records. */
  readonly highestRound: number;
}

/**
 * The size up to which parts are copied into one buffer, in bytes. For small parts, that is faster than passing another buffer to
 * the system.
 */
const copiedBytesMax = 4_096;
const scratchBytesMin = 65_536;
const scratchBytesMax = 8_388_608;

/** Encodes each group of records as one frame. Needs only a few allocations, regardless of the number of records. */
export class FrameEncoder {
  #scratch: Uint8Array = new Uint8Array(scratchBytesMin);
  #view: DataView = viewOf(this.#scratch);
  #used = 0;
  /** Parts that are too large to copy into `#scratch`. `after` is the number of bytes in `#scratch` that precede the part. */
  readonly #large: { readonly after: number; readonly part: Uint8Array }[] = [];

  encode(records: readonly LogRecord[], identity: FrameIdentity, seed: number): EncodedFrame {
    const tableEnd = frameHeaderBytes + records.length * tableEntryBytes;
    this.#reset(tableEnd);
    let lowest = 0;
    let highest = identity.highestRound;
    let entry = frameHeaderBytes;
    for (const { parts, rounds } of records) {
      let length = 0;
      for (const part of parts) {
        length += part.length;
        this.#add(part);
      }
      const from = rounds === undefined ? 0 : rounds.from;
      const to = rounds === undefined ? 0 : rounds.to;
      const view = this.#view;
      view.setUint32(entry, length, true);
      putInteger(view, entry + 4, from);
      putInteger(view, entry + 12, to);
      if (from !== 0 && (lowest === 0 || from < lowest)) lowest = from;
      if (to > highest) highest = to;
      entry += tableEntryBytes;
    }
    return this.#finish(identity, records.length, seed, lowest, highest);
  }

  #finish(
    { kind, number, sequence }: FrameIdentity,
    count: number,
    seed: number,
    from: number,
    to: number,
  ): EncodedFrame {
    const buffers: Uint8Array[] = [];
    let bytesLength = 0;
    let checksum = seed;
    let at = 0;
    const take = (buffer: Uint8Array): void => {
      if (buffer.length === 0) return;
      checksum = crc32(bytesLength === 0 ? buffer.subarray(frameHeaderBytes) : buffer, checksum);
      buffers.push(buffer);
      bytesLength += buffer.length;
    };
    for (const { after, part } of this.#large) {
      take(this.#scratch.subarray(at, after));
      take(part);
      at = after;
    }
    take(this.#scratch.subarray(at, this.#used));
    const bodyBytes = bytesLength - frameHeaderBytes;
    const header = { kind, number, sequence, count, bodyBytes, bodyChecksum: checksum, from, to };
    encodeFrameHeader(this.#scratch, this.#view, header, seed);
    return { buffers, bytesLength, from, to };
  }

  #add(part: Uint8Array): void {
    if (part.length > copiedBytesMax) {
      this.#large.push({ after: this.#used, part });
      return;
    }
    const end = this.#used + part.length;
    if (end > this.#scratch.length) this.#grow(end);
    this.#scratch.set(part, this.#used);
    this.#used = end;
  }

  #reset(used: number): void {
    this.#large.length = 0;
    if (this.#scratch.length > scratchBytesMax) this.#replace(new Uint8Array(scratchBytesMin));
    if (used > this.#scratch.length) this.#grow(used);
    this.#used = used;
  }

  #grow(needed: number): void {
    const larger = new Uint8Array(Math.max(needed, 2 * this.#scratch.length));
    larger.set(this.#scratch);
    this.#replace(larger);
  }

  #replace(scratch: Uint8Array): void {
    this.#scratch = scratch;
    this.#view = viewOf(scratch);
  }
}
