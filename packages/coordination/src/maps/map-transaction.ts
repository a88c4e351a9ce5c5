import { InvalidError } from '@paxakos/core/contracts';
import type { MapCondition, MapOperation } from './map-entry.ts';
import type { MapFormat } from './map-format.ts';
import type { ItemSource } from './map-store.ts';

/** A map inside a transaction. */
export interface TransactionMap<Value = unknown> {
  /** Returns the value of a key, taking this transaction's own changes into account. */
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
  delete(key: string): void;
}

/** One attempt at a transaction. It records what the transaction's function reads and changes. */
export class MapTransaction {
  /** The versions that the function has read, and its changes. Both are indexed by map name and key. */
  readonly #conditions = new Map<string, MapCondition>();
  readonly #operations = new Map<string, MapOperation>();
  readonly #table: ItemSource;

  constructor(table: ItemSource) {
    this.#table = table;
  }

  get conditions(): readonly MapCondition[] {
    return [...this.#conditions.values()];
  }

  get operations(): readonly MapOperation[] {
    return [...this.#operations.values()];
  }

  map<Value>(format: MapFormat<Value>): TransactionMap<Value> {
    const map = format.name;
    const idOf = (key: string): string => {
      format.checkKey(key);
      return JSON.stringify([map, key]);
    };
    return {
      get: (key) => {
        const id = idOf(key);
        const item = this.#table.get(map, key);
        const version = item?.version ?? 0;
        const changed = this.#operations.get(id);
        if (changed === undefined) this.#conditions.set(id, { map, key, version });
        return format.decoded({ map, key, version, ...(changed ?? item) }).value;
      },
      set: (key, value) => {
        const operation = format.set(key, value);
        if (operation instanceof Promise) {
          operation.catch(() => {});
          throw new InvalidError(`schema of map ${map}`, undefined, 'use a synchronous one', 'is asynchronous');
        }
        this.#operations.set(idOf(key), operation);
      },
      delete: (key) => void this.#operations.set(idOf(key), { map, key }),
    };
  }
}
