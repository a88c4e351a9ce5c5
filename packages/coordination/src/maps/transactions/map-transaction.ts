import { InvalidError } from '@paxakos/core/contracts';
import { checkNames } from '@paxakos/core/plugin-kit';
import { MapConflictError } from '@paxakos/errors';
import { idOf } from '../../state/key-selection.ts';
import type { CallOperation, MapCondition, MapOperation } from '../../state/map-entry.ts';
import type { MapFormat } from '../calls/map-format.ts';
import type { DeleteOptions, SetOptions } from '../calls/versioned-map.ts';
import type { DraftView } from './shared-view.ts';

/** A map inside a transaction. */
export interface TransactionMap<Value = unknown, Input = Value> {
  /** Returns the value of a key, taking this transaction's own changes into account. */
  get(key: string): Value | undefined;
  /**
   * Sets a key. `if` refers to the version before the transaction.
   *
   * @throws `MapConflictError` (`PAXAKOS_MAP_CONFLICT`) if the `if` condition is not met.
   */
  set(key: string, value: Input, options?: Omit<SetOptions, 'signal'>): void;
  /** Deletes a key. `if` works as in `set`. */
  delete(key: string, options?: Omit<DeleteOptions, 'signal'>): void;
}

/** One attempt at a transaction. It records what the transaction's function reads and changes. */
export class MapTransaction {
  /** The versions that the function has read, and its changes. Both are indexed by map name and key. */
  readonly #conditions = new Map<string, MapCondition>();
  readonly #operations = new Map<string, CallOperation>();
  readonly #table: DraftView;

  constructor(table: DraftView) {
    this.#table = table;
  }

  get conditions(): readonly MapCondition[] {
    return [...this.#conditions.values()];
  }

  get operations(): readonly MapOperation[] {
    return [...this.#operations.values()];
  }

  /** Returns an object with a property for each map. A map is opened on its first use, so unused ones cost nothing. */
  maps(formats: ReadonlyMap<string | symbol, MapFormat<unknown>>): object {
    const opened = {};
    const open = (name: string | symbol): object => {
      const format = Object.hasOwn(opened, name) ? undefined : formats.get(name);
      if (format === undefined) return opened;
      const value = this.map(format);
      return Object.defineProperty(opened, name, { value, enumerable: true, configurable: true, writable: true });
    };
    return new Proxy(opened, {
      get: (_, name) => Reflect.get(open(name), name),
      has: (_, name) => name in open(name),
      getOwnPropertyDescriptor: (_, name) => Reflect.getOwnPropertyDescriptor(open(name), name),
      ownKeys: () => [...new Set([...formats.keys(), ...Reflect.ownKeys(opened)])],
    });
  }

  map<Value>(format: MapFormat<Value>): TransactionMap<Value> {
    const map = format.name;
    return {
      get: (key) => {
        format.checkKey(key);
        const id = idOf({ map, key });
        const item = this.#table.get(map, key);
        const version = item?.version ?? 0;
        const changed = this.#operations.get(id);
        if (changed === undefined) this.#conditions.set(id, { map, key, version });
        return format.decoded({ map, key, version, ...(changed ?? item) }).value;
      },
      set: (key, value, options = {}) => {
        checkNames('transaction: set', options, ['if', 'ttlMs', 'keepTtl']);
        const operation = format.set(key, value, format.checkedExpiry('set', options));
        if (operation instanceof Promise) {
          operation.catch(() => {});
          throw new InvalidError(`schema of map ${map}`, undefined, 'use a synchronous one', 'is asynchronous');
        }
        this.#change(operation, format.conditionOf('set', key, options));
      },
      delete: (key, options = {}) => {
        checkNames('transaction: delete', options, ['if']);
        format.checkKey(key);
        this.#change({ map, key }, format.conditionOf('delete', key, options));
      },
    };
  }

  /** Adds a change that depends on no read. */
  readonly write = (operation: MapOperation): void => this.#change(operation, undefined);

  #change(operation: CallOperation, condition: MapCondition | undefined): void {
    const { map, key } = operation;
    if (condition !== undefined) {
      const current = this.#table.committed(map, key)?.version;
      // Recorded even if it fails, because the function may catch the error, and act on it.
      this.#conditions.set(idOf(operation), { map, key, version: current ?? 0 });
      if (condition.version !== (current ?? 0)) throw new MapConflictError(map, key, current);
    }
    const id = idOf(operation);
    this.#operations.set(id, merged(this.#operations.get(id), operation));
  }
}

/** The state sees only one change for each key. So `keepTtl` must keep the lifetime that the earlier change would have left. */
function merged(earlier: CallOperation | undefined, later: CallOperation): CallOperation {
  const { keepTtl, value, ...rest } = later;
  return earlier !== undefined && keepTtl && value !== undefined ? { ...rest, ...earlier, value } : later;
}
