import { deleteItem, type Item, type StoreMap } from './store-map.ts';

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

interface Round {
  readonly writes: { readonly growth: Growth; readonly bytes: number; readonly isOwnLimit: boolean }[];
  /** That of the latest write, which ends last. */
  signal: AbortSignal;
  readonly result: Promise<Outcome>;
}

interface Outcome {
  readonly hasEvicted: boolean;
  readonly bytesMax: number;
}

/** A round deletes up to this many keys, which fit into one entry. */
const roundKeysMax = 1_024;
/** A round deletes at least this share of the keys, because the member looks at all keys to find the oldest ones. */
const roundShareMin = 0.01;

/** Estimates the size as the map counts it with the default codec. A wrong estimate costs another round. */
function bytesOf({ key, value }: Growth | Item): number {
  try {
    return key.length + Buffer.byteLength(JSON.stringify(value)) + 32;
  } catch {
    return key.length + 32;
  }
}

/** Deletes the keys of a full map that were changed longest ago. The writes that wait at the same time share a round. */
export class Eviction {
  readonly #map: StoreMap;
  #last: Promise<unknown> = Promise.resolve();
  #next: Round | undefined;

  constructor(map: StoreMap) {
    this.#map = map;
  }

  /** Resolves to `'never'` if the write exceeds the whole map, and to `'nothing'` if the round has found no key to delete. */
  async makeRoom(growth: Growth, isOwnLimit: boolean, signal: AbortSignal): Promise<'some' | 'nothing' | 'never'> {
    if (this.#next === undefined) {
      const next: Round = { writes: [], signal, result: this.#last.then(() => this.#run(next)) };
      this.#last = next.result.catch(() => {});
      this.#next = next;
    }
    const [round, bytes] = [this.#next, bytesOf(growth)];
    round.writes.push({ growth, bytes, isOwnLimit });
    round.signal = signal;
    const { hasEvicted, bytesMax } = await round.result;
    return bytes > bytesMax ? 'never' : hasEvicted ? 'some' : 'nothing';
  }

  async #run(round: Round): Promise<Outcome> {
    // `authorize` may hide the limits. Any other failure recurs with the next read.
    const use = (await this.#map.getLimits?.({ signal: round.signal }).catch(() => undefined)) as Use | undefined;
    this.#next = undefined;
    const { signal } = round;
    const { keyCount = 0, keysMax = 0, bytes: used = 0, bytesMax = Number.POSITIVE_INFINITY } = use ?? {};
    const writes = round.writes.filter(({ bytes }) => bytes <= bytesMax);
    if (writes.length === 0) return { hasEvicted: false, bytesMax };
    // If all maps together are full, the free part of this map's own limits is of no use.
    const isOwn = use !== undefined && writes.every(({ isOwnLimit }) => isOwnLimit);
    let keys = writes.length - (isOwn ? keysMax - keyCount : 0);
    let bytes = writes.reduce((sum, write) => sum + write.bytes, 0) - (isOwn ? bytesMax - used : 0);
    keys = Math.max(keys, 1, Math.floor(keyCount * roundShareMin));
    const kept = new Set(writes.flatMap(({ growth }) => [growth.key, growth.needs]));
    const count = Math.min(roundKeysMax, bytes > 0 ? roundKeysMax : keys) + Math.min(roundKeysMax, kept.size);
    const victims: Item[] = [];
    for (const item of (await this.#map.getOldest?.(count, { signal })) ?? []) {
      if ((keys <= 0 && bytes <= 0) || victims.length === roundKeysMax) break;
      if (kept.has(item.key)) continue;
      victims.push(item);
      keys -= 1;
      bytes -= bytesOf(item);
    }
    await Promise.all(victims.map((item) => deleteItem(this.#map, item, signal)));
    return { hasEvicted: victims.length > 0, bytesMax };
  }
}
