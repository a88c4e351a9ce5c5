import { countWhile } from './count-while.ts';

/** A block is split at this length, so that an insertion moves only a few items. */
const blockLengthMax = 512;

/**
 * A set of strings, or of items that each have a key, in the order of the code units. The key of an item may change while it is in the set, if the
 * order of the items stays the same.
 */
export class SortedKeys<Item = string> {
  /** The items in order, divided into blocks. No block is empty. */
  readonly #blocks: Item[][] = [];
  readonly #keyOf: (item: Item) => string;

  constructor(keyOf: (item: Item) => string = String) {
    this.#keyOf = keyOf;
  }

  get first(): Item | undefined {
    return this.#blocks[0]?.[0];
  }

  get last(): Item | undefined {
    return this.#blocks.at(-1)?.at(-1);
  }

  /** Returns the last item whose key is not greater than this one. */
  atOrBefore(key: string): Item | undefined {
    const block = this.#blocks[this.#blockOf(key)];
    const count = block === undefined ? 0 : this.#countUpTo(block, key);
    return count === 0 ? undefined : block?.[count - 1];
  }

  /** Adds an item whose key the set does not contain. */
  add(item: Item): void {
    const key = this.#keyOf(item);
    const at = this.#blockOf(key);
    const block = this.#blocks[at];
    if (block === undefined) return void this.#blocks.push([item]);
    block.splice(this.#countUpTo(block, key), 0, item);
    if (block.length >= blockLengthMax) this.#blocks.splice(at + 1, 0, block.splice(blockLengthMax / 2));
  }

  /** Removes an item that the set contains. */
  delete(item: Item): void {
    const key = this.#keyOf(item);
    const at = this.#blockOf(key);
    const block = this.#blocks[at] as Item[];
    block.splice(this.#countUpTo(block, key) - 1, 1);
    if (block.length === 0) this.#blocks.splice(at, 1);
  }

  /** Yields the items whose keys are not less than `first`. The set must not change meanwhile. */
  *from(first: string): IterableIterator<Item> {
    for (let at = this.#blockOf(first); at < this.#blocks.length; at += 1) {
      const block = this.#blocks[at] as Item[];
      const from = countWhile(block, (item) => this.#keyOf(item) < first);
      for (let position = from; position < block.length; position += 1) yield block[position] as Item;
    }
  }

  /** Returns the index of the last block that does not begin after `key`, or else 0. */
  #blockOf(key: string): number {
    return Math.max(0, countWhile(this.#blocks, (block) => this.#keyOf(block[0] as Item) <= key) - 1);
  }

  #countUpTo(block: readonly Item[], key: string): number {
    return countWhile(block, (item) => this.#keyOf(item) <= key);
  }
}
