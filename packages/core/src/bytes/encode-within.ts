import type { Codec } from '../contracts/index.ts';
import { type BinaryCodec, encodeBounded } from './binary-codec.ts';
import { checkedForeign } from './binary-form.ts';
import type { Allocate } from './spare-buffer.ts';

/** The size check stops at this depth, because the codec refuses a deeper value anyway. */
const depthMax = 500;
/** The greatest length of a number in JSON. */
const numberLengthMax = 25;

/**
 * Marks the `encode` function of a codec whose output is a new array, and never shorter than JSON with raw bytes. So `encodeWithin` can refuse a
 * large value without encoding it. An unmarked codec may compress, so it must encode the whole value.
 */
export function writingJson(encode: Codec['encode']): Codec['encode'] {
  return Object.assign(encode, { writesJson: true });
}

/**
 * Encodes a value into bytes that the caller may keep. Returns `undefined` if the result would exceed `bytesMax`. With the default codec, the
 * time to detect that depends on the limit, and not on the size of the value. Errors of the codec propagate.
 */
export function encodeWithin(
  codec: Codec,
  value: unknown,
  bytesMax: number,
  allocate?: Allocate,
): Uint8Array | undefined {
  if (encodeBounded in codec) return (codec as BinaryCodec)[encodeBounded](value, bytesMax, allocate);
  const writesJson = 'writesJson' in Reflect.get(codec, 'encode');
  if (writesJson && exceedsAsJson(value, bytesMax)) return undefined;
  const bytes = codec.encode(value);
  if (bytes.length > bytesMax) return undefined;
  // Keeps a copy, because some codecs reuse their output buffer.
  return writesJson ? bytes : new Uint8Array(checkedForeign(bytes));
}

/** Returns true if the JSON of a value is certainly longer than `lengthMax`. Reads the value only up to that length. */
export function exceedsAsJson(value: unknown, lengthMax: number): boolean {
  const meter = new JsonMeter(lengthMax);
  if (meter.add(value, 0)) return false;
  // Return false for a circular value, so that the codec throws its own error, which names the circular reference.
  return meter.length > lengthMax && new Set(meter.enclosing).size === meter.enclosing.length;
}

/** Estimates the memory of a value's encoding: a character counts as one byte, and a number as eight. Reads the value only up to `bytesMax`. */
export function roughBytesOf(value: unknown, bytesMax: number): number {
  const meter = new JsonMeter(bytesMax);
  try {
    meter.add(value, 0);
  } catch {
    // A getter has thrown. The codec will meet that error too.
  }
  return Math.min(bytesMax, meter.length + 7 * meter.roughCount);
}

/** Computes a lower bound for the length of a value's JSON. Stops once the bound exceeds `lengthMax`, or the value is nested too deeply. */
export class JsonMeter {
  length = 0;
  /** The objects and arrays that enclose the value at which counting stopped. */
  readonly enclosing: object[] = [];
  /** The numbers that count as one digit. */
  roughCount = 0;
  readonly #lengthMax: number;

  constructor(lengthMax: number) {
    this.#lengthMax = lengthMax;
  }

  /** Adds the length of a value. Returns false if counting has stopped at a limit. */
  add(value: unknown, depth: number): boolean {
    if (typeof value === 'string') return this.count(value.length + 2);
    if (typeof value === 'number') return this.count(this.#lengthOf(value));
    if (typeof value !== 'object' || value === null) return this.count('null'.length);
    if (ArrayBuffer.isView(value)) return this.count(value.byteLength);
    // The options of a call may have a signal, whose inherited keys take longer to list than a small write.
    if (value instanceof AbortSignal) return true;
    if (depth < depthMax && this.count(1) && this.#addContents(value, depth + 1)) return true;
    this.enclosing.push(value);
    return false;
  }

  /** Counting the digits of a number takes as long as encoding it. So a number counts as one digit, until the longest digits could reach the limit. */
  #lengthOf(number: number): number {
    if (this.length + this.roughCount * numberLengthMax > this.#lengthMax) return String(number).length;
    this.roughCount += 1;
    return 1;
  }

  #addContents(value: object, depth: number): boolean {
    if (Array.isArray(value)) {
      if (!this.count(value.length)) return false;
      for (const item of value) if (!this.add(item, depth)) return false;
    } else if (isFrozenMap(value)) {
      for (const pair of value) if (!this.add(pair, depth)) return false;
    } else
      for (const key in value) {
        // biome-ignore lint/suspicious/noPrototypeBuiltins: In a for-in loop, V8 optimises this call away, but not `Object.hasOwn`.
        if (!Object.prototype.hasOwnProperty.call(value, key)) continue;
        const item = (value as Readonly<Record<string, unknown>>)[key];
        if (item !== undefined && !(this.count(key.length + 4) && this.add(item, depth))) return false;
      }
    return true;
  }

  count(length: number): boolean {
    this.length += length;
    return this.length <= this.#lengthMax;
  }
}

/** Returns true for a frozen `StateMap` or `BytesMap`. It avoids `instanceof`, so that plugins need not load these classes. */
function isFrozenMap(value: object): value is Iterable<unknown> {
  return (value as { readonly isFrozen?: unknown }).isFrozen === true && Symbol.iterator in value;
}
