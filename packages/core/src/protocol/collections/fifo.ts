/** The array is compacted once at least this many items have been removed from its front. */
const removedMax = 1_024;

/** A queue with constant-time operations. An array would move all other items whenever the first one is removed. */
export class Fifo<Item> {
  #items: (Item | undefined)[] = [];
  #head = 0;

  get size(): number {
    return this.#items.length - this.#head;
  }

  get first(): Item | undefined {
    return this.#items[this.#head];
  }

  at(index: number): Item | undefined {
    return index < this.size ? this.#items[this.#head + index] : undefined;
  }

  /** The items, in queue order. */
  get items(): Item[] {
    return this.#items.slice(this.#head) as Item[];
  }

  push(item: Item): void {
    this.#items.push(item);
  }

  /** Removes the first item. */
  shift(): void {
    if (this.size === 0) return;
    // A removed item must not stay in memory.
    this.#items[this.#head] = undefined;
    this.#head += 1;
    if (this.#head < removedMax || this.#head * 2 < this.#items.length) return;
    this.#items = this.items;
    this.#head = 0;
  }

  clear(): void {
    this.#items = [];
    this.#head = 0;
  }

  privateFields(): object {
    return { '#items': this.#items.slice(this.#head) };
  }
}

/** Removes the key that was added first, if a map or a set has more than `sizeMax` keys. */
export function dropOldest<Key>(table: Map<Key, unknown> | Set<Key>, sizeMax: number): void {
  if (table.size > sizeMax) table.delete(table.keys().next().value as Key);
}
