import { InvalidError } from '@paxakos/core/contracts';
import { checkNames, type WorkPauses } from '@paxakos/core/plugin-kit';
import type { JobPlanner } from '../../state/job-plans.ts';
import type { Transaction, Turn } from '../../state/map-entry.ts';
import type { CallResult, ChangeWriter } from '../calls/change-writer.ts';
import type { MapFormat } from '../calls/map-format.ts';
import { errorOf } from '../calls/outcome-errors.ts';
import type { InputOf } from '../calls/value-schema.ts';
import type { ItemSource, MapStore } from '../map-store.ts';
import { checkedSignal, SharedCall } from '../shared-call.ts';
import { MapTransaction, type TransactionMap } from './map-transaction.ts';
import { lingerMs, QueuePlace } from './queue-place.ts';
import type { TransactionBody } from './with-jobs.ts';

/** The number of attempts after which a transaction fails if other changes interfere each time. A wait for its turn does not count. */
const attemptsMax = 100;

/** The body of a transaction. It receives the maps, keyed by name. */
export type TransactionFunction<Values, Result, Inputs = object> = (
  maps: {
    readonly [Name in keyof Values]: TransactionMap<Values[Name], InputOf<Values, Inputs, Name>>;
  },
) => Result;

/** The body of a transaction that can also plan and cancel jobs. They are stored with its other changes, or not at all. */
export type PlanningFunction<Values, Result, Inputs = object> = (
  maps: Parameters<TransactionFunction<Values, Result, Inputs>>[0],
  jobs: JobPlanner,
) => Result;

/** The options of `transaction`. */
export interface TransactionOptions {
  /** Aborts the call. If the `effect` of the error is `'unknown'`, the changes may still take effect. */
  readonly signal?: AbortSignal;
}

/** The changes of one attempt, if it has any, and its result if they commit. */
export interface Draft<Result> {
  readonly transaction: Transaction | Promise<Transaction> | undefined;
  readonly result: Result;
}

interface Plan<Result> {
  /** Runs for each attempt. A conflict that it throws is the result of the call, and is not retried. */
  draft(this: void, table: ItemSource): Draft<Result>;
  readonly attemptsMax: number;
  readonly signal: AbortSignal | undefined;
}

const firstTurn: Turn = { kind: 'turn', place: 0, skip: 0, wish: 'none' };

/** Runs the transactions of one node or client. */
export class TransactionRunner {
  readonly #store: MapStore;
  readonly #writer: ChangeWriter;
  readonly #pauses: WorkPauses;
  readonly #formats: ReadonlyMap<string, MapFormat<unknown>>;
  readonly #place: QueuePlace;
  /** This node retries its transactions one at a time, so that they do not conflict again, and share one place. */
  #repeated: Promise<unknown> = Promise.resolve();
  #repeating = 0;
  #endedAt = Number.NEGATIVE_INFINITY;

  constructor(store: MapStore, writer: ChangeWriter, pauses: WorkPauses, formats: readonly MapFormat<unknown>[]) {
    this.#store = store;
    this.#writer = writer;
    this.#pauses = pauses;
    this.#formats = new Map(formats.map((format) => [format.name, format]));
    this.#place = new QueuePlace(store, writer);
  }

  async run<Result>(fn: TransactionBody<Result>, options: TransactionOptions = {}): Promise<Result> {
    if (typeof fn !== 'function') throw new InvalidError('transaction', fn, 'pass a function that receives the maps');
    checkNames('transaction', options, ['signal']);
    const signal = checkedSignal('transaction', options.signal);
    return this.carryOut({ draft: (table) => this.#draft(fn, table), attemptsMax, signal });
  }

  async carryOut<Result>(plan: Plan<Result>): Promise<Result> {
    const isInLoop = this.#store.clock.now() - this.#endedAt <= lingerMs;
    const isFirstSkipped = this.#place.inherit();
    if (!isFirstSkipped) {
      const { result, outcome } = await this.#attempt(plan, () => firstTurn);
      if (outcome?.type !== 'conflict') return result;
      this.#place.inherit();
    }
    const turn = new SharedCall<void>(plan.signal);
    this.#repeating += 1;
    const result = turn.result
      .then(() => this.#repeat(plan, isFirstSkipped ? 0 : 1, isInLoop))
      .finally(() => {
        this.#repeating -= 1;
        if (this.#repeating === 0) this.#place.linger();
      });
    this.#repeated = this.#repeated.then(() => {
      turn.resolve();
      return result.catch(() => {});
    });
    return result;
  }

  async #repeat<Result>(plan: Plan<Result>, failed: number, isInLoop: boolean): Promise<Result> {
    // A process that has more to do keeps a place. Otherwise, nearer processes would commit freely until it has lost again.
    const turn = (): Turn => this.#place.turn(isInLoop || this.#repeating > 1 ? 'stay' : 'wait');
    let isCommitted = false;
    try {
      for (let attempts = failed; ; ) {
        const { transaction, result, outcome } = await this.#attempt(plan, turn);
        if (outcome === undefined) return result;
        const pauseMs = this.#place.note(outcome);
        isCommitted = outcome.type === 'committed';
        if (outcome.type === 'committed') return result;
        if (pauseMs === undefined) attempts += 1;
        else if (pauseMs > 0) await this.#pauses.pause(pauseMs);
        if (attempts >= plan.attemptsMax) throw errorOf((await transaction) as Transaction, outcome);
      }
    } finally {
      if (!isCommitted) this.#place.leave();
    }
  }

  async #attempt<Result>(
    { draft, signal }: Plan<Result>,
    turn: () => Turn,
  ): Promise<Draft<Result> & { readonly outcome?: CallResult }> {
    const { transaction, result } = await this.#store.lookUp(draft, {
      consistency: 'linearizable',
      ...(signal !== undefined && { signal }),
    });
    if (transaction === undefined) return { transaction, result };
    const step = turn();
    const call =
      transaction instanceof Promise ? transaction.then((ready) => ({ ...ready, step })) : { ...transaction, step };
    const outcome = await this.#writer.commit(call, signal);
    if (outcome.type === 'committed') this.#endedAt = this.#store.clock.now();
    return { transaction, result, outcome };
  }

  #draft<Result>(fn: TransactionBody<Result>, table: ItemSource): Draft<Result> {
    const recorded = new MapTransaction(table);
    const result = fn(recorded.maps(this.#formats) as never, recorded.write);
    if (result instanceof Promise) {
      result.catch(() => {});
      throw new InvalidError('transaction', fn, 'pass a function that returns its result, not a promise');
    }
    const { conditions, operations } = recorded;
    return { transaction: operations.length === 0 ? undefined : { conditions, operations }, result };
  }
}
