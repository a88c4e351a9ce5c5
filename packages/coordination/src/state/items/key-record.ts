// The bytes of a key with its value. From format 4 on, they are a part of the frozen table.
//
// A record is the key, the version, the age, and the value. The age is 0 for a key without a time to live. Otherwise, it is
// `1 + version - since`, and `ttlMs` and `deadline` follow it as floats of eight bytes, with 0 for no deadline.
import { ByteReader, ByteWriter } from '@paxakos/core/plugin-kit';
import { readCodeUnits, writeCodeUnits } from '@paxakos/errors/internal';

/** The time to live of a key. */
export interface Lifetime {
  readonly ttlMs: number;
  /** The version of the change that started the time to live. Later changes with `keepTtl` do not alter it. */
  readonly since: number;
  /** The value of the log's clock (see `KeyLifetimes`) at which the key expires; `undefined` until a `map/tick` entry sets it. */
  readonly deadline: number | undefined;
}

/** A record without its key and its value. */
export interface KeyRecord {
  readonly version: number;
  readonly lifetime: Lifetime | undefined;
  readonly valueBytes: number;
  /** The offset after the record. The value comes directly before it. */
  readonly end: number;
}

const reader = new ByteReader();
const writer = new ByteWriter();
const floatBytes = new Uint8Array(8);
const floatView = new DataView(floatBytes.buffer);

/** Returns the bytes of a record, which are valid until the next call. */
export function encodeRecord(
  key: string,
  version: number,
  lifetime: Lifetime | undefined,
  value: Uint8Array,
): Uint8Array {
  writer.reset();
  writeCodeUnits(writer, key);
  writer.varint(version);
  writer.varint(lifetime === undefined ? 0 : 1 + version - lifetime.since);
  if (lifetime !== undefined) {
    writer.raw(bytesOfFloat(lifetime.ttlMs));
    writer.raw(bytesOfFloat(lifetime.deadline ?? 0));
  }
  writer.block(value);
  return writer.view();
}

export function recordAt(bytes: Uint8Array, at: number): KeyRecord {
  openAfterKey(bytes, at);
  const version = reader.varint();
  const age = reader.varint();
  const lifetime =
    age === 0
      ? undefined
      : { ttlMs: readFloat(bytes), since: version + 1 - age, deadline: readFloat(bytes) || undefined };
  const valueBytes = reader.varint();
  return { version, lifetime, valueBytes, end: reader.at + valueBytes };
}

export function keyAt(bytes: Uint8Array, at: number): string {
  reader.open(bytes, at);
  return readCodeUnits(reader);
}

export function keyLengthAt(bytes: Uint8Array, at: number): number {
  reader.open(bytes, at);
  return reader.varint();
}

/**
 * A binary search over the records that begin at these offsets. Returns the position of the key, or `~position` of the position at which an absent
 * key belongs. This is the hot path of every change, so short ASCII keys are compared in place, without a reader.
 */
export function searchKey(bytes: Uint8Array, starts: readonly number[], key: string): number {
  let low = 0;
  // The lengths of the ASCII prefixes that `key` shares with the lower and the upper bound. All keys in between share the shorter one, so
  // comparisons skip it.
  let sharedBelow = 0;
  let sharedAbove = 0;
  for (let high = starts.length; low < high;) {
    const middle = (low + high) >>> 1;
    const at = starts[middle] as number;
    const length = bytes[at] as number;
    const end = length < 0x80 ? Math.min(length, key.length) : 0;
    let shared = Math.min(sharedBelow, sharedAbove, end);
    for (; shared < end; shared += 1) {
      const unit = key.charCodeAt(shared);
      if (unit >= 0x80 || unit !== bytes[at + 1 + shared]) break;
    }
    const byte = shared < end ? (bytes[at + 1 + shared] as number) : length;
    const order =
      byte >= 0x80 ? compareKeyAt(bytes, at, key) : shared < end ? byte - key.charCodeAt(shared) : length - key.length;
    if (order === 0) return middle;
    if (order < 0) {
      low = middle + 1;
      sharedBelow = shared;
    } else {
      high = middle;
      sharedAbove = shared;
    }
  }
  return ~low;
}

/** Returns a negative number if the key of the record comes before `key`, 0 if they are equal, and a positive number otherwise. */
function compareKeyAt(bytes: Uint8Array, at: number, key: string): number {
  const length = keyLengthAt(bytes, at);
  for (let index = 0; index < length && index < key.length; index += 1) {
    const order = reader.varint() - key.charCodeAt(index);
    if (order !== 0) return order;
  }
  return length - key.length;
}

/** Overwrites the deadline of a record that has a time to live. */
export function putDeadlineAt(bytes: Uint8Array, at: number, deadline: number): void {
  openAfterKey(bytes, at);
  reader.varint();
  reader.varint();
  bytes.set(bytesOfFloat(deadline), reader.at + floatBytes.length);
}

function openAfterKey(bytes: Uint8Array, at: number): void {
  let left = keyLengthAt(bytes, at);
  let end = reader.at;
  // Skip the key. Each of its UTF-16 code units is a varint, of which only the last byte is below 0x80.
  while (left > 0) if ((bytes[end++] ?? 0) < 0x80) left -= 1;
  reader.open(bytes, end);
}

function bytesOfFloat(number: number): Uint8Array {
  floatView.setFloat64(0, number, true);
  return floatBytes;
}

function readFloat(bytes: Uint8Array): number {
  const at = reader.take(floatBytes.length);
  for (let index = 0; index < floatBytes.length; index += 1) floatBytes[index] = bytes[at + index] as number;
  return floatView.getFloat64(0, true);
}
