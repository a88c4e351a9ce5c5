/** The limits of each of the cache's two generations (young and old): a number of keys, and the bytes of their names and values. */
const generationKeysMax = 8_192;
const generationBytesMax = 2 * 1024 * 1024;
/** A larger value is not cached, because it would displace too many others. */
const valueBytesMax = 256 * 1024;

/** A key's value and version, as the member has sent them. */
export interface CachedItem {
  readonly slot: number;
  /** The value of the cache's invalidation counter when the request for this item was sent. */
  readonly askedAt: number;
  readonly isLinearizable: boolean;
  readonly version: number;
  /** `undefined` if the key is absent. */
  readonly value: Uint8Array | undefined;
}

/**
 * A bounded cache of items by key id, which approximates LRU with two generations. New items join the young generation. Once that is full, it
 * becomes the old one, and the previous old one is dropped. Reading an old item copies it back into the young generation.
 */
export class CachedItems {
  #young = new Map<string, CachedItem>();
  #old = new Map<string, CachedItem>();
  /**
   * One buffer for all values of the young generation. A view into the member's answer would keep the whole answer in memory, and a buffer per
   * value would be slow.
   */
  #buffer: Uint8Array | undefined;
  #bytes = 0;

  get(id: string): CachedItem | undefined {
    const young = this.#young.get(id);
    if (young !== undefined) return young;
    const old = this.#old.get(id);
    if (old !== undefined) this.set(id, old);
    return old;
  }

  /** Stores a copy of the item in the young generation, unless its value is too large. */
  set(id: string, { slot, askedAt, isLinearizable, version, value }: CachedItem): void {
    const length = value?.length ?? 0;
    if (length > valueBytesMax) return;
    const bytes = length + 2 * id.length;
    if (this.#young.size === generationKeysMax || this.#bytes + bytes > generationBytesMax) this.#age();
    this.#buffer ??= new Uint8Array(generationBytesMax);
    const copy = value && this.#buffer.subarray(this.#bytes, this.#bytes + length);
    copy?.set(value as Uint8Array);
    this.#bytes += bytes;
    this.#young.set(id, { slot, askedAt, isLinearizable, version, value: copy });
  }

  #age(): void {
    this.#old = this.#young;
    this.#young = new Map();
    this.#buffer = undefined;
    this.#bytes = 0;
  }
}
