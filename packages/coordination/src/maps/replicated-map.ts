import { type Consistency, InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkedMs, checkNames } from '@paxakos/core/plugin-kit';
import type { MapCondition } from './map-entry.ts';
import type { MapFormat } from './map-format.ts';
import { commitTo, type MapStore } from './map-store.ts';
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
    const item = await this.#store.lookUp((items) => items.get(this.#format.name, key), consistencyOf('get', options));
    return item && (this.#format.decoded(item) as KeyValue<Value>);
  }

  async entries(options: MapReadOptions = {}): Promise<readonly KeyValue<Value>[]> {
    const items = await this.#store.items(this.#format.name, consistencyOf('entries', options));
    return items.map((item) => this.#format.decoded(item) as KeyValue<Value>);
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
    return { version: await commitTo(this.#store, conditions, [operation]) };
  }

  async delete(key: string, options: { readonly if?: number | undefined } = {}): Promise<void> {
    checkNames('delete', options, ['if']);
    this.#format.checkKey(key);
    await commitTo(this.#store, this.#conditions('delete', key, options), [{ map: this.#format.name, key }]);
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
    if (typeof keys === 'string') this.#format.checkKey(keys);
    else checkNames('watch', keys, ['prefix']);
    if (typeof keys !== 'string' && typeof keys.prefix !== 'string')
      throw new InvalidError('watch.prefix', keys.prefix, 'pass a string');
    checkNames('watch', options, ['after', 'signal']);
    const { after, signal } = options;
    if (after !== undefined) checkedInteger('watch.after', after, 0, Number.MAX_SAFE_INTEGER);
    const isPrefix = typeof keys !== 'string';
    const selection = { map: this.#format.name, key: isPrefix ? keys.prefix : keys, isPrefix };
    return this.#store.watch({ selection, after, signal }, (change) => this.#format.decoded(change));
  }
}

function consistencyOf(call: string, options: MapReadOptions): Consistency {
  checkNames(call, options, ['consistency']);
  return options.consistency ?? 'linearizable';
}
