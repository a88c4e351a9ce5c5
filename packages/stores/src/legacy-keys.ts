// Release 0.1 did not know the namespace of Keyv 6, and stored its values under legacy keys of the form `NAMESPACE::KEY`. These values stay
// readable until they are replaced or deleted. Each call must also work with only the rights that it needed in 0.1, because `authorize` may grant
// no more: `get` may not list keys, `set` may neither read nor delete, and `clear` may only delete a prefix.
import { type Dated, type DatedMap, type Found, fittingKey } from './dated-map.ts';
import { codeOf } from './store-map.ts';

/** A stored value of Keyv. */
export interface Entry extends Dated {
  readonly value: unknown;
  /** The key as Keyv has passed it. It is omitted if it equals the namespace, a colon, and the part of the map's key after the prefix. */
  readonly key?: string;
  /** True if the key contains `::`, but comes from a Keyv without a namespace. Such a key could be mistaken for a `NAMESPACE::KEY` of release 0.1. */
  readonly isBare?: boolean;
}

const forbidden = 'PAXAKOS_FORBIDDEN';
const prefixOf = (namespace: string): string => `keyv "":\n${namespace}::`;
const isLegacy = (entry: Entry | undefined): entry is Entry => entry !== undefined && entry.isBare !== true;

/** Reads and removes the keys that release 0.1 has stored as `NAMESPACE::KEY` (legacy keys). A Keyv without a namespace has no such keys. */
export class LegacyKeys {
  readonly #map: DatedMap<Entry>;
  /**
   * Caches whether each namespace has legacy keys, so that a namespace without any costs only one read in total. If `authorize` forbids listing
   * keys, the namespace is assumed to have some.
   */
  readonly #hasAny = new Map<string, Promise<boolean>>();

  constructor(map: DatedMap<Entry>) {
    this.#map = map;
  }

  async get(namespace: string | undefined, key: string, signal: AbortSignal): Promise<Found<Entry> | undefined> {
    if (namespace === undefined || !(await this.#exist(namespace))) return undefined;
    const found = await this.#map.get(fittingKey(prefixOf(namespace) + key), signal);
    return isLegacy(found?.value) ? found : undefined;
  }

  /** Deletes the value that release 0.1 has stored for a key. Resolves to true if there was one. */
  async delete(namespace: string | undefined, key: string, signal: AbortSignal): Promise<boolean> {
    if (namespace === undefined || !(await this.#exist(namespace))) return false;
    const change = (entry: Entry | undefined): Entry | undefined => (isLegacy(entry) ? undefined : entry);
    return isLegacy((await this.#map.update(fittingKey(prefixOf(namespace) + key), change, signal)).former);
  }

  /** Removes the legacy value after a new value is stored. Otherwise, the legacy value would reappear when the new one expires. */
  async supersede(namespace: string | undefined, key: string, signal: AbortSignal): Promise<void> {
    if (namespace === undefined) return;
    try {
      await this.delete(namespace, key, signal);
    } catch (error) {
      if (codeOf(error) !== forbidden) throw error;
      await this.#map.expire(fittingKey(prefixOf(namespace) + key), signal);
    }
  }

  async *entries(namespace: string | undefined): AsyncGenerator<[key: string, value: unknown], void> {
    if (namespace === undefined) return;
    for await (const { value } of this.#map.entries(prefixOf(namespace)))
      if (isLegacy(value)) yield [String(value.key).slice(namespace.length + 2), value.value];
  }

  /** Deletes the legacy keys of a namespace. Later calls see none of them, even if the caller does not await this call. */
  async clear(namespace: string | undefined): Promise<void> {
    if (namespace === undefined) return;
    this.#hasAny.set(namespace, Promise.resolve(false));
    try {
      await this.#deleteAll(prefixOf(namespace));
    } catch (error) {
      this.#hasAny.delete(namespace);
      throw error;
    }
  }

  async #deleteAll(prefix: string): Promise<void> {
    const keys: string[] = [];
    try {
      for await (const { key, value } of this.#map.entries(prefix, forbidden)) if (isLegacy(value)) keys.push(key);
      await this.#map.many(keys.map((key) => this.#map.delete(key)));
    } catch (error) {
      if (codeOf(error) !== forbidden) throw error;
      // This client may not list the keys or delete them singly, so delete the whole prefix. That also deletes keys with
      // `isBare`, which only look like legacy keys.
      await this.#map.clear(prefix);
    }
  }

  #exist(namespace: string): Promise<boolean> {
    return this.#hasAny.getOrInsertComputed(namespace, () => this.#find(namespace));
  }

  async #find(namespace: string): Promise<boolean> {
    try {
      for await (const { value } of this.#map.entries(prefixOf(namespace), forbidden)) if (isLegacy(value)) return true;
      return false;
    } catch (error) {
      if (codeOf(error) === forbidden) return true;
      this.#hasAny.delete(namespace);
      throw error;
    }
  }
}
