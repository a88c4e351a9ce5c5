import type { CoordNum, NodeInfo } from '../contracts/index.ts';
import { encodeUtf8, putUtf8 } from './utf8.ts';

/** A buffer larger than this is released after use, so that a single large message does not occupy memory forever. */
const keptBytesMax = 1 << 20;

/** A buffer grows by this many bytes more than it must, so that a short field after a large block does not double it. */
const slackBytes = 64;

/** The longest name of a cluster, in bytes. */
export const clusterBytesMax = 255;

/** The longest node id, in bytes. */
export const nodeIdBytesMax = 255;

/** The longest address of a node, in bytes. */
export const addressBytesMax = 1_024;

/** The size of the largest window, in rounds. */
export const concurrencyMax = 65_536;

/**
 * The maximum number of items in one list. A byte limit is not enough, because a decoded item can take much more memory than its encoded
 * form. A run of rounds always fits into a list, because the largest window has 65,536 rounds.
 */
export const itemsMax = 131_072;

/** Writes the values of frames, records and snapshots, one after another. After `reset`, the writer can be reused. */
export class ByteWriter {
  #bytes: Uint8Array;
  #length = 0;

  /** Begins with a buffer of this many bytes, or with this array as its buffer. */
  constructor(capacity: number | Uint8Array = 256) {
    this.#bytes = typeof capacity === 'number' ? new Uint8Array(capacity) : capacity;
  }

  /** The number of bytes written. */
  get length(): number {
    return this.#length;
  }

  /** Discards all but the first `length` bytes. */
  truncate(length: number): void {
    this.#length = Math.min(length, this.#length);
    if (this.#length === 0 && this.#bytes.length > keptBytesMax) this.#bytes = new Uint8Array(256);
  }

  /** Discards all bytes. Later writes overwrite any views previously returned by `view`. */
  reset(): void {
    this.truncate(0);
  }

  /** Returns a copy of the written bytes. */
  copy(from = 0): Uint8Array {
    return this.#bytes.slice(from, this.#length);
  }

  /** Returns a view of the written bytes, which is valid until the next write. */
  view(from = 0): Uint8Array {
    return this.#bytes.subarray(from, this.#length);
  }

  /** Removes the bytes from `from` up to, but not including, `to`. */
  remove(from: number, to: number): void {
    this.#bytes.copyWithin(from, to, this.#length);
    this.truncate(this.#length - (to - from));
  }

  /** Writes one byte. */
  u8(value: number): void {
    const at = this.#reserve(1);
    this.#bytes[at] = value;
  }

  /** Writes a four-byte integer in little-endian order. */
  u32(value: number): void {
    this.putU32(this.#reserve(4), value);
  }

  /** Overwrites four bytes at `at` with an integer in little-endian order. */
  putU32(at: number, value: number): void {
    const bytes = this.#bytes;
    bytes[at] = value;
    bytes[at + 1] = value >>> 8;
    bytes[at + 2] = value >>> 16;
    bytes[at + 3] = value >>> 24;
  }

  /**
   * Writes an integer from 0 to `Number.MAX_SAFE_INTEGER`, with seven bits per byte, the lowest first. Throws for any other
   * number.
   */
  varint(value: number): void {
    if (value >= 0 && value < 0x80 && (value & 0x7f) === value) {
      const at = this.#reserve(1);
      this.#bytes[at] = value;
      return;
    }
    if (!Number.isSafeInteger(value) || value < 0)
      throw new RangeError(`${value} is not an integer from 0 to 2^53 - 1`);
    let at = this.#reserve(8);
    const bytes = this.#bytes;
    let rest = value;
    // Bit operations only work on 32 bits.
    while (rest > 0x7fffffff) {
      bytes[at++] = (rest % 0x80) | 0x80;
      rest = Math.floor(rest / 0x80);
    }
    while (rest >= 0x80) {
      bytes[at++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    bytes[at++] = rest;
    this.#length = at;
  }

  /** Writes the number of items that follow. */
  count(count: number): void {
    if (count > itemsMax) throw new RangeError(`a list has ${count} items; the limit is ${itemsMax}`);
    this.varint(count);
  }

  /** Writes a round: a positive integer. */
  round(value: number): void {
    if (value < 1) throw new RangeError(`${value} is not a round`);
    this.varint(value);
  }

  /** Writes bytes without a length. */
  raw(block: Uint8Array): void {
    const at = this.#reserve(block.length);
    this.#bytes.set(block, at);
  }

  /** Writes the length of the bytes, and then the bytes. */
  block(block: Uint8Array): void {
    this.varint(block.length);
    this.raw(block);
  }

  /** Writes the length of a string in bytes, and then the string in UTF-8. */
  text(text: string, bytesMax: number): void {
    // A short string is encoded in place, because its length takes one byte whatever its characters are.
    if (text.length * 3 <= Math.min(bytesMax, 0x7f)) {
      const at = this.#reserve(1 + text.length * 3);
      this.#length = putUtf8(text, this.#bytes, at + 1);
      this.#bytes[at] = this.#length - at - 1;
      return;
    }
    const bytes = encodeUtf8(text);
    if (bytes.length > bytesMax) throw new RangeError(`a string has ${bytes.length} bytes; the limit is ${bytesMax}`);
    this.block(bytes);
  }

  /** Writes a node id: 1 to 255 bytes. */
  nodeId(id: string): void {
    if (id.length === 0) throw new RangeError('a node id is empty');
    this.text(id, nodeIdBytesMax);
  }

  /** Writes an id of 32 hexadecimal digits as 16 bytes. */
  longId(id: string): void {
    this.raw(longIds.get(id) ?? parseLongId(id));
  }

  /** Writes a coordination number. */
  number(number: CoordNum): void {
    this.varint(number.counter);
    this.nodeId(number.node);
    this.longId(number.life);
  }

  /** Writes a node id and, if there is one, the node's address. */
  nodeInfo(node: NodeInfo): void {
    this.nodeId(node.id);
    if (node.address === undefined) {
      this.u8(0);
    } else {
      this.u8(1);
      this.text(node.address, addressBytesMax);
    }
  }

  /** Reserves `count` bytes and returns the offset of the first one. */
  #reserve(count: number): number {
    const at = this.#length;
    const needed = at + count;
    if (needed > this.#bytes.length) {
      const grown = new Uint8Array(Math.max(needed + slackBytes, 2 * this.#bytes.length));
      grown.set(this.#bytes.subarray(0, at));
      this.#bytes = grown;
    }
    this.#length = needed;
    return at;
  }
}

/** The bytes of recent ids. A node writes the same few ids into nearly every message and record. */
const longIds = new Map<string, Uint8Array>();
const longIdsMax = 256;

function parseLongId(id: string): Uint8Array {
  if (id.length !== 32) throw new RangeError('an id does not have 32 digits');
  const bytes = new Uint8Array(16);
  for (let at = 0; at < 16; at++) bytes[at] = (digit(id.charCodeAt(2 * at)) << 4) | digit(id.charCodeAt(2 * at + 1));
  if (longIds.size >= longIdsMax) longIds.clear();
  longIds.set(id, bytes);
  return bytes;
}

/** Returns the value of a hexadecimal digit. Accepts only lower case, so that each id has a single spelling. */
function digit(code: number): number {
  if (code >= 0x30 && code <= 0x39) return code - 0x30;
  if (code >= 0x61 && code <= 0x66) return code - 0x57;
  throw new RangeError('an id has a character that is not a lower-case hexadecimal digit');
}
