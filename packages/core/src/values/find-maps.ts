import { BytesMap } from './bytes-map.ts';
import { type MapReads, mapReads } from './map-reads.ts';
import { StateMap, withEmptyMutablePages } from './state-map.ts';

/** In `path`, the items of a large collection share one name. `size` is that at the time of the search. */
export type FoundMap = { readonly map: object; readonly path: string; readonly size: number };
const isObject = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Counts the values of a row, a small tree of data without a map, down from `left`. Anything else gives a negative result, and a slower search. */
function countDown(value: unknown, left: number): number {
  if (!isObject(value)) return typeof value === 'function' ? -1 : left;
  if (Array.isArray(value))
    for (let at = 0; at < value.length && left >= 0; at += 1) left = countDown(value[at], left - 1);
  else if (value.constructor !== Object && (Symbol.iterator in value || 'toJSON' in value))
    return 'toISOString' in value || ArrayBuffer.isView(value) ? left : -1;
  else for (const key in value) left = left < 0 ? left : countDown(value[key], left - 1);
  return left;
}

/** Calls code of the application, and adds its reads to `reads`. Ignores an error, which the codec reports if it makes the same call. */
function resultOf<A, B, Result>(reads: MapReads, compute: (a: A, b: B) => Result, a: A, b: B): Result | undefined {
  try {
    mapReads.current = reads;
    return compute(a, b);
  } catch {
    return undefined;
  } finally {
    mapReads.current = undefined;
  }
}

/** Returns the maps of a frozen state, and yields after every 65,536 values. Adds the reads of the state's own getters to `readByState`. */
export function* findMaps(frozen: unknown, readByState: MapReads): Generator<void, FoundMap[]> {
  const [found, seen, computed] = [[] as FoundMap[], new Set<object>(), [] as [object, string][]];
  const open: [object, string][] = [[[frozen], '']];
  // The results of getters and `toJSON` come last, breadth first. They can be endless, so their number is limited. So is the size of a `Set`.
  for (let [count, taken, takenMax] = [0, 0, 0]; seen.size < 2 ** 24;) {
    if (taken === 0) takenMax = 2 * computed.length + 50_000;
    const [value, path = ''] = open.pop() ?? (taken < takenMax ? computed[taken++] : undefined) ?? [];
    if (value === undefined) break;
    if (value instanceof StateMap || value instanceof BytesMap) found.push({ map: value, path, size: value.size });
    if (seen.has(value) || ArrayBuffer.isView(value)) continue;
    seen.add(value);
    // A map inside a map counts as a mutable value, so the other pages need no search.
    if (value instanceof StateMap) withEmptyMutablePages(value, (page) => open.push([page, `${path}/*`]));
    if (value instanceof Map || value instanceof Set) open.push([[...value.keys()], path], [[...value.values()], path]);
    const [items, keys] = Array.isArray(value) ? [Object.values(value), undefined] : [[], Object.keys(value)];
    for (let [at, { length }] = [0, keys ?? items]; at < length; at += 1) {
      if (++count % 65_536 === 0) yield;
      const key = keys?.[at];
      const item = key === undefined ? items[at] : resultOf(readByState, Reflect.get, value, key);
      if (!isObject(item) || (length > 16 && (resultOf(readByState, countDown, item, 64) ?? -1) >= 0)) continue;
      const isComputed = key !== undefined && Object.getOwnPropertyDescriptor(value, key)?.get !== undefined;
      (isComputed ? computed : open).push([item, `${path}/${length > 64 ? '*' : (key ?? at)}`]);
    }
    // A `toJSON` that reads a map encodes it, unless the result still has the map.
    const reads: MapReads = new Map();
    const json: unknown = 'toJSON' in value && resultOf(reads, () => Object(value).toJSON(), 0, 0);
    if (isObject(json)) computed.push([json, path]);
    for (const item of reads.size > 0 ? Object.values<object>(Object(json)) : [])
      if (reads.has(item)) readByState.set(item, 'all');
  }
  return found;
}
