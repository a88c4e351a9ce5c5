// The first request of a visitor stores the end of its window, and counts as one. The later ones increment a second key, which is named
// after the version of the first. So requests never conflict inside a window, and a late one cannot count in the next window.
import { type Dated, DatedMap, type Found, fittingKey, lifetimeMsMax, ttlFor } from './dated-map.ts';
import type { StoreMap } from './store-map.ts';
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

/** A counter outlasts its window by this much, so that a process whose clock is late does not count from 0 again. */
const lateMs = 5_000;

/** The library warns if two stores with one prefix count a request, so the prefix that it sees includes the number of the map. */
const mapNumbers = new WeakMap<object, number>();
let mapCount = 0;

class PaxakosRateLimitStore implements RateLimitStore {
  readonly #map: StoreMap;
  readonly #windows: DatedMap<Window>;
  #prefix: string | undefined;
  #windowMs: number | undefined;

  constructor(map: StoreMap, options: RateLimitStoreOptions) {
    checkNames('rateLimitStore', options, ['prefix', 'timeoutMs']);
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
    this.#prefix ??= typeof limit === 'number' ? `${limit}/${windowMs}` : `${windowMs}`;
  }

  get(key: string): ReturnType<RateLimitStore['get']> {
    return this.#windows.call(async (signal) => {
      const window = await this.#windows.get(this.#keyOf(key), signal);
      if (window === undefined) return undefined;
      const counter = await this.#map.get(this.#counterOf(window.version), { signal });
      return { totalHits: Math.max(0, 1 + Number(counter?.value ?? 0)), resetTime: new Date(window.value.expiresAt) };
    });
  }

  increment(key: string): ReturnType<RateLimitStore['increment']> {
    return this.#windows.call(async (signal) => {
      const open = (window?: Window): Window => window ?? { expiresAt: Date.now() + this.#checkedWindowMs() };
      await this.#windows.order.after(this.#keyOf(key));
      const { former, found } = await this.#windows.update(this.#keyOf(key), open, signal);
      const window = found as Found<Window>;
      const later = former === undefined ? 0 : await this.#add(window, 1, signal);
      return { totalHits: Math.max(1, 1 + later), resetTime: new Date(window.value.expiresAt) };
    });
  }

  decrement(key: string): Promise<void> {
    return this.#windows.call(async (signal) => {
      const window = await this.#windows.get(this.#keyOf(key), signal);
      // The count must not fall below 0, for example after `resetKey`.
      if (window !== undefined && (await this.#add(window, -1, signal)) < -1) await this.#add(window, 1, signal);
    });
  }

  resetKey(key: string): Promise<void> {
    return this.#windows.delete(this.#keyOf(key));
  }

  async resetAll(): Promise<void> {
    await this.#windows.clear(this.#base());
  }

  #add({ value, version }: Found<Window>, by: number, signal: AbortSignal): Promise<number> {
    const options = { ttlMs: ttlFor(value.expiresAt - Date.now() + lateMs), keepTtl: true, signal };
    return this.#windows.room.take(() => this.#map.increment(this.#counterOf(version), by, options), signal);
  }

  #checkedWindowMs(): number {
    if (this.#windowMs !== undefined) return this.#windowMs;
    throw invalid(
      'rateLimit.windowMs',
      undefined,
      'pass this store to rateLimit() with a valid windowMs, before you use it',
    );
  }

  /** With its quotes, no prefix is the beginning of another one. */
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
