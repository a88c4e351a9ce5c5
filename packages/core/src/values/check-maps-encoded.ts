import { InvalidError } from '../contracts/index.ts';
import { BytesMap } from './bytes-map.ts';
import { mapReads } from './map-reads.ts';
import { StateMap, withEmptyMutablePages } from './state-map.ts';

type Thawed = { freeze(): unknown };

/** The search ends at this many objects that contain other objects, because a `Set` holds no more. */
const parentsMax = 2 ** 24;
/** Getters and `toJSON` can create objects endlessly. So the search begins no further level once nested calls have returned this many values. */
const nestedValuesMax = 50_000;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Calls a getter or `toJSON`, and adds the maps that it iterates to `reads`. Ignores an error, which the codec reports if it makes the same call. */
function resultOf(compute: () => unknown, reads: Set<object>): unknown {
  try {
    mapReads.current = reads;
    return compute();
  } catch {
    return undefined;
  } finally {
    mapReads.current = undefined;
  }
}

/**
 * Finds out whether one snapshot lacks the content of a `StateMap` or a `BytesMap`, which most libraries encode as `{}`. Call `search`, and run the
 * codec in `watch`. If the codec has skipped a map, call `compare`, because the map may be an index that `thaw` rebuilds.
 */
export class MapCheck {
  readonly #found: object[] = [];
  readonly #read = new Set<object>();
  /** The maps that the state itself iterates while it is encoded. Their reads prove nothing about the codec. */
  readonly #readByState = new Set<object>();
  #entries = 0;

  get hasSkippedMap(): boolean {
    return this.#found.some((map) => !this.#read.has(map) || this.#readByState.has(map));
  }

  /** Finds the maps of a frozen state. Each level has what the getters and `toJSON` of the level before return. Yields after every `stepValues` objects. */
  *search(frozen: unknown, stepValues: number = Number.POSITIVE_INFINITY): Generator<void> {
    const parents = new Set<object>();
    let open: object[] = mapReads.hasMaps ? [[frozen]] : [];
    let [count, nestedValues] = [0, 0];
    for (let level = 0; open.length > 0 && nestedValues < nestedValuesMax; level += 1) {
      const computed: unknown[] = [];
      while (open.length > 0 && parents.size < parentsMax) {
        if (++count % stepValues === 0) yield;
        const value = open.pop() as object;
        // An empty map counts too, because `thaw` may fail for the `{}` in its place.
        if (value instanceof StateMap || value instanceof BytesMap) {
          this.#found.push(value);
          this.#entries += value.size;
        }
        if (parents.has(value)) continue;
        const before = open.length + computed.length;
        const items = this.#itemsOf(value, computed);
        for (const item of items) if (isObject(item)) open.push(item);
        // Small leaves are cheaper to visit again than to remember.
        if (open.length + computed.length > before || items.length > 64) parents.add(value);
        if (level > 1) nestedValues += 1 + items.length;
      }
      open = computed.filter(isObject);
    }
  }

  /** Returns the values that an object stores. Adds the results of its getters and of its `toJSON` to `computed`. */
  #itemsOf(value: object, computed: unknown[]): readonly unknown[] {
    if (Array.isArray(value)) return Object.values(value);
    if (ArrayBuffer.isView(value)) return [];
    if (value instanceof Map || value instanceof Set) return [...value.keys(), ...value.values()];
    const items = Object.keys(value).map((key) => {
      const field = Object.getOwnPropertyDescriptor(value, key) ?? {};
      if ('get' in field) computed.push(resultOf(() => Reflect.get(value, key), this.#readByState));
      return field.value;
    });
    if ('toJSON' in value) {
      // A `toJSON` that iterates a map encodes it, unless the result still has the map.
      const reads = new Set<object>();
      const json = resultOf(() => Object(value).toJSON(), reads);
      if (reads.size > 0)
        for (const item of Object.values<object>(Object(json))) if (reads.has(item)) this.#readByState.add(item);
      computed.push(json);
    }
    // A map inside a map counts as a mutable value, so the other pages need no search.
    if (value instanceof StateMap) withEmptyMutablePages(value, (page) => items.push(page));
    return items;
  }

  /** Yields the parts of a codec. Reads between two parts come from other code, and do not count. */
  *watch(encode: () => Iterable<Uint8Array>): Generator<Uint8Array> {
    try {
      mapReads.current = this.#read;
      for (const part of encode()) {
        mapReads.current = undefined;
        yield part;
        mapReads.current = this.#read;
      }
    } finally {
      mapReads.current = undefined;
    }
  }

  /** Throws if `thaw` fails, or if its state has fewer entries in its maps. Rejects instead if `thaw` returns a promise. */
  compare(thaw: () => Thawed | PromiseLike<Thawed>): Promise<void> | undefined {
    const other = new MapCheck();
    try {
      const state = thaw();
      if (!('freeze' in state)) return Promise.resolve(state).then((late) => this.compare(() => late), refuse);
      other.search(state.freeze()).next();
    } catch {
      refuse();
    }
    return other.#entries < this.#entries ? refuse() : undefined;
  }
}

function refuse(): never {
  const remedy =
    'let freeze() return the entries as an array, such as [...map], or teach the codec these classes; leave a cache out of freeze()';
  throw new InvalidError('codec', undefined, remedy, 'leaves out the content of a StateMap or a BytesMap');
}
