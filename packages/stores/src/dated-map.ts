// The time of a `ttlMs` stands still while the cluster is down. So each value also has the date of its end, by the wall clock, and the
// `ttlMs` only frees its room.
import { createHash } from 'node:crypto';
import { CallTimer } from './call-timer.ts';
import { KeyOrder } from './key-order.ts';
import { MapQuota } from './map-quota.ts';
import { StoreLog } from './store-log.ts';
import { codeOf, type Item, isOver, pageKeys, type StoreMap } from './store-map.ts';
import { checkedMs, invalid, type StoreOptions } from './store-options.ts';

/** A stored value. It is absent from `expiresAt` on, in Unix milliseconds. */
export interface Dated {
  readonly expiresAt?: number;
}

export interface Found<Value> {
  readonly key: string;
  readonly value: Value;
  readonly version: number;
}

const dayMs = 86_400_000;
/** A key that ends later gets no `ttlMs`. */
export const lifetimeMsMax: number = 3_650 * dayMs;
const keyLengthMax = 512;

/** A visitor may choose a key, so it can have any length. Only the shortened ones have the greatest length. */
export function fittingKey(text: string): string {
  if (text.length < keyLengthMax) return text;
  return text.slice(0, keyLengthMax - 64) + createHash('sha256').update(text, 'utf16le').digest('hex');
}

/** The map would warn that 1.7e9 to 2^31 looks like a date in seconds, unless it is a number of whole days. */
export const ttlFor = (ms: number): number =>
  ms > 19 * dayMs ? Math.ceil(ms / dayMs) * dayMs : Math.max(1, Math.ceil(ms));

/** A map whose values end at a date, and whose calls have a time limit. */
export class DatedMap<Value extends Dated> {
  readonly order: KeyOrder = new KeyOrder();
  readonly quota: MapQuota;
  readonly log: StoreLog;
  readonly evicts: boolean;
  readonly #timer: CallTimer;
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #timeoutMs: number;

  constructor(store: string, map: StoreMap, { timeoutMs = 5_000, whenFull = 'reject' }: StoreOptions) {
    if (typeof map?.increment !== 'function')
      throw invalid(
        `${store}: the map`,
        map,
        'pass one map, such as replica.maps.sessions, and name it in the option maps',
      );
    if (whenFull !== 'reject' && whenFull !== 'evict')
      throw invalid(`${store}.whenFull`, whenFull, "pass 'evict' or 'reject'");
    this.evicts = whenFull === 'evict';
    if (this.evicts && typeof map.getOldest !== 'function')
      throw invalid(`${store}.whenFull`, whenFull, 'this map lacks getOldest, so upgrade paxakos');
    this.log = new StoreLog(store);
    this.#store = store;
    this.#map = map;
    this.#timeoutMs = checkedMs(`${store}.timeoutMs`, timeoutMs, 2 ** 31 - 1);
    this.#timer = new CallTimer(this.#timeoutMs);
    this.quota = new MapQuota(store, map, this.log, this.evicts, this.#timeoutMs);
  }

  /**
   * Gives all steps of a call one time limit, and logs its failure, unless the error has the code `expected`. Express and Fastify answer
   * with the `statusCode` of an error.
   */
  async call<Result>(steps: (signal: AbortSignal) => Promise<Result>, expected = 'ENOENT'): Promise<Result> {
    const limit = this.#timer.enter();
    try {
      return await steps(limit.abort.signal);
    } catch (error) {
      if (!(error instanceof Error) || codeOf(error) === expected) throw error;
      if (codeOf(error) === 'PAXAKOS_ABORTED') {
        const message = `${this.#store} has no answer after ${this.#timeoutMs} ms: check that a majority of the members runs, or raise timeoutMs`;
        Object.assign(error, { stack: error.stack?.replace(error.message, message), message });
      }
      this.log.failure(error);
      // Node.js prints a warning in the next tick, and the caller may end the process.
      await new Promise((resolve) => process.nextTick(resolve));
      throw codeOf(error) === 'PAXAKOS_INVALID' ? error : Object.assign(error, { statusCode: 503 });
    } finally {
      this.#timer.leave(limit);
    }
  }

  /** Awaits calls that wait for each other. None of them times out while others succeed. */
  many<Result>(calls: readonly Promise<Result>[]): Promise<Result[]> {
    const renew = (result: Result): Result => {
      this.#timer.renew();
      return result;
    };
    return Promise.all(calls.map((call) => call.then(renew)));
  }

  async get(key: string, signal: AbortSignal): Promise<Found<Value> | undefined> {
    await this.order.after(key);
    return this.#live(await this.#map.get(key, { signal }));
  }

  /** A value that is already over deletes its key. Resolves to the new version, or else to 0. */
  async set(
    key: string,
    value: Value,
    signal: AbortSignal,
    condition: { if?: number | undefined } = {},
  ): Promise<number> {
    const leftMs = (value.expiresAt ?? Number.POSITIVE_INFINITY) - Date.now();
    if (leftMs <= 0) return this.#map.delete(key, { ...condition, signal }).then(() => 0);
    const ttl = leftMs <= lifetimeMsMax && { ttlMs: ttlFor(leftMs) };
    const write = (): Promise<{ version: number }> => this.#map.set(key, value, { ...condition, ...ttl, signal });
    return (await this.quota.write({ key, value }, write, signal)).version;
  }

  /** Stores what `change` returns, unless that is its argument. It runs again if another change comes first. `known` spares the first read. */
  async update(
    key: string,
    change: (value: Value | undefined) => Value | undefined,
    signal: AbortSignal,
    known?: Found<Value>,
  ): Promise<{ readonly former: Value | undefined; readonly found: Found<Value> | undefined }> {
    for (let guess = this.#live(known); ; guess = undefined) {
      const item = guess ?? (await this.#map.get(key, { signal }));
      const found = this.#live(item);
      const [former, value] = [found?.value, change(found?.value)];
      if (value === former) return { former, found };
      try {
        const version = await this.set(key, value ?? ({ expiresAt: 0 } as Value), signal, { if: item?.version });
        return { former, found: value && { key, value, version } };
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
      }
    }
  }

  /** Each page has its own time limit, and is from its own moment. */
  async *entries(prefix: string, expected?: string): AsyncGenerator<Found<Value>, void> {
    for (let after: string | undefined = ''; after !== undefined; ) {
      const range: { prefix: string; after: string } = { prefix, after };
      const items = await this.call((signal) => this.#map.entries({ ...range, limit: pageKeys, signal }), expected);
      for (const item of items) {
        const found = this.#live(item);
        if (found !== undefined) yield found;
      }
      after = items[pageKeys - 1]?.key;
    }
  }

  delete(key: string): Promise<void> {
    return this.call((signal) => this.order.enqueue(key, () => this.#map.delete(key, { signal })));
  }

  /** Ends the value of a key with only the right to set it. */
  async expire(key: string, signal: AbortSignal): Promise<void> {
    await this.#map.set(key, { expiresAt: 0 }, { ttlMs: 1, signal }).catch((error: unknown) => {
      // This value is smaller than any that it replaces, so a full map refuses it only if the key is absent.
      if (codeOf(error) !== 'PAXAKOS_MAP_FULL') throw error;
    });
  }

  async clear(prefix: string): Promise<void> {
    await this.call((signal) => this.order.all(() => this.#deleteAll(prefix, signal)));
  }

  /** Many keys take longer than the time limit, which therefore starts anew whenever the cluster answers a read. */
  async #deleteAll(prefix: string, signal: AbortSignal): Promise<void> {
    // A replica may answer `get` from its cache. A member that is too old for `getExpiry` serves no cache.
    const get = (): Promise<unknown> => this.#map.get(prefix, { signal });
    const unlessTooOld = (error: unknown): Promise<unknown> =>
      codeOf(error) === 'PAXAKOS_UPGRADE' ? get() : Promise.reject(error);
    const ask = (): void =>
      void (this.#map.getExpiry?.(prefix, { signal }).catch(unlessTooOld) ?? get()).then(
        () => this.#timer.renew(),
        () => {},
      );
    const timer = setInterval(ask, Math.ceil(this.#timer.stepMs / 2));
    try {
      await this.#map.delete({ prefix }, { signal });
    } finally {
      clearInterval(timer);
    }
  }

  #live(item: Item | undefined): Found<Value> | undefined {
    if (item === undefined) return undefined;
    if (typeof item.value !== 'object' || item.value === null)
      throw invalid(
        `${this.#store}: a value of its map`,
        item.value,
        'give the store a map of its own, without a schema',
      );
    return isOver(item) ? undefined : (item as Found<Value>);
  }
}
