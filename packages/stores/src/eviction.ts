import type { Amount, ExpirySweep } from './expiry-sweep.ts';
import { bytesOf, deleteItem, type Item, isOver, type StoreMap } from './store-map.ts';

/** What a write would add to its map. */
export interface Growth {
  readonly key: string;
  readonly value: unknown;
  /** A further key that the write relies on. */
  readonly needs?: string;
}

interface Use {
  readonly keyCount: number;
  readonly keysMax: number;
  readonly bytes: number;
  readonly bytesMax: number;
}

interface RefusedWrite {
  readonly growth: Growth;
  /** False if the limit of all maps together has refused it. */
  readonly isOwnLimit: boolean;
  /** True if it has not waited for a round yet. */
  readonly isFirst: boolean;
}

interface Batch {
  readonly writes: (RefusedWrite & { readonly bytes: number })[];
  /** That of the latest write, which ends last. */
  signal: AbortSignal;
  readonly result: Promise<BatchResult>;
}

interface BatchResult {
  readonly hasFreed: boolean;
  readonly bytesMax: number;
}

/** A round deletes up to this many keys, which fit into one entry. */
const batchKeysMax = 1_024;
/** A round that evicts deletes at least this share of the keys, because the member looks at all keys to find the oldest ones. */
const batchShareMin = 0.01;

/** What an eviction needs of its store. */
export interface EvictionParts {
  readonly map: StoreMap;
  readonly sweep: ExpirySweep;
  /** A round looks for expired values for at most this long, so that its writes do not time out. */
  readonly scanMsMax: number;
  /** Gets the number of values that a round has deleted before their date. */
  readonly onEvicted: (count: number) => void;
}

/**
 * Frees space in a full map. It deletes expired values first, and then the keys that were changed longest ago. The writes that wait at the
 * same time share a round. Sizes are estimates, and a wrong estimate costs another round.
 */
export class Eviction {
  readonly #parts: EvictionParts;
  #last: Promise<unknown> = Promise.resolve();
  #next: Batch | undefined;

  constructor(parts: EvictionParts) {
    this.#parts = parts;
  }

  /** Resolves to `'never'` if the write exceeds the whole map, and to `'nothing'` if the round has found no key to delete. */
  async freeSpace(write: RefusedWrite, signal: AbortSignal): Promise<'some' | 'nothing' | 'never'> {
    if (this.#next === undefined) {
      const next: Batch = { writes: [], signal, result: this.#last.then(() => this.#run(next)) };
      this.#last = next.result.catch(() => {});
      this.#next = next;
    }
    const [batch, bytes] = [this.#next, bytesOf(write.growth)];
    batch.writes.push({ ...write, bytes });
    batch.signal = signal;
    const { hasFreed, bytesMax } = await batch.result;
    return bytes > bytesMax ? 'never' : hasFreed ? 'some' : 'nothing';
  }

  async #run(batch: Batch): Promise<BatchResult> {
    const { map, scanMsMax, sweep } = this.#parts;
    // `authorize` may hide the limits. Any other failure recurs with the next read.
    const use = (await map.getLimits?.({ signal: batch.signal }).catch(() => undefined)) as Use | undefined;
    this.#next = undefined;
    const { signal } = batch;
    const { keyCount = 0, keysMax = 0, bytes: used = 0, bytesMax = Number.POSITIVE_INFINITY } = use ?? {};
    const writes = batch.writes.filter(({ bytes }) => bytes <= bytesMax);
    if (writes.length === 0) return { hasFreed: false, bytesMax };
    // If all maps together are full, the free part of this map's own limits is of no use.
    const isOwn = use !== undefined && writes.every(({ isOwnLimit }) => isOwnLimit);
    const keys = writes.length - (isOwn ? keysMax - keyCount : 0);
    const bytes = writes.reduce((sum, write) => sum + write.bytes, 0) - (isOwn ? bytesMax - used : 0);
    // An earlier round has freed enough meanwhile. If that estimate is wrong, the next round evicts.
    if (keys <= 0 && bytes <= 0 && writes.every(({ isFirst }) => isFirst)) return { hasFreed: true, bytesMax };
    const wanted = { keys: Math.max(keys, 1), bytes };
    const keysMin = Math.floor(keyCount * batchShareMin);
    const kept = new Set(writes.flatMap(({ growth }) => [growth.key, growth.needs]));
    const count = bytes > 0 ? batchKeysMax : Math.min(batchKeysMax, Math.max(wanted.keys, keysMin));
    const oldest = (await map.getOldest?.(count + Math.min(batchKeysMax, kept.size), { signal })) ?? [];
    const freed = await sweep.free(wanted, signal, scanMsMax, oldest);
    if (freed.keys >= wanted.keys && freed.bytes >= bytes) return { hasFreed: true, bytesMax };
    const rest = { keys: Math.max(wanted.keys, keysMin) - freed.keys, bytes: bytes - freed.bytes };
    const victims = firstItems(
      oldest.filter((item) => !kept.has(item.key) && !isOver(item)),
      rest,
    );
    await this.#evict(victims, signal);
    return { hasFreed: freed.keys > 0 || victims.length > 0 || oldest.some(isOver), bytesMax };
  }

  async #evict(victims: readonly Item[], signal: AbortSignal): Promise<void> {
    const { map, onEvicted } = this.#parts;
    const results = await Promise.all(victims.map((item) => deleteItem(map, item, signal)));
    // A number is the counter of a rate limit, which belongs to the value of its window.
    const { length } = victims.filter(({ value }, at) => results[at] && typeof value !== 'number');
    if (length > 0) onEvicted(length);
  }
}

/** Returns the first items that add up to an amount, but no more than fit into a round. */
function firstItems(items: readonly Item[], { keys, bytes }: Amount): readonly Item[] {
  const taken: Item[] = [];
  let bytesLeft = bytes;
  for (const item of items) {
    if ((taken.length >= keys && bytesLeft <= 0) || taken.length === batchKeysMax) break;
    taken.push(item);
    bytesLeft -= bytesOf(item);
  }
  return taken;
}
