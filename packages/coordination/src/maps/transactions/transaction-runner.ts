import { InvalidError } from '@paxakos/core/contracts';
import type { WorkPauses } from '@paxakos/core/internal';
import { CallCount } from '@paxakos/core/internal';
import { checkNames, realTime } from '@paxakos/core/plugin-kit';
import { checkedSignal } from '../../shared/shared-call.ts';
import { type WarnOnce, warnOnce } from '../../shared/warn-once.ts';
import type { ChangeWriter } from '../calls/change-writer.ts';
import type { MapFormat } from '../calls/map-format.ts';
import type { MapStore } from '../map-store.ts';
import type { JobPlannerOf } from '../schemas/job-types.ts';
import type { InputOf } from '../schemas/value-schema.ts';
import { MapTransaction, type TransactionMap } from './map-transaction.ts';
import { lingerMs } from './queue-place.ts';
import { type AttemptParts, SharedAttempt, sharersMax } from './shared-attempt.ts';
import type { Draft, DraftView } from './shared-view.ts';
import { type Plan, TransactionCall } from './transaction-call.ts';
import { WaitingTransactions } from './waiting-transactions.ts';
import type { TransactionBody } from './with-jobs.ts';

/** A transaction fails after this many attempts that each met a conflict. Attempts that only waited in the queue do not count. */
const attemptsMax = 100;

/** The body of a transaction. It receives the maps, keyed by name. */
export type TransactionFunction<Values, Result, Inputs = object> = (
  maps: {
    readonly [Name in keyof Values]: TransactionMap<Values[Name], InputOf<Values, Inputs, Name>>;
  },
) => Result;

/** The body of a transaction that can also plan and cancel jobs. They are stored with its other changes, or not at all. */
export type PlanningFunction<Values, Result, Inputs = object, Jobs = unknown> = (
  maps: Parameters<TransactionFunction<Values, Result, Inputs>>[0],
  // Always exactly one planner. It is a rest parameter so that a fake of `transaction` may pass only the maps.
  ...jobs: JobPlannerOf<Jobs>[]
) => Result;

/** The options of `transaction`. */
export interface TransactionOptions {
  /** Aborts the call. If the `effect` of the error is `'unknown'`, the changes may still take effect. */
  readonly signal?: AbortSignal;
}

/**
 * Runs the transactions of one node or client. Transactions that begin together share their first attempt, which starts without waiting for earlier
 * transactions. After a conflict, they retry through `WaitingTransactions`.
 */
export class TransactionRunner {
  readonly #store: MapStore;
  readonly #formats: ReadonlyMap<string, MapFormat<unknown>>;
  readonly #parts: AttemptParts;
  readonly #waiting: WaitingTransactions;
  readonly #warn: WarnOnce;
  #begun: TransactionCall[] = [];
  #endedAt = Number.NEGATIVE_INFINITY;

  /** Counts the bytes of the open transactions, which are known only once their functions have run. */
  readonly #drafts = new CallCount();

  constructor(store: MapStore, writer: ChangeWriter, pauses: WorkPauses, formats: readonly MapFormat<unknown>[]) {
    this.#store = store;
    this.#warn = warnOnce((reason) => store.warn(reason));
    this.#formats = new Map(formats.map((format) => [format.name, format]));
    const onCommit = (): void => {
      this.#endedAt = store.clock.now();
    };
    this.#parts = { store, writer, onCommit, onSetback: (call) => this.#waiting.add(call) };
    this.#waiting = new WaitingTransactions(this.#parts, pauses);
  }

  async run<Result>(fn: TransactionBody<Result>, options: TransactionOptions = {}): Promise<Result> {
    if (typeof fn !== 'function') throw new InvalidError('transaction', fn, 'pass a function that receives the maps');
    checkNames('transaction', options, ['signal']);
    const signal = checkedSignal('transaction', options.signal);
    let latest: MapTransaction | undefined;
    let bytes = 0;
    const draft = (table: DraftView): Draft<Result> => {
      const refusal = bytes === 0 ? this.#drafts.refusalOf('transaction') : undefined;
      if (refusal !== undefined) throw refusal;
      // The callback reports a change that the function has tried after it returned. That fails the transaction only for the function's latest run,
      // because earlier runs were discarded.
      const recorded: MapTransaction = new MapTransaction(table, this.#warn, (error) => {
        if (recorded === latest) plan.fault ??= error;
      });
      latest = recorded;
      delete plan.fault;
      const drafted = this.#draft(fn, recorded);
      this.#drafts.bytes += recorded.bytes - bytes;
      bytes = recorded.bytes;
      return drafted;
    };
    const plan: Plan<Result> = { draft, attemptsMax, signal };
    const result = this.carryOut(plan);
    const free = (): void => {
      this.#drafts.bytes -= bytes;
    };
    result.then(free, free);
    return result;
  }

  carryOut<Result>(plan: Plan<Result>): Promise<Result> {
    const call = new TransactionCall(plan, this.#store.clock.now() - this.#endedAt <= lingerMs);
    if (!call.isOver && this.#begun.push(call) === 1) realTime.queueMicrotask(() => this.#flush());
    return call.result as Promise<Result>;
  }

  #flush(): void {
    const begun = this.#begun;
    this.#begun = [];
    for (let from = 0; from < begun.length; from += sharersMax) {
      const calls = begun.slice(from, from + sharersMax);
      if (this.#waiting.hasFreePlace) for (const call of calls) this.#waiting.add(call);
      else void new SharedAttempt(this.#parts).run(calls);
    }
  }

  #draft<Result>(fn: TransactionBody<Result>, recorded: MapTransaction): Draft<Result> {
    const result = recorded.run(() => fn(recorded.maps(this.#formats) as never, recorded.write));
    if (result instanceof Promise) {
      result.catch(() => {});
      const remedy = 'remove async, and await other work before the call. The maps of a transaction are synchronous';
      throw new InvalidError('transaction', fn, remedy, 'got a function that returns a promise');
    }
    const { operations } = recorded;
    return {
      transaction: operations.length === 0 ? undefined : { conditions: recorded.conditions, operations },
      result,
    };
  }
}
