/** A key, and the name of its map. */
export interface KeyAddress {
  readonly map: string;
  readonly key: string;
}

/** One key of a map, or all keys that begin with `key`. */
export interface KeySelection extends KeyAddress {
  readonly isPrefix: boolean;
}

/** The first `limit` keys of a map that begin with `prefix`, and lie between `after` and `before`. With `reverse`, the greatest comes first. */
export interface KeyRange {
  readonly map: string;
  readonly prefix: string;
  readonly after: string;
  readonly limit: number;
  readonly before?: string | undefined;
  readonly reverse?: boolean | undefined;
}

export function isSelected(address: KeyAddress, { map, key, isPrefix }: KeySelection): boolean {
  return address.map === map && (isPrefix ? address.key.startsWith(key) : address.key === key);
}

/** Returns a string that stands for one key of one map. */
export function idOf({ map, key }: KeyAddress): string {
  return `${map.length}/${map}${key}`;
}

interface MapIndex<Item> {
  readonly byKey: Map<string, Set<Item>>;
  readonly byPrefix: Map<string, Set<Item>>;
  /** The number of prefixes of each length. */
  readonly lengths: Map<number, number>;
  /** The number of sets in `byKey` and `byPrefix` that are not empty. */
  used: number;
}

/**
 * An index of items, such as watches, by the key or prefix that each selects. It finds the items for a changed key without looking at any other
 * item.
 */
export class SelectionIndex<Item> {
  readonly #maps = new Map<string, MapIndex<Item>>();

  /** Adds an item. Returns a function that removes it. */
  add({ map, key, isPrefix }: KeySelection, item: Item): () => void {
    const index = this.#maps.getOrInsertComputed(map, () => ({
      byKey: new Map(),
      byPrefix: new Map(),
      lengths: new Map(),
      used: 0,
    }));
    const sets: Map<string, Set<Item>> = isPrefix ? index.byPrefix : index.byKey;
    const items = sets.get(key) ?? new Set();
    const count = (step: number): void => {
      index.used += step;
      if (!isPrefix) return;
      const prefixes = (index.lengths.get(key.length) ?? 0) + step;
      if (prefixes > 0) index.lengths.set(key.length, prefixes);
      else index.lengths.delete(key.length);
    };
    if (items.size === 0) count(1);
    sets.set(key, items.add(item));
    return () => {
      if (!items.delete(item) || items.size > 0) return;
      count(-1);
      if (index.used === 0) this.#maps.delete(map);
      // Remove empty sets only in bulk. In V8, repeatedly deleting and adding the same key gets slower as a `Map` grows.
      else if (index.byKey.size + index.byPrefix.size > 2 * index.used)
        for (const all of [index.byKey, index.byPrefix])
          for (const [each, { size }] of all) if (size === 0) all.delete(each);
    };
  }

  get maps(): readonly string[] {
    return [...this.#maps.keys()];
  }

  hasMap(map: string): boolean {
    return this.#maps.has(map);
  }

  forEachOf({ map, key }: KeyAddress, call: (item: Item) => void): void {
    const index = this.#maps.get(map);
    if (index === undefined) return;
    index.byKey.get(key)?.forEach(call);
    for (const length of index.lengths.keys())
      if (length <= key.length) index.byPrefix.get(key.slice(0, length))?.forEach(call);
  }
}
