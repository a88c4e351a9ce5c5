import { InvalidError, isPaxakosError } from '@paxakos/core/contracts';
import type { MapFormat } from './map-format.ts';
import { commitTo, type MapStore } from './map-store.ts';
import { MapTransaction, type TransactionMap } from './map-transaction.ts';

/** The number of attempts after which a transaction fails if other changes interfere each time. */
const attemptsMax = 100;

/** The body of a transaction. It receives the maps, keyed by name. */
export type TransactionFunction<Values, Result> = (
  maps: {
    readonly [Name in keyof Values]: TransactionMap<Values[Name]>;
  },
) => Result;

/** Runs the transactions of one node or client. */
export class TransactionRunner<Values> {
  readonly #store: MapStore;
  readonly #formats: readonly MapFormat<unknown>[];
  /** This node retries its transactions one at a time, so that they do not conflict again. */
  #repeated: Promise<unknown> = Promise.resolve();

  constructor(store: MapStore, formats: readonly MapFormat<unknown>[]) {
    this.#store = store;
    this.#formats = formats;
  }

  async run<Result>(fn: TransactionFunction<Values, Result>): Promise<Result> {
    if (typeof fn !== 'function') throw new InvalidError('transaction', fn, 'pass a function that receives the maps');
    try {
      return await this.#attempt(fn);
    } catch (error) {
      if (!isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT')) throw error;
    }
    const result = this.#repeated.then(() => this.#repeat(fn));
    this.#repeated = result.catch(() => {});
    return result;
  }

  async #repeat<Result>(fn: TransactionFunction<Values, Result>): Promise<Result> {
    for (let attempts = 2; ; attempts += 1) {
      try {
        return await this.#attempt(fn);
      } catch (error) {
        if (!isPaxakosError(error, 'PAXAKOS_MAP_CONFLICT') || attempts >= attemptsMax) throw error;
      }
    }
  }

  async #attempt<Result>(fn: TransactionFunction<Values, Result>): Promise<Result> {
    const { transaction, result } = await this.#store.lookUp((table) => {
      const transaction = new MapTransaction(table);
      const maps = Object.fromEntries(this.#formats.map((format) => [format.name, transaction.map(format)]));
      const returned = fn(maps as never);
      if (!(returned instanceof Promise)) return { transaction, result: returned };
      returned.catch(() => {});
      throw new InvalidError('transaction', fn, 'pass a function that returns its result, not a promise');
    }, 'linearizable');
    const { conditions, operations } = transaction;
    if (operations.length > 0) await commitTo(this.#store, conditions, operations);
    return result;
  }
}
