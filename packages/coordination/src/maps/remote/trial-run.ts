import { InvalidError } from '@paxakos/core/contracts';
import { bytesOf } from '../../state/change-history.ts';
import type { MapItem } from '../../state/map-entry.ts';
import type { ItemSource } from '../map-store.ts';
import { readKeysMax } from './key-query.ts';
import type { KeySlots, Moment, Slot } from './key-slots.ts';
import { readBytesMax } from './view-query.ts';

/** One run of a function over the keys that a client has fetched so far. It takes all other keys as absent. */
export class TrialRun<Result> implements ItemSource {
  /** The keys that the function has read, in their order, and the versions that it has seen. */
  readonly slots: Slot[] = [];
  readonly versions: number[] = [];
  /** Those of the keys that were not fetched. */
  readonly assumed: Slot[] = [];
  readonly #all: KeySlots;
  readonly #moments = new Set<Moment>();
  readonly #outcome: { readonly result: Result } | { readonly error: unknown };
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

  /** The moment of the fetched keys that the run has read, if they have the same one. */
  get moment(): Moment | undefined {
    return this.#moments.size === 1 ? this.#moments.values().next().value : undefined;
  }

  get isExact(): boolean {
    return this.assumed.length === 0 && this.#moments.size <= 1;
  }

  /** The number of the first reads to which no assumption has led. */
  get realCount(): number {
    return this.assumed.length === 0 ? this.slots.length : this.slots.indexOf(this.assumed[0] as Slot) + 1;
  }

  isPartial(): boolean {
    return this.assumed.length > 0;
  }

  get(map: string, key: string, isPeek = false): MapItem | undefined {
    const slot = this.#all.at(map, key);
    const isNew = slot.reader !== this;
    if (this.#isOver && (isNew || slot.moment === undefined))
      throw new InvalidError('the function of the transaction', undefined, 'read the key before that', 'has returned');
    slot.isNeeded = !isPeek || (!isNew && slot.isNeeded);
    if (slot.isNeeded && slot.isRefused && slot.moment !== undefined) {
      slot.moment = undefined;
      if (!isNew) this.assumed.push(slot);
    }
    if (isNew) this.#add(slot);
    return slot.item;
  }

  /** Returns or throws as the function has. It cannot catch its way past a limit. */
  end(): Result {
    if (this.#excess !== undefined) throw this.#excess;
    if ('error' in this.#outcome) throw this.#outcome.error;
    return this.#outcome.result;
  }

  #add(slot: Slot): void {
    // The error also ends a loop that searches for a key, and that would never find one among the unknown keys.
    if (this.slots.length >= readKeysMax) this.#exceed('reads too many keys');
    if (this.#excess !== undefined) throw this.#excess;
    const { item, moment } = slot;
    slot.reader = this;
    this.slots.push(slot);
    this.versions.push(item?.version ?? 0);
    if (moment === undefined) this.assumed.push(slot);
    else this.#moments.add(moment);
    this.#bytes += item === undefined ? 0 : bytesOf(item);
    if (this.#bytes > readBytesMax) this.#exceed(`reads ${this.#bytes} bytes`);
  }

  #exceed(problem: string): never {
    const remedy = 'on a client or a replica, it can read up to 4,096 keys and 8 MiB';
    this.#excess ??= new InvalidError('transaction', undefined, remedy, problem);
    throw this.#excess;
  }
}
