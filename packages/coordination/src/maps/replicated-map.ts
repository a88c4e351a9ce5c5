import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import type { MapChange, MapCondition } from './map-entry.ts';
import { MapCompactedError } from './map-errors.ts';
import type { MapFormat } from './map-format.ts';
import type { MapStore } from './map-store.ts';
import type { MapTable } from './map-table.ts';
import type { KeyChange, KeyValue, MapReadOptions, SetOptions, VersionedMap, WatchOptions } from './versioned-map.ts';

/** One of the maps in the state of the cluster. */
export class ReplicatedMap<Value> implements VersionedMap<Value> {
  readonly #format: MapFormat<Value>;
  readonly #store: MapStore;

  constructor(format: MapFormat<Value>, store: MapStore) {
    this.#format = format;
    this.#store = store;
  }

  async get(key: string, options: MapReadOptions = {}): Promise<KeyValue<Value> | undefined> {
    this.#format.checkKey(key);
    const item = await this.#read('get', options, (table) => table.get(this.#format.name, key));
    return item && (this.#format.decoded(item) as KeyValue<Value>);
  }

  async entries(options: MapReadOptions = {}): Promise<readonly KeyValue<Value>[]> {
    const items = await this.#read('entries', options, (table) => [...table.items(this.#format.name)]);
    return items.map((item) => this.#format.decoded(item) as KeyValue<Value>);
  }

  #read<Result>(call: string, options: MapReadOptions, fn: (table: MapTable) => Result): Promise<Result> {
    checkNames(call, options, ['consistency']);
    return this.#store.read(fn, options.consistency ?? 'linearizable');
  }

  async set(key: string, value: Value, options: SetOptions = {}): Promise<{ readonly version: number }> {
    checkNames('set', options, ['if', 'ttlMs']);
    const { ttlMs } = options;
    if (ttlMs !== undefined) checkedMs('set.ttlMs', ttlMs);
    const conditions = this.#conditions('set', key, options);
    const encoded = this.#format.set(key, value);
    // Awaits the validation only if the schema is asynchronous, so that a later `delete` does not overtake this call.
    const operation = {
      ...(encoded instanceof Promise ? await encoded : encoded),
      ...(ttlMs !== undefined && { ttlMs }),
    };
    return { version: await this.#store.commit(conditions, [operation]) };
  }

  async delete(key: string, options: { readonly if?: number | undefined } = {}): Promise<void> {
    checkNames('delete', options, ['if']);
    this.#format.checkKey(key);
    await this.#store.commit(this.#conditions('delete', key, options), [{ map: this.#format.name, key }]);
  }

  #conditions(call: string, key: string, options: Pick<SetOptions, 'if'>): readonly MapCondition[] {
    if (!('if' in options)) return [];
    // A key that does not exist has the version `undefined` in the results of `get` and in a `MapConflictError`.
    const { if: condition = 'absent' } = options;
    const version = condition === 'absent' ? 0 : condition;
    if (!Number.isSafeInteger(version) || version < 0)
      throw new InvalidError(`${call}.if`, version, "pass a version that get() or set() returned, or 'absent'");
    return [{ map: this.#format.name, key, version }];
  }

  watch(
    keys: string | { readonly prefix: string } = { prefix: '' },
    options: WatchOptions = {},
  ): AsyncIterableIterator<KeyChange<Value>> {
    const { name } = this.#format;
    if (typeof keys === 'string') this.#format.checkKey(keys);
    else checkNames('watch', keys, ['prefix']);
    if (typeof keys !== 'string' && typeof keys.prefix !== 'string')
      throw new InvalidError('watch.prefix', keys.prefix, 'pass a string');
    checkNames('watch', options, ['after', 'signal']);
    const { after, signal } = options;
    if (after !== undefined) checkedInteger('watch.after', after, 0, Number.MAX_SAFE_INTEGER);
    const isWatched = ({ map, key }: MapChange): boolean =>
      map === name && (typeof keys === 'string' ? key === keys : key.startsWith(keys.prefix));
    let seen = after;
    const look = (table: MapTable): readonly KeyChange<Value>[] => {
      const from = seen;
      seen = Math.max(from ?? 0, table.version);
      const changes = from === undefined ? [...table.items(name)] : table.changesAfter(from);
      if (changes !== undefined) return changes.filter(isWatched).map((change) => this.#format.decoded(change));
      // The history has overflowed, but a single-key watch has missed nothing if it has already seen that key's current version.
      const current = typeof keys === 'string' ? table.get(name, keys) : undefined;
      if (from !== undefined && current !== undefined && current.version <= from) return [];
      throw new MapCompactedError(name, from ?? 0);
    };
    return this.#store.follow(look, signal);
  }
}
