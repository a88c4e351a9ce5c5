// The bytes of the service `maps/view`, from which a client's transaction reads many keys at one moment. A request is the version of this
// format, `since`, `awaited`, `aheadBytes`, and the keys. An answer is the version of the table, the number of further
// items, these with their keys, and a result for each of the first keys: a tag, for a
// refusal its message, and for an item its version, its `ttlMs` or 0, and its value.
import { readCodeUnits, writeCodeUnits } from '@paxakos/core/plugin-kit';
import { bytesOf } from '../../state/change-history.ts';
import type { KeyAddress } from '../../state/key-selection.ts';
import { type KeyReader, KeyWriter, readItems } from '../../state/map-batch.ts';
import type { MapItem } from '../../state/map-entry.ts';
import { readKeysMax } from './key-query.ts';

/** The maximum size of the items that one transaction of a client can read, in bytes. */
export const readBytesMax: number = 8 * 1024 * 1024;

/** Returns the share of an item in `aheadBytes`. It includes the memory in which a client keeps the item. */
export const aheadBytesOf = (item: MapItem): number => bytesOf(item) + 200;

const viewVersion = 1;

/** Each tag is encoded as its index. A key is `longAbsent` if it has been absent since the version `since`. */
const tags = ['absent', 'longAbsent', 'item', 'refused', 'late'] as const;

export interface ViewRequest {
  readonly keys: readonly KeyAddress[];
  /** The version of the table at an earlier answer. */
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

export type ViewResult = Content | Refusal | 'absent' | 'longAbsent' | 'late';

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
  for (const key of keys) writer.key(key);
  return writer.view();
}

/** Returns `undefined` if the bytes are malformed. */
export function decodeView(bytes: unknown): ViewRequest | undefined {
  const readRequest = (reader: KeyReader): ViewRequest | undefined => {
    const [version, since, awaited, aheadBytes] = [reader.u8(), reader.varint(), reader.varint(), reader.varint()];
    const keys: KeyAddress[] = [];
    while (reader.remaining > 0 && keys.length < readKeysMax) keys.push(reader.key());
    return version === viewVersion && keys.length > 0 ? { keys, since, awaited, aheadBytes } : undefined;
  };
  return readItems(bytes, 0, 1, readRequest)?.[0];
}

export function encodeViewAnswer({ version, results, ahead }: ViewAnswer): Uint8Array {
  const writer = new KeyWriter();
  writer.varint(version);
  writer.varint(ahead.length);
  for (const item of ahead) {
    writer.key(item);
    writeContent(writer, item);
  }
  for (const result of results) {
    writer.u8(tags.indexOf(typeof result === 'string' ? result : 'refusal' in result ? 'refused' : 'item'));
    if (typeof result === 'string') continue;
    if ('refusal' in result) writeCodeUnits(writer, result.refusal);
    else writeContent(writer, result);
  }
  return writer.view();
}

/** The values are views of `bytes`. */
export function decodeViewAnswer(bytes: unknown): ViewAnswer | undefined {
  const readResult = (reader: KeyReader): ViewResult => {
    const tag = tags[reader.u8()] ?? 'late';
    if (tag === 'refused') return { refusal: readCodeUnits(reader) };
    return tag === 'item' ? readContent(reader) : tag;
  };
  const readAnswer = (reader: KeyReader): ViewAnswer => {
    const version = reader.varint();
    const ahead = Array.from({ length: reader.count(1) }, () => ({ ...reader.key(), ...readContent(reader) }));
    const results: ViewResult[] = [];
    while (reader.remaining > 0 && results.length < readKeysMax) results.push(readResult(reader));
    return { version, results, ahead };
  };
  return readItems(bytes, 0, 1, readAnswer)?.[0];
}

function writeContent(writer: KeyWriter, { version, ttlMs = 0, value }: Content): void {
  writer.varint(version);
  writer.varint(Math.ceil(ttlMs));
  writer.block(value);
}

function readContent(reader: KeyReader): Content {
  const [version, ttlMs, value] = [reader.varint(), reader.varint(), reader.block()];
  return ttlMs === 0 ? { version, value } : { version, value, ttlMs };
}
