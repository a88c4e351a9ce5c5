import type { Codec } from '../contracts/index.ts';

/** A deeper value is left to the codec, which refuses it. */
const depthMax = 500;
/** In the first bytes of a value, a number counts as one digit. Counting its digits takes as long as encoding it. */
const roughBytes = 16 * 1024;

/**
 * Marks the `encode` function of a codec whose bytes are never shorter than JSON. Another codec may compress, and so needs the whole value.
 * Not for plugins.
 */
export function writingJson(encode: Codec['encode']): Codec['encode'] {
  return Object.assign(encode, { writesJson: true });
}

/**
 * Encodes a value into bytes that the caller may keep. Returns `undefined` if they would be more than `bytesMax`. With the default codec,
 * the cost of that refusal depends on the limit, and not on the value. Errors of the codec propagate. Not for plugins.
 */
export function encodeWithin(codec: Codec, value: unknown, bytesMax: number): Uint8Array | undefined {
  if ('writesJson' in Reflect.get(codec, 'encode') && exceedsAsJson(value, bytesMax)) return undefined;
  const bytes = codec.encode(value);
  // Keeps a copy, because some codecs reuse their output buffer.
  return bytes.length > bytesMax ? undefined : new Uint8Array(bytes);
}

/** Returns true if the JSON of a value is certainly longer than `lengthMax`. Reads the value only up to that length. Not for plugins. */
export function exceedsAsJson(value: unknown, lengthMax: number): boolean {
  const meter = new JsonMeter(lengthMax);
  if (meter.add(value, 0)) return false;
  // A circular value gets the error of the codec, which names the reference.
  return meter.length > lengthMax && new Set(meter.enclosing).size === meter.enclosing.length;
}

/** Sums up a lower bound of the length of JSON. */
class JsonMeter {
  length = 0;
  /** The objects around the place at which the meter has stopped. */
  readonly enclosing: object[] = [];
  readonly #lengthMax: number;

  constructor(lengthMax: number) {
    this.#lengthMax = lengthMax;
  }

  /** Returns false once the meter has stopped. */
  add(value: unknown, depth: number): boolean {
    if (typeof value === 'string') return this.#count(value.length + 2);
    if (typeof value === 'number') return this.#count(this.length < roughBytes ? 1 : String(value).length);
    if (typeof value !== 'object' || value === null) return this.#count('null'.length);
    if (ArrayBuffer.isView(value)) return this.#count(value.byteLength);
    if (depth < depthMax && this.#count(1) && this.#addContents(value, depth + 1)) return true;
    this.enclosing.push(value);
    return false;
  }

  #addContents(value: object, depth: number): boolean {
    if (Array.isArray(value)) {
      if (!this.#count(value.length)) return false;
      for (const item of value) if (!this.add(item, depth)) return false;
    } else if (isFrozenMap(value)) {
      for (const pair of value) if (!this.add(pair, depth)) return false;
    } else
      for (const key of Object.keys(value)) {
        const item = (value as Readonly<Record<string, unknown>>)[key];
        if (item !== undefined && !(this.#count(key.length + 4) && this.add(item, depth))) return false;
      }
    return true;
  }

  #count(length: number): boolean {
    this.length += length;
    return this.length <= this.#lengthMax;
  }
}

/** A `StateMap` or a `BytesMap`. Plugins must not have to load these classes. */
function isFrozenMap(value: object): value is Iterable<unknown> {
  return (value as { readonly isFrozen?: unknown }).isFrozen === true && Symbol.iterator in value;
}
