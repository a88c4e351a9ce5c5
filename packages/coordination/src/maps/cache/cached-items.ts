import type { KeyAddress } from '../../state/entries/key-selection.ts';
import { slotCount } from '../wire/tracked-query.ts';

/** The limits of each of the cache's two generations (young and old): a number of items, and the bytes of their keys and values. */
const generationItemsMax = 8_192;
const generationBytesMax = 2 * 1024 * 1024;
/** A larger value is not cached, because it would displace too many others. */
const valueBytesMax = 256 * 1024;
/** A look-up compares only this many of the newest items of a slot, so that keys with equal hashes cannot make it slow. */
const chainMax = 8;

/** A key's value and version, as the member has sent them. */
export interface CachedItem {
  readonly slot: number;
  /** The value of the cache's invalidation counter when the request for this item was sent. */
  readonly askedAt: number;
  readonly isLinearizable: boolean;
  /** The item is valid until this time by the monotonic clock, and by the wall clock, which also runs while the machine is suspended. */
  readonly until: number;
  readonly wallUntil: number;
  readonly version: number;
  /** `undefined` if the key is absent. */
  readonly value: Uint8Array | undefined;
}

/**
 * A bounded cache of items, which approximates LRU with two generations. New items join the young generation. Once that is full, it becomes the
 * old one, and the previous old one is dropped. Reading an old item copies it back into the young generation.
 */
export class CachedItems {
  #young: Generation | undefined;
  #old: Generation | undefined;

  get(address: KeyAddress, slot: number): CachedItem | undefined {
    const young = this.#young?.get(address, slot);
    if (young !== undefined) return young;
    const old = this.#old?.get(address, slot);
    if (old !== undefined) this.set(address, old);
    return old;
  }

  /** Stores a copy of the item in the young generation, unless its value is too large. */
  set(address: KeyAddress, item: CachedItem): void {
    if ((item.value?.length ?? 0) > valueBytesMax) return;
    if (this.#young?.add(address, item) === true) return;
    this.#old = this.#young;
    this.#young = new Generation();
    this.#young.add(address, item);
  }
}

/** The positions of the numbers in an item's header. `next` links to the previous item of the same slot. `valueLength` is -1 for an absent key. */
const [next, askedAt, isLinearizable, version, start, mapLength, keyLength, valueLength] = [0, 1, 2, 3, 4, 5, 6, 7];
const until = 8;
const wallUntil = 9;
const headerLength = 10;

/**
 * An append-only hash table in three typed arrays. A `Map` with an object for each item would slow a key's first read down by a fifth, mostly by
 * hashing strings and collecting garbage. Bytes are never overwritten, so a value that `get` has returned stays valid.
 */
class Generation {
  /** The number of the newest item of each slot. Items count from 1, and 0 means none. */
  readonly #newest = new Uint16Array(slotCount);
  readonly #headers = new Float64Array((generationItemsMax + 1) * headerLength);
  /** The name of each item's map and its key, as UTF-16, and then its value. `#chars` is a view of the same memory. */
  readonly #bytes = new Uint8Array(generationBytesMax);
  readonly #chars = new Uint16Array(this.#bytes.buffer);
  #count = 0;
  #usedChars = 0;

  get({ map, key }: KeyAddress, slot: number): CachedItem | undefined {
    let item = this.#newest[slot] as number;
    for (let compared = 0; item !== 0 && compared < chainMax; compared += 1, item = this.#field(item, next)) {
      const at = this.#field(item, start);
      if (this.#field(item, mapLength) !== map.length || this.#field(item, keyLength) !== key.length) continue;
      if (!this.#hasText(at, map) || !this.#hasText(at + map.length, key)) continue;
      const from = 2 * (at + map.length + key.length);
      const length = this.#field(item, valueLength);
      return {
        slot,
        askedAt: this.#field(item, askedAt),
        isLinearizable: this.#field(item, isLinearizable) === 1,
        until: this.#field(item, until),
        wallUntil: this.#field(item, wallUntil),
        version: this.#field(item, version),
        value: length < 0 ? undefined : this.#bytes.subarray(from, from + length),
      };
    }
    return undefined;
  }

  /** Adds an item, which hides the earlier items of its key. Returns false if the generation is full. */
  add({ map, key }: KeyAddress, item: CachedItem): boolean {
    const valueAt = this.#usedChars + map.length + key.length;
    const end = valueAt + Math.ceil((item.value?.length ?? 0) / 2);
    if (this.#count === generationItemsMax || end > this.#chars.length) return false;
    const headers = this.#headers;
    const at = ++this.#count * headerLength;
    headers[at + next] = this.#newest[item.slot] as number;
    headers[at + askedAt] = item.askedAt;
    headers[at + isLinearizable] = Number(item.isLinearizable);
    headers[at + until] = item.until;
    headers[at + wallUntil] = item.wallUntil;
    headers[at + version] = item.version;
    headers[at + start] = this.#usedChars;
    headers[at + mapLength] = map.length;
    headers[at + keyLength] = key.length;
    headers[at + valueLength] = item.value?.length ?? -1;
    this.#putText(this.#usedChars, map);
    this.#putText(this.#usedChars + map.length, key);
    if (item.value !== undefined) this.#bytes.set(item.value, 2 * valueAt);
    this.#usedChars = end;
    this.#newest[item.slot] = this.#count;
    return true;
  }

  #field(item: number, position: number): number {
    return this.#headers[item * headerLength + position] as number;
  }

  #hasText(from: number, text: string): boolean {
    for (let at = 0; at < text.length; at += 1) if (this.#chars[from + at] !== text.charCodeAt(at)) return false;
    return true;
  }

  #putText(from: number, text: string): void {
    for (let at = 0; at < text.length; at += 1) this.#chars[from + at] = text.charCodeAt(at);
  }
}
