import type { Consistency } from '@paxakos/core/contracts';
import type { MapLimits, RoomUsage } from '../../state/table/map-quotas.ts';

/** A key-value pair in a map. */
export interface KeyValue<Value> {
  readonly key: string;
  readonly value: Value;
  /** The number of the change that set this value. Each change of any map has a greater version than all earlier changes. */
  readonly version: number;
}

/** The result of `getExpiry`. */
export interface KeyExpiry {
  readonly key: string;
  readonly version: number;
  /** The whole milliseconds until the key expires, at least 1. Absent if the key is permanent. */
  readonly expiresInMs?: number;
}

/** A change to a key. */
export interface KeyChange<Value> {
  readonly key: string;
  /** The new value; `undefined` if the key was deleted or has expired. */
  readonly value: Value | undefined;
  readonly version: number;
}

/** The options of `get` and `entries`. */
export interface MapReadOptions {
  /**
   * Determines how recent the result must be.
   * @defaultValue `'linearizable'`
   */
  readonly consistency?: Consistency;
  /** Aborts the call. */
  readonly signal?: AbortSignal;
}

/** The options of `set`. */
export interface SetOptions {
  /**
   * Sets the value only if the key has this version. If the option is `'absent'` or `undefined`, sets the value only if the map does not
   * contain the key. So you can pass `(await map.get(key))?.version`, or the `current` property of a `MapConflictError`.
   * @defaultValue if the option is omitted, the call sets the value unconditionally
   */
  readonly if?: number | 'absent' | undefined;
  /**
   * Deletes the key after this many milliseconds, unless it is set again. At most 100 years.
   * @defaultValue no limit
   */
  readonly ttlMs?: number;
  /**
   * Keeps the deadline of a key that has one. `ttlMs` then applies only to a key that is new or has no deadline.
   * @defaultValue `false`
   */
  readonly keepTtl?: boolean;
  /** Aborts the call. If the `effect` of the error is `'unknown'`, the change may still take effect. */
  readonly signal?: AbortSignal;
}

/** The options of `delete`. */
export interface DeleteOptions {
  /** Deletes the key only if it has this version. A key that does not exist has the version `undefined`. */
  readonly if?: number | undefined;
  /** Aborts the call, as in `set`. */
  readonly signal?: AbortSignal;
}

/** Selects keys. With any of these options, the keys are sorted by their UTF-16 code units, as `<` compares them. */
export interface KeyBounds {
  /** Returns only keys that begin with this text. */
  readonly prefix?: string | undefined;
  /** Returns only keys that are greater than this one. For the next page, pass the last key of a page. */
  readonly after?: string | undefined;
  /** Returns only keys that are less than this one. With `reverse`, pass the last key of a page here for the next one. */
  readonly before?: string | undefined;
  /**
   * Begins with the greatest key.
   * @defaultValue `false`
   */
  readonly reverse?: boolean | undefined;
  /**
   * The maximum number of keys, 1 or more.
   * @defaultValue no limit
   */
  readonly limit?: number | undefined;
}

/** The options of `entries`. */
export interface RangeOptions extends MapReadOptions, KeyBounds {}

/** The options of `watchEntries`. */
export interface WatchEntriesOptions extends KeyBounds {
  /** Ends the watch. */
  readonly signal?: AbortSignal;
}

/** The options of `increment`. */
export interface IncrementOptions {
  /**
   * Deletes the key after this many milliseconds, unless it changes again.
   * @defaultValue the `ttlMs` that the key has. Its time starts anew
   */
  readonly ttlMs?: number;
  /**
   * Keeps the deadline of a key that has one, as in `set`. So the first increment begins a window of `ttlMs`, and later ones count in it.
   * @defaultValue `false`
   */
  readonly keepTtl?: boolean;
  /** Aborts the call, as in `set`. */
  readonly signal?: AbortSignal;
}

/** The options of `watch`. */
export interface WatchOptions<Value = unknown> {
  /**
   * Yields only changes after this version.
   * @defaultValue none; the watch begins with the current values
   */
  readonly after?: number;
  /** Ends the watch. */
  readonly signal?: AbortSignal;
  /**
   * Receives all selected values at once, and the watch yields only later changes. Instead of throwing `MapCompactedError`, the watch calls
   * this function again. So a cache is right if this function replaces its content. The calls happen while you iterate.
   */
  onReset?(this: void, items: readonly KeyValue<Value>[]): unknown;
}

/** The argument of `setDefaultLimits`. */
export interface DefaultLimits extends Partial<MapLimits> {
  /**
   * Declares that the writers of the map delete old keys when it is full. Its limits then cause no warning and no alert.
   * @defaultValue `false`
   */
  readonly evicts?: boolean;
}

/**
 * A string-keyed map that all nodes share. It can hold any value that the node's codec can encode. `Input` is the type that the
 * map's schema accepts, and `Value` the type that it returns and the map stores.
 *
 * Every call rejects with `InvalidError` (`PAXAKOS_INVALID`) if an argument is invalid. Reads reject with the errors of `node.read`,
 * and changes with those of `node.append`.
 */
export interface ClusterMap<Value = unknown, Input = Value> {
  /**
   * Resolves to the value and the version of a key, or to `undefined` if the map does not contain the key.
   *
   * @example
   * ```ts
   * await replica.maps.config.get('limit'); // { key: 'limit', value: 10, version: 1 }
   * ```
   */
  get(key: string, options?: MapReadOptions): Promise<KeyValue<Value> | undefined>;
  /**
   * Resolves to keys with their values, as they were at one moment. If the options name a bound, `reverse` or `limit`, the keys are
   * sorted. Otherwise, the most recently changed key comes last.
   *
   * @example
   * ```ts
   * const newest = await replica.maps.orders.entries({ prefix: 'ada/', reverse: true, limit: 10 });
   * ```
   */
  entries(options?: RangeOptions): Promise<readonly KeyValue<Value>[]>;
  /**
   * Sets the value of a key, and resolves to the new version. The change takes effect exactly once, even if the leader fails
   * meanwhile.
   *
   * @throws `MapConflictError` (`PAXAKOS_MAP_CONFLICT`) if the `if` condition is not met.
   * @throws `MapFullError` (`PAXAKOS_MAP_FULL`) if the value exceeds a limit of the maps.
   * @example
   * ```ts
   * await replica.maps.config.set('limit', 10, { if: 'absent', ttlMs: 60_000 }); // { version: 1 }
   * ```
   */
  set(key: string, value: Input, options?: SetOptions): Promise<{ readonly version: number }>;
  /**
   * Adds `by` to the number in a key, and resolves to the sum. An absent key counts as 0. The change never conflicts, and takes effect
   * exactly once.
   *
   * @throws `InvalidError` (`PAXAKOS_INVALID`) if the value is not a number, if the sum is beyond ±`Number.MAX_SAFE_INTEGER`, or if the
   * schema refuses the sum. Nothing has changed.
   * @throws `MapFullError` (`PAXAKOS_MAP_FULL`) if the key exceeds a limit of the maps.
   * @example
   * ```ts
   * await replica.maps.visits.increment('/docs'); // 1
   * ```
   */
  increment(key: string, by?: number, options?: IncrementOptions): Promise<number>;
  /**
   * Deletes all keys that begin with `prefix`, and resolves to their number. Up to 1,024 keys disappear at once. More keys take several
   * steps. No value from before the call is left, but a key that is written meanwhile may be.
   *
   * @example
   * ```ts
   * await replica.maps.visits.delete({ prefix: '/docs/' }); // 3
   * ```
   */
  delete(keys: { readonly prefix: string }, options?: Pick<DeleteOptions, 'signal'>): Promise<number>;
  /**
   * Deletes a key. Has no effect if the map does not contain it.
   *
   * @throws `MapConflictError` (`PAXAKOS_MAP_CONFLICT`) if the key has a different version.
   * @example
   * ```ts
   * await replica.maps.config.delete('limit');
   * ```
   */
  delete(key: string, options?: DeleteOptions): Promise<void>;
  /**
   * Watches one key, all keys with a prefix, or all keys. Yields the current values, and then each change, once and in order. The
   * first values are as fresh as those of a `get`. The watch ends with `stop()`.
   *
   * @throws `MapCompactedError` (`PAXAKOS_MAP_COMPACTED`) if the reader is behind by more than 4,096 selected changes or 4 MiB, or if
   * `after` is too old or has never existed in this cluster.
   * @example
   * ```ts
   * for await (const { value } of replica.maps.config.watch('limit')) console.log(value);
   * ```
   */
  watch(
    keys?: string | { readonly prefix: string },
    options?: WatchOptions<Value>,
  ): AsyncIterableIterator<KeyChange<Value>>;
  /**
   * Resolves to the result of `get` for each of up to 4,096 keys, as they were at one moment.
   *
   * @example
   * ```ts
   * const [first, second] = await replica.maps.orders.getMany(['ada/1', 'ada/2']);
   * ```
   */
  getMany(keys: readonly string[], options?: MapReadOptions): Promise<(KeyValue<Value> | undefined)[]>;
  /**
   * Yields what `entries` would return, and again after each commit that changes it. A list never has half a transaction, and a slow reader
   * gets only the latest one. The watch survives an outage, and ends when the process stops.
   *
   * @example
   * ```ts
   * for await (const newest of replica.maps.orders.watchEntries({ prefix: 'ada/', reverse: true, limit: 10 })) console.log(newest);
   * ```
   */
  watchEntries(options?: WatchEntriesOptions): AsyncIterableIterator<readonly KeyValue<Value>[]>;
  /**
   * Resolves to the limits of this map and their use, or to `undefined` if it has none of its own.
   *
   * @example
   * ```ts
   * await replica.maps.sessions.getLimits(); // { keysMax, bytesMax, keyCount, bytes }
   * ```
   */
  getLimits(options?: Pick<MapReadOptions, 'signal'>): Promise<RoomUsage | undefined>;
  /**
   * Limits this map, as `maps.setLimits` does with its name.
   *
   * @example
   * ```ts
   * await replica.maps.sessions.setLimits({ keysMax: 50_000 });
   * ```
   */
  setLimits(limits: Partial<MapLimits>, options?: Pick<MapReadOptions, 'signal'>): Promise<void>;
  /**
   * Limits this map, unless it already has a limit, or `setLimits` has removed one. It is meant for a library, such as a store.
   *
   * @example
   * ```ts
   * await replica.maps.sessions.setDefaultLimits({ keysMax: 16_384 });
   * ```
   */
  setDefaultLimits(limits: DefaultLimits, options?: Pick<MapReadOptions, 'signal'>): Promise<void>;
  /**
   * Resolves to the `count` keys that were changed longest ago, the oldest first. `count` is up to 4,096, and the list ends with the key
   * at which it reaches 1 MiB.
   *
   * @example
   * ```ts
   * const [oldest] = await replica.maps.cache.getOldest(1);
   * ```
   */
  getOldest(count: number, options?: MapReadOptions): Promise<readonly KeyValue<Value>[]>;
  /**
   * Resolves to the limits that all maps share, and their use. They show whether evicting keys of this map can free enough space.
   *
   * @example
   * ```ts
   * await replica.maps.cache.getSharedLimits(); // { keysMax, bytesMax, keyCount, bytes }
   * ```
   */
  getSharedLimits(options?: Pick<MapReadOptions, 'signal'>): Promise<RoomUsage>;
  /**
   * Reports that this process has deleted `count` values that were still in use, because the map was full. The member adds them to its
   * metrics and its status page. The call changes no key, and does not wait.
   *
   * @example
   * ```ts
   * replica.maps.cache.countEvictions(10);
   * ```
   */
  countEvictions(count: number): void;
  /**
   * Resolves to the version and the remaining time to live (TTL) of a key, or to `undefined` if the map does not contain the key.
   *
   * @example
   * ```ts
   * await replica.maps.sessions.getExpiry('ada'); // { key: 'ada', version: 7, expiresInMs: 59_200 }
   * ```
   */
  getExpiry(key: string, options?: MapReadOptions): Promise<KeyExpiry | undefined>;
  /**
   * Resolves to the time by which keys expire, as two bounds in Unix milliseconds. They are about equal if a majority of the members' clocks agree.
   * Resolves to `undefined` while a member does not read format 10 of the maps. It is meant for a library that stores dates, such as a store.
   *
   * @example
   * ```ts
   * const time = await replica.maps.sessions.getClusterTime(); // { reached, ceiling }
   * ```
   */
  getClusterTime(
    options?: Pick<MapReadOptions, 'signal'>,
  ): Promise<{ readonly reached: number; readonly ceiling: number } | undefined>;
}
