// A visitor's first request stores the end of the window, and counts as one hit. Later requests increment a second key, whose name contains the
// version of the first key. So requests within a window never conflict, and a late request cannot count in the next window. Each process caches the
// windows that it has seen, so that a later request needs no read before its write.
import { type Dated, DatedMap, type Found, fittingKey, lifetimeMsMax, ttlFor } from './dated-map.ts';
import { codeOf, type StoreMap } from './store-map.ts';
import { checkedMs, checkNames, invalid, type StoreOptions } from './store-options.ts';

/** The options of `rateLimitStore`. */
export interface RateLimitStoreOptions extends StoreOptions {
  /**
   * Limiters on one map share their counts exactly if they have the same prefix. Up to 200 characters.
   * @defaultValue the `windowMs` and the `limit` of the limiter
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

/** `express-rate-limit` warns if two stores with the same prefix count one request. So the prefix that it sees includes a number for each map. */
const mapNumbers = new WeakMap<object, number>();
let mapCount = 0;
/** For each map, the default prefixes that the stores of this process have got. */
const defaultPrefixes = new WeakMap<object, Set<string>>();
/** Beyond this number, a store drops its oldest cached window. The next request of that visitor reads the window again. */
const knownWindowsMax = 16_384;

class PaxakosRateLimitStore implements RateLimitStore {
  readonly #map: StoreMap;
  readonly #windows: DatedMap<Window>;
  readonly #known = new Map<string, Found<Window>>();
  #prefix: string | undefined;
  #windowMs: number | undefined;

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
    this.#prefix = typeof limit === 'number' ? `${limit}/${windowMs}` : `${windowMs}`;
    const taken = defaultPrefixes.get(this.#map) ?? new Set();
    if (taken.has(this.#prefix))
      process.emitWarning(
        `two limiters on one map have the default prefix "${this.#prefix}", so they share their counts: pass a prefix to each rateLimitStore()`,
      );
    defaultPrefixes.set(this.#map, taken.add(this.#prefix));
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

  /** Resolves to the window and the number of its later requests. */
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
    if (window === undefined || window.value.expiresAt <= Date.now()) return undefined;
    const adding = this.#add(window, 1, signal);
    adding.catch(() => {});
    return (await this.#versionOf(window, signal)) === window.version ? [window, await adding] : undefined;
  }

  /**
   * Gets the version of a key from the conflict of a write whose condition always fails. That write shares the log entry of the increment, which
   * saves a read. It is a `set`, because `authorize` may forbid a limiter to delete.
   */
  async #versionOf({ key, value }: Found<Window>, signal: AbortSignal): Promise<number | undefined> {
    // The increment awaits this too, so both writes are sent in the same turn of the event loop.
    await this.#windows.quota.limit(signal);
    try {
      await this.#map.set(key, value, { if: Number.MAX_SAFE_INTEGER, signal });
    } catch (error) {
      if (codeOf(error) !== 'PAXAKOS_MAP_CONFLICT') throw error;
      return (error as { current?: number }).current;
    }
    return undefined;
  }

  /** Never rejects: the library calls it after the response, where a rejection would end the process. After a failure, the request stays counted. */
  decrement(key: string): Promise<void> {
    const steps = async (signal: AbortSignal): Promise<void> => {
      const window = await this.#windows.get(this.#keyOf(key), signal);
      // The count must not fall below 0, for example after `resetKey`.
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
   * The library's types say that a reset returns nothing, so programs do not await it. A failure is logged, and must not be an unhandled
   * rejection.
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

  /** The quotes ensure that no limiter's prefix is the beginning of another's. */
  #base(): string {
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
