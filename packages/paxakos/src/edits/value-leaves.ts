// Walks a frozen state. Maps are recognised by their methods, not by `instanceof`, because a bundled member module has its own `StateMap` class.
import { isDeepStrictEqual } from 'node:util';

/** The keys and indexes that lead to a value. */
export type Path = readonly unknown[];

/** A value of the state that contains no other values, such as a number or a string, together with its path. */
export interface Leaf {
  readonly path: Path;
  /** The path as a text, with `*` for each item of a collection, such as `.orders.*.cents`. */
  readonly pattern: string;
  readonly value: unknown;
}

/** An object with more than this many keys is treated as a collection of items, and not as a record with named fields. */
const fieldsMax = 32;

type AnyMap = Map<unknown, unknown>;

const isMap = (value: unknown): value is AnyMap => typeof (value as AnyMap | undefined)?.get === 'function';
const isRecord = (value: unknown): value is object =>
  Object.prototype.toString.call(value) === '[object Object]' && !isMap(value);

export const fieldsOf = (value: unknown): readonly string[] => (isRecord(value) ? Object.keys(value) : []);

export function kindOf(value: unknown): string {
  if (value === undefined || value === null) return 'nothing';
  if (typeof value !== 'object') return `a ${typeof value}`;
  return Array.isArray(value) ? 'an array' : isMap(value) ? 'a map' : 'an object';
}

/** Yields the leaves in the first `itemsMax` items of each collection. A property that is `undefined` has no value to lose, and is no leaf. */
export function* leavesOf(
  value: unknown,
  itemsMax: number = Number.POSITIVE_INFINITY,
  path: Path = [],
  pattern = '',
): Generator<Leaf> {
  const fields = isRecord(value) ? Object.entries(value) : undefined;
  const items = fields ?? (Array.isArray(value) ? value.entries() : isMap(value) ? value : undefined);
  if (items === undefined) return yield { path, pattern, value };
  const isNamed = fields !== undefined && fields.length <= fieldsMax;
  let left = itemsMax;
  for (const [key, item] of items) {
    if (left-- === 0) return;
    if (fields !== undefined && item === undefined) continue;
    yield* leavesOf(item, itemsMax, [...path, key], `${pattern}.${isNamed ? String(key) : '*'}`);
  }
}

export function valueAt(value: unknown, path: Path): unknown {
  const step = (from: unknown, key: unknown): unknown => {
    if (isMap(from)) return from.get(key) ?? (from.has(key) ? null : undefined);
    return typeof from === 'object' && from !== null ? Reflect.get(from, String(key)) : undefined;
  };
  return path.reduce(step, value);
}

export const hasLeaf = (value: unknown, leaf: Leaf): boolean =>
  isDeepStrictEqual(valueAt(value, leaf.path), leaf.value);

export function hasNoLeafOf(value: unknown, other: unknown): boolean {
  for (const leaf of leavesOf(other, 1_000)) if (hasLeaf(value, leaf)) return false;
  return true;
}
