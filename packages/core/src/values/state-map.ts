import { InvalidError } from '../contracts/index.ts';
import { isPlain } from '../contracts/is-plain.ts';
import { isImmutable } from './immutable.ts';
import { mapReads, noteKeyRead } from './map-reads.ts';
import { hashOf, pageOf, pagesFor } from './page-of.ts';
import { partsOf } from './parts-of.ts';

interface Page<V> {
  /** Identifies the map that may change this page. Any other map must first copy the page. */
  readonly owner: object;
  readonly entries: Map<string, V>;
  /** True if the page has ever held a value that cannot be made read-only, such as bytes. */
  hasMutableValues: boolean;
}

/** Returns the pages of a map. The class sets this variable, so that `withEmptyMutablePages` can reach its private field. */
let pagesOf: <V>(map: StateMap<V>) => Page<V>[];

/**
 * A map for large states. `freeze` returns a copy that never changes, and takes a few microseconds at any size. A node can therefore
 * store and send the state while `apply` changes the map.
 *
 * The order of the entries is the same on every node and in every release. It is neither sorted nor the order of insertion, even if a small map
 * looks sorted, so sort the keys for a listing. An iteration sees the map as it was when the iteration began.
 * The map makes its values read-only: to change one, set a new value. Bytes cannot be made read-only, so a
 * node copies such values for each snapshot. A `BytesMap` avoids that.
 *
 * @example
 * ```ts
 * class Stock implements State<Op, { readonly items: StateMap<Item> }> {
 *   readonly #items: StateMap<Item>;
 *   constructor(items?: StateMap<Item>) {
 *     this.#items = new StateMap(items);
 *   }
 *   apply = applyWith<Op>({ put: ({ name, item }) => void this.#items.set(name, item) });
 *   freeze = () => ({ items: this.#items.freeze() });
 * }
 *
 * const state = { create: () => new Stock(), thaw: ({ items }) => new Stock(items) };
 * ```
 */
export class StateMap<V> implements Iterable<readonly [string, V]> {
  readonly #pages: Page<V>[];
  #size = 0;
  #owner: object = {};
  #isFrozen = false;

  static {
    pagesOf = (map) => map.#pages;
  }

  /** Copies the entries. Copying another `StateMap` takes a few microseconds. */
  constructor(entries: Iterable<readonly [string, V]> = []) {
    mapReads.hasMaps = true;
    if (entries instanceof StateMap) {
      this.#pages = (entries as StateMap<V>).#pages.slice();
      this.#size = entries.#size;
      // From now on, the two maps share their pages. Each of them must copy a page before it changes the page.
      entries.#owner = {};
      return;
    }
    this.#pages = [{ owner: this.#owner, entries: new Map(), hasMutableValues: false }];
    for (const [key, value] of entries) this.set(key, value);
  }

  /** The number of entries. */
  get size(): number {
    return this.#size;
  }

  /** True if this map is the result of `freeze`, so that it never changes. */
  get isFrozen(): boolean {
    return this.#isFrozen;
  }

  get(key: string): V | undefined {
    if (mapReads.current !== undefined && this.has(key)) noteKeyRead(mapReads.current, this, key);
    return this.#pages[this.#pageOf(key)]?.entries.get(key);
  }

  has(key: string): boolean {
    return this.#pages[this.#pageOf(key)]?.entries.has(key) === true;
  }

  /**
   * Sets the value of a key, and makes the value read-only.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the key is not a string, or if the map is frozen.
   */
  set(key: string, value: V): this {
    if (typeof key !== 'string') throw new InvalidError('key', key, 'pass a string');
    const page = this.#writable(this.#pageOf(key));
    const { entries } = page;
    const before = entries.size;
    if (!makeReadOnly(value)) page.hasMutableValues = true;
    entries.set(key, value);
    this.#size += entries.size - before;
    if (pagesFor(this.#size) > this.#pages.length) this.#split();
    return this;
  }

  /**
   * Removes a key. Returns false if the map does not contain it.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the map is frozen.
   */
  delete(key: string): boolean {
    if (!this.has(key)) return false;
    this.#writable(this.#pageOf(key)).entries.delete(key);
    this.#size -= 1;
    if (pagesFor(this.#size) < this.#pages.length) this.#merge();
    return true;
  }

  /** Returns a copy that never changes. */
  freeze(): StateMap<V> {
    if (this.#isFrozen) return this;
    const copy = new StateMap<V>(this);
    copy.#isFrozen = true;
    return copy;
  }

  [Symbol.iterator](): IterableIterator<readonly [string, V]> {
    mapReads.current?.set(this, 'all');
    return entriesOf(this.freeze().#pages);
  }

  entries(): IterableIterator<readonly [string, V]> {
    return this[Symbol.iterator]();
  }

  keys(): IterableIterator<string> {
    return partsOf(this.entries(), 0);
  }

  values(): IterableIterator<V> {
    return partsOf(this.entries(), 1);
  }

  forEach(visit: (value: V, key: string, map: StateMap<V>) => void): void {
    for (const [key, value] of this) visit(value, key, this);
  }

  /**
   * Removes all keys.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the map is frozen, and has keys.
   */
  clear(): void {
    for (const key of this.keys()) this.delete(key);
  }

  #pageOf(key: string): number {
    return pageOf(hashOf(key), this.#pages.length);
  }

  /** Returns a page. If another map shares the page, copies it first. */
  #writable(index: number): Page<V> {
    if (this.#isFrozen) throw new InvalidError('map', this, 'copy it with new StateMap(map)', 'is frozen');
    const page = this.#pages[index] as Page<V>;
    if (page.owner === this.#owner) return page;
    const copy = { owner: this.#owner, entries: new Map(page.entries), hasMutableValues: page.hasMutableValues };
    this.#pages[index] = copy;
    return copy;
  }

  /** Adds a page, and moves to it the entries whose hashes now map to it. They all come from one existing page. */
  #split(): void {
    const added = this.#pages.length;
    const { entries: source, hasMutableValues } = this.#writable(pageOf(added, added));
    const entries = new Map<string, V>();
    for (const [key, value] of source) {
      if (pageOf(hashOf(key), added + 1) !== added) continue;
      entries.set(key, value);
      source.delete(key);
    }
    this.#pages.push({ owner: this.#owner, entries, hasMutableValues });
  }

  /** Removes the last page, and moves its entries to the page from which it was split. */
  #merge(): void {
    const removed = this.#pages.length - 1;
    const target = this.#writable(pageOf(removed, removed));
    const { entries, hasMutableValues } = this.#pages.pop() as Page<V>;
    for (const [key, value] of entries) target.entries.set(key, value);
    target.hasMutableValues ||= hasMutableValues;
  }
}

/**
 * Yields the entries of the pages. The order does not depend on the order in which the entries were set. It must never change: a handler may act on
 * it, so members of different releases, and a replay of the log, would diverge.
 */
function* entriesOf<V>(pages: readonly Page<V>[]): IterableIterator<readonly [string, V]> {
  for (const { entries } of pages) for (const key of [...entries.keys()].sort()) yield [key, entries.get(key) as V];
}

/**
 * Returns a frozen copy of a frozen map, in which each page with mutable values is replaced by an empty one. `fill` is called for each such
 * page, and must copy its entries into the empty page before the map is used.
 */
export function withEmptyMutablePages<V>(
  map: StateMap<V>,
  fill: (page: ReadonlyMap<string, V>, empty: Map<string, V>) => void,
): StateMap<V> {
  if (!pagesOf(map).some(({ hasMutableValues }) => hasMutableValues)) return map;
  const copy = new StateMap(map).freeze();
  const pages = pagesOf(copy);
  for (const [index, page] of pages.entries()) {
    if (!page.hasMutableValues) continue;
    const entries = new Map<string, V>();
    pages[index] = { ...page, entries };
    fill(page.entries, entries);
  }
  return copy;
}

/** Makes a value deeply read-only, because a change would also affect frozen copies of the map. Returns false if a part can still change. */
function makeReadOnly(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return true;
  if (ArrayBuffer.isView(value) || Object.isFrozen(value)) return isImmutable(value);
  Object.freeze(value);
  let isReadOnly = Array.isArray(value) || isPlain(value);
  for (const item of Object.values(value)) if (!makeReadOnly(item)) isReadOnly = false;
  return isReadOnly || isImmutable(value);
}
