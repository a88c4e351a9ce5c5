import { SortedKeys } from '@paxakos/coordination/internal/jobs';

/** An item that becomes due: a job, or the entry of a group in the round robin. */
export interface Due {
  readonly part: 'dated' | 'undated' | 'failed';
  /** The date of the item. If it has none, the time at which this member first saw it. */
  readonly dueAt: number;
  /** The key by which the item is sorted among the dated, the undated or the failed items. */
  readonly order: string;
}

export const orderOf = ({ order }: Due): string => order;
export const digitsOf = (number: number): string => number.toString(36).padStart(11, '0');

/** Items that have not failed, in the order in which they become due. */
export class DueOrder<Item extends Due> {
  readonly #dated = new SortedKeys<Item>(orderOf);
  /** Items without a date have their own list, because they are due whatever the clocks say. */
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

  /** Yields the items, earliest first. All items that are due at `now` come before the others. */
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
