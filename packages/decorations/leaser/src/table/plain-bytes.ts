import { type ByteReader, type ByteWriter, MalformedError } from '@paxakos/core/plugin-kit';
import { readCodeUnits, writeCodeUnits } from '@paxakos/errors/internal';
import { depthMax } from './plain-copy.ts';

/** The first byte of each value. These numbers are part of the format. */
const tags = { null: 0, false: 1, true: 2, count: 3, float: 4, text: 5, bytes: 6, array: 7, object: 8 } as const;
/** The limit of items in an array or object. A value whose JSON has at most 1,024 characters cannot reach it. */
const itemsMax = 1_024;

/** Writes a result of `plainCopy`. Strings are written as code units, because UTF-8 would change a lone surrogate. */
export function writePlain(writer: ByteWriter, value: unknown): void {
  if (value === null || typeof value === 'boolean') {
    writer.u8(tags[`${value}`]);
  } else if (Number.isSafeInteger(value) && (value as number) >= 0 && !Object.is(value, -0)) {
    writer.u8(tags.count);
    writer.varint(value as number);
  } else if (typeof value === 'number') {
    const view = new DataView(new ArrayBuffer(8));
    view.setFloat64(0, value, true);
    writer.u8(tags.float);
    writer.raw(new Uint8Array(view.buffer));
  } else if (typeof value === 'string') {
    writer.u8(tags.text);
    writeCodeUnits(writer, value);
  } else if (value instanceof Uint8Array) {
    writer.u8(tags.bytes);
    writer.block(value);
  } else {
    const entries = Object.entries(value as object);
    writer.u8(Array.isArray(value) ? tags.array : tags.object);
    writer.varint(entries.length);
    for (const [key, item] of entries) {
      if (!Array.isArray(value)) writeCodeUnits(writer, key);
      writePlain(writer, item);
    }
  }
}

/** Reads a value that shares no memory with the bytes. Throws a `MalformedError` if the bytes are not a value. */
export function readPlain(reader: ByteReader, depth = 0): unknown {
  const tag = reader.u8();
  if (tag <= tags.true) return tag === tags.null ? null : tag === tags.true;
  if (tag === tags.count) return reader.varint();
  if (tag === tags.float) return new DataView(new Uint8Array(reader.raw(8)).buffer).getFloat64(0, true);
  if (tag === tags.text) return readCodeUnits(reader);
  if (tag === tags.bytes) return new Uint8Array(reader.block());
  if (tag > tags.object || depth >= depthMax) throw new MalformedError('a value is invalid');
  if (tag === tags.array) return readList(reader, itemsMax, () => readPlain(reader, depth + 1));
  return Object.fromEntries(readList(reader, itemsMax, () => [readCodeUnits(reader), readPlain(reader, depth + 1)]));
}

/** Reads a count of at most `countMax`, and then that many items. */
export function readList<Item>(reader: ByteReader, countMax: number, read: () => Item): Item[] {
  const count = reader.count(1);
  if (count > countMax) throw new MalformedError('a list is too long');
  const items: Item[] = [];
  while (items.length < count) items.push(read());
  return items;
}
