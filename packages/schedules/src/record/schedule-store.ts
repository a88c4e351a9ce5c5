import type { KeyValue, ListingRange, TransactionMap } from '@paxakos/coordination';
import { type RecipeData, reservedNames } from '@paxakos/coordination/internal';
import { type Consistency, InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import { briefEnd, briefErrorBytes } from './error-quota.ts';
import { ScheduleFeed } from './schedule-feed.ts';
import { endedKeptMs, hasEnded, isRecord, type ScheduleRecord } from './schedule-record.ts';

// `reservedNames` parses the key names and lock names below, to tell `authorize` which schedule a client accesses. Keep the two in agreement.

/** Returns the key of a schedule's record. No name contains a line break, so as a prefix this key matches only the keys of its own schedule. */
const recordKeyOf = (name: string): string => `${name}\n`;
const triggerKeyOf = (name: string): string => `${name}\ntrigger`;
export const lockOf = (name: string, lane: number): string => `${reservedNames.schedules.locks.prefix}${lane}/${name}`;

/** What the cluster stores for one schedule. */
export interface Stored {
  readonly record: ScheduleRecord | undefined;
  readonly hasTrigger: boolean;
}

/** The new record that a change of a schedule asks for. The store writes `record`, unless it is the same object as the stored record. */
export interface Change {
  readonly record: ScheduleRecord | undefined;
  readonly usesTrigger?: boolean;
}

/** A change, and the record that it has replaced. */
export interface Changed extends Change {
  readonly before: ScheduleRecord | undefined;
}

type Named = readonly [name: string, record: ScheduleRecord];
type Items = readonly KeyValue<unknown>[];

const recordsIn = (items: Items): readonly Named[] =>
  items.flatMap(({ key, value }) => (key.endsWith('\n') && isRecord(value) ? [[key.slice(0, -1), value]] : []));

const plainAttemptsMax = 12;

/**
 * If the quota is full, a run's error is finally cut to this many bytes. That always fits, because ending a run frees the space that its claim took.
 */
const leastErrorBytes = 40;

const trimmed = (record: ScheduleRecord, errorBytes: number): ScheduleRecord => ({
  ...record,
  last: record.last && briefEnd(record.last, errorBytes),
  history: undefined,
});

const lifetimeOf = (record: ScheduleRecord | undefined): { readonly ttlMs?: number } =>
  record !== undefined && hasEnded(record) ? { ttlMs: endedKeptMs } : {};

/** Keeps the records of schedules, and the requests of `trigger`, in a map. */
export class ScheduleStore {
  readonly #data: RecipeData;
  readonly #feed: ScheduleFeed;

  static readonly #stores = new WeakMap<RecipeData, ScheduleStore>();

  /** Returns the one `ScheduleStore` of a member or a client, and creates it on first use. */
  static of(data: RecipeData): ScheduleStore {
    return ScheduleStore.#stores.getOrInsertComputed(data, () => new ScheduleStore(data));
  }

  private constructor(data: RecipeData) {
    this.#data = data;
    this.#feed = new ScheduleFeed(data.map);
  }

  /** Calls `onChange` with the latest content, and again after each change, until `signal` is aborted. */
  follow(name: string, signal: AbortSignal, onChange: (stored: Stored) => void): Promise<void> {
    const key = recordKeyOf(name);
    return this.#feed.follow(key, signal, (values) =>
      onChange({ record: checkedRecord(values.get(key), name), hasTrigger: hasTriggerIn(values, name) }),
    );
  }

  /**
   * Changes a schedule's record in a transaction, which may call `change` several times. Resolves to the result of the last call, together with the
   * record that this call received (`before`).
   */
  async change(name: string, change: (stored: Stored) => Change, signal?: AbortSignal): Promise<Changed> {
    const attempt = (errorBytes?: number): Promise<Changed> =>
      this.#data.transaction((map) => {
        const stored: Stored = {
          record: checkedRecord(map.get(recordKeyOf(name)), name),
          // Read on demand, so that a trigger conflicts only with the changes that depend on it, and not with the end of a run.
          get hasTrigger() {
            return hasTriggerIn(map, name);
          },
        };
        const result = change(stored);
        const { record } = result;
        if (record !== stored.record)
          map.set(recordKeyOf(name), record && errorBytes ? trimmed(record, errorBytes) : record, lifetimeOf(record));
        if (result.usesTrigger) map.delete(triggerKeyOf(name));
        return { ...result, before: stored.record };
      }, signal && { signal });
    const ifFull = (errorBytes: number) => (error: unknown) =>
      isPaxakosError(error, 'PAXAKOS_MAP_FULL') ? attempt(errorBytes) : Promise.reject(error);
    // If the quota is full, drop the history and shorten the error, so that the schedule keeps running.
    return attempt().catch(ifFull(briefErrorBytes)).catch(ifFull(leastErrorBytes));
  }

  /**
   * Works like `change`, but ignores triggers, and first tries plain compare-and-set writes. Processes that start together conflict on each of
   * their schedules, and conflicting transactions would be queued and run one at a time.
   */
  async update(name: string, change: (stored: Stored) => Change, signal: AbortSignal): Promise<Changed> {
    const { map } = this.#data;
    const key = recordKeyOf(name);
    for (let attempt = 0; attempt < plainAttemptsMax; attempt += 1) {
      const item = await map.get(key, { signal });
      const stored = { record: checkedRecord(item?.value, name), hasTrigger: false };
      const { record } = change(stored);
      try {
        if (record !== stored.record) await map.set(key, record, { if: item?.version, signal, ...lifetimeOf(record) });
        return { record, before: stored.record };
      } catch (error) {
        if (isPaxakosError(error, 'PAXAKOS_MAP_FULL')) break;
        if (!isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT')) throw error;
      }
    }
    return this.change(name, change, signal);
  }

  /**
   * Resolves to the record of a schedule, or to `undefined` if it has none. A client needs the right to run this schedule, or to list all schedules.
   */
  async get(name: string, signal: AbortSignal | undefined): Promise<ScheduleRecord | undefined> {
    const { map } = this.#data;
    const options = signal && { signal };
    const item = await map.get(recordKeyOf(name), options).catch(async (error: unknown) => {
      if (!isPaxakosError(error, 'PAXAKOS_FORBIDDEN')) throw error;
      // Fall back to a listing. If the record exists, it is the first key with this prefix, because its line break sorts
      // before any character of a longer name.
      return (await map.entries({ prefix: name, limit: 1, ...options }))[0];
    });
    return item?.key === recordKeyOf(name) ? checkedRecord(item.value, name) : undefined;
  }

  /** Resolves to whether a schedule exists, or to `'ended'` if it runs only once and its date is over. */
  async has(name: string, signal: AbortSignal | undefined): Promise<boolean | 'ended'> {
    const item = await this.#data.map.get(recordKeyOf(name), signal && { signal });
    return isRecord(item?.value) && hasEnded(item.value) ? 'ended' : item !== undefined;
  }

  /** Resolves to the name and the record of each schedule that this release can read. */
  async all(signal: AbortSignal | undefined): Promise<readonly Named[]> {
    return recordsIn(await this.#data.map.entries(signal && { signal }));
  }

  /** Resolves to the first `limit` schedules whose names begin with `prefix` and come after `after`, in their order. It reads no others. */
  async page(
    { prefix = '', after, limit, signal }: ListingRange & { readonly prefix?: string },
    consistency: Consistency,
  ): Promise<readonly Named[]> {
    const page: Named[] = [];
    for (let last: string | undefined = triggerKeyOf(after); last !== undefined && page.length < limit;) {
      const items: Items = await this.#data.map.entries({ prefix, after: last, limit, consistency, signal });
      page.push(...recordsIn(items));
      last = items[limit - 1]?.key;
    }
    return page.slice(0, limit);
  }

  async trigger(name: string, signal: AbortSignal | undefined): Promise<void> {
    await this.#data.map.set(triggerKeyOf(name), true, signal && { signal });
  }

  /**
   * Deletes a schedule, and resolves to whether it existed. `objection` can veto the deletion by returning a record, which is then stored, and
   * becomes the result. A record in an unknown format is always deleted.
   */
  remove(
    name: string,
    objection: (record: ScheduleRecord) => ScheduleRecord | undefined,
    signal: AbortSignal | undefined,
  ): Promise<ScheduleRecord | boolean> {
    const remove = (map: TransactionMap): ScheduleRecord | boolean => {
      const stored = map.get(recordKeyOf(name));
      const kept = isRecord(stored) ? objection(stored) : undefined;
      if (kept !== undefined && kept !== stored) map.set(recordKeyOf(name), kept);
      if (kept !== undefined) return kept;
      for (const key of [recordKeyOf(name), triggerKeyOf(name)]) if (map.get(key) !== undefined) map.delete(key);
      return stored !== undefined;
    };
    return this.#data.transaction(remove, signal && { signal });
  }
}

function hasTriggerIn(values: Pick<TransactionMap, 'get'>, name: string): boolean {
  return values.get(triggerKeyOf(name)) !== undefined;
}

function checkedRecord(value: unknown, name: string): ScheduleRecord | undefined {
  if (value === undefined || isRecord(value)) return value;
  const remedy = 'install the release that wrote it, or remove the schedule';
  throw new InvalidError(`the schedule ${JSON.stringify(name)}`, undefined, remedy, 'is stored in an unknown format');
}
