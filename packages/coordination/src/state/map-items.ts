import type { MapItem } from './map-entry.ts';

/**
 * The items of one map, by key. A deleted key keeps its slot for a while. If a key is deleted from a large `Map` and added again and again,
 * V8 searches through all its former slots each time.
 */
export class MapItems {
  size = 0;
  #slots = new Map<string, MapItem | undefined>();

  get(key: string): MapItem | undefined {
    return this.#slots.get(key);
  }

  /** Adds an item whose key the map does not contain. */
  add(item: MapItem): void {
    this.#slots.set(item.key, item);
    this.size += 1;
  }

  /** Removes a key that the map contains. */
  delete(key: string): void {
    this.#slots.set(key, undefined);
    this.size -= 1;
    if (this.#slots.size > 2 * this.size + 16) this.#slots = new Map(this.#all().map((item) => [item.key, item]));
  }

  /** Returns the items in the order of their versions. */
  inOrder(): readonly MapItem[] {
    return this.#all().sort(byVersion);
  }

  #all(): MapItem[] {
    return [...this.#slots.values()].filter((item) => item !== undefined);
  }
}

export function byVersion(one: MapItem, other: MapItem): number {
  return one.version - other.version;
}
