/** A block is split at this length, so that an insertion moves only a few keys. */
const blockLengthMax = 512;

/** A set of strings in the order of their code units. */
export class SortedKeys {
  /** No block is empty. */
  readonly #blocks: string[][] = [];

  get isEmpty(): boolean {
    return this.#blocks.length === 0;
  }

  /** Adds a key that the set does not contain. */
  add(key: string): void {
    const at = Math.min(this.#blockOf(key), this.#blocks.length - 1);
    const block = this.#blocks[at];
    if (block === undefined) return void this.#blocks.push([key]);
    block.splice(placeIn(block, key), 0, key);
    if (block.length >= blockLengthMax) this.#blocks.splice(at + 1, 0, block.splice(blockLengthMax / 2));
  }

  /** Removes a key that the set contains. */
  delete(key: string): void {
    const at = this.#blockOf(key);
    const block = this.#blocks[at] as string[];
    block.splice(placeIn(block, key), 1);
    if (block.length === 0) this.#blocks.splice(at, 1);
  }

  /** Yields the keys that are not less than `first`. The set must not change meanwhile. */
  *from(first: string): IterableIterator<string> {
    for (let at = this.#blockOf(first); at < this.#blocks.length; at += 1) {
      const block = this.#blocks[at] as string[];
      for (let place = placeIn(block, first); place < block.length; place += 1) yield block[place] as string;
    }
  }

  /** Returns the index of the first block whose last key is not less than `key`. */
  #blockOf(key: string): number {
    return countWhile(this.#blocks, (block) => (block.at(-1) as string) < key);
  }
}

function placeIn(block: readonly string[], key: string): number {
  return countWhile(block, (each) => each < key);
}

/** A binary search. All items for which `isBefore` is true must come first. */
function countWhile<Item>(items: readonly Item[], isBefore: (item: Item) => boolean): number {
  let low = 0;
  for (let high = items.length; low < high; ) {
    const middle = (low + high) >>> 1;
    if (isBefore(items[middle] as Item)) low = middle + 1;
    else high = middle;
  }
  return low;
}
