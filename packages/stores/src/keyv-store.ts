import { type Dated, DatedMap, fittingKey } from './dated-map.ts';
import type { StoreMap } from './store-map.ts';
import { checkNames, invalid, type StoreOptions } from './store-options.ts';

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

interface Entry extends Dated {
  readonly value: unknown;
  /** Exists unless the key of Keyv is the namespace, a colon, and the end of the map's key. */
  readonly key?: string;
}

/** With the quotes, `clear()` of the namespace `a` leaves `a:b` alone. */
const prefixOf = (namespace: string | undefined): string => `keyv ${JSON.stringify(namespace ?? '')}:`;

class PaxakosKeyvStore implements KeyvStore {
  /** Keyv offers `iterator()` only for the dialects in its list. */
  readonly opts: object = { dialect: 'etcd', url: '' };
  readonly #map: DatedMap<Entry>;
  /** One for each Keyv that uses this store. */
  readonly #listeners: ((error: Error) => void)[] = [];
  /** The latest one comes first. */
  #namespaces: readonly (string | undefined)[] = [];

  constructor(map: StoreMap, options: StoreOptions) {
    checkNames('keyvStore', options, ['timeoutMs']);
    this.#map = new DatedMap('keyvStore', map, options);
  }

  get namespace(): string | undefined {
    return this.#namespaces[0];
  }

  set namespace(namespace: string | undefined) {
    if (prefixOf(namespace).length > 256) throw invalid('Keyv.namespace', namespace, 'use up to 248 characters');
    const isShared = this.#listeners.length > 1;
    if (isShared && !this.#namespaces.includes(namespace))
      process.emitWarning(
        'two namespaces share one keyvStore(), so clear() and iterator() of both use the later one: call keyvStore(map) for each Keyv',
      );
    this.#namespaces = [...new Set([namespace, ...(isShared ? this.#namespaces : [])])];
  }

  on(event: string, listener: (error: Error) => void): this {
    if (event === 'error') this.#listeners.push(listener);
    return this;
  }

  async get<Value>(key: string): Promise<Value | undefined> {
    return (await this.getMany<Value>([key]))[0];
  }

  async getMany<Value>(keys: string[]): Promise<(Value | undefined)[]> {
    const values: (Value | undefined)[] = [];
    const get = async (key: string): Promise<Value | undefined> =>
      (await this.#map.call((signal) => this.#map.get(this.#placeOf(key).mapKey, signal)))?.value.value as Value;
    try {
      for (let from = 0; from < keys.length; from += 1_024)
        values.push(...(await Promise.all(keys.slice(from, from + 1_024).map(get))));
      return values;
    } catch (error) {
      // Keyv would take a failed read for a miss, and tell nobody.
      for (const listener of this.#listeners) listener(error as Error);
      throw error;
    }
  }

  async set(key: string, value: unknown, ttl?: number): Promise<boolean> {
    const { mapKey, isPlain } = this.#placeOf(key);
    const entry = {
      value,
      ...(!isPlain && { key }),
      ...(Number.isFinite(ttl) && ttl && { expiresAt: Date.now() + ttl }),
    };
    await this.#map.call((signal) => this.#map.order.put(mapKey, () => this.#map.set(mapKey, entry, signal)));
    return true;
  }

  async delete(key: string): Promise<boolean> {
    const { mapKey } = this.#placeOf(key);
    const { former } = await this.#map.call((signal) =>
      this.#map.order.alone(mapKey, () => this.#map.update(mapKey, () => undefined, signal)),
    );
    return former !== undefined;
  }

  clear(): Promise<void> {
    return this.#map.clear(prefixOf(this.namespace));
  }

  async *iterator<Value>(
    namespace: string | undefined = this.namespace,
  ): AsyncGenerator<[string, Awaited<Value>], void> {
    const prefix = prefixOf(namespace);
    for await (const { key, value } of this.#map.entries(prefix))
      yield [value.key ?? `${namespace}:${key.slice(prefix.length)}`, value.value as Awaited<Value>];
  }

  /** Keyv puts the namespace before a key, unless `useKeyPrefix` is false. */
  #placeOf(given: string): { readonly mapKey: string; readonly isPlain: boolean } {
    const key = String(given);
    const namespace = this.#namespaces.find((each) => each && key.startsWith(`${each}:`));
    const text =
      namespace === undefined
        ? `${prefixOf(this.namespace)}\n${key}`
        : prefixOf(namespace) + key.slice(namespace.length + 1);
    const mapKey = fittingKey(text);
    return { mapKey, isPlain: namespace !== undefined && mapKey === text };
  }
}

/**
 * Returns a store for Keyv. Each Keyv needs a store of its own, but several stores can share a map.
 *
 * @example
 * ```ts
 * const cache = new Keyv({ store: keyvStore(replica.maps.cache), namespace: 'prices' });
 * ```
 */
export function keyvStore(map: StoreMap, options: StoreOptions = {}): KeyvStore {
  return new PaxakosKeyvStore(map, options);
}
