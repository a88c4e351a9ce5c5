// The bytes of the service `maps/view`, from which a client's transaction reads many keys at one moment.
//
// A request is the version of this format, `since`, `awaited`, `aheadBytes`, and the keys. A key that is a prefix is followed by its range. An
// answer is the version of the table, the list of prefetched items with their keys, and then one result per key; it may end early. A result is a
// tag, followed by the message of a refusal, by the version, `ttlMs` (or 0) and value of an item, or by the items and keys of a range.
import { readCodeUnits, writeCodeUnits } from '@paxakos/errors/internal';
import { bytesOf } from '../../state/entries/change-history.ts';
import type { KeyAddress } from '../../state/entries/key-selection.ts';
import { type KeyReader, KeyWriter, readBounds, readItems, writeBounds } from '../../state/entries/map-batch.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import type { Read } from '../map-store.ts';
import { asStored, readKeysMax, type ValueForm } from './key-query.ts';

/** The maximum size of the items that one transaction of a client can read, in bytes. */
export const readBytesMax: number = 8 * 1024 * 1024;

/** Returns how many bytes an item counts against the prefetch budget `aheadBytes`. That includes the memory in which a client keeps the item. */
export const aheadBytesOf = (item: MapItem): number => bytesOf(item) + 200;

const viewVersion = 1;

/** Each tag is encoded as its index. A key is `longAbsent` if it has been absent since the version `since`, and a range is steady if it has not changed since. */
const tags = ['absent', 'longAbsent', 'item', 'refused', 'late', 'range', 'steadyRange'] as const;

export interface ViewRequest {
  readonly keys: readonly Read[];
  /**
   * The version of the table in an earlier answer, or 0. The member reports which keys have stayed absent, and which ranges unchanged, since then.
   */
  readonly since: number;
  /** The member waits for `authorize` on this many of the first keys. It leaves out any other key for which that is slow. */
  readonly awaited: number;
  /** Asks for this many bytes of the items that follow the first key. A member with `authorize` sends none. */
  readonly aheadBytes: number;
}

/** The message of the member's `ForbiddenError`. */
export interface Refusal {
  readonly refusal: string;
}

type Content = Pick<MapItem, 'version' | 'value' | 'ttlMs'>;

export interface RangeResult {
  readonly items: readonly MapItem[];
  readonly isSteady: boolean;
}

export type ViewResult = Content | Refusal | RangeResult | 'absent' | 'longAbsent' | 'late';

export interface ViewAnswer {
  readonly version: number;
  readonly results: readonly ViewResult[];
  readonly ahead: readonly MapItem[];
}

export function encodeView({ keys, since, awaited, aheadBytes }: ViewRequest): Uint8Array {
  const writer = new KeyWriter();
  writer.u8(viewVersion);
  writer.varint(since);
  writer.varint(awaited);
  writer.varint(aheadBytes);
  for (const read of keys) {
    const { range } = read;
    writer.key(read);
    writer.varint(range?.limit ?? 0);
    if (range === undefined) continue;
    writer.u8(Number(range.reverse === true));
    writeBounds(writer, range.after, range.before);
  }
  return writer.view();
}

function readRead(reader: KeyReader): Read {
  const [{ map, key }, limit] = [reader.key(), reader.varint()];
  if (limit === 0) return { map, key };
  const [reverse, [after, before]] = [reader.boolean(), readBounds(reader)];
  return { map, key, range: { map, prefix: key, after, before, limit, reverse } };
}

/** Returns `undefined` if the bytes are malformed. */
export function decodeView(bytes: unknown): ViewRequest | undefined {
  const readRequest = (reader: KeyReader): ViewRequest | undefined => {
    const [version, since, awaited, aheadBytes] = [reader.u8(), reader.varint(), reader.varint(), reader.varint()];
    const keys: Read[] = [];
    while (reader.remaining > 0 && keys.length < readKeysMax) keys.push(readRead(reader));
    return version === viewVersion && keys.length > 0 ? { keys, since, awaited, aheadBytes } : undefined;
  };
  return readItems(bytes, 0, 1, readRequest)?.[0];
}

export function encodeViewAnswer({ version, results, ahead }: ViewAnswer, formOf: ValueForm = asStored): Uint8Array {
  const writer = new KeyWriter();
  writer.varint(version);
  writeList(writer, ahead, formOf);
  for (const result of results) {
    writer.u8(tags.indexOf(tagOf(result)));
    if (typeof result === 'string') continue;
    if ('refusal' in result) writeCodeUnits(writer, result.refusal);
    else if ('items' in result) writeList(writer, result.items, formOf);
    else writeContent(writer, result, formOf);
  }
  return writer.view();
}

/** Decodes an answer; `undefined` if it is malformed. The values are not copied, and share their memory with `bytes`. */
export function decodeViewAnswer(bytes: unknown): ViewAnswer | undefined {
  const readResult = (reader: KeyReader): ViewResult => {
    const tag = tags[reader.u8()] ?? 'late';
    if (tag === 'refused') return { refusal: readCodeUnits(reader) };
    if (tag === 'range' || tag === 'steadyRange') return { items: readList(reader), isSteady: tag === 'steadyRange' };
    return tag === 'item' ? readContent(reader) : tag;
  };
  const readAnswer = (reader: KeyReader): ViewAnswer => {
    const version = reader.varint();
    const ahead = readList(reader);
    const results: ViewResult[] = [];
    while (reader.remaining > 0 && results.length < readKeysMax) results.push(readResult(reader));
    return { version, results, ahead };
  };
  return readItems(bytes, 0, 1, readAnswer)?.[0];
}

function tagOf(result: ViewResult): (typeof tags)[number] {
  if (typeof result === 'string') return result;
  return 'refusal' in result ? 'refused' : 'items' in result ? (result.isSteady ? 'steadyRange' : 'range') : 'item';
}

export function writeList(writer: KeyWriter, items: readonly MapItem[], formOf: ValueForm): void {
  writer.varint(items.length);
  for (const item of items) {
    writer.key(item);
    writeContent(writer, item, formOf);
  }
}

export function readList(reader: KeyReader): readonly MapItem[] {
  const items: MapItem[] = [];
  for (let left = reader.count(1); left > 0; left -= 1) items.push(itemOf(reader.key(), readContent(reader)));
  return items;
}

/**
 * Returns the item of a key, and lists its fields explicitly. With a spread, V8 would give each item its own hidden class, and reading the items
 * would be slow.
 */
export function itemOf({ map, key }: KeyAddress, { version, value, ttlMs }: Content): MapItem {
  return ttlMs === undefined ? { map, key, version, value } : { map, key, version, value, ttlMs };
}

function writeContent(writer: KeyWriter, { version, ttlMs = 0, value }: Content, formOf: ValueForm): void {
  writer.varint(version);
  writer.varint(Math.ceil(ttlMs));
  writer.block(formOf(value));
}

function readContent(reader: KeyReader): Content {
  const [version, ttlMs, value] = [reader.varint(), reader.varint(), reader.block()];
  return ttlMs === 0 ? { version, value } : { version, value, ttlMs };
}
