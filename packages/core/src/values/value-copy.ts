import { copyOfBytes, isBytes } from '../bytes/is-bytes.ts';
import { isMarkedImmutable } from '../contracts/immutable-mark.ts';
import { isPlain } from '../contracts/is-plain.ts';
import { BytesMap } from './bytes-map.ts';
import { isImmutable } from './immutable.ts';
import { StateMap, withEmptyMutablePages } from './state-map.ts';

/** In the work limit of `advance`, copying this many bytes counts as copying one value. */
const bytesPerValue = 256;
/** A longer byte array is copied in chunks of this size, so that other work can run between them. */
const chunkBytes = 1024 * 1024;
/** A value that is nested deeper than this may be circular, so the copy restarts with cycle detection. */
const plainDepthMax = 64;
/**
 * The greatest length of an array whose extra (non-index) properties are copied. Longer arrays are not searched for such properties, because the
 * search visits all items without a pause.
 */
const searchedItemsMax = 100_000;
/** The maximum number of values that `copyForCaller` copies. Copying that many blocks the node for about 10 ms. */
const callerValuesMax = 100_000;

type Items = Record<string | number, unknown>;

/** A collection whose items are being copied. An array has no `keys`. The items of a long byte array are its chunks. */
interface Filling {
  readonly source: object;
  readonly copy: object;
  readonly keys: readonly unknown[] | undefined;
  readonly length: number;
  readonly depth: number;
  at: number;
}

/**
 * Deep-copies a value in short steps: plain objects, arrays, bytes, `Map`s and `Set`s. The copy shares immutable objects, and objects that
 * cannot be copied. Call `advance` until it returns true. The original must not change until then.
 */
export class ValueCopy {
  /** The copy. It is complete once `advance` has returned true. */
  value: unknown;
  /** True if the copy shares an object that may still change, such as an instance of a class. */
  isShared = false;
  readonly #original: unknown;
  readonly #isForCaller: boolean;
  readonly #open: Filling[] = [];
  /** Maps each object to its copy, to handle cycles. The table doubles the time of copying, so it is created only if the value may be circular. */
  #copies: Map<object, unknown> | undefined;
  #left = 0;

  constructor(value: unknown, isForCaller = false) {
    this.#original = value;
    this.#isForCaller = isForCaller;
    this.#restart();
  }

  /** Copies about `count` more values. Returns true if the copy is complete. */
  advance(count: number): boolean {
    this.#left = count;
    for (let top = this.#open.at(-1); top !== undefined; top = this.#open.at(-1)) {
      if (top.at === top.length) this.#open.pop();
      else if (this.#left <= 0) return false;
      else if (top.depth < plainDepthMax || this.#copies !== undefined) this.#copyItem(top);
      else this.#restart(new Map());
    }
    return true;
  }

  #restart(copies?: Map<object, unknown>): void {
    this.#copies = copies;
    this.#open.length = 0;
    this.value = this.#begin(this.#original, 0);
  }

  #copyItem(filling: Filling): void {
    const { source, copy, keys, depth, at } = filling;
    filling.at += 1;
    this.#left -= 1;
    if (keys === undefined) {
      if (ArrayBuffer.isView(source)) return this.#copyChunk(source as Uint8Array, copy as Uint8Array, at * chunkBytes);
      const item = (source as Items)[at];
      if (isObject(item)) (copy as Items)[at] = this.#begin(item, depth + 1);
      return;
    }
    const key = keys[at];
    if (source instanceof Map) {
      this.isShared ||= isObject(key);
      (copy as Map<unknown, unknown>).set(key, this.#begin(source.get(key), depth + 1));
      return;
    }
    const value = this.#begin((source as Items)[key as string], depth + 1);
    if (key !== '__proto__') (copy as Items)[key as string] = value;
    else Object.defineProperty(copy, key, { value, enumerable: true, writable: true, configurable: true });
  }

  #copyChunk(source: Uint8Array, copy: Uint8Array, from: number): void {
    copy.set(source.subarray(from, from + chunkBytes), from);
    this.#left -= chunkBytes / bytesPerValue;
  }

  #beginLongBytes(source: Uint8Array, prototype: object | null, depth: number): object {
    // The copy keeps the class of the source, such as `Buffer`, whose constructor must not be called.
    const copy: object = Object.setPrototypeOf(new Uint8Array(source.length), prototype);
    this.#open.push({ source, copy, keys: undefined, length: Math.ceil(source.length / chunkBytes), depth, at: 0 });
    return copy;
  }

  /** Returns the copy of a value. If that is a collection, later steps fill it. */
  #begin(value: unknown, depth: number): unknown {
    if (!isObject(value) || isMarkedImmutable(value)) return value;
    if (typeof value === 'function') return this.#share(value);
    const copy = this.#copies?.get(value) ?? this.#emptyCopyOf(value, depth);
    this.#copies?.set(value, copy);
    return copy;
  }

  #emptyCopyOf(source: object, depth: number): unknown {
    if (this.#isForCaller && Object.isFrozen(source) && isImmutable(source)) return source;
    if (Array.isArray(source)) return this.#fill(source, copyOfArray(source), undefined, depth);
    const prototype = Object.getPrototypeOf(source) as object | null;
    if (isPlain(source)) return this.#copyOfObject(source, prototype, depth);
    if (!this.#isForCaller && isBytes(source) && source.length > chunkBytes)
      return this.#beginLongBytes(source, prototype, depth);
    if (isBytes(source) || (ArrayBuffer.isView(source) && 'slice' in source)) {
      this.#left -= source.byteLength / bytesPerValue;
      return copyOfBytes(source as Uint8Array);
    }
    // The copy of a `Map` or a `Set` would lack its properties.
    this.isShared ||= (source instanceof Map || source instanceof Set) && Object.keys(source).length > 0;
    if (prototype === Map.prototype) return this.#fillMap(source as Map<unknown, unknown>, new Map(), depth);
    if (prototype === Set.prototype) return this.#copyOfSet(source as Set<unknown>);
    if (source instanceof BytesMap && source.isFrozen) return source;
    if (!(source instanceof StateMap && source.isFrozen) || this.#isForCaller) return this.#share(source);
    return withEmptyMutablePages(source, (page, empty) => this.#fillMap(page, empty, depth));
  }

  #copyOfObject(source: object, prototype: object | null, depth: number): object {
    const keys = Object.keys(source);
    // An object with methods, such as a whole state, is not copied, because the methods of the copy could still act on the original.
    if (this.#isForCaller && keys.some((key) => typeof (source as Items)[key] === 'function')) return source;
    const copy = prototype === Object.prototype ? {} : (Object.create(prototype) as object);
    // Also copy symbol keys, so that the default codec still refuses them. Copy non-enumerable properties only for `copyForCaller`. A copy for a
    // snapshot does not need them, because codecs ignore them.
    const all = this.#isForCaller ? Reflect.ownKeys(source) : Object.getOwnPropertySymbols(source);
    if (all.length > (this.#isForCaller ? keys.length : 0)) copyHidden(source, copy, all);
    return this.#fill(source, copy, keys, depth);
  }

  #copyOfSet(source: ReadonlySet<unknown>): object {
    this.#left -= source.size;
    // Objects in a set are shared and not copied, because a set compares its members by identity.
    for (const member of source) this.isShared ||= isObject(member);
    return new Set(source);
  }

  #fillMap(source: ReadonlyMap<unknown, unknown>, copy: Map<unknown, unknown>, depth: number): object {
    return this.#fill(source, copy, [...source.keys()], depth);
  }

  #fill(source: object, copy: object, keys: readonly unknown[] | undefined, depth: number): object {
    this.#open.push({ source, copy, keys, length: (keys ?? (source as unknown[])).length, depth, at: 0 });
    return copy;
  }

  #share(value: object): object {
    this.isShared = true;
    return value;
  }
}

/**
 * The values that were too large for `copyForCaller`. They are remembered, so that a program that often reads its whole state does not pay
 * for a failed copy each time.
 */
const tooLarge = new WeakSet<object>();

/**
 * Copies a value that passes between the state and the rest of the application, so that neither sees later changes by the other. A value with
 * more than 100,000 items is returned without a copy.
 */
export function copyForCaller<Value>(value: Value): Value {
  return copyWithin(value, callerValuesMax, tooLarge);
}

/**
 * Copies an argument that is encoded only after a wait, so that the call stores the value of its moment. A value with more items than the
 * call allows bytes is returned without a copy, because the call refuses it.
 */
export function copyOfArgument<Value>(value: Value, bytesMax: number): Value {
  return copyWithin(value, bytesMax);
}

function copyWithin<Value>(value: Value, valuesMax: number, skipped?: WeakSet<object>): Value {
  if (typeof value !== 'object' || value === null || skipped?.has(value)) return value;
  try {
    const copy = new ValueCopy(value, true);
    if (copy.advance(valuesMax)) return copy.value as Value;
    skipped?.add(value);
  } catch {
    // A getter or a proxy has thrown. The caller gets that error if it reads the property.
  }
  return value;
}

function isObject(value: unknown): value is object {
  return (typeof value === 'object' && value !== null) || typeof value === 'function';
}

/** Returns a shallow copy of an array. It keeps extra (non-index) properties, so that the default codec refuses the copy as it would the original. */
function copyOfArray(source: readonly unknown[]): unknown[] {
  const copy = source.slice();
  const hasExtras =
    Object.getOwnPropertySymbols(source).length > 0 ||
    (source.length <= searchedItemsMax && Object.values(source).length > source.length);
  return hasExtras ? Object.assign(copy, source) : copy;
}

/** Copies the symbol keys and the non-enumerable properties among `keys`, which `Object.keys` does not list. */
function copyHidden(source: object, copy: object, keys: readonly (string | symbol)[]): void {
  for (const key of keys) {
    const property = Object.getOwnPropertyDescriptor(source, key) as PropertyDescriptor;
    if (typeof key === 'symbol' || property.enumerable !== true) Object.defineProperty(copy, key, property);
  }
}
