import type { CoordNum } from '../contracts/index.ts';
import { type ByteReader, MalformedError } from './byte-reader.ts';
import { ByteWriter, itemsMax } from './byte-writer.ts';

/** The binary encoding of a value. One definition serves for writing and for reading, so that the two cannot diverge. */
export interface Layout<Value> {
  readonly write: (writer: ByteWriter, value: Value) => void;
  /** Throws a `MalformedError` if the bytes are not a valid value. */
  readonly read: (reader: ByteReader) => Value;
  /** If true, `record` leaves out this property when it reads `undefined`. */
  readonly isOmitted?: true;
}

/** The layout of each property of a record. **The properties are written and read in the order in which they are listed.** */
type Fields<Value> = { readonly [Name in keyof Required<Value>]: Layout<Value[Name]> };

export const varint: Layout<number> = { write: (to, value) => to.varint(value), read: (from) => from.varint() };
export const round: Layout<number> = { write: (to, value) => to.round(value), read: (from) => from.round() };
export const concurrency: Layout<number> = { write: varint.write, read: (from) => from.concurrency() };
export const boolean: Layout<boolean> = { write: (to, value) => to.u8(value ? 1 : 0), read: (from) => from.boolean() };
export const nodeId: Layout<string> = { write: (to, value) => to.nodeId(value), read: (from) => from.nodeId() };
export const longId: Layout<string> = { write: (to, value) => to.longId(value), read: (from) => from.longId() };
export const number: Layout<CoordNum> = { write: (to, value) => to.number(value), read: (from) => from.number() };

export function text(bytesMax: number): Layout<string> {
  return { write: (writer, value) => writer.text(value, bytesMax), read: (reader) => reader.text(bytesMax) };
}

export function block(bytesMax?: number): Layout<Uint8Array> {
  return { write: (writer, value) => writer.block(value), read: (reader) => reader.block(bytesMax) };
}

/** The layout of an optional value: one byte that says whether the value is present, and then the value. */
export function optional<Value>({ write, read }: Layout<Value>): Layout<Value | undefined> {
  return {
    write(writer, value) {
      boolean.write(writer, value !== undefined);
      if (value !== undefined) write(writer, value);
    },
    read: (reader) => (reader.boolean() ? read(reader) : undefined),
  };
}

export function omitted<Value>(layout: Layout<Value | undefined>): Layout<Value | undefined> {
  return { ...layout, isOmitted: true };
}

/** The layout of a list: the number of items, and then the items. `itemBytesMin` and `countMax` keep a corrupt count from exhausting the memory. */
export function list<Item>(
  { write, read }: Layout<Item>,
  itemBytesMin: number,
  countMax: number = itemsMax,
): Layout<readonly Item[]> {
  return {
    write(writer, items) {
      writer.count(items.length);
      for (const item of items) write(writer, item);
    },
    read(reader) {
      const items: Item[] = [];
      const count = reader.count(itemBytesMin);
      if (count > countMax) throw new MalformedError('a list is too long');
      while (items.length < count) items.push(read(reader));
      return items;
    },
  };
}

/** The layout of a value that is converted to another type for storage. `fromStored` may throw a `MalformedError`. */
export function storedAs<Value, Stored>(
  { write, read }: Layout<Stored>,
  toStored: (value: Value) => Stored,
  fromStored: (stored: Stored) => Value,
): Layout<Value> {
  return { write: (writer, value) => write(writer, toStored(value)), read: (reader) => fromStored(read(reader)) };
}

export function record<Value>(fields: Fields<NoInfer<Value>>): Layout<Value> {
  const layouts = Object.entries(fields) as [keyof Value, Layout<Value[keyof Value]>][];
  // Give all field descriptors the same shape, which V8 optimises. Every message passes through the loops below.
  const all = layouts.map(([name, { write, read, isOmitted }]) => ({ name, write, read, isOmitted }));
  return {
    write(writer, value) {
      for (const { name, write } of all) write(writer, value[name]);
    },
    read(reader) {
      const value = {} as Value;
      for (const { name, read, isOmitted } of all) {
        const item = read(reader);
        if (item !== undefined || isOmitted !== true) value[name] = item;
      }
      return value;
    },
  };
}

/** Adds validation to a layout. `check` runs after each read, and throws a `MalformedError` if the value is invalid. */
export function checked<Value>(layout: Layout<Value>, check: (value: NoInfer<Value>) => void): Layout<Value> {
  const passed = (value: Value): Value => {
    check(value);
    return value;
  };
  return { write: layout.write, read: (reader) => passed(layout.read(reader)) };
}

/**
 * For each `type` of a union: the byte (code) that stands for it, and the layout of its other properties. A code is never reused for another type.
 */
type Cases<Value extends { readonly type: string }> = {
  readonly [Type in Value['type']]: readonly [number, Layout<Omit<Extract<Value, { readonly type: Type }>, 'type'>>];
};

/** The layout of a tagged union: one byte for the type, and then the other properties. */
export function union<Value extends { readonly type: string }>(
  unknownType: string,
  cases: Cases<Value>,
): Layout<Value> {
  const byType = cases as unknown as Readonly<Record<string, readonly [number, Layout<object>]>>;
  const byCode = new Map(Object.entries(byType).map(([type, [code, layout]]) => [code, { type, layout }]));
  return {
    write(writer, value) {
      const known = byType[value.type] as readonly [number, Layout<object>];
      writer.u8(known[0]);
      known[1].write(writer, value);
    },
    read(reader) {
      const known = byCode.get(reader.u8());
      if (known === undefined) throw new MalformedError(unknownType);
      // Set `type` in place, because a copy with a spread would cost more than all the reading.
      const value = known.layout.read(reader) as { type: string };
      value.type = known.type;
      return value as Value;
    },
  };
}

export function bytesOf<Value>({ write }: Layout<Value>, value: Value): Uint8Array {
  const writer = new ByteWriter();
  write(writer, value);
  return writer.view();
}

/** Reads a value that must take all remaining bytes. */
export function readWhole<Value>({ read }: Layout<Value>, reader: ByteReader): Value {
  const value = read(reader);
  reader.end();
  return value;
}
