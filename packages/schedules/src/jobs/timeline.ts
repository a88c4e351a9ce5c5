import { SortedRows } from './sorted-rows.ts';

export type Change = 'add' | 'delete';
type DatedRow = readonly [name: string, date: number, ...numbers: number[]];

/**
 * Rows with a date, divided at the time `now` into those that are due and those that are not. The listener hears of each row that joins or leaves
 * either side, so its counts stay right without a scan. Due rows stay here, because the clock may step back.
 */
export class Timeline<Item extends DatedRow> {
  #now: number;
  readonly #rows = new SortedRows<Item>();
  readonly #listener: (change: Change, row: Item, isDue: boolean) => void;

  constructor(now: number, listener: (change: Change, row: Item, isDue: boolean) => void) {
    this.#now = Math.floor(now);
    this.#listener = listener;
  }

  get now(): number {
    return this.#now;
  }

  get firstDate(): number {
    return this.#rows.first()?.[1] ?? Number.POSITIVE_INFINITY;
  }

  /** The first date after `now`. */
  get nextDate(): number {
    return this.#rows.first(this.#now + 1)?.[1] ?? Number.POSITIVE_INFINITY;
  }

  change(change: Change, row: Item): void {
    this.#rows[change](row);
    this.#listener(change, row, row[1] <= this.#now);
  }

  moveTo(time: number): void {
    const former = this.#now;
    this.#now = Math.floor(time);
    if (this.#now === former) return;
    const isDue = this.#now > former;
    for (const row of this.#rows.from(Math.min(former, this.#now) + 1)) {
      if (row[1] > Math.max(former, this.#now)) return;
      this.#listener('delete', row, !isDue);
      this.#listener('add', row, isDue);
    }
  }
}
