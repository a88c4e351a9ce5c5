import { bytesOf } from '../../state/entries/change-history.ts';
import { idOf, type KeyRange } from '../../state/entries/key-selection.ts';
import { selectRange } from '../../state/entries/key-span.ts';
import type { MapItem } from '../../state/entries/map-entry.ts';
import type { Read } from '../map-store.ts';
import { itemOf, type Refusal, type ViewResult } from '../wire/view-query.ts';

/**
 * The number and the bytes of the keys that a client keeps for one transaction. They suffice for all that one run of its function may read, plus
 * all prefetched keys.
 */
const slotsMax = 131_072;
const slotBytesMax = 48 * 1024 * 1024;

const none: readonly MapItem[] = [];

/** Stands for one answer of a member, and has the version of the map table in that answer. Keys with the same `Moment` were read at the same time. */
export interface Moment {
  readonly version: number;
}

/** What a client knows about a key or a range. */
export interface Slot extends Read {
  /** The answer in which the member has last sent this key or range; `undefined` until it has. */
  moment: Moment | undefined;
  item: MapItem | undefined;
  /** The items of a range. Until the member has sent them, they are guessed from an earlier range with the same prefix. */
  items: readonly MapItem[];
  /** True if the key has stayed absent, or the range unchanged, since the earlier answer whose version the last request has named as `since`. */
  isSteady: boolean;
  /** Why the last answer lacks the key: `authorize` has refused it, or has not decided in time (`'late'`). */
  withheld: Refusal | 'late' | undefined;
  /** True if the member has refused the key, even if the function only peeks at it. */
  isRefused: boolean;
  /**
   * False if the last run has only peeked at the key: the transaction does not depend on it, and a refusal counts as absence (see
   * `DraftView.peek`).
   */
  isNeeded: boolean;
  /** The last run of the transaction's function that has read the key. */
  reader: object | undefined;
}

/** A client's store of the keys and ranges that the function of one transaction has read, over all its runs. */
export class KeySlots {
  /** Slots by map and then by key. A combined id would have to be built and hashed for each look-up, and there may be thousands of runs. */
  #maps = new Map<string, Map<string, Slot>>();
  #ranges = new Map<string, Slot>();
  /** The items that the member has sent last for a prefix. */
  readonly #latest = new Map<string, readonly MapItem[]>();
  #count = 0;
  #bytes = 0;

  at(map: string, key: string): Slot {
    return this.#maps.get(map)?.get(key) ?? this.#add(newSlot(map, key, undefined, none));
  }

  /**
   * Returns the slot of a range. A bound may differ in each run, for example if it is the current time. So a new range starts with the items last
   * fetched for its prefix.
   */
  ofRange(range: KeyRange): Slot {
    const { map, prefix: key } = range;
    const known = this.#ranges.get(idOfRange(range));
    return (
      known ?? this.#add(newSlot(map, key, range, selectRange(this.#latest.get(idOf({ map, key })) ?? none, range)))
    );
  }

  /** Stores the member's result for a key or a range in its slot. `result` is `undefined` if the answer was cut off before this key. */
  fill(slot: Slot, result: ViewResult | undefined, moment: Moment): void {
    slot.withheld = undefined;
    if (result === undefined) return;
    slot.isRefused = typeof result === 'object' && 'refusal' in result;
    // A refused key that the function only peeks at counts as absent.
    const isWithheld = result === 'late' || (slot.isRefused && slot.isNeeded);
    if (isWithheld) slot.withheld = result as Refusal | 'late';
    slot.moment = isWithheld ? undefined : moment;
    const range = typeof result === 'object' && 'items' in result ? result : undefined;
    slot.isSteady = result === 'longAbsent' || slot.isRefused || range?.isSteady === true;
    slot.items = range?.items ?? none;
    if (range !== undefined) this.#latest.set(idOf(slot), range.items);
    slot.item = typeof result === 'object' && 'value' in result ? itemOf(slot, result) : undefined;
    this.#bytes += bytesIn(slot);
  }

  /** If the limits are exceeded, forgets all keys except `kept`. */
  trimTo(kept: readonly Slot[]): void {
    if (this.#count <= slotsMax && this.#bytes <= slotBytesMax) return;
    this.#maps = new Map();
    this.#ranges = new Map();
    this.#latest.clear();
    this.#count = this.#bytes = 0;
    for (const slot of kept) this.#add(slot);
  }

  #add(slot: Slot): Slot {
    if (slot.range !== undefined) this.#ranges.set(idOfRange(slot.range), slot);
    else this.#maps.getOrInsertComputed(slot.map, () => new Map()).set(slot.key, slot);
    this.#count += 1;
    this.#bytes += bytesIn(slot);
    return slot;
  }
}

function newSlot(map: string, key: string, range: KeyRange | undefined, items: readonly MapItem[]): Slot {
  return {
    map,
    key,
    range,
    moment: undefined,
    item: undefined,
    items,
    isSteady: false,
    withheld: undefined,
    isRefused: false,
    isNeeded: true,
    reader: undefined,
  };
}

const idOfRange = ({ map, prefix, after, before, limit, reverse }: KeyRange): string =>
  JSON.stringify([map, prefix, after, before, limit, reverse === true]);

export const bytesIn = ({ item, items }: Slot): number =>
  items.reduce((sum, each) => sum + bytesOf(each), item === undefined ? 0 : bytesOf(item));
