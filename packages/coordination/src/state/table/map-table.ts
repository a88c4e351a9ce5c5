import { type ApplyContext, type ApplyHandlers, UnknownEntryError } from '@paxakos/core/contracts';
import { detached, markBinary } from '@paxakos/core/internal';
import { markImmutable } from '@paxakos/core/plugin-kit';
import { MapCompactedError } from '@paxakos/errors';
import { LeaseTable } from '@paxakos/leaser';
import type { LimitUse } from '@paxakos/link';
import { bytesOf, ChangeHistory, type ChangeObserver, entryChangesMax, excessOf } from '../entries/change-history.ts';
import { bytesOfNumber, isCountable, numberOfBytes, sumOf } from '../entries/counter-bytes.ts';
import { isAddress, isTransaction } from '../entries/is-transaction.ts';
import { idOf, isSelected, type KeyAddress, type KeyRange, type KeySelection } from '../entries/key-selection.ts';
import { spanOf } from '../entries/key-span.ts';
import { batchVersionOf, changesOf, decodeBatch, encodeOutcomes, timeOfBatch } from '../entries/map-batch.ts';
import {
  type BatchEntry,
  type CallCondition,
  type CallOperation,
  type CallOutcome,
  chainVersion,
  datesVersion,
  type ExpireEntry,
  headsVersion,
  type Increment,
  jobsMap,
  jobsVersion,
  kindsVersion,
  type LimitsChange,
  limitsVersion,
  type MapCall,
  type MapChange,
  type MapEntry,
  type MapItem,
  type MapOperation,
  type MapOutcome,
  mapsVersion,
  type PrefixDeletion,
  runsVersion,
  schedulesMap,
  stepVersion,
  type TickEntry,
  wideLimitsVersion,
} from '../entries/map-entry.ts';
import { ForgottenKeys } from '../items/forgotten-keys.ts';
import { KeyLifetimes } from '../items/key-lifetimes.ts';
import type { KeyRecord, Lifetime } from '../items/key-record.ts';
import { MapItems } from '../items/map-items.ts';
import { applyChain } from './call-chain.ts';
import { checkFormat, emptyMaps, type FrozenMaps, type VersionGap } from './frozen-maps.ts';
import { JobTable } from './job-table.ts';
import { listedItemsOf, restoreListedItems } from './listed-items.ts';
import { type Growth, lowestLimits, MapQuotas, type MapUsage, quotaOf } from './map-quotas.ts';
import { OwnLimits } from './own-limits.ts';
import { isRangeAsRead } from './range-condition.ts';
import { type FrozenQueue, TransactionQueue } from './transaction-queue.ts';

/**
 * The maps of a cluster, as a part of its state. A map exists as long as it contains a key.
 *
 * The table is deterministic and has no clock. Malformed entries have no effect. The table refuses changes that exceed `MapQuotas`. It remembers
 * the last 4,096 changes, up to 4 MiB.
 */
export class MapTable {
  readonly lifetimes: KeyLifetimes;
  readonly room: MapQuotas;
  readonly ownLimits: OwnLimits;
  readonly jobs: JobTable;
  observer: ChangeObserver | undefined;
  #version: number;
  readonly #maps = new Map<string, MapItems>();
  readonly #history: ChangeHistory;
  /** Exists from the first entry of format 2 on. Until then, the frozen table must equal that of a release that has only format 1. */
  #forgotten: ForgottenKeys | undefined;
  #gaps: readonly VersionGap[];
  /** Exists from the first entry of format 3 on. */
  #queue: TransactionQueue | undefined;
  /**
   * True once an entry of format 5 was applied. That format stores nothing new, but `format` must report it, because older releases cannot apply
   * such a log.
   */
  #hasChains: boolean;
  /** The format from 10 on, which the content does not show either. */
  #lateFormat: 10 | 11 | undefined;

  /** Creates an empty table, or restores one from the result of `freeze`. */
  constructor(frozen: FrozenMaps = emptyMaps, leases: LeaseTable = new LeaseTable()) {
    checkFormat(frozen);
    const { version, history, base = version - history.length, forgotten, gaps = [], elapsedMs = 0 } = frozen;
    this.jobs = new JobTable(frozen, leases, {
      format: () => this.format,
      version: () => this.#version,
      items: () => this.#maps.get(jobsMap),
      store: (key, version, value) => this.#storeJob(key, version, value),
      transact: (call) => this.#transact(call),
    });
    this.#version = version;
    this.#gaps = gaps;
    this.#hasChains = frozen.format === chainVersion;
    if (frozen.format === datesVersion || frozen.format === headsVersion) this.#lateFormat = frozen.format;
    this.#forgotten = forgotten && new ForgottenKeys(forgotten);
    this.#queue = frozen.queue && this.#createQueue(frozen.queue);
    this.#history = new ChangeHistory(history, base, (change, id, isLast) => this.#onDrop(change, id, isLast));
    this.ownLimits = new OwnLimits((map) => this.#maps.get(map), frozen.ownLimits);
    this.lifetimes = new KeyLifetimes(elapsedMs, frozen.epochMs);
    this.room = new MapQuotas(frozen.limits, frozen.format >= jobsVersion);
    this.room.hasWideKeys = frozen.hasWideKeys === true;
    for (const [map, pages] of frozen.pages ?? []) this.#maps.set(map, new MapItems(map, this.lifetimes, pages));
    restoreListedItems(frozen, (map) => this.#itemsOf(map));
    for (const [map, { size, bytes }] of this.#maps)
      if (map !== schedulesMap) this.room.add(quotaOf(map, false), size, bytes);
    for (const item of this.range({ map: schedulesMap, prefix: '', after: '', limit: Number.POSITIVE_INFINITY }))
      this.room.add(quotaOf(schedulesMap, item.ttlMs !== undefined), 1, bytesOf(item));
  }

  /** The handlers for map entries. */
  readonly handlers: ApplyHandlers<MapEntry | BatchEntry | TickEntry> = {
    'map/expire': (entry) => this.#expire(known(entry, 1)),
    'map/transact': (entry) => this.#transact(known(entry, 1), false),
    'map/batch': (entry, context) => this.#batch(entry, context),
    'map/tick': (entry) => this.#tick(entry),
  };

  /** The version of the last change; 0 before the first one. */
  get version(): number {
    return this.#version;
  }

  /** An upper bound on the versions of all jobs so far. Jobs have their own version counter. */
  get lastJobVersion(): number {
    return this.jobs.lastVersion;
  }

  /** The highest version of the format `maps` that the table has applied. */
  get format(): FrozenMaps['format'] {
    if (this.#lateFormat !== undefined) return this.#lateFormat;
    if (this.jobs.runs !== undefined) return this.jobs.kinds === undefined ? runsVersion : kindsVersion;
    if (this.room.limits !== undefined) return this.room.hasJobQuota ? 6 : this.#hasChains ? 5 : 4;
    return this.#forgotten === undefined ? 1 : this.#queue === undefined ? 2 : 3;
  }

  get limits(): Readonly<Record<string, LimitUse>> {
    const [own, library, jobs] = [this.room.useOf('application'), this.room.useOf('library'), this.room.useOf('jobs')];
    const separate = this.room.limits && { library_map_keys: library.keys, library_map_bytes: library.bytes };
    return {
      map_keys: own.keys,
      map_bytes: own.bytes,
      ...this.ownLimits.fullestWithin(this.room.usage),
      ...separate,
      ...(this.room.hasJobQuota && { jobs: jobs.keys, job_bytes: jobs.bytes }),
    };
  }

  get usage(): MapUsage {
    return this.#withOwnLimits(this.room.usage);
  }

  /** The usage under the limits that the table gets when it enters format 10. */
  get widenedUsage(): MapUsage {
    return this.#withOwnLimits(this.room.widenedUsage);
  }

  #withOwnLimits(usage: MapUsage): MapUsage {
    const maps = this.ownLimits.usageWithin(usage);
    return maps === undefined ? usage : { ...usage, maps };
  }

  names(): Iterable<string> {
    return this.#maps.keys();
  }

  sizeOf(map: string): number {
    return this.#maps.get(map)?.size ?? 0;
  }

  /** Returns the size of a map in bytes, as it counts towards the limit. */
  bytesIn(map: string): number {
    return this.#maps.get(map)?.bytes ?? 0;
  }

  get(map: string, key: string): MapItem | undefined {
    return this.#maps.get(map)?.get(key);
  }

  lifetimeOf(address: KeyAddress): Lifetime | undefined {
    return this.#recordOf(address)?.lifetime;
  }

  /** Returns the selected items in the order of their versions. */
  select(selection: KeySelection): readonly MapItem[] {
    return [...this.selectAfter(selection, 0, Number.POSITIVE_INFINITY)];
  }

  /** Returns the first `countMax` selected items after a version, in the order of their versions. The table must not change meanwhile. */
  selectAfter({ map, key, isPrefix }: KeySelection, after: number, countMax: number): Iterable<MapItem> {
    if (isPrefix) return this.#maps.get(map)?.byVersion(key, after, countMax) ?? [];
    const item = this.get(map, key);
    return item !== undefined && item.version > after ? [item] : [];
  }

  /** Yields the items of a range in its order. The table must not change meanwhile. */
  *range(range: KeyRange): IterableIterator<MapItem> {
    let left = range.limit;
    if (left === 0) return;
    for (const [page, position] of this.#maps.get(range.map)?.positions(spanOf(range), range.reverse) ?? []) {
      yield page.itemAt(position);
      // Look at no further key, because a read waits for each expired key that it meets.
      if (--left === 0) return;
    }
  }

  /** Returns true if the keys of a range are as the transaction with this condition has read them. */
  isRangeAsRead(condition: CallCondition): boolean {
    return isRangeAsRead(this.#maps.get(condition.map), condition);
  }

  /** Returns the changes after this version, or `undefined` if the table no longer remembers all of them. */
  changesAfter(version: number): readonly MapChange[] | undefined {
    return version < this.#history.base ? undefined : this.#history.after(version);
  }

  /** Returns those changes after this version that the table still remembers. */
  rememberedAfter(version: number): readonly MapChange[] {
    return this.#history.after(version);
  }

  /** Returns true if the table knows that a key has not changed after a version. */
  isUnchangedSince(address: KeyAddress, version: number): boolean {
    return !this.#isJob(address.map) && this.#history.isUnchangedSince(address, version);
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
        [...this.selectAfter(selection, after, 1)].some(({ version }) => version <= base)
      );
    // A single key has not changed if its current version is old enough.
    return selection.isPrefix || (this.#recordOf(selection)?.version ?? base) > after;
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
    const { limits } = this.room;
    const { runs, kinds } = this.jobs;
    const { items, deadlines } = listedItemsOf(limits === undefined ? this.#maps.values() : []);
    const frozen = { format: this.format, version: this.#version, items, history: this.#history.after(0) };
    if (this.#forgotten === undefined) return markImmutable(frozen);
    const pagesOf = (map: MapItems): readonly Uint8Array[] => (runs ? markBinary(map.freeze()) : map.freeze());
    const pages = limits && Array.from(this.#maps, ([name, map]) => [name, pagesOf(map)] as const);
    const { elapsedMs, epochMs } = this.lifetimes;
    const forgotten = this.#forgotten.freeze();
    const later = {
      ...(this.#queue && { queue: this.#queue.freeze() }),
      ...(limits && pages && { limits, pages }),
      ...(this.room.hasJobQuota && { lastJobVersion: this.jobs.lastVersion }),
      ...(runs && { runs: runs.freeze(), ownLimits: this.ownLimits.freeze() }),
      ...(kinds && { kinds: kinds.freeze() }),
      ...(epochMs !== undefined && { epochMs }),
      ...(this.room.hasWideKeys && { hasWideKeys: true }),
    };
    const { base } = this.#history;
    return markImmutable({ ...frozen, base, forgotten, gaps: this.#gaps, elapsedMs, deadlines, ...later });
  }

  #upgrade(): void {
    this.#forgotten ??= new ForgottenKeys({ floor: this.#history.base, keys: [] });
  }

  /** Plans and cancels jobs for an entry of the application. That entry has already committed, so the quota cannot refuse these jobs. */
  changeJobs(operations: readonly MapOperation[], round: number, version: number): void {
    this.#enter(version);
    this.#beginJobsOf(round);
    for (const operation of operations) this.jobs.change(operation);
  }

  #beginJobsOf(round: number | undefined): void {
    this.jobs.begin(this.#gaps.at(-1)?.[1] ?? 0, round);
  }

  #isJob(map: string): boolean {
    return map === jobsMap && this.room.hasJobQuota;
  }

  #storeJob(key: string, version: number, value: Uint8Array | undefined): void {
    const items = this.#itemsOf(jobsMap);
    const { size, bytes } = items;
    if (value === undefined) items.delete(key);
    else items.set(key, version, undefined, value);
    this.room.add('jobs', items.size - size, items.bytes - bytes);
    if (items.size === 0) this.#maps.delete(jobsMap);
  }

  #enter(version: number): void {
    this.#upgrade();
    if (version >= stepVersion) this.#queue ??= this.#createQueue();
    if (version >= limitsVersion && this.room.limits === undefined) {
      this.room.limits = lowestLimits;
      // Until format 4, the division of keys into pages depended on when this node last restored a snapshot. From now on, all members must divide
      // them alike.
      for (const items of this.#maps.values()) items.repack();
    }
    if (version === chainVersion) this.#hasChains = true;
    if (version >= jobsVersion) this.room.hasJobQuota = true;
    this.jobs.enter(version);
    if (version >= wideLimitsVersion && this.#lateFormat === undefined) this.room.widen();
    if (version === datesVersion) this.#lateFormat ??= version;
    if (version === headsVersion) this.#lateFormat = version;
  }

  #tick(entry: TickEntry): void {
    this.#enter(known(entry, entry.version === datesVersion ? datesVersion : 2).version);
    if (entry.version === datesVersion) this.lifetimes.date(entry);
    else this.lifetimes.tick(entry);
  }

  #batch({ type, bytes }: BatchEntry, context: Pick<ApplyContext, 'round'>): Uint8Array {
    const version = batchVersionOf(bytes) ?? 0;
    if (version > mapsVersion || version === runsVersion - 1) known({ type, version }, mapsVersion);
    this.#enter(version);
    if (version >= jobsVersion) this.#beginJobsOf(context.round);
    // The history keeps views of these bytes.
    const batch = version === 0 ? bytes : detached(bytes);
    const calls = decodeBatch(batch) ?? [];
    const allowed = calls.filter((call) => call !== 'refused');
    const isValid =
      excessOf(allowed.flatMap(({ operations }) => operations)) === undefined &&
      allowed.reduce((sum, call) => sum + changesOf(call), 0) <= entryChangesMax;
    const apply = (): readonly CallOutcome[] =>
      applyChain(isValid ? calls : [], {
        queue: this.#queue,
        versionOf: (address) => this.#recordOf(address)?.version ?? 0,
        apply: (call, rank) => this.#call(call, rank),
      });
    const versionBefore = this.#version;
    const { addedBytes } = this.#history;
    const outcomes = version < datesVersion ? apply() : this.lifetimes.atTime(timeOfBatch(bytes), apply);
    // The changes of a batch leave the history together. So they need copies only if they are a small part of the batch, as when other calls fail.
    const keptBytes = this.#history.addedBytes - addedBytes;
    if (keptBytes > 0 && 2 * keptBytes < batch.buffer.byteLength) this.#history.detachAfter(versionBefore);
    return encodeOutcomes(outcomes);
  }

  #createQueue(frozen?: FrozenQueue): TransactionQueue {
    return new TransactionQueue(
      {
        versionOf: (address) => this.#recordOf(address)?.version ?? 0,
        transact: (transaction) => this.#transact(transaction),
      },
      frozen,
    );
  }

  #call(call: MapCall, rank: number): CallOutcome {
    const { step } = call;
    if (step === undefined) return this.#transact(call);
    if (step.kind === 'increment') return this.#increment(step);
    if (step.kind === 'prefix') return this.#deletePrefix(step);
    if (step.kind === 'limits') return this.#setLimits(step);
    if (step.kind === 'start') return this.jobs.start(call, step);
    if (step.kind === 'pause') return this.jobs.pause(step);
    if (step.kind === 'end') return this.jobs.end(call, step);
    return this.#queue !== undefined && isTransaction(call, true)
      ? this.#queue.apply(call, step, rank)
      : { type: 'void' };
  }

  #setLimits(change: LimitsChange): CallOutcome {
    if (change.map !== undefined)
      return this.ownLimits.set(change.map, change) ? { type: 'committed', version: this.#version } : { type: 'full' };
    const { limits = lowestLimits } = this.room;
    const [keysMax, bytesMax] = [change.keysMax || limits.keysMax, change.bytesMax || limits.bytesMax];
    if (keysMax < lowestLimits.keysMax || bytesMax < lowestLimits.bytesMax) return { type: 'void' };
    this.room.limits = { keysMax, bytesMax };
    if (change.keysMax > 0) this.room.hasWideKeys = false;
    return { type: 'committed', version: this.#version };
  }

  #increment({ map, key, by, ttlMs: newTtlMs, keepTtl = false }: Increment): CallOutcome {
    if (!isCountable(by)) return { type: 'void' };
    const item = this.get(map, key);
    const count = sumOf(item === undefined ? 0 : numberOfBytes(item.value), by);
    if (typeof count === 'string') return { type: count };
    const ttlMs = newTtlMs ?? item?.ttlMs;
    const value = bytesOfNumber(count);
    const operation = ttlMs === undefined ? { map, key, value, keepTtl } : { map, key, value, keepTtl, ttlMs };
    const outcome = this.#transact({ conditions: [], operations: [operation] });
    // The spread comes last, because V8 would otherwise create a hidden class for each outcome.
    return outcome.limited === undefined ? { count, ...outcome } : outcome;
  }

  #deletePrefix({ map, key: prefix, upTo, cursor }: PrefixDeletion): CallOutcome {
    const keys: string[] = [];
    const range = { map, prefix, after: '', ...cursor, limit: Number.POSITIVE_INFINITY };
    // `this.range` would copy each value.
    for (const [page, position] of this.#maps.get(map)?.positions(spanOf(range), range.reverse) ?? []) {
      if (upTo === 0 || page.recordAt(position).version <= upTo) keys.push(page.keyAt(position));
      if (keys.length === entryChangesMax) break;
    }
    for (const key of keys) this.#change({ map, key });
    const lastKey = cursor && keys.at(-1);
    return { type: 'committed', version: this.#version, count: keys.length, ...(lastKey && { lastKey }) };
  }

  /**
   * Applies a transaction. Only a batch may use `keepTtl`, `keepsBody` and `range`, because older releases ignore them in a `map/transact` entry.
   */
  #transact(transaction: Omit<MapCall, 'step'>, isBatch = true): MapOutcome & Pick<CallOutcome, 'limited'> {
    const { conditions } = transaction;
    const operations = isBatch ? transaction.operations.map(this.jobs.completed) : transaction.operations;
    if (!isTransaction({ conditions, operations }, isBatch)) return { type: 'void' };
    for (const [condition, each] of conditions.entries()) {
      const isRange = isBatch && each.range !== undefined;
      const version = isRange ? 0 : (this.#recordOf(each)?.version ?? 0);
      if (isRange ? !this.isRangeAsRead(each) : version !== each.version)
        return { type: 'conflict', condition, version };
    }
    // Refuse to start a job of a paused kind. A worker always claims a job with a condition, so it treats this conflict as a lost race.
    if (conditions.length > 0 && operations.some((each) => this.jobs.refuses(each)))
      return { type: 'conflict', condition: 0, version: conditions[0]?.version ?? 0 };
    const limited = this.ownLimits.firstExcess(operations);
    if (limited !== undefined) return { type: 'full', limited };
    if (!this.fitsQuotas(operations)) return { type: 'full' };
    for (const operation of operations) this.#change(operation, isBatch && operation.keepTtl === true);
    const hasOnlyJobs = operations.length > 0 && operations.every(({ map }) => this.#isJob(map));
    return { type: 'committed', version: hasOnlyJobs ? this.jobs.lastVersion : this.#version };
  }

  #expire({ keys }: ExpireEntry): number {
    if (!Array.isArray(keys) || keys.length > entryChangesMax || !keys.every(isAddress)) return 0;
    const before = this.#version;
    for (const { map, key, version } of keys) {
      const record = this.#recordOf({ map, key });
      if ((record?.lifetime?.since ?? record?.version) === version) this.#change({ map, key });
    }
    return this.#version - before;
  }

  fitsQuotas(operations: readonly MapOperation[]): boolean {
    const bytesMax = operations.reduce((sum, operation) => sum + bytesOf(operation), 0);
    if (this.room.surelyFits(operations.length, bytesMax)) return true;
    const growths: Growth[] = [];
    for (const operation of operations) {
      const { map, key, value, ttlMs } = operation;
      const former = this.#recordOf(operation);
      const isNew = former === undefined;
      if (value !== undefined)
        growths.push({ quota: quotaOf(map, ttlMs !== undefined), keys: 1, bytes: bytesOf(operation), isNew });
      if (isNew) continue;
      const bytes = -bytesOf({ map, key }) - former.valueBytes;
      growths.push({ quota: quotaOf(map, former.lifetime !== undefined), keys: -1, bytes, isNew });
    }
    return this.room.fits(growths);
  }

  /** Carries out an operation. Deleting a key that does not exist does not count as a change. */
  #change(operation: CallOperation, keepsTtl = false): void {
    const { map, key, value, ttlMs } = operation;
    if (this.#isJob(map)) return this.jobs.change(operation);
    if (value === undefined && !this.#maps.has(map)) return;
    const items = this.#itemsOf(map);
    const { size } = items;
    const version = this.#version + 1;
    const kept = keepsTtl ? items.recordOf(key)?.lifetime : undefined;
    const lifetime = kept ?? (ttlMs === undefined ? undefined : this.lifetimes.startedAt(version, ttlMs));
    const former = value === undefined ? items.delete(key) : items.set(key, version, lifetime, value);
    if (former === undefined && value === undefined) return;
    this.#version = version;
    this.observer?.onChange(operation);
    const keyBytes = bytesOf({ map, key });
    if (former !== undefined)
      this.room.add(quotaOf(map, former.lifetime !== undefined), -1, -keyBytes - former.valueBytes);
    if (value !== undefined) this.room.add(quotaOf(map, lifetime !== undefined), 1, keyBytes + value.length);
    // A map whose only key is replaced moves to the end of the frozen table, as it does in older releases.
    if (former !== undefined && size === 1) this.#maps.delete(map);
    if (items.size === 1) this.#maps.set(map, items);
    const id = idOf(operation);
    if (former !== undefined && former.version <= this.#history.base)
      this.#forgotten?.add({ map, key, version: former.version }, id);
    this.#history.add(
      value === undefined
        ? { map, key, version }
        : lifetime === undefined
          ? { map, key, version, value }
          : { map, key, version, value, ttlMs: lifetime.ttlMs },
      id,
    );
  }

  #onDrop(change: MapChange, id: string, isLast: boolean): void {
    if (isLast && change.value !== undefined) this.#forgotten?.delete(id);
    else this.#forgotten?.add(change, id);
  }

  #recordOf({ map, key }: KeyAddress): KeyRecord | undefined {
    return this.#maps.get(map)?.recordOf(key);
  }

  /** Creates the map if it does not exist. The caller must then add a key. */
  #itemsOf(map: string): MapItems {
    return this.#maps.getOrInsertComputed(map, () => new MapItems(map, this.lifetimes));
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
