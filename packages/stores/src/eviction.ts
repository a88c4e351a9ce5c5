import { bytesOf, deleteItem, type Item, pageKeys, type StoreMap, type Use } from './store-map.ts';

/** What a write would add to its map. */
export interface Growth {
  readonly key: string;
  readonly value: unknown;
  /** Another key that the write depends on, and that must not be evicted for it. */
  readonly needs?: string;
}

/** A number of keys, and their size. */
interface Amount {
  readonly keys: number;
  readonly bytes: number;
}

interface RefusedWrite {
  readonly growth: Growth;
  /** True if this map's own limit has refused the write, and false if the shared limit of all maps has. */
  readonly isOwnLimit: boolean;
  /** True if the map has refused this write for the first time, so that no eviction has run for it yet. */
  readonly isFirst: boolean;
}

interface Batch {
  readonly writes: (RefusedWrite & { readonly bytes: number })[];
  /** The abort signal for the calls of this batch. It is the signal of the write that joined last, because that write usually times out last. */
  signal: AbortSignal;
  /** The size of the largest write that would fit into the shared limits if this map were empty. */
  sharedBytesMax: number;
  readonly result: Promise<BatchResult>;
}

interface BatchResult {
  readonly hasFreed: boolean;
  readonly bytesMax: number;
}

/** A batch evicts up to this many keys, which fit into one log entry. */
const batchKeysMax = 1_024;
/**
 * An eviction batch deletes at least this share of the map's keys. The member has to scan all keys to find the oldest ones, so batches must be rare.
 */
const batchShareMin = 0.01;

/** What `Eviction` needs from the store whose map it frees. */
export interface EvictionParts {
  readonly map: StoreMap;
  /** Called with the items that a batch has deleted. */
  readonly onEvicted: (items: readonly Item[]) => void;
}

/**
 * Frees space in a full map by deleting the least recently written keys. Refused writes that wait at the same time
 * share one batch, and batches run one at a time. Sizes are estimates: if a batch frees too little, the write is refused again, and joins the
 * next batch.
 */
export class Eviction {
  readonly #parts: EvictionParts;
  #last: Promise<unknown> = Promise.resolve();
  #next: Batch | undefined;

  constructor(parts: EvictionParts) {
    this.#parts = parts;
  }

  /**
   * Adds a refused write to the next eviction batch, and waits for that batch. Resolves to `'some'` if the batch has freed space, to `'nothing'` if
   * it has found no key whose deletion would help, and to `'never'` if the write is too large ever to fit.
   */
  async freeSpace(write: RefusedWrite, signal: AbortSignal): Promise<'some' | 'nothing' | 'never'> {
    if (this.#next === undefined) {
      const next: Batch = {
        writes: [],
        signal,
        sharedBytesMax: Number.POSITIVE_INFINITY,
        result: this.#last.then(() => this.#run(next)),
      };
      this.#last = next.result.catch(() => {});
      this.#next = next;
    }
    const [batch, bytes] = [this.#next, bytesOf(write.growth)];
    batch.writes.push({ ...write, bytes });
    batch.signal = signal;
    const { hasFreed, bytesMax } = await batch.result;
    if (bytes > bytesMax) return 'never';
    // A write for which other maps leave no space is not `'never'`, because their size is an estimate that a concurrent change can spoil.
    return hasFreed && bytes <= batch.sharedBytesMax ? 'some' : 'nothing';
  }

  async #run(batch: Batch): Promise<BatchResult> {
    const { map } = this.#parts;
    // Go on without the limits if they cannot be read, because `authorize` may forbid that. Any other error is not
    // lost: the next read fails with it again.
    const reads = [map.getLimits({ signal: batch.signal }), map.getSharedLimits({ signal: batch.signal })];
    const [use, shared] = await Promise.all(reads.map((read) => read.catch(() => undefined)));
    this.#next = undefined;
    const { signal } = batch;
    const { keyCount = 0, keysMax = 0, bytes: used = 0, bytesMax = Number.POSITIVE_INFINITY } = use ?? {};
    if (shared !== undefined) batch.sharedBytesMax = await this.#bytesLeftByOthers(batch, shared, use);
    const writes = batch.writes.filter(({ bytes }) => bytes <= Math.min(bytesMax, batch.sharedBytesMax));
    if (writes.length === 0) return { hasFreed: false, bytesMax };
    // Count the space that is left within this map's own limits only if these limits have refused the writes. It does not
    // help if all maps together are full.
    const isOwn = use !== undefined && writes.every(({ isOwnLimit }) => isOwnLimit);
    const keys = writes.length - (isOwn ? keysMax - keyCount : 0);
    const bytes = writes.reduce((sum, write) => sum + write.bytes, 0) - (isOwn ? bytesMax - used : 0);
    // The writes fit now, because an earlier batch has freed enough meanwhile. If that estimate is wrong, they are
    // refused again, and the next batch evicts.
    if (keys <= 0 && bytes <= 0 && writes.every(({ isFirst }) => isFirst)) return { hasFreed: true, bytesMax };
    const wanted = { keys: Math.max(keys, 1, Math.floor(keyCount * batchShareMin)), bytes };
    const kept = new Set(writes.flatMap(({ growth }) => [growth.key, growth.needs]));
    const count = bytes > 0 ? batchKeysMax : Math.min(batchKeysMax, wanted.keys);
    const oldest = await map.getOldest(count + Math.min(batchKeysMax, kept.size), { signal });
    const candidates = oldest.filter((item) => !kept.has(item.key));
    const victims = firstItems(candidates, wanted);
    await this.#evict(victims, signal);
    return { hasFreed: victims.length > 0, bytesMax };
  }

  /**
   * Resolves to the bytes of the shared limit that other maps leave to this map, or to 0 if they leave no key. A larger write fails even in an
   * empty map, so nothing must be evicted for it.
   */
  async #bytesLeftByOthers({ writes, signal }: Batch, shared: Use, use: Use | undefined): Promise<number> {
    const free = { keys: shared.keysMax - shared.keyCount, bytes: shared.bytesMax - shared.bytes };
    const own = { keys: use?.keyCount ?? 0, bytes: use?.bytes ?? 0 };
    const largest = writes.reduce((most, { bytes }) => Math.max(most, bytes), 0);
    // A map without limits of its own does not report its size. So add up its keys, but only until they are enough for each write.
    let after = use === undefined ? '' : undefined;
    while (after !== undefined && (free.keys + own.keys < 1 || free.bytes + own.bytes < largest)) {
      const items = await this.#parts.map.entries({ prefix: '', after, limit: pageKeys, signal });
      own.keys += items.length;
      own.bytes += items.reduce((sum, item) => sum + bytesOf(item), 0);
      after = items[pageKeys - 1]?.key;
    }
    return free.keys + own.keys < 1 ? 0 : free.bytes + own.bytes;
  }

  async #evict(victims: readonly Item[], signal: AbortSignal): Promise<void> {
    const { map, onEvicted } = this.#parts;
    const results = await Promise.all(victims.map((item) => deleteItem(map, item, signal)));
    onEvicted(victims.filter((_, at) => results[at]));
  }
}

/** Returns the first items that add up to the wanted keys and bytes, but at most `batchKeysMax`. */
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
