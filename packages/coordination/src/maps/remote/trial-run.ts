import { InvalidError } from '@paxakos/core/contracts';
import { idOf, type KeyRange } from '../../state/entries/key-selection.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import type { ItemSource } from '../map-store.ts';
import { readKeysMax } from '../wire/key-query.ts';
import { readBytesMax } from '../wire/view-query.ts';
import { bytesIn, type KeySlots, type Moment, type Slot } from './key-slots.ts';
import { excessiveRead } from './view-fetcher.ts';

/** One run of a function over the keys that a client has fetched so far. It takes all other keys as absent. */
export class TrialRun<Result> implements ItemSource {
  /** The keys and ranges that the function has read, in their order. */
  readonly slots: Slot[] = [];
  /** The keys and ranges that the function has read before they were fetched. The run has treated such a key as absent, and guessed such a range. */
  readonly assumed: Slot[] = [];
  readonly #all: KeySlots;
  /** What the function has seen in each of `slots`: the version of the key, or the items of the range. */
  readonly #seen: (number | readonly MapItem[])[] = [];
  readonly #moments = new Set<Moment>();
  readonly #outcome: { readonly result: Result } | { readonly error: unknown };
  /** The ids of the keys in all ranges, so that a key counts once towards the limit even if ranges overlap. */
  readonly #rangeKeys = new Set<string>();
  #keys = 0;
  #bytes = 0;
  #excess: InvalidError | undefined;
  #isOver = false;

  constructor(all: KeySlots, fn: (items: ItemSource) => Result) {
    this.#all = all;
    try {
      this.#outcome = { result: fn(this) };
    } catch (error) {
      this.#outcome = { error };
    }
    this.#isOver = true;
  }

  /** The moment at which the run's keys were fetched; `undefined` unless all were fetched at the same one. */
  get moment(): Moment | undefined {
    return this.#moments.size === 1 ? this.#moments.values().next().value : undefined;
  }

  get isExact(): boolean {
    return this.assumed.length === 0 && this.#moments.size <= 1;
  }

  /** The number of the function's first reads that it would also make with real data: all reads up to and including the first unfetched key. */
  get realCount(): number {
    return this.assumed.length === 0 ? this.slots.length : this.slots.indexOf(this.assumed[0] as Slot) + 1;
  }

  isPartial(): boolean {
    return this.assumed.length > 0;
  }

  /** Returns true if the slot at this index still has what the function has seen. */
  agreesAt(at: number): boolean {
    const [{ item, items }, seen = 0] = [this.slots[at] as Slot, this.#seen[at]];
    if (typeof seen === 'number') return seen === (item?.version ?? 0);
    return seen.length === items.length && seen.every(({ version }, position) => version === items[position]?.version);
  }

  get(map: string, key: string, isPeek = false): MapItem | undefined {
    return this.#read(this.#all.at(map, key), isPeek).item;
  }

  range(range: KeyRange): readonly MapItem[] {
    return this.#read(this.#all.ofRange(range), false).items;
  }

  #read(slot: Slot, isPeek: boolean): Slot {
    const isNew = slot.reader !== this;
    if (this.#isOver && (isNew || slot.moment === undefined))
      throw new InvalidError('the function of the transaction', undefined, 'read the key before that', 'has returned');
    slot.isNeeded = !isPeek || (!isNew && slot.isNeeded);
    if (slot.isNeeded && slot.isRefused && slot.moment !== undefined) {
      slot.moment = undefined;
      if (!isNew) this.assumed.push(slot);
    }
    if (isNew) this.#add(slot);
    return slot;
  }

  /** Returns or throws as the function did. If a read limit was exceeded, throws even if the function has caught that error. */
  end(): Result {
    if (this.#excess !== undefined) throw this.#excess;
    if ('error' in this.#outcome) throw this.#outcome.error;
    return this.#outcome.result;
  }

  #add(slot: Slot): void {
    // Count the keys that were read against their limit. The limit also ends a loop that searches for an existing key, which would otherwise run
    // forever, because unfetched keys look absent.
    const known = this.#rangeKeys.size;
    for (const item of slot.items) this.#rangeKeys.add(idOf(item));
    this.#keys += Math.max(1, this.#rangeKeys.size - known);
    if (this.#keys > readKeysMax) this.#exceed('reads too many keys');
    if (this.#excess !== undefined) throw this.#excess;
    const { item, items, moment, range } = slot;
    slot.reader = this;
    this.slots.push(slot);
    this.#seen.push(range === undefined ? (item?.version ?? 0) : items);
    if (moment === undefined) this.assumed.push(slot);
    else this.#moments.add(moment);
    this.#bytes += bytesIn(slot);
    if (this.#bytes > readBytesMax) this.#exceed(`reads ${this.#bytes} bytes`);
  }

  #exceed(problem: string): never {
    this.#excess ??= excessiveRead('transaction', problem);
    throw this.#excess;
  }
}
