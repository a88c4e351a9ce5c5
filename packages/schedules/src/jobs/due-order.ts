import { SortedKeys } from '@paxakos/coordination/jobs';

/** A job, or the turn of a group. */
export interface Due {
  readonly part: 'dated' | 'undated' | 'failed';
  /** Without a date, the time at which this member first saw it. */
  readonly dueAt: number;
  /** Sorts the items of its part. */
  readonly order: string;
}

export const orderOf = ({ order }: Due): string => order;
export const digitsOf = (number: number): string => number.toString(36).padStart(11, '0');

/** Items that have not failed, in the order in which they become due. */
export class DueOrder<Item extends Due> {
  readonly #dated = new SortedKeys<Item>(orderOf);
  /** These are kept apart, because they are due whatever the clocks say. */
  readonly #undated = new SortedKeys<Item>(orderOf);

  get isEmpty(): boolean {
    return (this.#undated.first ?? this.#dated.first) === undefined;
  }

  add(item: Item): void {
    (item.part === 'dated' ? this.#dated : this.#undated).add(item);
  }

  delete(item: Item): void {
    (item.part === 'dated' ? this.#dated : this.#undated).delete(item);
  }

  /** Yields the earliest first. All that are due at `now` come before the others. */
  *at(now: number): IterableIterator<Item> {
    const dated = this.#dated.from('');
    let next = dated.next();
    for (const item of this.#undated.from('')) {
      for (; !next.done && next.value.dueAt <= Math.min(item.dueAt, now); next = dated.next()) yield next.value;
      yield item;
    }
    for (; !next.done; next = dated.next()) yield next.value;
  }
}
