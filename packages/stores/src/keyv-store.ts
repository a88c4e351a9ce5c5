import { DatedMap, fittingKey } from './dated-map.ts';
import { type Entry, LegacyKeys } from './legacy-keys.ts';
import { copyOf } from './plain-data.ts';
import { codeOf, type StoreMap } from './store-map.ts';
import { checkNames, checkNotDate, invalid, type StoreOptions } from './store-options.ts';

/** The storage adapter of Keyv. */
export interface KeyvStore {
  readonly opts: object;
  namespace?: string | undefined;
  get<Value>(key: string): Promise<Value | undefined>;
  getMany<Value>(keys: string[]): Promise<(Value | undefined)[]>;
  set(key: string, value: unknown, ttl?: number): Promise<boolean>;
  delete(key: string): Promise<boolean>;
  clear(): Promise<void>;
  iterator<Value>(namespace?: string): AsyncGenerator<[key: string, value: Awaited<Value>], void>;
  on(event: string, listener: (error: Error) => void): this;
}

/**
 * Returns the prefix of a namespace's keys in the map. The quotes keep `clear()` of the namespace `a` from deleting the keys of the namespace `a:b`.
 */
const prefixOf = (namespace: string | undefined): string => `keyv ${JSON.stringify(namespace ?? '')}:`;

class PaxakosKeyvStore implements KeyvStore {
  /** Keyv 5 offers `iterator()` only for the dialects that it knows. All its versions know `sqlite`, so the store claims to be that. */
  readonly opts: object = { dialect: 'sqlite', url: '' };
  readonly #map: DatedMap<Entry>;
  readonly #legacy: LegacyKeys;
  #isVersion6 = false;
  #isShared6 = false;
  /** True if instances of Keyv with different namespaces use this store. It then cannot tell which of them calls `clear`. */
  #isAmbiguous = false;
  /** The error listeners, one for each Keyv that uses this store. */
  readonly #listeners: ((error: Error) => void)[] = [];
  /** The namespaces of the Keyv instances that use this store, the latest first. */
  #namespaces: readonly (string | undefined)[] = [];
  /** The prefix of the latest namespace. Computing it for each key would slow a cached read down by about 5 %. */
  #prefix = prefixOf(undefined);

  constructor(map: StoreMap, options: StoreOptions) {
    checkNames('keyvStore', options, []);
    this.#map = new DatedMap('keyvStore', map, options);
    this.#legacy = new LegacyKeys(this.#map);
  }

  /**
   * Detects Keyv 6, which reads this property before it checks which methods the store has. If Keyv 6 finds all methods, it sends keys without their
   * namespace, and the store could not tell the keys of two Keyv instances apart. So the store hides some methods from a second instance, which
   * makes that instance prefix its keys itself.
   */
  get capabilities(): undefined {
    this.#isShared6 = this.#isVersion6;
    this.#isVersion6 = true;
    this.#offerCallsOf6(!this.#isShared6);
    // `clear` cannot tell which of the instances calls it.
    this.#isAmbiguous ||= this.#isShared6;
    return undefined;
  }

  /** Shows or hides the methods that only Keyv 6 should see. With them, Keyv 5 would skip its hooks, and `has` would reject during an outage. */
  #offerCallsOf6(isOffered: boolean): void {
    for (const name of ['has', 'hasMany', 'setMany', 'deleteMany'])
      if (isOffered) Reflect.deleteProperty(this, name);
      else Object.defineProperty(this, name, { value: undefined, configurable: true });
  }

  get namespace(): string | undefined {
    return this.#namespaces[0];
  }

  set namespace(namespace: string | undefined) {
    if (prefixOf(namespace).length > 256) throw invalid('Keyv.namespace', namespace, 'use up to 248 characters');
    const isShared = !this.#isVersion6 && this.#listeners.length > 1;
    this.#isAmbiguous ||= isShared && !this.#namespaces.includes(namespace);
    this.#namespaces = [...new Set([namespace, ...(isShared ? this.#namespaces : [])])];
    this.#prefix = prefixOf(namespace);
  }

  on(event: string, listener: (error: Error) => void): this {
    if (event === 'error') this.#listeners.push(listener);
    // Show the methods again that `capabilities` may have hidden. Every version of Keyv calls `on` only after it has checked which methods exist.
    this.#offerCallsOf6(this.#isVersion6);
    return this;
  }

  get<Value>(key: string): Promise<Value | undefined> {
    return this.#read<Value>(key).catch(this.#failRead);
  }

  async getMany<Value>(keys: string[]): Promise<(Value | undefined)[]> {
    const values: (Value | undefined)[] = [];
    for (let from = 0; from < keys.length; from += 1_024) {
      const reads = keys.slice(from, from + 1_024).map((key) => this.#read<Value>(key));
      values.push(...(await Promise.all(reads).catch(this.#failRead)));
    }
    return values;
  }

  #read<Value>(key: string): Promise<Value | undefined> {
    return this.#map.call(async (signal) => {
      const found =
        (await this.#map.get(this.#locate(key).mapKey, signal)) ??
        (await this.#legacy.get(this.#namespace6, key, signal));
      return found?.value.value as Value;
    });
  }

  /** Emits the error of a read, and rethrows it. Without the event, Keyv 5 would treat the error as a cache miss, and not report it. */
  readonly #failRead = (error: Error): never => {
    if (!this.#isVersion6) for (const listener of this.#listeners) listener(error);
    throw error;
  };

  async has(key: string): Promise<boolean> {
    return (await this.get(key)) !== undefined;
  }

  async hasMany(keys: string[]): Promise<boolean[]> {
    return (await this.getMany(keys)).map((value) => value !== undefined);
  }

  async set(key: string, value: unknown, ttl?: number): Promise<boolean> {
    const { mapKey, fields } = this.#locate(key);
    // Without Keyv's serializer, the value is no string, and the caller may change it while the write waits.
    const entry = {
      value: copyOf(value),
      ...fields,
      ...(Number.isFinite(ttl) && ttl && { expiresAt: Date.now() + ttl }),
    };
    const write = async (signal: AbortSignal): Promise<void> => {
      try {
        checkNotDate('Keyv.ttl', ttl);
        await this.#map.set(mapKey, entry, signal);
      } catch (error) {
        // The new value was refused, so delete the old one, which is now stale. The application may not notice the
        // failure, because cache-manager hides it.
        const isRefused = ['PAXAKOS_INVALID', 'PAXAKOS_MAP_FULL'].includes(codeOf(error) as string);
        if (isRefused && this.#map.evicts) await this.#remove(key, mapKey, signal);
        throw error;
      }
      await this.#legacy.supersede(this.#namespace6, key, signal);
    };
    await this.#map.call((signal) => this.#map.order.put(mapKey, () => write(signal)));
    return true;
  }

  async setMany(entries: { key: string; value: unknown; ttl?: number }[]): Promise<boolean[]> {
    return this.#map.many(entries.map(({ key, value, ttl }) => this.set(key, value, ttl)));
  }

  async delete(key: string): Promise<boolean> {
    const { mapKey } = this.#locate(key);
    return this.#map.call((signal) => this.#map.order.enqueue(mapKey, () => this.#remove(key, mapKey, signal)));
  }

  async deleteMany(keys: string[]): Promise<boolean[]> {
    return this.#map.many(keys.map((key) => this.delete(key)));
  }

  async #remove(key: string, mapKey: string, signal: AbortSignal): Promise<boolean> {
    const wasLegacy = await this.#legacy.delete(this.#namespace6, key, signal);
    return (await this.#map.remove(mapKey, signal)) || wasLegacy;
  }

  #checkNamespace(): void {
    if (!this.#isAmbiguous) return;
    const remedy =
      'two namespaces share one keyvStore(), so clear() might empty the wrong one: call keyvStore(map) for each Keyv';
    const error = invalid('Keyv.namespace', this.namespace, remedy);
    this.#map.log.failure(error);
    throw error;
  }

  async clear(): Promise<void> {
    this.#checkNamespace();
    await Promise.all([this.#map.clear(this.#prefix), this.#legacy.clear(this.#namespace6)]);
  }

  async *iterator<Value>(
    namespace: string | undefined = this.namespace,
  ): AsyncGenerator<[string, Awaited<Value>], void> {
    const prefix = prefixOf(this.#isVersion6 ? this.namespace : namespace);
    const own = this.#namespace6;
    for await (const { key, value } of this.#map.latestEntries(prefix)) {
      const whole = value.key ?? `${own ?? namespace}:${key.slice(prefix.length)}`;
      const isPrefixed = own !== undefined && whole.startsWith(`${own}:`);
      yield [isPrefixed ? whole.slice(own.length + 1) : whole, value.value as Awaited<Value>];
    }
    for await (const [key, value] of this.#legacy.entries(own)) yield [key, value as Awaited<Value>];
  }

  /** The namespace under Keyv 6, which passes keys without their namespace. Otherwise `undefined`. */
  get #namespace6(): string | undefined {
    return (this.#isVersion6 && this.namespace) || undefined;
  }

  /**
   * Returns the map's key for a key of Keyv. Keyv 5 prefixes keys with the namespace, unless `useKeyPrefix` is false. Keys of Keyv 6 get the same
   * prefix here, so both versions use the same keys.
   */
  #locate(given: string): { readonly mapKey: string; readonly fields: Omit<Entry, 'value'> } {
    const own = this.#namespace6;
    const plain = this.#isShared6 && given.startsWith(`${own}::`) ? given.slice(`${own}::`.length) : String(given);
    const key = own === undefined ? plain : `${own}:${plain}`;
    const namespace = this.#namespaces.find((each) => each && key.startsWith(`${each}:`));
    const text =
      namespace === undefined
        ? `${this.#prefix}\n${key}`
        : (namespace === this.namespace ? this.#prefix : prefixOf(namespace)) + key.slice(namespace.length + 1);
    const mapKey = fittingKey(text);
    const isPlain = namespace !== undefined && mapKey === text;
    return {
      mapKey,
      fields: { ...(!isPlain && { key }), ...(!this.namespace && key.includes('::') && { isBare: true }) },
    };
  }
}

/**
 * Returns a store for Keyv. Each Keyv needs a store of its own, but several stores can share a map.
 *
 * @example
 * ```ts
 * const cache = new Keyv({ store: keyvStore(replica.maps.cache, { whenFull: 'evict' }), namespace: 'prices' });
 * ```
 */
export function keyvStore(map: StoreMap, options: StoreOptions = {}): KeyvStore {
  return new PaxakosKeyvStore(map, options);
}
