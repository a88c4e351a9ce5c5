import { toBase64 } from '../bytes/base64.ts';
import { BinaryBlocks } from '../bytes/binary-form.ts';
import { isBytes } from '../bytes/is-bytes.ts';
import type { Allocate, SpareBuffer } from '../bytes/spare-buffer.ts';
import { encodeUtf8 } from '../bytes/utf8.ts';
import { isMarkedBinary } from '../contracts/binary-mark.ts';
import { InvalidError } from '../contracts/index.ts';
import type { DividedPart } from '../contracts/internal-host.ts';
import { isPlain } from '../contracts/is-plain.ts';
import { type BytesItem, decodeBinaryPart, encodeBinaryPart, isBinaryPart } from './binary-part.ts';
import { BytesMap, viewsOf } from './bytes-map.ts';
import {
  checkKeys,
  decodeJson,
  depthMax,
  escaped,
  frozenMap,
  type Path,
  refused,
  stringified,
  type ValueForm,
} from './encode-json.ts';
import { StateMap } from './state-map.ts';

/** The size above which a value is divided into several parts, in characters of JSON. The size is only estimated. */
const partWeight = 32_768;

/**
 * The estimated JSON size at which a list of byte arrays from `markBinary` is divided. The estimate assumes base64, but the list is stored as raw
 * bytes, so its parts have just under 64 KiB.
 */
const listPartWeight = 86_000;

/** The size of the chunks into which a long byte array is divided. It is a multiple of 3, so that their base64 needs no padding. */
const chunkBytes = 64_500;

interface LongArray {
  readonly long: Uint8Array;
}

/** The content of one binary part. */
interface ByteItems {
  readonly items: readonly BytesItem[];
}

/** A collection that can be divided. */
type Container = 'array' | 'object' | 'map' | 'bytesMap';

/**
 * One step of building a value. Each part contains one step:
 *
 * - `['=', value]` is a value that is not divided.
 * - `['array']`, `['object']`, `['map']` or `['bytesMap']` begins a collection, and `['end']` ends it.
 * - `['+', items]` adds items to the current collection. The items of objects and maps are pairs of a key and a value. A property that is
 *   `undefined` has only its key.
 * - `['bytes', length]` begins a long byte array. Its chunks follow as binary parts, and `['end']` ends it.
 * - `['key', key]` is the key of the next value, if that value is itself divided.
 *
 * The items of a `BytesMap` are not in `'+'` steps, but in binary parts (see `encodeBinaryPart`). So are the items of an array from
 * `markBinary`, with empty keys.
 */
type Step = readonly [Container | 'end'] | readonly ['=' | '+' | 'key' | 'bytes', unknown];

/**
 * The number of arrays that a `'+'` step wraps around the value of a map item, as in `['+', [[key, value]]]`. They do not count
 * towards the nesting limit.
 */
const stepDepth = 3;

/**
 * Encodes a value in parts of 32 to 64 KiB. A part is longer only if it contains a single longer string, or a byte array that is not divided. With
 * `spare`, each part may overwrite the one before.
 */
export function* encodeJsonParts(value: unknown, form: ValueForm = 'text', spare?: SpareBuffer): Generator<Uint8Array> {
  const allocate = spare?.allocate;
  for (const step of stepsOf(value, []))
    for (const part of 'long' in step ? longPartsOf(step.long, form, allocate) : [partOf(step, form, allocate)]) {
      yield part;
      spare?.recycle(part);
    }
}

const partOf = (step: Step | ByteItems, form: ValueForm, allocate?: Allocate): Uint8Array =>
  'items' in step ? encodeBinaryPart(step.items, allocate) : stringified(step, form, allocate);

/** Yields the parts of the text form, but those of long byte arrays in pieces. So no step takes long, and no string exceeds the engine's limit. */
export function* dividedTextParts(value: unknown): Generator<Uint8Array | DividedPart> {
  for (const step of stepsOf(value, [])) yield 'long' in step ? dividedPartOf(step.long) : partOf(step, 'text');
}

function* stepsOf(value: unknown, path: Path): Generator<Step | LongArray | ByteItems> {
  if (isBytes(value) && value.length > chunkBytes && path.length < depthMax) return yield { long: value };
  const container = containerOf(value);
  if (container === undefined || path.length >= depthMax || weigh(value) < partWeight)
    return yield ['=', escaped(value, path, true)];
  if (!isMap(value)) checkKeys(value as object, path);
  yield [container];
  if (value instanceof BytesMap) yield* binaryPartsOf(viewsOf(frozenMap(value, path)), partWeight);
  else if (isMarkedBinary(value as object))
    yield* binaryPartsOf(keyless(value as readonly Uint8Array[]), listPartWeight);
  else yield* itemStepsOf(value as object, container, path);
  yield ['end'];
}

function* longPartsOf(bytes: Uint8Array, form: ValueForm, allocate: Allocate | undefined): Generator<Uint8Array> {
  if (form === 'text') return yield stringified(['=', escaped(bytes, [])]);
  // The step is in the binary form, so that each snapshot which needs version 10 has a part with the mark of that form.
  yield new BinaryBlocks([stringified(['bytes', bytes.length])]).joined();
  for (let at = 0; at < bytes.length; at += chunkBytes)
    yield encodeBinaryPart([['', bytes.subarray(at, at + chunkBytes)]], allocate);
  yield stringified(['end']);
}

function dividedPartOf(bytes: Uint8Array): DividedPart {
  const [head, tail] = [encodeUtf8('["=",{"$bytes":"'), encodeUtf8('"}]')];
  function* pieces(): Generator<Uint8Array> {
    yield head;
    for (let at = 0; at < bytes.length; at += chunkBytes)
      yield encodeUtf8(toBase64(bytes.subarray(at, at + chunkBytes)));
    yield tail;
  }
  return { length: head.length + 4 * Math.ceil(bytes.length / 3) + tail.length, pieces: pieces() };
}

function* keyless(list: readonly Uint8Array[]): Generator<BytesItem> {
  for (const bytes of list) yield ['', bytes];
}

function* binaryPartsOf(all: Iterable<BytesItem>, weightMax: number): Generator<ByteItems> {
  let items: BytesItem[] = [];
  let weight = 0;
  for (const item of all) {
    const itemWeight = weigh(item[1], item[0].length);
    if (items.length > 0 && weight + itemWeight > weightMax) {
      yield { items };
      items = [];
      weight = 0;
    }
    items.push(item);
    weight += itemWeight;
  }
  yield { items };
}

function* itemStepsOf(value: object, container: Container, path: Path): Generator<Step | LongArray | ByteItems> {
  let items: unknown[] = [];
  let weight = 0;
  for (const [key, item] of itemsOf(value, path)) {
    path.push(key);
    if (key === '__proto__' && container === 'object')
      throw refused(item, path, 'this key is not safe to decode; rename it');
    const itemWeight = weigh(item, String(key).length);
    if (itemWeight >= partWeight || weight >= partWeight) {
      if (items.length > 0) yield ['+', items];
      items = [];
      weight = 0;
    }
    if (itemWeight >= partWeight) {
      if (container !== 'array') yield ['key', key];
      yield* stepsOf(item, path);
    } else if (item === undefined && container === 'object') {
      items.push([key]);
      weight += itemWeight;
    } else {
      const plain = escaped(item, path, true);
      items.push(container === 'array' ? plain : [key, plain]);
      weight += itemWeight;
    }
    path.pop();
  }
  if (items.length > 0) yield ['+', items];
}

function containerOf(value: unknown): Container | undefined {
  if (typeof value !== 'object' || value === null || isBytes(value)) return undefined;
  if (value instanceof StateMap) return 'map';
  if (value instanceof BytesMap) return 'bytesMap';
  if (Array.isArray(value)) return 'array';
  return isPlain(value) ? 'object' : undefined;
}

function isMap(value: unknown): value is StateMap<unknown> | BytesMap {
  return value instanceof StateMap || value instanceof BytesMap;
}

function itemsOf(value: object, path: Path): Iterable<readonly [string | number, unknown]> {
  if (value instanceof StateMap) return frozenMap(value, path);
  return Array.isArray(value) ? value.entries() : propertiesOf(value);
}

function* propertiesOf(value: object): Generator<readonly [string, unknown]> {
  for (const key in value)
    if (Object.hasOwn(value, key)) yield [key, (value as Readonly<Record<string, unknown>>)[key]];
}

/** Estimates the length of a value in JSON. Stops counting at `partWeight`, so it is fast for any value. */
function weigh(value: unknown, from = 0): number {
  if (typeof value === 'string') return from + value.length + 3;
  if (typeof value !== 'object' || value === null) return from + 8;
  if (isBytes(value)) return from + value.length * 1.34 + 16;
  // Even an empty collection adds to the estimate. So each level of nesting brings the estimate closer to `partWeight`, which
  // bounds the recursion depth.
  let weight = from + 64;
  if (Array.isArray(value)) {
    for (let index = 0; index < value.length && weight < partWeight; index++) weight = weigh(value[index], weight);
    return weight;
  }
  for (const [key, item] of isMap(value) ? value : propertiesOf(value)) {
    weight = weigh(item, weight + key.length + 4);
    if (weight >= partWeight) break;
  }
  return weight;
}

/** Decodes the parts of one value. */
export async function decodeJsonParts(parts: AsyncIterable<Uint8Array>): Promise<unknown> {
  const builder = new ValueBuilder();
  for await (const part of parts) {
    if (isBinaryPart(part)) builder.takeBytes(part);
    else builder.take(decodeJson(part, -stepDepth, true) as Step);
  }
  return builder.value();
}

function itemsIn(part: Uint8Array): readonly BytesItem[] {
  const items = decodeBinaryPart(part);
  if (items === undefined) throw malformed('a binary part whose header does not match its values');
  return items;
}

interface OpenContainer {
  readonly type: Container | 'bytes';
  readonly value: unknown;
  /** The number of bytes that a byte array still lacks. */
  missing?: number;
  /** The key under which the next value is stored, if that value is large and arrives in several parts. */
  key?: string;
}

/** Builds a value from its steps. */
class ValueBuilder {
  readonly #open: OpenContainer[] = [];
  #done: unknown[] = [];

  take(step: Step): void {
    const top = this.#open.at(-1);
    const [type, content] = Array.isArray(step) ? step : [];
    if (this.#done.length > 0) throw malformed('more than one value');
    if (top?.missing) throw malformed('a byte array that ends too early');
    if (type === '=') this.#place(content);
    else if (type === 'bytes' && typeof content === 'number' && Number.isSafeInteger(content) && content >= 0)
      this.#open.push({ type, value: new Uint8Array(content), missing: content });
    else if (type === 'array') this.#open.push({ type, value: [] });
    else if (type === 'object') this.#open.push({ type, value: {} });
    else if (type === 'map') this.#open.push({ type, value: new StateMap() });
    else if (type === 'bytesMap') this.#open.push({ type, value: new BytesMap() });
    else if (top === undefined) throw malformed('a part without its collection');
    else if (type === '+' && Array.isArray(content)) for (const item of content) add(top, item);
    else if (type === 'key' && typeof content === 'string') top.key = content;
    else if (type === 'end') {
      this.#open.pop();
      this.#place(isMap(top.value) ? top.value.freeze() : top.value);
    } else throw malformed('a part of an unknown type');
  }

  takeBytes(part: Uint8Array): void {
    const top = this.#open.at(-1);
    if (top?.type === 'bytes') return addChunks(top, itemsIn(part));
    if (top?.type !== 'array') return this.take(['+', itemsIn(part)]);
    // The items of a list are views of their part, because copying each item would double the time. The part gets its own buffer, so that the views
    // keep no other bytes in memory.
    const own = part.length === part.buffer.byteLength ? part : new Uint8Array(part);
    this.take(['+', itemsIn(own).map(([, bytes]) => bytes)]);
  }

  #place(value: unknown): void {
    const top = this.#open.at(-1);
    if (top === undefined) this.#done = [value];
    else add(top, top.type === 'array' ? value : [top.key, value]);
  }

  value(): unknown {
    if (this.#done.length === 0) throw malformed('no end');
    return this.#done[0];
  }
}

function addChunks(open: OpenContainer, chunks: readonly BytesItem[]): void {
  const bytes = open.value as Uint8Array;
  for (const [, chunk] of chunks) {
    const { missing = 0 } = open;
    if (chunk.length > missing) throw malformed('a byte array that exceeds its length');
    bytes.set(chunk, bytes.length - missing);
    open.missing = missing - chunk.length;
  }
}

function add({ type, value }: OpenContainer, item: unknown): void {
  if (type === 'bytes') throw malformed('an item inside a byte array');
  if (type === 'array') return void (value as unknown[]).push(item);
  const [key, content] = Array.isArray(item) ? (item as readonly unknown[]) : [];
  if (typeof key !== 'string') throw malformed('an item without a key');
  if (isMap(value)) value.set(key, content as never);
  else if (key !== '__proto__') (value as Record<string, unknown>)[key] = content;
}

function malformed(what: string): InvalidError {
  return new InvalidError('encoded value', undefined, 'pass all parts of a single value, in order', `has ${what}`);
}
