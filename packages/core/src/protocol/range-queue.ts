import type { RoundNum, RoundRange } from '../contracts/index.ts';

/** The smallest number of positions in a tree. */
const positionsMin = 16;

/**
 * A binary tree over the positions of a queue. Node 1 is the root, and the children of node n are 2n and 2n + 1. Each node
 * contains the minimum bounds of all items below it. The bounds of a free position are infinite.
 */
interface Tree<Item> {
  readonly size: number;
  readonly from: Float64Array;
  readonly to: Float64Array;
  readonly items: (Item | undefined)[];
  /** The next free position. */
  end: number;
}

function emptyTree<Item>(size: number): Tree<Item> {
  const bounds = (): Float64Array => new Float64Array(size * 2).fill(Number.POSITIVE_INFINITY);
  return { size, from: bounds(), to: bounds(), items: [], end: 0 };
}

/**
 * A queue of items that may each be limited to a range of rounds. It finds the first eligible item without scanning the items before it.
 * Each call takes logarithmic time.
 */
export class RangeQueue<Item extends { readonly rounds: RoundRange | undefined }> {
  /** The position of each item, in the order of the queue. */
  readonly #positions = new Map<Item, number>();
  #tree: Tree<Item> = emptyTree(positionsMin);

  get size(): number {
    return this.#positions.size;
  }

  push(item: Item): void {
    if (this.#tree.end === this.#tree.size) this.#rebuild();
    this.#add(item);
  }

  #add(item: Item): void {
    const tree = this.#tree;
    const position = tree.end;
    tree.end += 1;
    tree.items[position] = item;
    this.#positions.set(item, position);
    this.#set(position, item.rounds?.from ?? 1, item.rounds?.to ?? Number.POSITIVE_INFINITY);
  }

  /** Makes room for at least twice the current number of items, so that rebuilds are rare. */
  #rebuild(): void {
    const items = [...this.#positions.keys()];
    let size = positionsMin;
    while (size < items.length * 2) size *= 2;
    this.#tree = emptyTree(size);
    for (const item of items) this.#add(item);
  }

  #set(position: number, least: RoundNum, greatest: RoundNum): void {
    const { from, size, to } = this.#tree;
    let node = size + position;
    from[node] = least;
    to[node] = greatest;
    for (node >>>= 1; node > 0; node >>>= 1) {
      from[node] = Math.min(from[node * 2] as number, from[node * 2 + 1] as number);
      to[node] = Math.min(to[node * 2] as number, to[node * 2 + 1] as number);
    }
  }

  /** Removes an item. Returns false if it is not in the queue. */
  delete(item: Item): boolean {
    const position = this.#positions.get(item);
    if (position === undefined) return false;
    this.#positions.delete(item);
    this.#tree.items[position] = undefined;
    this.#set(position, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY);
    if (this.#positions.size === 0) this.#tree.end = 0;
    return true;
  }

  /** Returns the first item whose range begins at `fromMax` or earlier, or ends at `toMax` or earlier. */
  first(fromMax: RoundNum = Number.MAX_SAFE_INTEGER, toMax: RoundNum = 0): Item | undefined {
    const { from, items, size, to } = this.#tree;
    const fits = (node: number): boolean => (from[node] as number) <= fromMax || (to[node] as number) <= toMax;
    if (!fits(1)) return undefined;
    let node = 1;
    while (node < size) node = fits(node * 2) ? node * 2 : node * 2 + 1;
    return items[node - size];
  }

  privateFields(): object {
    return { '#positions': [...this.#positions.keys()] };
  }
}
