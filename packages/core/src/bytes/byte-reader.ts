import type { ClusterId, CoordNum, NodeId, NodeInfo, RoundNum, Sender } from '../contracts/index.ts';
import { addressBytesMax, concurrencyMax, itemsMax, nodeIdBytesMax } from './byte-writer.ts';
import { ValueCache } from './value-cache.ts';

/**
 * Thrown by functions that read malformed bytes. Each module that reads bytes catches this error, and reports the problem in its own
 * way. The message is one of a fixed set, so that the errors can be counted by message.
 */
export class MalformedError extends Error {
  /** Details of this particular error, which the fixed message leaves out. */
  readonly detail: string | undefined;

  constructor(message?: string, detail?: string | ErrorOptions) {
    super(message, typeof detail === 'object' ? detail : undefined);
    this.detail = typeof detail === 'string' ? detail : undefined;
  }
}

/** Returns the result of `read`, or `undefined` if `read` finds malformed bytes. */
export function unlessMalformed<Value>(read: () => Value): Value | undefined {
  try {
    return read();
  } catch (error) {
    if (error instanceof MalformedError) return undefined;
    throw error;
  }
}

/** The greatest integer that a `number` can represent exactly. */
const safeMax: number = Number.MAX_SAFE_INTEGER;

/**
 * Reads the values that `ByteWriter` writes. It checks each length against the remaining bytes before it allocates memory, and accepts only one
 * encoding of each value. It throws a `MalformedError` for anything else. The byte arrays that it returns are views of the input, not copies.
 */
export class ByteReader {
  #bytes: Uint8Array;
  #at: number;
  #end: number;
  readonly #cache: ValueCache;

  constructor(bytes: Uint8Array = new Uint8Array(0), cache: ValueCache = new ValueCache()) {
    this.#bytes = bytes;
    this.#at = 0;
    this.#end = bytes.length;
    this.#cache = cache;
  }

  /** Starts to read `bytes`, from the offset `from` up to, but not including, `to`. */
  open(bytes: Uint8Array, from = 0, to: number = bytes.length): void {
    this.#bytes = bytes;
    this.#at = from;
    this.#end = to;
  }

  /** The offset of the next byte. */
  get at(): number {
    return this.#at;
  }

  /** The number of remaining bytes. */
  get remaining(): number {
    return this.#end - this.#at;
  }

  /** Throws a `MalformedError` if any bytes remain. */
  end(): void {
    if (this.#at !== this.#end) throw new MalformedError('unexpected bytes follow the end');
  }

  /** Reads one byte. */
  u8(): number {
    if (this.#at >= this.#end) throw truncated();
    return this.#bytes[this.#at++] as number;
  }

  /** Reads a four-byte integer in little-endian order. */
  u32(): number {
    const at = this.take(4);
    const bytes = this.#bytes;
    const low = (bytes[at] as number) | ((bytes[at + 1] as number) << 8) | ((bytes[at + 2] as number) << 16);
    return low + (bytes[at + 3] as number) * 0x1000000;
  }

  /** Reads an integer from 0 to `Number.MAX_SAFE_INTEGER`. */
  varint(): number {
    const first = this.u8();
    if (first < 0x80) return first;
    let value = first & 0x7f;
    let scale = 0x80;
    for (let count = 2; count <= 8; count++) {
      const byte = this.u8();
      value += (byte & 0x7f) * scale;
      if (byte < 0x80) {
        if (byte === 0 || value > safeMax)
          throw new MalformedError('an integer is too large, or has a redundant last byte');
        return value;
      }
      scale *= 0x80;
    }
    throw new MalformedError('an integer is too long');
  }

  /** Reads a round: a positive integer. */
  round(): RoundNum {
    const round = this.varint();
    if (round === 0) throw new MalformedError('a round number is 0, but rounds start at 1');
    return round;
  }

  /** Reads the size of a window, from 1 to 65,536 rounds. */
  concurrency(): number {
    const concurrency = this.varint();
    if (concurrency === 0 || concurrency > concurrencyMax) throw new MalformedError('the size of a window is invalid');
    return concurrency;
  }

  /** Reads the number of items that follow, each of at least `itemBytesMin` bytes. */
  count(itemBytesMin: number): number {
    const count = this.varint();
    if (count > itemsMax) throw new MalformedError('a list is too long');
    if (count > this.remaining / itemBytesMin) throw truncated();
    return count;
  }

  /** Reads one byte, which must be 0 or 1. */
  boolean(): boolean {
    const byte = this.u8();
    if (byte > 1) throw new MalformedError('a boolean is neither 0 nor 1');
    return byte === 1;
  }

  /** Reads `length` bytes. */
  raw(length: number): Uint8Array {
    const at = this.take(length);
    return this.#bytes.subarray(at, at + length);
  }

  /** Reads a length, and then that many bytes. */
  block(bytesMax: number = safeMax): Uint8Array {
    const length = this.varint();
    if (length > bytesMax) throw new MalformedError('a byte string is too long');
    return this.raw(length);
  }

  /** Reads a length in bytes, and then a string in UTF-8. */
  text(bytesMax: number): string {
    const length = this.varint();
    if (length > bytesMax) throw new MalformedError('a string is too long');
    const at = this.take(length);
    try {
      return this.#cache.text(this.#bytes, at, at + length);
    } catch {
      throw new MalformedError('a string is not valid UTF-8');
    }
  }

  /** Reads a node id: 1 to 255 bytes. */
  nodeId(): string {
    const id = this.text(nodeIdBytesMax);
    if (id.length === 0) throw new MalformedError('a node id is empty');
    return id;
  }

  /** Reads an id of 32 hexadecimal digits from the 16 bytes that encode it. */
  longId(): string {
    return this.#cache.longId(this.#bytes, this.take(16));
  }

  /** Reads a coordination number. */
  number(): CoordNum {
    const counter = this.varint();
    const node = this.nodeId();
    return this.#cache.number(counter, node, this.longId());
  }

  /** Reads the life id and the version of a sender. Returns the sender, with this `id` and `cluster`. */
  sender(id: NodeId, cluster: ClusterId | undefined): Sender {
    return this.#cache.sender(id, this.longId(), cluster, this.varint());
  }

  /** Reads a node id and, if there is one, the node's address. */
  nodeInfo(): NodeInfo {
    const id = this.nodeId();
    const address = this.boolean() ? this.text(addressBytesMax) : undefined;
    return this.#cache.node(id, address);
  }

  /** Skips `length` bytes and returns the offset of the first skipped byte. */
  take(length: number): number {
    const at = this.#at;
    if (length > this.#end - at) throw truncated();
    this.#at = at + length;
    return at;
  }
}

function truncated(): MalformedError {
  return new MalformedError('the bytes end too early');
}
