import { fromBase64, toBase64 } from '../bytes/base64.ts';
import { BinaryBlocks, BlockReader, isBinaryForm, withBase64 } from '../bytes/binary-form.ts';
import { JsonMeter } from '../bytes/encode-within.ts';
import { isBytes } from '../bytes/is-bytes.ts';
import type { Allocate } from '../bytes/spare-buffer.ts';
import { decodeUtf8, encodeUtf8 } from '../bytes/utf8.ts';
import { InvalidError } from '../contracts/index.ts';
import { isPlain } from '../contracts/is-plain.ts';
import { BytesMap } from './bytes-map.ts';
import { StateMap } from './state-map.ts';
import { insertUndefined, undefinedKey, withUndefinedListed } from './undefined-properties.ts';

/**
 * The keys that mark bytes and maps: an object with one of these as its only key stands for a `Uint8Array`, a `StateMap` or a
 * `BytesMap`. If an application value already has such a key, the key is encoded with an additional `$`.
 */
const bytesKey = '$bytes';
const mapKey = '$map';
const bytesMapKey = `${bytesKey}Map`;
const likeSpecialKey = /^\$+(bytes|map|bytesMap)$/;
const likeEscapedKey = /^\$\$+(bytes|map|bytesMap)$/;

/**
 * A placeholder for `-0`, whose sign `JSON.stringify` would drop. `textOf` replaces it in the finished text. Application data cannot produce the
 * same text, because its special keys are escaped, and so are the quotes in its strings.
 */
const negativeZero = { [bytesKey]: 0 };
const negativeZeroText = JSON.stringify(negativeZero);

/**
 * A placeholder for a long byte array. The binary form keeps it. In the text form, base64 replaces it in the finished text: if `JSON.stringify` got
 * the base64 itself, it would spend most of its time scanning it for characters to escape.
 */
const longBytes = { [bytesKey]: 1 };
const longBytesMin = 512;
/** The byte arrays for the `longBytes` placeholders in the text that `serialized` is building, in order. */
const omitted: Uint8Array[] = [];

class LongBytes {
  readonly #bytes: Uint8Array;

  constructor(bytes: Uint8Array) {
    this.#bytes = bytes;
  }

  toJSON(): unknown {
    omitted.push(this.#bytes);
    return longBytes;
  }
}

/** How a long byte array is written: as base64 inside the JSON, or as it is after the JSON. Other values are the same in both forms. */
export type ValueForm = 'text' | 'binary';

/** The greatest length of an array that is checked for extra properties. The check visits all items in one step, and blocks other work. */
const checkedItemsMax = 100_000;

/** The maximum nesting of values. It is far below the depth at which the stack overflows. */
export const depthMax = 500;

/** The path to a value inside the encoded value: keys and indexes. */
export type Path = (string | number)[];

/** Encodes a value as JSON. Error messages contain `path`, the value's location. `isState` keeps the properties that are `undefined`. */
export function encodeJson(value: unknown, path: Path = [], isState = false): Uint8Array {
  return stringified(escaped(value, path, isState));
}

/** Encodes a value that has already passed through `escaped`. */
export function stringified(plain: unknown, form: ValueForm = 'text', allocate?: Allocate): Uint8Array {
  const output = serialized(plain, form);
  return typeof output === 'string' ? encodeUtf8(output) : output.joined(allocate);
}

/** Like `stringified`, but returns the text form as a string, and the binary form as views of the value's byte arrays. */
export function serialized(plain: unknown, form: ValueForm): BinaryBlocks | string {
  // A getter in the value may call this function again, or throw. So each call uses and removes only its own items of `omitted`.
  const first = omitted.length;
  try {
    const text = JSON.stringify(plain);
    const signed = text.includes(bytesKey) ? text.replaceAll(negativeZeroText, '-0') : text;
    if (omitted.length === first) return signed;
    if (form === 'binary') return new BinaryBlocks([encodeUtf8(signed), ...omitted.slice(first)]);
    let next = first;
    return withBase64(signed, () => omitted[next++] as Uint8Array);
  } finally {
    if (omitted.length > first) omitted.length = first;
  }
}

/** What `restored` needs besides the JSON. `blocks` has the long byte arrays of the binary form. */
interface Decoding {
  readonly isState: boolean;
  readonly blocks: BlockReader | undefined;
  readonly isZeroCopy: boolean;
}

/**
 * Decodes the text form or the binary form. `depth` is the nesting level of the value itself. `isState` restores the properties that are
 * `undefined`. The result shares no memory with `bytes`, unless it is an entry with one of the `zeroCopyTypes`.
 */
export function decodeJson(
  bytes: Uint8Array,
  depth = 0,
  isState = false,
  zeroCopyTypes?: ReadonlySet<unknown>,
): unknown {
  const blocks = isBinaryForm(bytes) ? new BlockReader(bytes) : undefined;
  const text = decodeUtf8(blocks?.next() ?? bytes);
  const parsed: unknown = JSON.parse(text);
  const isZeroCopy = blocks !== undefined && zeroCopyTypes?.has(Object(parsed).type) === true;
  const value =
    typeof parsed === 'object' && mayHoldSpecialKeys(text)
      ? restored(parsed, depth, { isState, blocks, isZeroCopy })
      : parsed;
  blocks?.end();
  return value;
}

/**
 * Returns true if a JSON text may contain a special key, possibly hidden by an escape such as `\u0024`. Otherwise, `JSON.parse` is
 * sufficient.
 */
function mayHoldSpecialKeys(text: string): boolean {
  return text.includes(bytesKey) || text.includes(mapKey) || text.includes('__proto__') || text.includes('\\u00');
}

/**
 * Returns a copy of the value in which bytes, maps and keys such as `$bytes` are replaced, or the value itself if it contains none. Error
 * messages contain `path`, the value's location. A property that is `undefined` is left out, unless the value `isState`.
 */
export function escaped(value: unknown, path: Path, isState = false): unknown {
  return escapedValue(value, path, { isState, meter: undefined });
}

/** Like `escaped`, but returns `undefined` as soon as the JSON is certainly longer than `lengthMax`. So it saves the walk of `exceedsAsJson`. */
export function escapedWithin(value: unknown, lengthMax: number): unknown {
  const meter = new JsonMeter(lengthMax);
  const path: Path = [];
  try {
    return escapedValue(value, path, { isState: false, meter });
  } catch (error) {
    if (error !== meter) throw error;
  }
  // A circular value gets its own error, which names the circular reference.
  const enclosing = [value, ...path.map((_, at) => path.slice(0, at + 1).reduce(follow, value))].filter(Boolean);
  return new Set(enclosing).size < enclosing.length ? escaped(value, []) : undefined;
}

interface Walk {
  readonly isState: boolean;
  readonly meter: JsonMeter | undefined;
}

/** Counts a length, and a value that contains no others. Throws the meter at its limit. */
function measure({ meter }: Walk, length: number, leaf?: unknown): void {
  if (meter !== undefined && !(meter.count(length) && (leaf === undefined || meter.add(leaf, 0)))) throw meter;
}

const follow = (from: unknown, step: string | number): unknown => (Object(from) as Record<string, unknown>)[step];

function escapedValue(value: unknown, path: Path, walk: Walk): unknown {
  switch (typeof value) {
    case 'string':
      measure(walk, 0, value);
      return value;
    case 'boolean':
      return value;
    case 'number':
      if (Number.isFinite(value)) return Object.is(value, -0) ? negativeZero : value;
      throw refused(value, path, 'JSON has no such number; use null or a string');
    case 'object':
      if (value === null) return value;
      if (path.length >= depthMax) throw tooDeep(value, path);
      if (Array.isArray(value)) return escapedArray(value, path, walk);
      // Most objects are literals, which need none of the slower checks below.
      if (Object.getPrototypeOf(value) === Object.prototype) return escapedObject(value, path, walk);
      if (isBytes(value)) measure(walk, value.length);
      else if (value instanceof StateMap || value instanceof BytesMap) measure(walk, value.size);
      if (isBytes(value)) return value.length < longBytesMin ? { [bytesKey]: toBase64(value) } : new LongBytes(value);
      if (value instanceof StateMap) return { [mapKey]: escapedValue([...frozenMap(value, path)], path, walk) };
      if (value instanceof BytesMap) return { [bytesMapKey]: escapedValue([...frozenMap(value, path)], path, walk) };
      if (isPlain(value)) return escapedObject(value, path, walk);
      if (JSON.isRawJSON(value))
        throw refused(value, path, 'it would be read back as another value; use a string', 'is raw JSON');
      throw refused(
        value,
        path,
        `only plain objects, arrays, StateMap, BytesMap and Uint8Array are allowed, and no ${classOf(value)}`,
      );
    case 'undefined':
      throw refused(value, path, 'use null, because JSON can leave out only a property of an object');
    case 'bigint':
      throw refused(value, path, 'JSON has no such number; use a string');
    default:
      throw refused(value, path, 'only data can be encoded');
  }
}

const classOf = (value: object): string => String(value.constructor?.name || 'instance of a class');

/**
 * Returns the error for a value that is nested too deeply. A circular value also ends up here, so cycles are detected only now, and valid values
 * need no such check. The value is circular if the last steps of `path`, followed from the value, lead back to the value.
 */
function tooDeep(value: object, path: Path): InvalidError {
  const problem = `nested deeper than ${depthMax} levels`;
  const steps = path.findIndex((_, at) => path.slice(-at - 1).reduce(follow, value) === value) + 1;
  if (steps === 0) return refused(value, [...path.slice(0, 16), '…'], `it is ${problem}`);
  const end = path.findLastIndex((step, at) => step !== path[at - steps]) + 1;
  return refused(value, path.slice(0, end), 'remove this reference, or use an id', `is circular, and so ${problem}`);
}

function escapedArray(array: readonly unknown[], path: Path, walk: Walk): unknown {
  measure(walk, 1 + array.length);
  let copy: unknown[] | undefined;
  for (let index = 0; index < array.length; index++) {
    const item = array[index];
    if (isLeaf(item)) {
      measure(walk, 0, item);
      continue;
    }
    path.push(index);
    const plain = escapedValue(item, path, walk);
    path.pop();
    if (plain === item) continue;
    copy ??= array.slice();
    copy[index] = plain;
  }
  checkKeys(array, path);
  return copy ?? array;
}

function escapedObject(object: object, path: Path, walk: Walk): unknown {
  checkKeys(object, path);
  const properties = object as Readonly<Record<string, unknown>>;
  let hasUndefined = false;
  let hasEscapedKey = false;
  let changes: [key: string, plain: unknown][] | undefined;
  for (const key in properties) {
    // biome-ignore lint/suspicious/noPrototypeBuiltins: In a for-in loop, V8 optimises this call away, but not `Object.hasOwn`.
    if (!Object.prototype.hasOwnProperty.call(properties, key)) continue;
    const item = properties[key];
    const isSpecial = isSpecialKey(key);
    const isUnchanged = isLeaf(item) && !isSpecial;
    if (item !== undefined) measure(walk, key.length + 4, isUnchanged ? item : undefined);
    if (isUnchanged) continue;
    path.push(key);
    if (key === '__proto__') throw refused(item, path, 'this key is not safe to decode; rename it');
    // `JSON.stringify` leaves out a property that is `undefined`.
    const plain = item === undefined ? undefined : escapedValue(item, path, walk);
    path.pop();
    hasUndefined ||= item === undefined;
    hasEscapedKey ||= isSpecial && likeSpecialKey.test(key);
    if (plain === item) continue;
    changes ??= [];
    changes.push([key, plain]);
  }
  // Copy only now, because a getter may have set another property.
  const copy = changes && changedCopy(properties, changes);
  const listsUndefined = walk.isState && hasUndefined;
  if (!hasEscapedKey && !listsUndefined) return copy ?? object;
  const changed = Object.entries(copy ?? properties).map(([key, item]) => [escapedKey(key), item] as const);
  return Object.fromEntries(listsUndefined ? withUndefinedListed(changed, properties) : changed);
}

function changedCopy(object: object, changes: readonly (readonly [string, unknown])[]): object {
  const copy: Record<string, unknown> = { ...object };
  for (const [key, value] of changes) copy[key] = value;
  return copy;
}

/** Throws an `InvalidError` if JSON would lose an enumerable property: one with a symbol as its key, or an extra one of an array. */
export function checkKeys(value: object, path: Path): void {
  for (const symbol of Object.getOwnPropertySymbols(value)) {
    if (Object.prototype.propertyIsEnumerable.call(value, symbol))
      throw refused(Reflect.get(value, symbol), [...path, String(symbol)], 'JSON has no symbol keys; use a string');
  }
  // `Object.keys` would be much slower, because it creates a string for each index.
  if (!Array.isArray(value) || value.length > checkedItemsMax || Object.values(value).length <= value.length) return;
  const key = Object.keys(value).at(-1) as string;
  throw refused(Reflect.get(value, key), [...path, key], 'JSON keeps only the items of an array; use an object');
}

const escapedKey = (key: string): string => (likeSpecialKey.test(key) ? `$${key}` : key);

const isSpecialKey = (key: string): boolean => key.startsWith('$') || key === '__proto__';

/** Returns whether a value is encoded unchanged and contains no other values. */
function isLeaf(value: unknown): boolean {
  return (
    typeof value === 'string' ||
    typeof value === 'boolean' ||
    value === null ||
    (typeof value === 'number' && Number.isFinite(value) && !Object.is(value, -0))
  );
}

function restored(value: unknown, depth: number, decoding: Decoding): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (depth >= depthMax) throw new InvalidError('encoded value', value, `it is nested deeper than ${depthMax} levels`);
  if (Array.isArray(value)) return value.map((item: unknown) => restored(item, depth + 1, decoding));
  const keys = Object.keys(value);
  if (!keys.some(isSpecialKey)) {
    // The value comes from `JSON.parse`, so it is safe to change it in place.
    const own = value as Record<string, unknown>;
    for (const key of keys) own[key] = restored(own[key], depth + 1, decoding);
    return own;
  }
  const properties: [string, unknown][] = [];
  for (const key of keys) {
    const item = (value as Readonly<Record<string, unknown>>)[key];
    if (key === bytesKey) {
      const isLong = keys.length === 1 && item === longBytes[bytesKey];
      if (isLong && decoding.blocks !== undefined)
        return decoding.isZeroCopy ? decoding.blocks.next() : decoding.blocks.next().slice();
      if (keys.length > 1 || typeof item !== 'string')
        throw new InvalidError(bytesKey, item, 'use a base64 string, and no other key in the same object');
      return fromBase64(item);
    }
    if (key === mapKey || key === bytesMapKey) {
      if (keys.length > 1 || !Array.isArray(item))
        throw new InvalidError(key, item, 'use a list of entries, and no other key in the same object');
      // Each map checks the types of its entries.
      const entries = restored(item, depth + 1, decoding) as readonly (readonly [string, never])[];
      return (key === mapKey ? new StateMap(entries) : new BytesMap(entries)).freeze();
    }
    if (key === '__proto__') continue;
    properties.push([likeEscapedKey.test(key) ? key.slice(1) : key, restored(item, depth + 1, decoding)]);
  }
  if (decoding.isState && keys.includes(undefinedKey)) insertUndefined(properties, Reflect.get(value, undefinedKey));
  return Object.fromEntries(properties);
}

/** Returns the map. Throws an `InvalidError` if the map is not frozen, because the state could then change it during the encoding. */
export function frozenMap<M extends StateMap<unknown> | BytesMap>(map: M, path: Path): M {
  if (!map.isFrozen) throw refused(map, path, 'pass map.freeze(), because this map can still change');
  return map;
}

export function refused(
  value: unknown,
  path: readonly (string | number)[],
  remedy: string,
  problem?: string,
): InvalidError {
  const location = path.map((step) => (typeof step === 'number' ? `[${step}]` : `.${step}`)).join('');
  return new InvalidError(`value${location}`, value, remedy, problem);
}
