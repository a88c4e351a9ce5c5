/** The number of consecutive keys that share a page. */
const pageSize = 256;

interface Page<Value> {
  /** The first key of the page. */
  readonly from: number;
  readonly values: (Value | undefined)[];
  size: number;
}

const emptyValues: readonly undefined[] = Array.from({ length: pageSize }, () => undefined);

/**
 * A map for mostly consecutive integer keys, such as rounds, stored in pages of 256. A `Map` would hash each key, and keep rebuilding its table
 * as old keys are removed and new ones added. Iterates in key order.
 */
export class NumberMap<Value> {
  readonly #pages = new Map<number, Page<Value>>();
  /** The page that was used last. It stays in `#pages` even if it is empty, because the next key probably belongs to it. */
  #page: Page<Value> | undefined;
  #size = 0;

  get size(): number {
    return this.#size;
  }

  get(key: number): Value | undefined {
    if (this.#size === 0) return undefined;
    const page = this.#pageOf(key);
    return page?.values[key - page.from];
  }

  has(key: number): boolean {
    return this.get(key) !== undefined;
  }

  set(key: number, value: Value): void {
    const page = this.#pageOf(key) ?? this.#addPage(key);
    if (page.values[key - page.from] === undefined) {
      page.size += 1;
      this.#size += 1;
    }
    page.values[key - page.from] = value;
  }

  /** Removes a key, and returns the value that it had. */
  take(key: number): Value | undefined {
    if (this.#size === 0) return undefined;
    const page = this.#pageOf(key);
    const value = page?.values[key - page.from];
    if (page === undefined || value === undefined) return undefined;
    page.values[key - page.from] = undefined;
    page.size -= 1;
    this.#size -= 1;
    return value;
  }

  clear(): void {
    this.#pages.clear();
    this.#page = undefined;
    this.#size = 0;
  }

  /** Returns a copy of the values, so the map may change while the caller goes through them. */
  values(): Value[] {
    const all: Value[] = [];
    if (this.#size === 0) return all;
    for (const { values } of [...this.#pages.values()].sort((a, b) => a.from - b.from))
      for (const value of values) if (value !== undefined) all.push(value);
    return all;
  }

  #pageOf(key: number): Page<Value> | undefined {
    const last = this.#page;
    if (last !== undefined && key >= last.from && key < last.from + pageSize) return last;
    const page = this.#pages.get(Math.floor(key / pageSize));
    if (page !== undefined) this.#selectPage(page);
    return page;
  }

  #addPage(key: number): Page<Value> {
    const index = Math.floor(key / pageSize);
    const page: Page<Value> = { from: index * pageSize, values: emptyValues.slice(), size: 0 };
    this.#pages.set(index, page);
    this.#selectPage(page);
    return page;
  }

  #selectPage(page: Page<Value>): void {
    if (this.#page?.size === 0) this.#pages.delete(this.#page.from / pageSize);
    this.#page = page;
  }

  privateFields(): object {
    return { '#pages': this.values() };
  }
}
