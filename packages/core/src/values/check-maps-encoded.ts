import { type Codec, InvalidError, type StateFactory } from '../contracts/index.ts';
import { BytesMap } from './bytes-map.ts';
import { jsonCodec } from './json-codec.ts';
import { mapReads } from './map-reads.ts';
import { StateMap, withEmptyMutablePages } from './state-map.ts';

type Thawed = { freeze(): unknown };

/** The search ends at this many objects that contain other objects, because a `Set` holds no more. */
const parentsMax = 2 ** 24;
/** Getters and `toJSON` can create objects endlessly. So the search begins no further level once nested calls have returned this many values. */
const nestedValuesMax = 50_000;

const isObject = (value: unknown): value is object => typeof value === 'object' && value !== null;

/** Adds the maps that `compute` iterates to `reads`. Ignores an error, which the codec reports if it makes the same call for a snapshot. */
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
 * Finds out whether one snapshot lacks the content of a `StateMap` or a `BytesMap`, which most libraries encode as `{}`. Call `encode`, and then
 * `check`. No entry may be applied before that: `check` may call `thaw`, which would undo the entry if it sets a variable of the application.
 */
export class MapCheck {
  /** The result of `check` if `thaw` is asynchronous. */
  lateResult: Promise<void> | undefined;
  readonly #codec: Codec;
  readonly #factory: StateFactory<Thawed> | undefined;
  #found: (StateMap<unknown> | BytesMap)[] | undefined;
  readonly #read = new Set<object>();
  /** The maps that the state itself iterates while it is encoded. Their reads prove nothing about the codec. */
  readonly #readByState = new Set<object>();

  /** Without `factory`, nothing is checked. */
  constructor(codec: Codec, factory: StateFactory<Thawed> | undefined) {
    this.#codec = codec;
    this.#factory = codec === jsonCodec ? undefined : factory;
  }

  get hasMaps(): boolean {
    return (this.#found?.length ?? 0) > 0;
  }

  /** Returns true if the codec reads both kinds of maps, also deep in a value. */
  isKnownToCodec(): boolean {
    if (this.#factory === undefined || !mapReads.hasMaps) return true;
    const samples = [new StateMap().freeze(), new BytesMap().freeze()];
    resultOf(() => [...this.encode({ outer: [{ inner: { samples } }] })], this.#read);
    return samples.every((map) => this.#read.has(map));
  }

  /** Yields the parts of the codec. Reads between two parts come from other code, and do not count. */
  *encode(frozen: unknown): Generator<Uint8Array> {
    try {
      mapReads.current = this.#read;
      for (const part of this.#codec.encodeParts?.(frozen) ?? [this.#codec.encode(frozen)]) {
        mapReads.current = undefined;
        yield part;
        mapReads.current = this.#read;
      }
    } finally {
      mapReads.current = undefined;
    }
  }

  /** Finds the maps of a frozen state. Each level has what the getters and `toJSON` of the level before return. Yields after every `stepValues` objects. */
  *search(frozen: unknown, stepValues: number): Generator<void> {
    const parents = new Set<object>();
    let open: object[] = this.#factory && mapReads.hasMaps ? [[frozen]] : [];
    let [count, nestedValues] = [0, 0];
    this.#found = [];
    for (let level = 0; open.length > 0 && nestedValues < nestedValuesMax; level += 1) {
      const computed: unknown[] = [];
      while (open.length > 0 && parents.size < parentsMax) {
        if (++count % stepValues === 0) yield;
        const value = open.pop() as object;
        // An empty map counts too, because `thaw` may fail for the `{}` in its place.
        if (value instanceof StateMap || value instanceof BytesMap) this.#found.push(value);
        if (parents.has(value)) continue;
        const before = open.length + computed.length;
        const items = this.#itemsOf(value, computed);
        // Dates are skipped, because their `toJSON` is slow.
        for (const item of items) if (isObject(item) && !('toISOString' in item)) open.push(item);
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
    const items = Object.keys(value).map((key) => {
      const field = Object.getOwnPropertyDescriptor(value, key) ?? {};
      if ('get' in field) computed.push(resultOf(() => Reflect.get(value, key), this.#readByState));
      return field.value;
    });
    if (value instanceof Map || value instanceof Set) return [...items, ...value.keys(), ...value.values()];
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

  #entriesOf(frozen: unknown, isSearched = false): number {
    if (!isSearched) this.search(frozen, Number.POSITIVE_INFINITY).next();
    return (this.#found ?? []).reduce((sum, { size }) => sum + size, 0);
  }

  /** Throws if the codec has skipped a map, unless that is an index: then `thaw` gives a state with as many entries in its maps. */
  check(frozen: unknown): void {
    const entries = this.#entriesOf(frozen, this.#found !== undefined);
    const isSkipped = (): boolean | undefined =>
      this.#found?.some((map) => !this.#read.has(map) || this.#readByState.has(map));
    if (this.#factory === undefined || !isSkipped()) return;
    const compare = (state: Thawed): void => (this.#entriesOf(state.freeze()) < entries ? refuse() : undefined);
    try {
      // Avoids `decodeParts`, which is asynchronous. If `encode` reads the maps that `encodeParts` has skipped, its result proves nothing.
      const bytes = resultOf(() => this.#codec.encode(frozen), this.#read) as Uint8Array;
      const state = isSkipped() ? this.#factory.thaw(this.#codec.decode(bytes.slice())) : refuse();
      if ('freeze' in state) compare(state);
      else this.lateResult = Promise.resolve(state).then(compare).catch(refuse);
      this.lateResult?.catch(() => {});
    } catch {
      refuse();
    }
  }
}

function refuse(): never {
  const remedy =
    'let freeze() return the entries as an array, such as [...map], or teach the codec these classes; leave a cache out of freeze()';
  throw new InvalidError('codec', undefined, remedy, 'leaves out the content of a StateMap or a BytesMap');
}
