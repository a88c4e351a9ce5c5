// The time of a `ttlMs` stands still while the cluster is down. So each value also has the date of its end, by the wall clock, and the
// `ttlMs` only frees its room.
import { createHash } from 'node:crypto';
import { checkedMs, invalid, type StoreOptions } from './store-options.ts';

interface Item {
  readonly key: string;
  readonly value: unknown;
  readonly version: number;
}

interface Abortable {
  readonly signal: AbortSignal;
}

/** The calls that a store needs. Each map of a replica, a node or a client has them. */
export interface StoreMap {
  get(key: string, options: Abortable): Promise<Item | undefined>;
  entries(options: Abortable & { prefix: string; after: string; limit: number }): Promise<readonly Item[]>;
  set(
    key: string,
    value: unknown,
    options: Abortable & { if?: number | undefined; ttlMs?: number },
  ): Promise<{ version: number }>;
  increment(key: string, by: number, options: Abortable & { ttlMs: number; keepTtl: boolean }): Promise<number>;
  delete(keys: { readonly prefix: string }, options: Abortable): Promise<number>;
  delete(key: string, options: Abortable & { if?: number | undefined }): Promise<void>;
  getLimits?(options: Abortable): Promise<object | undefined>;
  setLimits?(limits: { keysMax: number; bytesMax: number }, options: Abortable): Promise<void>;
}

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
/** A quarter of the room of a new cluster, so that three stores leave a quarter to the application. */
const limits = { keysMax: 16_384, bytesMax: 16 * 2 ** 20 };
/** A restore can remove the limit, and an upgrade can make it possible. */
const limitCheckMs = 60_000;
const pageKeys = 256;
const keyLengthMax = 512;

const codeOf = (error: unknown): unknown => (error as { code?: unknown } | null)?.code;
const isOver = ({ expiresAt }: Dated): boolean => expiresAt !== undefined && expiresAt <= Date.now();

/** A visitor may choose a key, so it can have any length. Only the shortened ones have the greatest length. */
export function fittingKey(text: string): string {
  if (text.length < keyLengthMax) return text;
  return text.slice(0, keyLengthMax - 64) + createHash('sha256').update(text, 'utf16le').digest('hex');
}

/** The map would warn that 1.7e9 to 2^31 looks like a date in seconds, unless it is a number of whole days. */
export const ttlFor = (ms: number): number =>
  ms > 19 * dayMs ? Math.ceil(ms / dayMs) * dayMs : Math.max(1, Math.ceil(ms));

/** A map whose values end at a date, whose calls have a time limit, and which has a limit of its own before the first write. */
export class DatedMap<Value extends Dated> {
  readonly #store: string;
  readonly #map: StoreMap;
  readonly #timeoutMs: number;
  #limiting: Promise<void> | undefined;
  #limitedAt = 0;
  #hasWarned = false;

  constructor(store: string, map: StoreMap, { timeoutMs = 5_000 }: StoreOptions) {
    if (typeof map?.increment !== 'function')
      throw invalid(
        `${store}: the map`,
        map,
        'pass one map, such as replica.maps.sessions, and name it in the option maps',
      );
    this.#store = store;
    this.#map = map;
    this.#timeoutMs = checkedMs(`${store}.timeoutMs`, timeoutMs, 2 ** 31 - 1);
  }

  /** Gives all steps of a call one time limit. Express and Fastify answer with the `statusCode` of an error. */
  async call<Result>(steps: (signal: AbortSignal) => Promise<Result>): Promise<Result> {
    const abort = new AbortController();
    const timer = setTimeout(() => abort.abort(), this.#timeoutMs);
    try {
      return await steps(abort.signal);
    } catch (error) {
      if (!(error instanceof Error) || codeOf(error) === 'PAXAKOS_INVALID') throw error;
      if (codeOf(error) === 'PAXAKOS_ABORTED') {
        const message = `${this.#store} has no answer after ${this.#timeoutMs} ms: check that a majority of the members runs, or raise timeoutMs`;
        Object.assign(error, { stack: error.stack?.replace(error.message, message), message });
      }
      throw Object.assign(error, { statusCode: 503 });
    } finally {
      clearTimeout(timer);
    }
  }

  async get(key: string, signal: AbortSignal): Promise<Found<Value> | undefined> {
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
    await this.#limit();
    const ttl = leftMs <= lifetimeMsMax && { ttlMs: ttlFor(leftMs) };
    return (await this.#map.set(key, value, { ...condition, ...ttl, signal })).version;
  }

  /** Stores what `change` returns, unless that is its argument. It runs again if another change comes first. */
  async update(
    key: string,
    change: (value: Value | undefined) => Value | undefined,
    signal: AbortSignal,
  ): Promise<{ readonly former: Value | undefined; readonly found: Found<Value> | undefined }> {
    for (;;) {
      const item = await this.#map.get(key, { signal });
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
  async *entries(prefix: string): AsyncGenerator<Found<Value>, void> {
    for (let after: string | undefined = ''; after !== undefined; ) {
      const range: { prefix: string; after: string } = { prefix, after };
      const items = await this.call((signal) => this.#map.entries({ ...range, limit: pageKeys, signal }));
      for (const item of items) {
        const found = this.#live(item);
        if (found !== undefined) yield found;
      }
      after = items[pageKeys - 1]?.key;
    }
  }

  async clear(prefix: string): Promise<void> {
    await this.call((signal) => this.#map.delete({ prefix }, { signal }));
  }

  #live(item: Item | undefined): Found<Value> | undefined {
    if (item === undefined) return undefined;
    if (typeof item.value !== 'object' || item.value === null)
      throw invalid(
        `${this.#store}: a value of its map`,
        item.value,
        'give the store a map of its own, without a schema',
      );
    return isOver(item.value) ? undefined : (item as Found<Value>);
  }

  /** It waits for the first write, so that a limit which the program sets at its start is not replaced. */
  #limit(): Promise<void> {
    if (this.#limiting !== undefined && performance.now() - this.#limitedAt < limitCheckMs) return this.#limiting;
    const limit = async (signal: AbortSignal): Promise<void> => {
      if ((await this.#map.getLimits?.({ signal })) === undefined) await this.#map.setLimits?.(limits, { signal });
    };
    this.#limitedAt = performance.now();
    this.#limiting = this.call(limit).catch((error: Error) => {
      if (!['PAXAKOS_UPGRADE', 'PAXAKOS_FORBIDDEN', 'PAXAKOS_INVALID'].includes(codeOf(error) as string)) {
        this.#limiting = undefined;
        throw error;
      }
      if (!this.#hasWarned)
        process.emitWarning(
          `${this.#store} cannot limit its map, which may take the room of all maps: ${error.message}`,
        );
      this.#hasWarned = true;
    });
    return this.#limiting;
  }
}
