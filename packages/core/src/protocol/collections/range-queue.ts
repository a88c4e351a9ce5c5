import type { RoundNum, RoundRange } from '../../contracts/index.ts';

/** The smallest number of positions in a tree. */
const positionsMin = 16;

/**
 * A binary tree over the positions of a queue. Node 1 is the root, and the children of node n are 2n and 2n + 1. For each node, `from` and `to`
 * contain the lowest `rounds.from` and the lowest `rounds.to` of all items below that node. For a free position, both are infinite.
 */
interface Tree<Item> {
  readonly size: number;
  readonly from: Float64Array;
  readonly to: Float64Array;
  readonly items: (Item | undefined)[];
  /** The next free position. */
  end: number;
}

/** An item of a `RangeQueue`. The queue stores the position in the item itself, so it needs no lookup table. */
export interface QueuedItem {
  readonly rounds: RoundRange | undefined;
  position: number;
}

function emptyTree<Item>(size: number): Tree<Item> {
  const bounds = (): Float64Array => new Float64Array(size * 2).fill(Number.POSITIVE_INFINITY);
  return { size, from: bounds(), to: bounds(), items: [], end: 0 };
}

/**
 * A queue of items that may each be limited to a range of rounds. It finds the first eligible item without scanning the items before it.
 * Each call takes logarithmic time.
 */
export class RangeQueue<Item extends QueuedItem> {
  #tree: Tree<Item> = emptyTree(positionsMin);
  #size = 0;

  get size(): number {
    return this.#size;
  }

  push(item: Item): void {
    if (this.#tree.end === this.#tree.size) this.#rebuild();
    this.#add(item);
    this.#size += 1;
  }

  #add(item: Item): void {
    const tree = this.#tree;
    item.position = tree.end;
    tree.end += 1;
    tree.items[item.position] = item;
    this.#set(item.position, item.rounds?.from ?? 1, item.rounds?.to ?? Number.POSITIVE_INFINITY);
  }

  /** Rebuilds the tree with capacity for at least twice the current number of items, so that rebuilds are rare. */
  #rebuild(): void {
    const items = this.#items;
    let size = positionsMin;
    while (size < items.length * 2) size *= 2;
    this.#tree = emptyTree(size);
    for (const item of items) this.#add(item);
  }

  get #items(): Item[] {
    return this.#tree.items.filter((item) => item !== undefined);
  }

  #set(position: number, least: RoundNum, greatest: RoundNum): void {
    const { from, size, to } = this.#tree;
    let node = size + position;
    from[node] = least;
    to[node] = greatest;
    for (node >>>= 1; node > 0; node >>>= 1) {
      const fromMin = Math.min(from[node * 2] as number, from[node * 2 + 1] as number);
      const toMin = Math.min(to[node * 2] as number, to[node * 2 + 1] as number);
      if (from[node] === fromMin && to[node] === toMin) return;
      from[node] = fromMin;
      to[node] = toMin;
    }
  }

  /** Removes an item. Returns false if it is not in the queue. */
  delete(item: Item): boolean {
    const { position } = item;
    if (this.#tree.items[position] !== item) return false;
    this.#tree.items[position] = undefined;
    this.#set(position, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
    item.position = 0;
    this.#size -= 1;
    if (this.#size === 0) this.#tree.end = 0;
    return true;
  }

  /** Returns the first item whose range begins at `fromMax` or earlier, or ends at `toMax` or earlier. */
  first(fromMax: RoundNum = Number.MAX_SAFE_INTEGER, toMax: RoundNum = 0): Item | undefined {
    const { from, items, size, to } = this.#tree;
    if ((from[1] as number) > fromMax && (to[1] as number) > toMax) return undefined;
    let node = 1;
    while (node < size) {
      node *= 2;
      if ((from[node] as number) > fromMax && (to[node] as number) > toMax) node += 1;
    }
    return items[node - size];
  }

  privateFields(): object {
    return { '#tree': this.#items };
  }
}
