import { AbortedError, InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import { checkedInteger, checkNames } from '@paxakos/core/plugin-kit';
import type { TimeBounds } from '../shared/member-clocks.ts';
import { outsideTransactions } from '../shared/running-transaction.ts';
import { checkedSignal } from '../shared/shared-call.ts';
import { isCountable } from '../state/entries/counter-bytes.ts';
import type { MapItem, MapOperation, Transaction } from '../state/entries/map-entry.ts';
import { isLibraryMap, type MapLimits, type RoomUsage } from '../state/table/map-quotas.ts';
import type {
  ClusterMap,
  DefaultLimits,
  DeleteOptions,
  IncrementOptions,
  KeyChange,
  KeyExpiry,
  KeyValue,
  MapReadOptions,
  RangeOptions,
  SetOptions,
  WatchEntriesOptions,
  WatchOptions,
} from './calls/cluster-map.ts';
import { deletePrefix } from './calls/delete-prefix.ts';
import type { MapFormat } from './calls/map-format.ts';
import { limitCalls, type MapLimitsOptions, setDefaultLimits } from './calls/map-limits.ts';
import { checkedKeys, checkedRange, checkedText, rangeNames } from './calls/range-options.ts';
import type { MapParts } from './map-parts.ts';
import type { MapStore, StoreReadOptions } from './map-store.ts';
import { MapOperator, type OperatedMap } from './operated-map.ts';
import { increment } from './transactions/increment.ts';
import { MapWatch } from './watches/map-watch.ts';
import { watchRange } from './watches/range-watch.ts';
import { readKeysMax } from './wire/key-query.ts';

const linearizable: StoreReadOptions = { consistency: 'linearizable' };
const calls = [
  'get',
  'getMany',
  'getExpiry',
  'getOldest',
  'entries',
  'set',
  'increment',
  'delete',
  'getLimits',
  'getSharedLimits',
  'setLimits',
  'setDefaultLimits',
] as const;
const watches = ['watch', 'watchEntries'] as const;
const readNames = ['consistency', 'signal'];

/** Returns a view of a map whose values are functions that decode them, so that a plugin can spread the decoding over time. */
export function deferredMap(map: ClusterMap): Pick<ClusterMap<() => unknown>, 'get' | 'entries' | 'watch'> {
  // The stub of a map that is switched off lacks `deferred`. It never returns a value, so it can serve as its own view.
  return (map as Partial<ReplicatedMap<unknown>>).deferred?.() ?? (map as ClusterMap<() => unknown>);
}

/** Returns the calls with which the tools of an operator use a map of a member. Applications do not need this function. */
export function operatedMap(map: ClusterMap): OperatedMap {
  const operated = (map as Partial<ReplicatedMap<unknown>>).operated?.();
  if (operated !== undefined) return operated;
  throw new InvalidError('maps', undefined, 'use a member of this release whose flag maps is on', 'cannot be operated');
}

/** One of the maps in the state of the cluster. */
export class ReplicatedMap<Value> implements ClusterMap<Value> {
  readonly #format: MapFormat<Value>;
  readonly #parts: MapParts;

  constructor(format: MapFormat<Value>, parts: MapParts) {
    this.#format = format;
    this.#parts = parts;
    // The library's own maps are exempt, because the calls that use them throw under their own names.
    if (isLibraryMap(format.name)) return;
    parts.openCalls.limit<ClusterMap<Value>>(`maps.${format.name}`, this, calls);
    outsideTransactions<ClusterMap<Value>>(`maps.${format.name}`, this, [...calls, ...watches]);
  }

  deferred(): ReplicatedMap<() => Value> {
    return new ReplicatedMap(this.#format.deferred(), this.#parts);
  }

  operated(): OperatedMap | undefined {
    const { store } = this.#parts;
    return store.timed && new MapOperator(this.#format, store as Required<MapStore>);
  }

  async getExpiry(key: string, options?: MapReadOptions): Promise<KeyExpiry | undefined> {
    this.#format.checkKey(key);
    const address = { map: this.#format.name, key };
    const expiry = await this.#parts.store.expiryOf(address, readOptionsOf('getExpiry', options));
    return expiry && { key, ...expiry };
  }

  async getClusterTime(options: Pick<MapReadOptions, 'signal'> = {}): Promise<TimeBounds | undefined> {
    checkNames('getClusterTime', options, ['signal']);
    return this.#parts.store.clusterTime(checkedSignal('getClusterTime', options.signal));
  }

  async get(key: string, options?: MapReadOptions): Promise<KeyValue<Value> | undefined> {
    this.#format.checkKey(key);
    const item = await this.#parts.store.get({ map: this.#format.name, key }, readOptionsOf('get', options));
    return item && (this.#format.read(item) as KeyValue<Value> | Promise<KeyValue<Value>>);
  }

  async getMany(keys: readonly string[], options?: MapReadOptions): Promise<(KeyValue<Value> | undefined)[]> {
    const map = this.#format.name;
    const addresses = checkedKeys(this.#format, keys).map((key) => ({ map, key }));
    const items = await this.#parts.store.getMany(addresses, readOptionsOf('getMany', options));
    const found = (await this.#format.readAll(items.filter((item) => item !== undefined))).values();
    return items.map((item) => item && found.next().value);
  }

  watchEntries(options: WatchEntriesOptions = {}): AsyncIterableIterator<readonly KeyValue<Value>[]> {
    checkNames('watchEntries', options, [...rangeNames, 'signal']);
    const range = checkedRange('watchEntries', this.#format.name, options);
    const isByKey = rangeNames.some((name) => name in options);
    const read = (items: readonly MapItem[]): Promise<readonly KeyValue<Value>[]> =>
      this.#format.readAll(isByKey ? items : items.toSorted((one, other) => one.version - other.version));
    return watchRange(this.#parts.store, range, read, checkedSignal('watchEntries', options.signal));
  }

  async getLimits(options?: MapLimitsOptions): Promise<RoomUsage | undefined> {
    const { maps = {} } = await limitCalls(this.#parts).getLimits(options);
    return Object.hasOwn(maps, this.#format.name) ? maps[this.#format.name] : undefined;
  }

  async getSharedLimits(options?: MapLimitsOptions): Promise<RoomUsage> {
    const { keysMax, bytesMax, keyCount, bytes } = await limitCalls(this.#parts).getLimits(options);
    return { keysMax, bytesMax, keyCount, bytes };
  }

  async setLimits(limits: Partial<MapLimits>, options?: MapLimitsOptions): Promise<void> {
    checkNames('setLimits', limits, ['keysMax', 'bytesMax']);
    await limitCalls(this.#parts).setLimits({ ...limits, map: this.#format.name }, options);
  }

  setDefaultLimits(limits: DefaultLimits, options?: MapLimitsOptions): Promise<void> {
    return setDefaultLimits(this.#parts, this.#format.name, limits, options);
  }

  async getOldest(count: number, options?: MapReadOptions): Promise<readonly KeyValue<Value>[]> {
    checkedInteger('getOldest: count', count, 1, readKeysMax);
    const items = await this.#parts.store.oldest(this.#format.name, count, readOptionsOf('getOldest', options));
    return this.#format.readAll(items);
  }

  countEvictions(count: number): void {
    checkedInteger('countEvictions: count', count, 0, Number.MAX_SAFE_INTEGER);
    for (const record of this.#parts.evictionRecorders) record(this.#format.name, count);
  }

  async entries(options: RangeOptions = {}): Promise<readonly KeyValue<Value>[]> {
    const readOptions = readOptionsOf('entries', options, [...readNames, ...rangeNames]);
    const range = checkedRange('entries', this.#format.name, options);
    const { store } = this.#parts;
    const isRange = rangeNames.some((name) => name in options);
    const items = await (isRange ? store.range(range, readOptions) : store.items(range.map, readOptions));
    return this.#format.readAll(items);
  }

  #observed<Result>(call: 'set' | 'increment' | 'delete', work: () => Promise<Result>): Promise<Result> {
    return this.#parts.probe.observe({ type: 'write', call, map: this.#format.name }, work);
  }

  set(key: string, value: Value, options: SetOptions = {}): Promise<{ readonly version: number }> {
    return this.#observed('set', () => this.#set(key, value, options));
  }

  async #set(key: string, value: Value, options: SetOptions): Promise<{ readonly version: number }> {
    checkNames('set', options, ['if', 'ttlMs', 'keepTtl', 'signal']);
    const signal = checkedSignal('set', options.signal);
    const transactionOf = this.#conditional('set', key, options);
    let isReading = false;
    const readStored = (): Promise<Uint8Array | undefined> => {
      isReading = true;
      return this.#stored(key, signal);
    };
    const operation = this.#format.set(key, value, this.#format.checkedExpiry('set', options), readStored);
    const transaction = operation instanceof Promise ? operation.then(transactionOf) : transactionOf(operation);
    const { version } = await this.#parts.writer.commit(transaction, signal, () => isReading);
    return { version };
  }

  async #stored(key: string, signal: AbortSignal | undefined): Promise<Uint8Array | undefined> {
    try {
      return (
        await this.#parts.store.get({ map: this.#format.name, key }, { ...linearizable, ...(signal && { signal }) })
      )?.value;
    } catch (error) {
      // A client that may only write cannot have read the stored fields, so none need to be preserved.
      if (isPaxakosError(error, 'PAXAKOS_FORBIDDEN')) return undefined;
      throw error;
    }
  }

  increment(key: string, by = 1, options: IncrementOptions = {}): Promise<number> {
    return this.#observed('increment', () => this.#increment(key, by, options));
  }

  async #increment(key: string, by: number, options: IncrementOptions): Promise<number> {
    this.#format.checkKey(key);
    if (!isCountable(by)) throw new InvalidError('increment: by', by, 'pass a number in the range of safe integers');
    checkNames('increment', options, ['ttlMs', 'keepTtl', 'signal']);
    const { ttlMs, keepTtl = false } = this.#format.checkedExpiry('increment', options);
    const step = { kind: 'increment', map: this.#format.name, key, by, ttlMs, keepTtl } as const;
    return increment(this.#parts, this.#format, step, checkedSignal('increment', options.signal));
  }

  delete(keys: { readonly prefix: string }, options?: Pick<DeleteOptions, 'signal'>): Promise<number>;
  delete(key: string, options?: DeleteOptions): Promise<void>;
  delete(key: string | { readonly prefix: string }, options: DeleteOptions = {}): Promise<unknown> {
    return this.#observed('delete', () => this.#delete(key, options));
  }

  async #delete(key: string | { readonly prefix: string }, options: DeleteOptions): Promise<unknown> {
    const map = this.#format.name;
    const isPrefix = typeof key === 'object' && key !== null;
    checkNames('delete', options, isPrefix ? ['signal'] : ['if', 'signal']);
    const signal = checkedSignal('delete', options.signal);
    if (isPrefix) {
      checkNames('delete', key, ['prefix']);
      return deletePrefix(this.#parts, { map, key: checkedText('delete.prefix', key.prefix) }, signal);
    }
    this.#format.checkKey(key);
    await this.#parts.writer.commit(this.#conditional('delete', key, options)({ map, key }), signal);
    return undefined;
  }

  #conditional(call: string, key: string, options: Pick<SetOptions, 'if'>): (operation: MapOperation) => Transaction {
    const condition = this.#format.conditionOf(call, key, options);
    return (operation) => ({ conditions: condition === undefined ? [] : [condition], operations: [operation] });
  }

  watch(
    keys: string | { readonly prefix: string } = { prefix: '' },
    options: WatchOptions<Value> = {},
  ): AsyncIterableIterator<KeyChange<Value>> {
    if (typeof keys === 'string') this.#format.checkKey(keys);
    else checkNames('watch', keys, ['prefix']);
    if (typeof keys !== 'string' && typeof keys.prefix !== 'string')
      throw new InvalidError('watch.prefix', keys.prefix, 'pass a string');
    checkNames('watch', options, ['after', 'signal', 'onReset']);
    const { after, signal, onReset } = options;
    checkedSignal('watch', signal);
    if (onReset !== undefined && typeof onReset !== 'function')
      throw new InvalidError('watch.onReset', onReset, 'pass a function that receives the items');
    if (after !== undefined) checkedInteger('watch.after', after, 0, Number.MAX_SAFE_INTEGER);
    const isPrefix = typeof keys !== 'string';
    const selection = { map: this.#format.name, key: isPrefix ? keys.prefix : keys, isPrefix };
    return new MapWatch(this.#parts.store, this.#format, selection, options).changes;
  }
}

function readOptionsOf(call: string, options: MapReadOptions | undefined, names = readNames): StoreReadOptions {
  if (options === undefined) return linearizable;
  checkNames(call, options, names);
  const { consistency = 'linearizable' } = options;
  const signal = checkedSignal(call, options.signal);
  // Check the signal here, because a stale read on a member never does.
  if (signal?.aborted) throw new AbortedError('none', signal.reason);
  return signal === undefined ? { consistency } : { consistency, signal };
}
