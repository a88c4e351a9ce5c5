import { ByteWriter } from '@paxakos/core/plugin-kit';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import { type KeyReader, KeyWriter, readItems } from '../../state/entries/map-batch.ts';
import { batchVersion, type MapItem } from '../../state/entries/map-entry.ts';

// The bytes of the service `maps/get`. A request is the version of the format, and then keys. An answer has a result for each key, in order, until
// the answer is full. A result is a tag, and for an item its version and its value.

/** The maximum number of keys in one request, and in one transaction of a client. */
export const readKeysMax = 4_096;

/** The kinds of results for a key. On the wire, each is one byte: its index in this list. */
const tags = ['absent', 'item', 'refused'] as const;

export type KeyResult = Pick<MapItem, 'version' | 'value'> | 'absent' | 'refused';

/** Converts a stored value to the form that a client reads. */
export type ValueForm = (value: Uint8Array) => Uint8Array;

export const asStored: ValueForm = (value) => value;

export function encodeKeys(keys: readonly KeyAddress[]): Uint8Array {
  const writer = new KeyWriter();
  writer.u8(batchVersion);
  for (const key of keys) writer.key(key);
  return writer.view();
}

export function decodeKeys(bytes: Uint8Array): readonly KeyAddress[] | undefined {
  return bytes[0] === batchVersion ? readItems(bytes, 1, readKeysMax, (reader) => reader.key()) : undefined;
}

/** Encodes results until the answer has `bytesMax` bytes. `formOf` converts each value for the client. */
export function encodeResults(
  results: readonly KeyResult[],
  bytesMax: number,
  formOf: ValueForm = asStored,
): Uint8Array {
  const writer = new ByteWriter();
  for (const result of results) {
    if (writer.length >= bytesMax) break;
    writer.u8(tags.indexOf(typeof result === 'string' ? result : 'item'));
    if (typeof result === 'string') continue;
    writer.varint(result.version);
    writer.block(formOf(result.value));
  }
  return writer.view();
}

/** Decodes an answer; `undefined` if it is malformed. The values are not copied, and share their memory with `bytes`. */
export function decodeResults(bytes: unknown): readonly KeyResult[] | undefined {
  const readResult = (reader: KeyReader): KeyResult => {
    const tag = tags[reader.u8()] ?? 'refused';
    return tag === 'item' ? { version: reader.varint(), value: reader.block() } : tag;
  };
  return readItems(bytes, 0, readKeysMax, readResult);
}
