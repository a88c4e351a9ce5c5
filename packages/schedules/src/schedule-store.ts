import { type PluginMap, reservedNames, type TransactionMap } from '@paxakos/coordination';
import { type Consistency, InvalidError } from '@paxakos/core/contracts';
import { isRecord, type ScheduleRecord } from './schedule-record.ts';

// `reservedNames` reads these keys and locks, to tell `authorize` what a client does.

/** No name contains a line break, so this key is a prefix only of the keys of its own schedule. */
const recordKeyOf = (name: string): string => `${name}\n`;
const triggerKeyOf = (name: string): string => `${name}\ntrigger`;
export const lockOf = (name: string, lane: number): string => `${reservedNames.schedules.locks.prefix}${lane}/${name}`;

/** What the cluster stores for one schedule. */
export interface Stored {
  readonly record: ScheduleRecord | undefined;
  readonly hasTrigger: boolean;
}

/** The result of a change. The store writes `record` unless it is the stored one. */
export interface Change {
  readonly record: ScheduleRecord | undefined;
  readonly usesTrigger?: boolean;
}

/** Keeps the records of schedules, and the requests of `trigger`, in a map. */
export class ScheduleStore {
  readonly #data: PluginMap;

  constructor(data: PluginMap) {
    this.#data = data;
  }

  /** Calls `onChange` with the latest content, and again after each change, until `signal` is aborted. */
  async follow(name: string, signal: AbortSignal, onChange: (stored: Stored) => void): Promise<void> {
    let values = new Map<string, unknown>();
    const tell = (): void => onChange(storedIn(values, name));
    const onReset = (items: readonly { readonly key: string; readonly value: unknown }[]): void => {
      values = new Map(items.map(({ key, value }) => [key, value]));
      tell();
    };
    for await (const { key, value } of this.#data.map.watch({ prefix: recordKeyOf(name) }, { signal, onReset })) {
      if (value === undefined) values.delete(key);
      else values.set(key, value);
      tell();
    }
  }

  /** Changes a schedule atomically. May call `change` several times. Resolves to its last result, and to the record that it received. */
  change<Result extends Change>(
    name: string,
    change: (stored: Stored) => Result,
    signal?: AbortSignal,
  ): Promise<Result & { readonly before: ScheduleRecord | undefined }> {
    return this.#data.transaction((map) => {
      const stored = storedIn(map, name);
      const result = change(stored);
      if (result.record !== stored.record) map.set(recordKeyOf(name), result.record);
      if (result.usesTrigger) map.delete(triggerKeyOf(name));
      return { ...result, before: stored.record };
    }, signal && { signal });
  }

  async has(name: string, signal: AbortSignal | undefined): Promise<boolean> {
    return (await this.#data.map.get(recordKeyOf(name), signal && { signal })) !== undefined;
  }

  /** Resolves to the name and the record of each schedule that this release can read. */
  async all(
    signal: AbortSignal | undefined,
    consistency: Consistency = 'linearizable',
  ): Promise<readonly (readonly [string, ScheduleRecord])[]> {
    const items = await this.#data.map.entries({ consistency, ...(signal && { signal }) });
    return items.flatMap(({ key, value }) =>
      key.endsWith('\n') && isRecord(value) ? [[key.slice(0, -1), value]] : [],
    );
  }

  /** Resolves to `undefined` while the node has no state. */
  async missedTicks(): Promise<number | undefined> {
    const all = await this.all(undefined, 'stale').catch(() => undefined);
    return all?.reduce((sum, [, { counts }]) => sum + counts.missed, 0);
  }

  async trigger(name: string, signal: AbortSignal | undefined): Promise<void> {
    await this.#data.map.set(triggerKeyOf(name), true, signal && { signal });
  }

  remove(name: string, signal: AbortSignal | undefined): Promise<boolean> {
    const remove = (map: TransactionMap): boolean => {
      const exists = map.get(recordKeyOf(name)) !== undefined;
      for (const key of [recordKeyOf(name), triggerKeyOf(name)]) if (map.get(key) !== undefined) map.delete(key);
      return exists;
    };
    return this.#data.transaction(remove, signal && { signal });
  }
}

function storedIn(values: Pick<TransactionMap, 'get'>, name: string): Stored {
  const record = values.get(recordKeyOf(name));
  const hasTrigger = values.get(triggerKeyOf(name)) !== undefined;
  if (record === undefined || isRecord(record)) return { record, hasTrigger };
  const remedy = 'install the release that wrote it, or remove the schedule';
  throw new InvalidError(`the schedule ${JSON.stringify(name)}`, undefined, remedy, 'is stored in an unknown format');
}
