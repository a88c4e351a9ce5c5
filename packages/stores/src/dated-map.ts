// The libraries above a store compute dates by the clock of their own process, which may be wrong. So a value is stored with its date in the
// cluster's time, and `DatedMap` converts that date in both directions. The key's `ttlMs` frees the space a moment after that date.
import { createHash } from 'node:crypto';
import { CallTimer } from './call-timer.ts';
import { ClockOffset } from './clock-offset.ts';
import { KeyOrder } from './key-order.ts';
import { MapQuota } from './map-quota.ts';
import { StoreLog } from './store-log.ts';
import { codeOf, deleteItem, type Item, pageKeys, type StoreMap } from './store-map.ts';
import { checkedMs, invalid, type StoreOptions } from './store-options.ts';

/** A stored value. It counts as expired from `expiresAt` on, in Unix milliseconds by the clock of this process. */
export interface Dated {
  readonly expiresAt?: number;
}

export interface Found<Value> {
  readonly key: string;
  readonly value: Value;
  readonly version: number;
  /** The offset of the clock by which the date of the value was converted. */
  readonly offsetMs: number;
}

const dayMs = 86_400_000;
/** A value that expires more than this many milliseconds (ten years) from now is stored without `ttlMs`. */
export const lifetimeMsMax: number = 3_650 * dayMs;
const keyLengthMax = 512;

/**
 * Shortens a long key with a hash, because a visitor may choose a key of any length. Only shortened keys have the maximum length, so they cannot
 * collide with others.
 */
export function fittingKey(text: string): string {
  if (text.length < keyLengthMax) return text;
  return text.slice(0, keyLengthMax - 64) + createHash('sha256').update(text, 'utf16le').digest('hex');
}

export const ttlFor = (ms: number): number => Math.max(1, Math.ceil(ms));

const isOver = ({ expiresAt }: Dated): boolean => expiresAt !== undefined && expiresAt <= Date.now();

const shifted = <Value extends Dated>(value: Value, ms: number): Value =>
  ms === 0 || value.expiresAt === undefined ? value : { ...value, expiresAt: value.expiresAt + ms };

/** Wraps a map, so that its values expire at a date, and its calls have a timeout. */
export class DatedMap<Value extends Dated> {
  readonly order: KeyOrder = new KeyOrder();
  readonly quota: MapQuota;
  readonly log: StoreLog;
  readonly evicts: boolean;
  readonly #offset: ClockOffset;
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
    this.log = new StoreLog(store);
    this.#store = store;
    this.#map = map;
    this.#timeoutMs = checkedMs(`${store}.timeoutMs`, timeoutMs, 2 ** 31 - 1);
    this.#timer = new CallTimer(this.#timeoutMs);
    this.#offset = new ClockOffset(map);
    const isLive = ({ value }: Item): boolean => !isOver(shifted(Object(value), -this.#offset.ms));
    this.quota = new MapQuota({ store, map, log: this.log, evicts: this.evicts, isLive });
  }

  /**
   * Runs `steps` under one timeout, and logs a failure, unless the error has the code `expected`. Most errors get `statusCode: 503`, which
   * Express and Fastify use for the response.
   */
  async call<Result>(steps: (signal: AbortSignal) => Promise<Result>, expected = 'ENOENT'): Promise<Result> {
    const limit = this.#timer.enter();
    try {
      return await steps(limit.abort.signal);
    } catch (error) {
      if (!Error.isError(error) || codeOf(error) === expected) throw error;
      if (codeOf(error) === 'PAXAKOS_ABORTED') {
        const message = `${this.#store} has no answer after ${this.#timeoutMs} ms: check that a majority of the members runs, or raise timeoutMs`;
        Object.assign(error, { stack: error.stack?.replace(error.message, message), message });
      }
      this.log.failure(error);
      // Let Node.js print the warning, which it does in the next tick, before the caller can end the process.
      await new Promise((resolve) => process.nextTick(resolve));
      throw codeOf(error) === 'PAXAKOS_INVALID' ? error : Object.assign(error, { statusCode: 503 });
    } finally {
      this.#timer.leave(limit);
    }
  }

  /**
   * Awaits a batch of calls that queue behind each other. Each success restarts the timeouts of all open calls, so
   * none times out while there is progress.
   */
  many<Result>(calls: readonly Promise<Result>[]): Promise<Result[]> {
    const renew = (result: Result): Result => {
      this.#timer.renew();
      return result;
    };
    return Promise.all(calls.map((call) => call.then(renew)));
  }

  async get(key: string, signal: AbortSignal): Promise<Found<Value> | undefined> {
    const queued = this.order.after(key);
    if (queued !== undefined) await queued;
    return this.#live(await this.#map.get(key, { signal }), signal);
  }

  /** Returns true if an item that was read earlier has not expired, and the clock has not stepped since. */
  isStillLive({ value, offsetMs }: Found<Value>): boolean {
    return this.#offset.isKnown && offsetMs === this.#offset.ms && !isOver(value);
  }

  /** Stores a value, and resolves to its item. If the value has already expired, it deletes the key instead, and the item has the version 0. */
  async set(
    key: string,
    value: Value,
    signal: AbortSignal,
    condition: { if?: number | undefined } = {},
  ): Promise<Found<Value>> {
    const leftMs = (value.expiresAt ?? Number.POSITIVE_INFINITY) - Date.now();
    if (leftMs <= 0) {
      await this.#map.delete(key, { ...condition, signal });
      return { key, value, version: 0, offsetMs: this.#offset.ms };
    }
    if (value.expiresAt !== undefined) await this.#offset.update(signal);
    const offsetMs = this.#offset.ms;
    const options = { ...condition, ...(leftMs <= lifetimeMsMax && { ttlMs: ttlFor(leftMs) }), signal };
    const write = (): Promise<{ version: number }> => this.#map.set(key, shifted(value, offsetMs), options);
    const { version } = await this.quota.write({ key, value }, write, signal);
    return { key, value, version, offsetMs };
  }

  /**
   * Reads a key, passes its value to `change`, and writes the result with compare-and-set. It retries after a conflict, and writes nothing if
   * `change` returns its argument. If the caller has already read the key, it can pass that item as `known`, which saves the first read.
   */
  async update(
    key: string,
    change: (value: Value | undefined) => Value | undefined,
    signal: AbortSignal,
    known?: Found<Value>,
  ): Promise<{ readonly former: Value | undefined; readonly found: Found<Value> | undefined }> {
    for (let guess = known && this.isStillLive(known) ? known : undefined; ; guess = undefined) {
      const item = guess ?? (await this.#map.get(key, { signal }));
      const found = guess ?? (await this.#live(item, signal));
      const [former, value] = [found?.value, change(found?.value)];
      if (value === former) return { former, found };
      try {
        const stored = await this.set(key, value ?? ({ expiresAt: 0 } as Value), signal, { if: item?.version });
        return { former, found: value && stored };
      } catch (error) {
        if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
      }
    }
  }

  /** Deletes a key, and resolves to true if it had a live value. Unlike `update`, it ends even if other processes keep writing the key. */
  async remove(key: string, signal: AbortSignal): Promise<boolean> {
    const found = await this.#live(await this.#map.get(key, { signal }), signal);
    if (found === undefined) return false;
    if (await deleteItem(this.#map, found, signal)) return true;
    // Another process has changed the key, so delete it without a condition. A deletion does not tell whether it has found a value. So a deletion
    // that succeeds only for an absent key comes first, in the same log entry.
    const [wasAbsent] = await Promise.all([
      deleteItem(this.#map, { key, version: undefined }, signal),
      this.#map.delete(key, { signal }),
    ]);
    return !wasAbsent;
  }

  /** Works like `entries`, but first waits for the earlier changes of this store. A queued change must not call it. */
  latestEntries(prefix: string): AsyncGenerator<Found<Value>, void> {
    return this.entries(prefix, undefined, this.order.afterAll());
  }

  /** Yields the live values, page by page. Each page has its own timeout, and the pages are not one consistent snapshot. */
  async *entries(prefix: string, expected?: string, earlier?: Promise<unknown>): AsyncGenerator<Found<Value>, void> {
    for (let after: string | undefined = ''; after !== undefined;) {
      const range: { prefix: string; after: string } = { prefix, after };
      const items = await this.call(async (signal) => {
        await earlier;
        const page = await this.#map.entries({ ...range, limit: pageKeys, signal });
        if (page.length > 0) await this.#offset.update(signal);
        return page;
      }, expected);
      for (const item of items) {
        const found = this.#converted(item);
        if (found !== undefined) yield found;
      }
      after = items[pageKeys - 1]?.key;
    }
  }

  delete(key: string): Promise<void> {
    return this.call((signal) => this.order.enqueue(key, () => this.#map.delete(key, { signal })));
  }

  /** Expires a key by overwriting it, for a client that may set keys but not delete them. */
  async expire(key: string, signal: AbortSignal): Promise<void> {
    await this.#map.set(key, { expiresAt: 0 }, { ttlMs: 1, signal }).catch((error: unknown) => {
      // Ignore a full map. The empty value is smaller than any that it replaces, so a full map refuses it only if the key is absent anyway.
      if (codeOf(error) !== 'PAXAKOS_MAP_FULL') throw error;
    });
  }

  /** Deletes all keys with a prefix. A key that another process writes meanwhile may stay, but only if it was deleted before that write. */
  async clear(prefix: string): Promise<void> {
    await this.call((signal) => this.order.all(() => this.#deletePrefix(prefix, signal)));
  }

  /** The deletion can take longer than the timeout, so this method polls the cluster meanwhile, and each answer restarts the timeout. */
  async #deletePrefix(prefix: string, signal: AbortSignal): Promise<void> {
    // Poll with `getExpiry`, because a replica may answer `get` from its cache, without asking the cluster.
    const ask = (): void =>
      void this.#map.getExpiry(prefix, { signal }).then(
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

  #live(item: Item | undefined, signal: AbortSignal): Found<Value> | undefined | Promise<Found<Value> | undefined> {
    if (item === undefined) return undefined;
    const isDated = (item.value as Dated | null)?.expiresAt !== undefined;
    const measuring = isDated ? this.#offset.update(signal) : undefined;
    return measuring === undefined ? this.#converted(item) : measuring.then(() => this.#converted(item));
  }

  /** Returns an item with its date by the clock of this process, or `undefined` if it has expired. */
  #converted({ key, value: stored, version }: Item): Found<Value> | undefined {
    if (typeof stored !== 'object' || stored === null)
      throw invalid(`${this.#store}: a value of its map`, stored, 'give the store a map of its own, without a schema');
    const offsetMs = this.#offset.ms;
    const value = shifted(stored as Value, -offsetMs);
    return isOver(value) ? undefined : { key, value, version, offsetMs };
  }
}
