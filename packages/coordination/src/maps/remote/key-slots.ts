import { bytesOf } from '../../state/change-history.ts';
import type { KeyAddress } from '../../state/key-selection.ts';
import type { MapItem } from '../../state/map-entry.ts';
import type { Refusal, ViewResult } from './view-query.ts';

/** These limits leave room for what a run may read, and for all that is fetched ahead. */
const slotsMax = 131_072;
const slotBytesMax = 48 * 1024 * 1024;

/** One answer of a member, with the version that its table had. */
export interface Moment {
  readonly version: number;
}

/** What a client knows about a key. */
export interface Slot extends KeyAddress {
  /** `undefined` until the member has sent the key. */
  moment: Moment | undefined;
  item: MapItem | undefined;
  /** True if the key has been absent since the moment that the request has named. */
  isLongAbsent: boolean;
  /** The reason why the last answer lacks the key. */
  withheld: Refusal | 'late' | undefined;
  /** True if the member has refused the key, even if the function does not need it. */
  isRefused: boolean;
  /** False if the last run has only peeked at the key. */
  isNeeded: boolean;
  /** The last run that has read the key. */
  reader: object | undefined;
}

/** The keys that the runs of one function have asked for. */
export class KeySlots {
  /** By map and key. Thousands of runs may look a key up, and a joint id would have to be built and hashed each time. */
  #maps = new Map<string, Map<string, Slot>>();
  #count = 0;
  #bytes = 0;

  at(map: string, key: string): Slot {
    return (
      this.#maps.get(map)?.get(key) ??
      this.#add({
        map,
        key,
        moment: undefined,
        item: undefined,
        isLongAbsent: false,
        withheld: undefined,
        isRefused: false,
        isNeeded: true,
        reader: undefined,
      })
    );
  }

  /** `result` is `undefined` if the answer has ended before this key. */
  fill(slot: Slot, result: ViewResult | undefined, moment: Moment): void {
    slot.withheld = undefined;
    if (result === undefined) return;
    slot.isRefused = typeof result === 'object' && 'refusal' in result;
    // A function works without a key at which it only peeks, as if that were absent.
    const isWithheld = result === 'late' || (slot.isRefused && slot.isNeeded);
    if (isWithheld) slot.withheld = result as Refusal | 'late';
    slot.moment = isWithheld ? undefined : moment;
    slot.isLongAbsent = result === 'longAbsent' || slot.isRefused;
    slot.item = typeof result === 'object' && 'value' in result ? itemOf(slot, result) : undefined;
    if (slot.item !== undefined) this.#bytes += bytesOf(slot.item);
  }

  /** Forgets all other keys, once the slots are full. */
  trimTo(kept: readonly Slot[]): void {
    if (this.#count <= slotsMax && this.#bytes <= slotBytesMax) return;
    this.#maps = new Map();
    this.#count = this.#bytes = 0;
    for (const slot of kept) this.#add(slot);
  }

  #add(slot: Slot): Slot {
    this.#maps.set(slot.map, (this.#maps.get(slot.map) ?? new Map()).set(slot.key, slot));
    this.#count += 1;
    if (slot.item !== undefined) this.#bytes += bytesOf(slot.item);
    return slot;
  }
}

/** With spread fields, each item would get a shape of its own, and every read of it would be slow. */
function itemOf({ map, key }: KeyAddress, { version, value, ttlMs }: Omit<MapItem, keyof KeyAddress>): MapItem {
  return ttlMs === undefined ? { map, key, version, value } : { map, key, version, value, ttlMs };
}
