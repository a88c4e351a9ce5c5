import { type ApplyHandlers, InvalidError, UnknownEntryError } from '@paxakos/core/contracts';
import { MapCompactedError } from '@paxakos/errors';
import type { LimitUse } from '@paxakos/link';
import { bytesOf, ChangeHistory, entryChangesMax, excessOf } from './change-history.ts';
import { bytesOfNumber, isCountable, numberOfBytes, sumOf } from './counter-bytes.ts';
import { ForgottenKeys, type FrozenForgotten } from './forgotten-keys.ts';
import { KeyLifetimes } from './key-lifetimes.ts';
import { idOf, isSelected, type KeyRange, type KeySelection } from './key-selection.ts';
import { batchVersionOf, changesOf, decodeBatch, encodeOutcomes } from './map-batch.ts';
import {
  type BatchEntry,
  type CallOutcome,
  type ExpireEntry,
  type Increment,
  type MapCall,
  type MapChange,
  type MapEntry,
  type MapItem,
  type MapOperation,
  type MapOutcome,
  mapsVersion,
  type PrefixDeletion,
  type TickEntry,
  type Transaction,
} from './map-entry.ts';
import { byVersion, MapItems } from './map-items.ts';
import { SortedKeys } from './sorted-keys.ts';
import { type FrozenQueue, TransactionQueue } from './transaction-queue.ts';

/** The limits of a table: the number of its keys, and the size of its keys and values in bytes. */
const keysMax = 65_536;
const bytesMax = 64 * 1024 * 1024;
/** The maximum length of a key or a map name, in characters. */
export const keyLengthMax = 1_024;
/** The maximum size of an encoded value, in bytes. */
export const valueBytesMax: number = 1024 * 1024;

/** The versions between these two were skipped after a restore. Only a lost cluster can have issued them. */
type VersionGap = readonly [before: number, after: number];

/** The result of `MapTable.freeze`. The optional properties exist from format 2 on, and `queue` in format 3. */
export interface FrozenMaps {
  readonly format: 1 | 2 | 3;
  /** The version of the last change. */
  readonly version: number;
  readonly items: readonly MapItem[];
  readonly history: readonly MapChange[];
  /** The version before the first change in `history`. */
  readonly base?: number;
  readonly forgotten?: FrozenForgotten;
  readonly gaps?: readonly VersionGap[];
  readonly elapsedMs?: number;
  /** The version and the deadline of each item that has one. */
  readonly deadlines?: readonly (readonly [version: number, deadline: number])[];
  readonly queue?: FrozenQueue;
}

const nothing: FrozenMaps = { format: 1, version: 0, items: [], history: [] };

/**
 * The maps of a cluster, as a part of its state. A map exists as long as it contains a key.
 *
 * The table is deterministic and has no clock. Malformed entries have no effect. The table holds at most 65,536 keys and 64 MiB, and
 * refuses changes beyond that. It remembers the last 4,096 changes, up to 4 MiB.
 */
export class MapTable {
  readonly lifetimes: KeyLifetimes;
  #version: number;
  #size = 0;
  #bytes = 0;
  readonly #maps = new Map<string, MapItems>();
  readonly #keys = new Map<string, SortedKeys>();
  readonly #history: ChangeHistory;
  /** Exists from the first entry of format 2 on. Until then, the frozen table must equal that of a release that has only format 1. */
  #forgotten: ForgottenKeys | undefined;
  #gaps: readonly VersionGap[];
  /** Exists from the first entry of format 3 on. */
  #queue: TransactionQueue | undefined;

  /** Creates an empty table, or restores one from the result of `freeze`. */
  constructor(frozen: FrozenMaps = nothing) {
    if (![1, 2, 3].includes(frozen.format))
      throw new InvalidError(
        'maps.format',
        frozen.format,
        'install the release of @paxakos/coordination that wrote it',
      );
    const { version, history, base = version - history.length, forgotten, gaps = [], elapsedMs = 0 } = frozen;
    this.#version = version;
    this.#gaps = gaps;
    this.#forgotten = forgotten && new ForgottenKeys(forgotten);
    this.#queue = frozen.queue && this.#createQueue(frozen.queue);
    this.#history = new ChangeHistory(history, base, (change) => this.#onDrop(change));
    this.lifetimes = new KeyLifetimes(elapsedMs);
    const deadlines = new Map(frozen.deadlines);
    for (const item of frozen.items) {
      this.#put(item, deadlines.get(item.version));
      this.#index(item, true);
    }
  }

  /** The handlers for map entries. */
  readonly handlers: ApplyHandlers<MapEntry | BatchEntry | TickEntry> = {
    'map/expire': (entry) => this.#expire(known(entry, 1)),
    'map/transact': (entry) => this.#transact(known(entry, 1)),
    'map/batch': (entry) => this.#batch(entry),
    'map/tick': (entry) => {
      const { from, to } = known(entry, 2);
      this.#upgrade();
      this.lifetimes.tick(from, to);
    },
  };

  /** The version of the last change; 0 before the first one. */
  get version(): number {
    return this.#version;
  }

  /** The highest version of the format `maps` that the table has applied. */
  get format(): FrozenMaps['format'] {
    return this.#forgotten === undefined ? 1 : this.#queue === undefined ? 2 : 3;
  }

  get limits(): Readonly<Record<string, LimitUse>> {
    return { map_keys: { used: this.#size, max: keysMax }, map_bytes: { used: this.#bytes, max: bytesMax } };
  }

  names(): Iterable<string> {
    return this.#maps.keys();
  }

  sizeOf(map: string): number {
    return this.#maps.get(map)?.size ?? 0;
  }

  get(map: string, key: string): MapItem | undefined {
    return this.#maps.get(map)?.get(key);
  }

  /** Returns the selected items in the order of their versions. */
  select({ map, key, isPrefix }: KeySelection): readonly MapItem[] {
    const items = this.#maps.get(map);
    if (items === undefined) return [];
    if (!isPrefix) return [items.get(key)].filter((item) => item !== undefined);
    if (key === '') return items.inOrder();
    return [...this.range({ map, prefix: key, after: '', limit: keysMax })].sort(byVersion);
  }

  /** Yields the items of a range in the order of their keys. The table must not change meanwhile. */
  *range({ map, prefix, after, limit }: KeyRange): IterableIterator<MapItem> {
    let left = limit;
    for (const key of this.#keys.get(map)?.from(after > prefix ? after : prefix) ?? []) {
      if (left === 0 || !key.startsWith(prefix)) return;
      if (key === after) continue;
      left -= 1;
      yield this.get(map, key) as MapItem;
    }
  }

  /** Returns the changes after this version, or `undefined` if the table no longer remembers all of them. */
  changesAfter(version: number): readonly MapChange[] | undefined {
    return version < this.#history.base ? undefined : this.#history.after(version);
  }

  /** Returns those changes after this version that the table still remembers. */
  rememberedAfter(version: number): readonly MapChange[] {
    return this.#history.after(version);
  }

  /** Returns the selected changes after a version. They are complete unless `refusalOf` returns an error. */
  changesIn(selection: KeySelection, after: number): readonly MapChange[] {
    return this.#history.after(after).filter((change) => isSelected(change, selection));
  }

  /** Returns the reason why a watch cannot continue after this version, or `undefined` if it can. */
  refusalOf(selection: KeySelection, after: number): MapCompactedError | undefined {
    if (this.#gaps.some((gap) => gap[0] < after && after < gap[1]))
      return new MapCompactedError(selection.map, after, 'unreached');
    return this.#mayHaveForgotten(selection, after) ? new MapCompactedError(selection.map, after) : undefined;
  }

  #mayHaveForgotten(selection: KeySelection, after: number): boolean {
    const { base } = this.#history;
    if (after >= base) return false;
    if (this.#forgotten !== undefined && after >= this.#forgotten.floor)
      return (
        this.#forgotten.hasAfter(selection, after) ||
        this.select(selection).some(({ version }) => after < version && version <= base)
      );
    // A single key has not changed if its current version is old enough.
    return selection.isPrefix || (this.get(selection.map, selection.key)?.version ?? base) > after;
  }

  /** Makes all later versions greater than `min`. */
  raiseVersions(min: number): void {
    this.#upgrade();
    if (min <= this.#version) return;
    this.#gaps = [...this.#gaps, [this.#version, min]];
    this.#version = min;
  }

  /** Returns the content of the table as a value that does not change afterwards. */
  freeze(): FrozenMaps {
    const items = [...this.#maps.values()].flatMap((map) => map.inOrder());
    const frozen = { format: this.format, version: this.#version, items, history: this.#history.after(0) };
    if (this.#forgotten === undefined) return frozen;
    const deadlines: (readonly [number, number])[] = [];
    for (const { version, ttlMs } of items) {
      const deadline = ttlMs && this.lifetimes.deadlineOf(version);
      if (deadline !== undefined) deadlines.push([version, deadline]);
    }
    const { elapsedMs } = this.lifetimes;
    const forgotten = this.#forgotten.freeze();
    const queue = this.#queue && { queue: this.#queue.freeze() };
    return { ...frozen, base: this.#history.base, forgotten, gaps: this.#gaps, elapsedMs, deadlines, ...queue };
  }

  #upgrade(): void {
    this.#forgotten ??= new ForgottenKeys({ floor: this.#history.base, keys: [] });
  }

  #batch({ type, bytes }: BatchEntry): Uint8Array {
    const version = batchVersionOf(bytes) ?? 0;
    if (version > mapsVersion) known({ type, version }, mapsVersion);
    this.#upgrade();
    if (version === mapsVersion) this.#queue ??= this.#createQueue();
    const calls = decodeBatch(bytes) ?? [];
    const allowed = calls.filter((call) => call !== 'refused');
    const isValid =
      excessOf(allowed.flatMap(({ operations }) => operations)) === undefined &&
      allowed.reduce((sum, call) => sum + changesOf(call), 0) <= entryChangesMax;
    return encodeOutcomes(
      (isValid ? calls : []).map((call) => (call === 'refused' ? { type: call } : this.#call(call))),
    );
  }

  #createQueue(frozen?: FrozenQueue): TransactionQueue {
    return new TransactionQueue(
      {
        versionOf: ({ map, key }) => this.get(map, key)?.version ?? 0,
        transact: (transaction) => this.#transact(transaction),
      },
      frozen,
    );
  }

  #call(call: MapCall): CallOutcome {
    const { step } = call;
    if (step === undefined) return this.#transact(call);
    if (step.kind === 'increment') return this.#increment(step);
    if (step.kind === 'prefix') return this.#deletePrefix(step);
    return this.#queue !== undefined && isTransaction(call) ? this.#queue.apply(call, step) : { type: 'void' };
  }

  #increment({ map, key, by, ttlMs: newTtlMs }: Increment): CallOutcome {
    if (!isCountable(by)) return { type: 'void' };
    const item = this.get(map, key);
    const count = sumOf(item === undefined ? 0 : numberOfBytes(item.value), by);
    if (typeof count === 'string') return { type: count };
    const ttlMs = newTtlMs ?? item?.ttlMs;
    const operation = { map, key, value: bytesOfNumber(count), ...(ttlMs !== undefined && { ttlMs }) };
    return { ...this.#transact({ conditions: [], operations: [operation] }), count };
  }

  #deletePrefix({ map, key: prefix, upTo }: PrefixDeletion): CallOutcome {
    const keys: string[] = [];
    for (const { key, version } of this.range({ map, prefix, after: '', limit: keysMax }))
      if ((upTo === 0 || version <= upTo) && keys.push(key) === entryChangesMax) break;
    for (const key of keys) this.#change({ map, key });
    return { type: 'committed', version: this.#version, count: keys.length };
  }

  #transact(transaction: Transaction): MapOutcome {
    if (!isTransaction(transaction)) return { type: 'void' };
    const { conditions, operations } = transaction;
    for (const [condition, { map, key, version }] of conditions.entries()) {
      const current = this.get(map, key)?.version ?? 0;
      if (current !== version) return { type: 'conflict', condition, version: current };
    }
    if (!this.#hasRoomFor(operations)) return { type: 'full' };
    for (const operation of operations) this.#change(operation);
    return { type: 'committed', version: this.#version };
  }

  #expire({ keys }: ExpireEntry): number {
    if (!Array.isArray(keys) || keys.length > entryChangesMax || !keys.every(isAddress)) return 0;
    const before = this.#version;
    for (const { map, key, version } of keys) if (this.get(map, key)?.version === version) this.#change({ map, key });
    return this.#version - before;
  }

  #hasRoomFor(operations: readonly MapOperation[]): boolean {
    let keys = 0;
    let bytes = 0;
    for (const operation of operations) {
      const item = this.get(operation.map, operation.key);
      keys += Number(operation.value !== undefined) - Number(item !== undefined);
      bytes += (operation.value && bytesOf(operation)) ?? 0;
      bytes -= item === undefined ? 0 : bytesOf(item);
    }
    return (keys <= 0 || this.#size + keys <= keysMax) && (bytes <= 0 || this.#bytes + bytes <= bytesMax);
  }

  /** Carries out an operation. Deleting a key that does not exist does not count as a change. */
  #change({ map, key, value, ttlMs }: MapOperation): void {
    const former = this.#remove(map, key);
    if (former === undefined && value === undefined) return;
    this.#version += 1;
    const version = this.#version;
    const change: MapChange =
      value === undefined
        ? { map, key, version }
        : ttlMs === undefined
          ? { map, key, version, value }
          : { map, key, version, value, ttlMs };
    if (value !== undefined) this.#put(change as MapItem);
    if (former === undefined || value === undefined) this.#index(change, former === undefined);
    if (former !== undefined && former.version <= this.#history.base) this.#forgotten?.add(former);
    this.#history.add(change);
  }

  #onDrop(change: MapChange): void {
    if (this.get(change.map, change.key)?.version === change.version) this.#forgotten?.delete(change);
    else this.#forgotten?.add(change);
  }

  #put(item: MapItem, deadline?: number): void {
    const items = this.#maps.get(item.map) ?? new MapItems();
    items.add(item);
    this.#maps.set(item.map, items);
    this.#size += 1;
    this.#bytes += bytesOf(item);
    this.lifetimes.add(item, deadline);
  }

  #remove(map: string, key: string): MapItem | undefined {
    const items = this.#maps.get(map);
    const item = items?.get(key);
    if (items === undefined || item === undefined) return undefined;
    items.delete(key);
    if (items.size === 0) this.#maps.delete(map);
    this.#size -= 1;
    this.#bytes -= bytesOf(item);
    this.lifetimes.delete(item);
    return item;
  }

  #index({ map, key }: MapChange, isAdded: boolean): void {
    const keys = this.#keys.get(map) ?? new SortedKeys();
    if (isAdded) keys.add(key);
    else keys.delete(key);
    if (keys.isEmpty) this.#keys.delete(map);
    else this.#keys.set(map, keys);
  }
}

/** Throws for an entry of another version, so that the node keeps its state and becomes outdated. */
export function known<Entry extends { readonly type: string; readonly version?: unknown }>(
  entry: Entry,
  expected: number,
): Entry {
  const { type, version = 1 } = entry;
  if (version === expected) return entry;
  throw new UnknownEntryError(`${type}, version ${typeof version === 'number' ? version : 'unknown'}`, [
    `${type}, version ${expected}`,
  ]);
}

/** Returns true if a transaction is well-formed. */
export function isTransaction({ conditions, operations }: Transaction): boolean {
  return (
    Array.isArray(conditions) &&
    conditions.every((each) => isAddress(each) && isCount(each.version)) &&
    Array.isArray(operations) &&
    operations.every(
      (each) =>
        isAddress(each) &&
        (each.value === undefined || (each.value instanceof Uint8Array && each.value.length <= valueBytesMax)) &&
        (each.ttlMs === undefined || (typeof each.ttlMs === 'number' && each.ttlMs > 0)),
    ) &&
    excessOf(operations) === undefined &&
    (operations.length < 2 || new Set(operations.map(idOf)).size === operations.length)
  );
}

function isAddress(each: Partial<MapOperation> | null | undefined): boolean {
  return isKey(each?.map) && isKey(each?.key);
}

function isCount(value: unknown): boolean {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

function isKey(value: unknown): boolean {
  return typeof value === 'string' && value !== '' && value.length <= keyLengthMax;
}
