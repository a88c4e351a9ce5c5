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

type AnyMap = Map<unknown, unknown> & { freeze?(): unknown };

const isMap = (value: unknown): value is AnyMap => typeof (value as AnyMap | undefined)?.get === 'function';
const frozenMap = (map: AnyMap): unknown => map.freeze?.() ?? map;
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

/** Returns a copy with only the first items of each collection. */
export function shortened(value: unknown, itemsMax: number): unknown {
  const first = (items: Iterable<[unknown, unknown]>, count: number): [unknown, unknown][] =>
    [...items].slice(0, count).map(([key, item]) => [key, shortened(item, itemsMax)]);
  if (Array.isArray(value)) return value.slice(0, itemsMax).map((item) => shortened(item, itemsMax));
  if (isMap(value)) return frozenMap(new (value.constructor as MapConstructor)(first(value, itemsMax)));
  if (!isRecord(value)) return value;
  const fields = Object.entries(value);
  return Object.fromEntries(first(fields, fields.length > fieldsMax ? itemsMax : fieldsMax));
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

/** Returns true if `one` and `other` have equal leaf values at the same paths. */
export function isSame(one: unknown, other: unknown): boolean {
  const covers = (outer: unknown, inner: unknown): boolean =>
    [...leavesOf(inner)].every((leaf) => hasLeaf(outer, leaf));
  return covers(one, other) && covers(other, one);
}

/** Returns a copy of `value` in which the item at `path` is replaced with `leaf`. If `leaf` is `undefined`, the item is removed instead. */
export function withLeaf(value: unknown, path: Path, leaf: unknown): unknown {
  if (path.length === 0) return leaf;
  const [key, ...rest] = path;
  const inner = withLeaf(valueAt(value, [key]), rest, leaf);
  if (Array.isArray(value))
    return inner === undefined ? value.toSpliced(key as number, 1) : value.with(key as number, inner);
  const copy = isMap(value)
    ? new (value.constructor as MapConstructor)(value)
    : new Map(Object.entries(value as object));
  if (inner === undefined) copy.delete(key as string);
  else copy.set(key as string, inner);
  return isMap(value) ? frozenMap(copy) : Object.fromEntries(copy);
}

export function hasNoLeafOf(value: unknown, other: unknown): boolean {
  for (const leaf of leavesOf(other, 1_000)) if (hasLeaf(value, leaf)) return false;
  return true;
}
