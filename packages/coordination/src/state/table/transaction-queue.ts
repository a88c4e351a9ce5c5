import { idOf } from '../entries/key-selection.ts';
import type { CallOutcome, MapCall, MapCondition, MapOutcome, Transaction, Turn } from '../entries/map-entry.ts';

/** The maximum number of places in the queue, beyond which the oldest is removed, and the maximum number of keys that one place waits for. */
const placesMax = 1_024;
const placeKeysMax = 16;

/** The result of `TransactionQueue.freeze`. */
export interface FrozenQueue {
  readonly last: number;
  readonly places: readonly (readonly [place: number, keys: readonly string[]])[];
}

/** The table to which the transactions apply. */
interface Table {
  versionOf(condition: MapCondition): number;
  transact(transaction: Transaction): MapOutcome;
}

/**
 * A fair queue for the processes whose transactions have met a conflict. Without it, the process nearest to the leader would always win.
 *
 * After a conflict, a process gets a numbered place, which lists the keys that it waits for. The queue then refuses any transaction that reads
 * something and changes a key for which an earlier place waits. A place is removed when its transaction commits, or when another process skips it
 * after a timeout. The first place waits for nobody, so there is no deadlock. The queue only ever refuses transactions, so their safety does not
 * depend on it.
 */
export class TransactionQueue {
  readonly #table: Table;
  #last: number;
  /** The ids of the keys of each place, in the order of the places. */
  readonly #places = new Map<number, readonly string[]>();
  readonly #byKey = new Map<string, Set<number>>();

  constructor(table: Table, { last, places }: FrozenQueue = { last: 0, places: [] }) {
    this.#table = table;
    this.#last = last;
    for (const [place, keys] of places) this.#put(place, keys);
  }

  /** Returns `claimed` if that place still exists, and otherwise the number of the next new place. */
  placeOf(claimed: number): number {
    return this.#places.has(claimed) ? claimed : this.#last + 1;
  }

  /**
   * Applies a transaction, unless an earlier place waits for its keys. If the transaction has read the change of an earlier call in its batch,
   * `rank` is that call's place, so that both commit together. Otherwise, `rank` is infinite.
   */
  apply(transaction: Omit<MapCall, 'step'>, { place: claimed, skip, wish }: Turn, rank: number): CallOutcome {
    if (this.#places.size === 0 && wish === 'none') return this.#table.transact(transaction);
    this.#remove(skip);
    const place = this.placeOf(claimed);
    const read = transaction.conditions.map(idOf);
    // Treat a range's prefix as a written key. Transactions that read the same prefix conflict even if they change different keys, so they must
    // queue too.
    const written = [...transaction.operations, ...transaction.conditions.filter(({ range }) => range)].map(idOf);
    const awaited = read.length === 0 ? [] : written.filter((key) => this.#firstOf(key) < Math.min(place, rank));
    const outcome = awaited.length === 0 ? this.#table.transact(transaction) : this.#refusal(transaction);
    if (outcome.type !== 'conflict') {
      this.#remove(place);
      const contended = wish === 'stay' ? read.filter((key) => this.#byKey.has(key)) : [];
      if (outcome.type !== 'committed' || contended.length === 0) return outcome;
      return { ...outcome, place: this.#put(this.#last + 1, contended) };
    }
    if (wish === 'none') return outcome;
    const lost = awaited.length === 0 ? [read[outcome.condition] as string] : awaited;
    const kept = this.#places.get(place)?.filter((key) => read.includes(key) || written.includes(key)) ?? [];
    const ahead = awaited.length === 0 ? 0 : Math.min(...awaited.map((key) => this.#firstOf(key)));
    return { ...outcome, place: this.#put(place, [...lost, ...kept]), ahead };
  }

  freeze(): FrozenQueue {
    return { last: this.#last, places: [...this.#places] };
  }

  #refusal({ conditions }: Transaction): MapOutcome {
    return { type: 'conflict', condition: 0, version: this.#table.versionOf(conditions[0] as MapCondition) };
  }

  #firstOf(key: string): number {
    return Math.min(...(this.#byKey.get(key) ?? []));
  }

  #put(place: number, all: readonly string[]): number {
    const keys = [...new Set(all)].slice(0, placeKeysMax);
    this.#unindex(place);
    this.#places.set(place, keys);
    for (const key of keys) this.#byKey.getOrInsertComputed(key, () => new Set()).add(place);
    this.#last = Math.max(this.#last, place);
    if (this.#places.size > placesMax) this.#remove(this.#places.keys().next().value as number);
    return place;
  }

  #remove(place: number): void {
    this.#unindex(place);
    this.#places.delete(place);
  }

  #unindex(place: number): void {
    for (const key of this.#places.get(place) ?? []) {
      const places = this.#byKey.get(key);
      if (places?.delete(place) && places.size === 0) this.#byKey.delete(key);
    }
  }
}
