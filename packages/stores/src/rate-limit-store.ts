// A visitor's first request stores the end of the window, and counts as one hit. Later requests increment a second key, whose name contains the
// version of the first key. So requests within a window never conflict, and a late request cannot count in the next window. Each process caches the
// windows that it has seen, so that a later request needs no read before its write.
import { type Dated, DatedMap, type Found, fittingKey, lifetimeMsMax, ttlFor } from './dated-map.ts';
import { codeOf, type StoreMap } from './store-map.ts';
import { checkedMs, checkNames, invalid, type StoreOptions } from './store-options.ts';

/** The options of `rateLimitStore`. */
export interface RateLimitStoreOptions extends StoreOptions {
  /**
   * The prefix of this limiter's keys, of up to 200 characters. Limiters on one map share their counts if, and only if, they have the same prefix.
   * A second limiter with the same `limit` and `windowMs` on one map must have a prefix.
   * @defaultValue the `limit` and the `windowMs` of the limiter, such as `'100/60000'`
   */
  readonly prefix?: string;
}

/** The `Store` of `express-rate-limit`. */
export interface RateLimitStore {
  readonly prefix: string;
  init(options: { readonly windowMs: number; readonly limit?: unknown }): void;
  get(key: string): Promise<{ totalHits: number; resetTime: Date } | undefined>;
  increment(key: string): Promise<{ totalHits: number; resetTime: Date }>;
  decrement(key: string): Promise<void>;
  resetKey(key: string): Promise<void>;
  resetAll(): Promise<void>;
}

type Window = Required<Dated>;

/** A counter lives this many milliseconds longer than its window, so that a process with a slow clock does not count from 0 again. */
const lateMs = 5_000;

/**
 * A number for each map, which is part of the `prefix` that `express-rate-limit` sees. That library warns if two stores with the same prefix count
 * one request, which would be wrong for stores on different maps.
 */
const mapNumbers = new WeakMap<object, number>();
let mapCount = 0;
/** For each map, the default prefixes that the limiters of this process have taken. */
const defaultPrefixes = new WeakMap<object, Set<string>>();
/** A store caches the current window of at most this many visitors, and then drops the oldest. That visitor's next request reads the window again. */
const knownWindowsMax = 16_384;

class PaxakosRateLimitStore implements RateLimitStore {
  readonly #map: StoreMap;
  readonly #windows: DatedMap<Window>;
  readonly #known = new Map<string, Found<Window>>();
  #prefix: string | undefined;
  #windowMs: number | undefined;
  /** The error of `init`. Each call throws it again, because newer versions of `express-rate-limit` only log it. */
  #refusal: Error | undefined;

  constructor(map: StoreMap, options: RateLimitStoreOptions) {
    checkNames('rateLimitStore', options, ['prefix']);
    const { prefix } = options;
    if (prefix !== undefined && (typeof prefix !== 'string' || JSON.stringify(prefix).length > 202))
      throw invalid('rateLimitStore.prefix', prefix, 'pass a string of up to 200 characters');
    this.#windows = new DatedMap('rateLimitStore', map, options);
    this.#map = map;
    this.#prefix = prefix;
    if (!mapNumbers.has(map)) mapNumbers.set(map, mapCount++);
  }

  get prefix(): string {
    return `${mapNumbers.get(this.#map)} ${this.#prefix} `;
  }

  init({ windowMs, limit }: Parameters<RateLimitStore['init']>[0]): void {
    this.#windowMs = checkedMs('rateLimit.windowMs', windowMs, lifetimeMsMax);
    if (this.#prefix !== undefined) return;
    const settings = typeof limit === 'number' ? `${limit}/${windowMs}` : `${windowMs}`;
    const taken = defaultPrefixes.getOrInsertComputed(this.#map, () => new Set());
    if (taken.has(settings)) {
      const problem = `another limiter on this map has the same limit and windowMs (${settings})`;
      this.#refusal = invalid('rateLimitStore.prefix', undefined, `${problem}, so pass a prefix such as 'login'`);
      throw this.#refusal;
    }
    taken.add(settings);
    this.#prefix = settings;
  }

  get(key: string): ReturnType<RateLimitStore['get']> {
    return this.#windows.call(async (signal) => {
      const window = await this.#windows.get(this.#keyOf(key), signal);
      if (window === undefined) return undefined;
      const counter = await this.#map.get(this.#counterOf(window.version), { signal });
      return { totalHits: Math.max(0, 1 + Number(counter?.value ?? 0)), resetTime: new Date(window.value.expiresAt) };
    });
  }

  increment(given: string): ReturnType<RateLimitStore['increment']> {
    return this.#windows.call(async (signal) => {
      const key = this.#keyOf(given);
      await this.#windows.order.after(key);
      const [window, later] = (await this.#countInKnown(key, signal)) ?? (await this.#count(key, signal));
      return { totalHits: Math.max(1, 1 + later), resetTime: new Date(window.value.expiresAt) };
    });
  }

  /** Counts a request, and opens a new window if the key has none. Resolves to the window, and to the number of its requests after the first one. */
  async #count(key: string, signal: AbortSignal): Promise<[Found<Window>, number]> {
    const open = (window?: Window): Window => window ?? { expiresAt: Date.now() + this.#checkedWindowMs() };
    const { former, found } = await this.#windows.update(key, open, signal);
    const window = found as Found<Window>;
    this.#known.delete(key);
    if (this.#known.size === knownWindowsMax) this.#known.delete(this.#known.keys().next().value as string);
    this.#known.set(key, window);
    return [window, former === undefined ? 0 : await this.#add(window, 1, signal)];
  }

  /**
   * Counts a hit in a cached window, and resolves to `undefined` if that window is stale. Another process may have reset or evicted it. The
   * increment is then harmless, because nobody reads the counter of that window.
   */
  async #countInKnown(key: string, signal: AbortSignal): Promise<[Found<Window>, number] | undefined> {
    const window = this.#known.get(key);
    if (window === undefined || !this.#windows.isStillLive(window)) return undefined;
    const adding = this.#add(window, 1, signal);
    adding.catch(() => {});
    return (await this.#versionOf(window, signal)) === window.version ? [window, await adding] : undefined;
  }

  /**
   * Resolves to the present version of a window's key. It sends a write whose condition always fails, and takes the version from the conflict
   * error. That write shares one log entry with the increment of the counter, which saves a read. It is a `set` and not a `delete`, because
   * `authorize` may forbid a limiter to delete.
   */
  async #versionOf({ key, value }: Found<Window>, signal: AbortSignal): Promise<number | undefined> {
    // The concurrent increment of the counter awaits `limit` too. Awaiting it here sends both writes in the same turn of the event loop.
    await this.#windows.quota.limit(signal);
    try {
      await this.#map.set(key, value, { if: Number.MAX_SAFE_INTEGER, signal });
    } catch (error) {
      if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
      return (error as { current?: number }).current;
    }
    return undefined;
  }

  /**
   * Takes back the count of one request. It never rejects, because `express-rate-limit` calls it after the response, where a rejection would end the
   * process. After a failure, the request stays counted.
   */
  decrement(key: string): Promise<void> {
    const steps = async (signal: AbortSignal): Promise<void> => {
      const window = await this.#windows.get(this.#keyOf(key), signal);
      // Undo the decrement if it takes the total below 0, as after `resetKey`. The total is the counter plus 1, so the counter may go down to -1.
      if (window !== undefined && (await this.#add(window, -1, signal)) < -1) await this.#add(window, 1, signal);
    };
    return this.#windows.call(steps).catch(() => {});
  }

  resetKey(key: string): Promise<void> {
    return this.#reset(() => {
      this.#known.delete(this.#keyOf(key));
      return this.#windows.delete(this.#keyOf(key));
    });
  }

  resetAll(): Promise<void> {
    this.#known.clear();
    return this.#reset(() => this.#windows.clear(this.#base()));
  }

  /**
   * Runs a reset, and keeps its failure from becoming an unhandled rejection. The types of `express-rate-limit` say that a reset returns nothing, so
   * programs do not await it. The failure is still logged.
   */
  #reset(steps: () => Promise<void>): Promise<void> {
    const result = (async () => steps())();
    result.catch(() => {});
    return result;
  }

  #add({ key: needs, value, version }: Found<Window>, by: number, signal: AbortSignal): Promise<number> {
    const options = { ttlMs: ttlFor(value.expiresAt - Date.now() + lateMs), keepTtl: true, signal };
    const key = this.#counterOf(version);
    return this.#windows.quota.write({ key, value: by, needs }, () => this.#map.increment(key, by, options), signal);
  }

  #checkedWindowMs(): number {
    if (this.#windowMs !== undefined) return this.#windowMs;
    throw invalid(
      'rateLimit.windowMs',
      undefined,
      'pass this store to rateLimit() with a valid windowMs, before you use it',
    );
  }

  /**
   * Returns the common beginning of this limiter's keys. The quotes around the prefix ensure that it is not also the
   * beginning of another limiter's keys.
   */
  #base(): string {
    if (this.#refusal !== undefined) throw this.#refusal;
    return `rate ${JSON.stringify(this.#prefix ?? this.#checkedWindowMs())}`;
  }

  #keyOf(key: unknown): string {
    return fittingKey(`${this.#base()}:${String(key)}`);
  }

  #counterOf(version: number): string {
    return `${this.#base()}#${version}`;
  }
}

/**
 * Returns a store for `express-rate-limit` that keeps one exact count across all processes. Each limiter needs a store of its own.
 *
 * @example
 * ```ts
 * app.use(rateLimit({ windowMs: 60_000, limit: 100, store: rateLimitStore(replica.maps.requests) }));
 * ```
 */
export function rateLimitStore(map: StoreMap, options: RateLimitStoreOptions = {}): RateLimitStore {
  return new PaxakosRateLimitStore(map, options);
}
