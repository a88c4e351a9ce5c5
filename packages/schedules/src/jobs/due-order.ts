import { SortedRows } from './sorted-rows.ts';
import { type Change, Timeline } from './timeline.ts';

/** An item that becomes due: a job, or the turn of a group. */
export interface Due {
  readonly id: string;
  readonly version: number;
  /** The date by which the item is sorted among those that are due. An item without one is due whatever the clocks say. */
  readonly at?: number | undefined;
  /** The time from which an item with `at` is due. Absent if the item waits for nothing, as a claimed job does. */
  readonly dueAt?: number | undefined;
}

/** An item that is due, and since when. For an item without a date, that is the time at which this member first saw it. */
export interface DueItem {
  readonly id: string;
  readonly since: number;
}

/** Items in the order in which they start: by `at`, and then by version. So a retry waits for `dueAt`, and then takes its place by its `at`. */
export class DueOrder {
  #delayedCount = 0;
  readonly #undated = new SortedRows<[id: string, version: number, seenAt: number]>();
  readonly #due = new SortedRows<[id: string, at: number, version: number, since: number]>();
  readonly #dates: Timeline<[id: string, dueAt: number, version: number, at: number]>;

  constructor(now: number) {
    this.#dates = new Timeline(now, (change, [id, dueAt, version, at], isDue) => {
      if (isDue) this.#due[change]([id, at, version, dueAt]);
      else this.#delayedCount += change === 'add' ? 1 : -1;
    });
  }

  /** The earliest time from which a waiting item is due. It may lie in the future. */
  get firstDueAt(): number {
    return Math.min(this.#undated.first()?.[2] ?? Number.POSITIVE_INFINITY, this.#dates.firstDate);
  }

  change(change: Change, { id, version, at, dueAt }: Due, now: number): void {
    if (at === undefined && change === 'add') this.#undated.add([id, version, now]);
    else if (at === undefined) this.#undated.delete([id, version]);
    else if (dueAt === undefined) this.#due[change]([id, at, version, at]);
    else this.#dates.change(change, [id, dueAt, version, at]);
  }

  /** Returns the number of items that are not due at `now`. */
  delayedAt(now: number): number {
    this.#dates.moveTo(now);
    return this.#delayedCount;
  }

  /** Yields the items that are due at `now`, in order. Returns the time at which the next one becomes due. */
  *dueAt(now: number): Generator<DueItem, number> {
    this.#dates.moveTo(now);
    const dated = this.#due.from();
    let next = dated.next().value;
    for (const [id, , seenAt] of this.#undated.from()) {
      for (; next !== undefined && next[1] <= seenAt; next = dated.next().value) yield { id: next[0], since: next[3] };
      yield { id, since: seenAt };
    }
    for (; next !== undefined; next = dated.next().value) yield { id: next[0], since: next[3] };
    return this.#dates.nextDate;
  }
}
