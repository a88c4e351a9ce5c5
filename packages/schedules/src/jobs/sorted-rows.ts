import { countWhile } from '@paxakos/coordination/internal/jobs';

/** A block is split at this many rows, so that an insertion moves only a few of them. */
const blockRowsMax = 256;

/** A name, and the numbers by which it is sorted. All rows of a table have as many numbers. */
export type Row = readonly [name: string, ...numbers: number[]];

interface Block {
  readonly names: string[];
  /** The numbers of all rows, one row after the other. */
  readonly numbers: number[];
}

/**
 * Rows in the order of their numbers, like a composite index of a database. They are stored by columns, because V8 keeps an array of numbers in
 * eight bytes for each. As an object with boxed numbers, a row would take three times the memory.
 */
export class SortedRows<Item extends Row> {
  /** No block is empty. */
  readonly #blocks: Block[] = [];
  #width = 0;

  /** Returns the first row that does not come before these numbers. */
  first(...start: number[]): Item | undefined {
    const index = this.#blockOf(start);
    const block = this.#blocks[index];
    const at = block === undefined ? 0 : this.#countBefore(block, start);
    return block === undefined || at === block.names.length ? undefined : this.#rowAt(block, at);
  }

  add([name, ...numbers]: Item): void {
    this.#width = numbers.length;
    const index = this.#blockOf(numbers);
    const block = this.#blocks[index];
    if (block === undefined) return void this.#blocks.push({ names: [name], numbers });
    const at = this.#countBefore(block, numbers);
    block.names.splice(at, 0, name);
    block.numbers.splice(at * this.#width, 0, ...numbers);
    if (block.names.length < blockRowsMax) return;
    this.#blocks.splice(
      index,
      1,
      this.#slice(block, 0, blockRowsMax / 2),
      this.#slice(block, blockRowsMax / 2, blockRowsMax),
    );
  }

  /** Removes the row with this name whose first numbers are these. Returns false if there is none. */
  delete([name, ...start]: Row): boolean {
    for (let index = this.#blockOf(start); index < this.#blocks.length; index += 1) {
      const block = this.#blocks[index] as Block;
      for (let at = this.#countBefore(block, start); at < block.names.length; at += 1) {
        if (this.#compare(block, at, start) > 0) return false;
        if (block.names[at] !== name) continue;
        block.names.splice(at, 1);
        block.numbers.splice(at * this.#width, this.#width);
        if (block.names.length === 0) this.#blocks.splice(index, 1);
        return true;
      }
    }
    return false;
  }

  /** Yields the rows that do not come before these numbers. The table must not change meanwhile. */
  *from(...start: number[]): Generator<Item, undefined> {
    for (let index = this.#blockOf(start); index < this.#blocks.length; index += 1) {
      const block = this.#blocks[index] as Block;
      for (let at = this.#countBefore(block, start); at < block.names.length; at += 1) yield this.#rowAt(block, at);
    }
  }

  /** Returns the index of the first block that does not end before these numbers, or else that of the last block. */
  #blockOf(start: readonly number[]): number {
    const count = countWhile(this.#blocks, (block) => this.#compare(block, block.names.length - 1, start) < 0);
    return Math.max(0, Math.min(count, this.#blocks.length - 1));
  }

  #countBefore(block: Block, start: readonly number[]): number {
    return countWhile(block.names, (_, at) => this.#compare(block, at, start) < 0);
  }

  #compare({ numbers }: Block, at: number, start: readonly number[]): number {
    for (let column = 0; column < start.length; column += 1) {
      const order = (numbers[at * this.#width + column] as number) - (start[column] as number);
      if (order !== 0) return order;
    }
    return 0;
  }

  #rowAt({ names, numbers }: Block, at: number): Item {
    const row: unknown[] = [names[at]];
    for (let column = 0; column < this.#width; column += 1) row.push(numbers[at * this.#width + column]);
    return row as unknown as Item;
  }

  #slice({ names, numbers }: Block, from: number, to: number): Block {
    return { names: names.slice(from, to), numbers: numbers.slice(from * this.#width, to * this.#width) };
  }
}
