/** The smallest queue size at which `add` purges the items for which `isWanted` returns false. */
const sizeMaxLeast = 1_024;

interface Entry<Item> {
  readonly at: number;
  readonly item: Item;
}

/**
 * A priority queue that returns the item with the earliest time first. Calls take logarithmic time on average.
 *
 * An item is unwanted if `isWanted` returns false for it. `take` skips unwanted items. Such an item stays in memory until it is due, or
 * until the next purge, which happens whenever the queue has doubled in size.
 */
export class DueQueue<Item> {
  readonly #isWanted: (item: Item) => boolean;
  /** A binary heap: the entry at index n is not later than those at 2n + 1 and 2n + 2. */
  #entries: Entry<Item>[] = [];
  /** The queue size that triggers the next purge of unwanted items. */
  #sizeMax = sizeMaxLeast;

  constructor(isWanted: (item: Item) => boolean) {
    this.#isWanted = isWanted;
  }

  add(at: number, item: Item): void {
    if (this.#entries.length >= this.#sizeMax) this.#clean();
    const entries = this.#entries;
    const entry = { at, item };
    let index = entries.length;
    while (index > 0) {
      const parent = (index - 1) >>> 1;
      const above = entries[parent] as Entry<Item>;
      if (above.at <= at) break;
      entries[index] = above;
      index = parent;
    }
    entries[index] = entry;
  }

  /** Removes and returns the earliest wanted item. Returns `undefined` if no wanted item is due by `now`. */
  take(now: number): Item | undefined {
    for (let [first] = this.#entries; first !== undefined && first.at <= now; [first] = this.#entries) {
      const last = this.#entries.pop() as Entry<Item>;
      if (this.#entries.length > 0) this.#sink(0, last);
      if (this.#isWanted(first.item)) return first.item;
    }
    return undefined;
  }

  /** Places an entry at `index` or below it, so that no entry above it is later. */
  #sink(index: number, entry: Entry<Item>): void {
    const entries = this.#entries;
    let free = index;
    for (;;) {
      const left = free * 2 + 1;
      const right = left + 1;
      const isRight = right < entries.length && (entries[right] as Entry<Item>).at < (entries[left] as Entry<Item>).at;
      const next = entries[isRight ? right : left];
      if (next === undefined || next.at >= entry.at) break;
      entries[free] = next;
      free = isRight ? right : left;
    }
    entries[free] = entry;
  }

  #clean(): void {
    this.#entries = this.#entries.filter(({ item }) => this.#isWanted(item));
    this.#sizeMax = Math.max(this.#entries.length * 2, sizeMaxLeast);
    for (let index = this.#entries.length >>> 1; index >= 0; index -= 1) {
      const entry = this.#entries[index];
      if (entry !== undefined) this.#sink(index, entry);
    }
  }

  clear(): void {
    this.#entries = [];
  }
}
