import { hashOf, pageOf, pagesFor } from './page-of.ts';
import type { RecordBlocks, RecordPosition } from './record-blocks.ts';

interface Page {
  /** Identifies the `RecordIndex` that may change this page in place. Any other one must first copy the page. */
  readonly owner: object;
  /** Two numbers for each record: the hash of its key, and its position. The records are sorted by hash, and then by key. */
  readonly slots: number[];
}

/**
 * Finds the records of a `BytesMap` by their keys. The index contains only numbers, so the garbage collector does not have to visit an
 * object for each key. Copies share their pages.
 */
export class RecordIndex {
  readonly #records: Pick<RecordBlocks, 'compareKey' | 'keyAt'>;
  readonly #pages: Page[];
  #owner: object = {};
  /** The number of records. */
  size = 0;

  constructor(records: Pick<RecordBlocks, 'compareKey' | 'keyAt'>, original?: RecordIndex) {
    this.#records = records;
    this.#pages = original === undefined ? [{ owner: this.#owner, slots: [] }] : original.#pages.slice();
    if (original === undefined) return;
    this.size = original.size;
    original.#owner = {};
  }

  get(key: string): RecordPosition | undefined {
    // JavaScript callers may pass any value. Without this check, an empty array would match the empty string as a key.
    if (typeof key !== 'string') return undefined;
    const hash = hashOf(key);
    const { slots } = this.#pages[pageOf(hash, this.#pages.length)] as Page;
    const at = this.#search(slots, hash, key);
    return at < 0 ? undefined : slots[at + 1];
  }

  /** Sets the position of a key's record. Returns the former position, if there is one. */
  set(key: string, position: RecordPosition): RecordPosition | undefined {
    const hash = hashOf(key);
    const slots = this.#writable(pageOf(hash, this.#pages.length));
    const at = this.#search(slots, hash, key);
    if (at >= 0) {
      const former = slots[at + 1];
      slots[at + 1] = position;
      return former;
    }
    slots.splice(~at, 0, hash, position);
    this.size += 1;
    if (pagesFor(this.size) > this.#pages.length) this.#split();
    return undefined;
  }

  /** Removes a key that the index contains. */
  delete(key: string): void {
    const hash = hashOf(key);
    const slots = this.#writable(pageOf(hash, this.#pages.length));
    slots.splice(this.#search(slots, hash, key), 2);
    this.size -= 1;
    if (pagesFor(this.size) < this.#pages.length) this.#merge();
  }

  /** Yields the positions of all records. The order does not depend on the order in which the keys were set. */
  *positions(): Generator<RecordPosition> {
    for (const { slots } of this.#pages) for (let at = 1; at < slots.length; at += 2) yield slots[at] as number;
  }

  /** Returns the index of a key's first slot. If the key is missing, returns the complement (`~`) of the index at which it belongs. */
  #search(slots: readonly number[], hash: number, key: string): number {
    let low = 0;
    let high = slots.length / 2;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const order =
        (slots[middle * 2] as number) - hash || this.#records.compareKey(slots[middle * 2 + 1] as number, key);
      if (order === 0) return middle * 2;
      if (order < 0) low = middle + 1;
      else high = middle;
    }
    return ~(low * 2);
  }

  /** Returns the slots of a page. If another index shares the page, copies it first. */
  #writable(index: number): number[] {
    const page = this.#pages[index] as Page;
    if (page.owner === this.#owner) return page.slots;
    const slots = page.slots.slice();
    this.#pages[index] = { owner: this.#owner, slots };
    return slots;
  }

  /** Adds a page, and moves to it the records whose hashes now map to it. They all come from one existing page. */
  #split(): void {
    const added = this.#pages.length;
    const source = pageOf(added, added);
    const { slots } = this.#pages[source] as Page;
    const slotsOf = (page: number): number[] =>
      slots.filter((_, at) => pageOf(slots[at - (at % 2)] as number, added + 1) === page);
    this.#pages[source] = { owner: this.#owner, slots: slotsOf(source) };
    this.#pages.push({ owner: this.#owner, slots: slotsOf(added) });
  }

  /** Removes the last page, and moves its records to the page from which it was split. */
  #merge(): void {
    const { slots } = this.#pages.pop() as Page;
    const target = this.#writable(pageOf(this.#pages.length, this.#pages.length));
    for (let at = 0; at < slots.length; at += 2) {
      const [hash, position] = [slots[at] as number, slots[at + 1] as number];
      target.splice(~this.#search(target, hash, this.#records.keyAt(position)), 0, hash, position);
    }
  }
}
