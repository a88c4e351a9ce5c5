import { AbortedError } from '@paxakos/core/contracts';
import { type AsyncScope, loadAsyncHooks } from '../../shared/async-hooks.ts';
import { SharedCall } from '../../shared/shared-call.ts';
import type { Read } from '../map-store.ts';
import type { Attempt, Draft, DraftView } from './shared-view.ts';

export interface Plan<Result> {
  /** Computes the changes and the result of one attempt. If it throws a conflict error, the call rejects with that error, and does not retry. */
  draft(this: void, view: DraftView): Draft<Result>;
  readonly attemptsMax: number;
  readonly signal: AbortSignal | undefined;
  /**
   * Set if the function has tried a change after it returned, so that its draft is incomplete. The call then fails, unless its changes were already
   * sent.
   */
  fault?: Error;
}

const hooks = /* @__PURE__ */ loadAsyncHooks();

/** One transaction, from its call to its result. */
export class TransactionCall extends SharedCall<unknown> {
  readonly plan: Plan<unknown>;
  /** True if this transaction has begun right after another one of this process has committed, so that the caller probably runs a loop. */
  readonly isInLoop: boolean;
  /** The number of failed attempts that count towards `attemptsMax`. */
  failures = 0;
  reads: readonly Read[] = [];
  onEnd: ((call: TransactionCall) => void) | undefined;
  /** True while the `ChangeWriter` has the changes. An abort is then left to the writer, because only it knows whether they may take effect. */
  isWriting = false;
  #isReadingAlone = false;
  readonly #scope: AsyncScope | undefined = hooks && new hooks.AsyncResource('paxakos.transaction');

  constructor(plan: Plan<unknown>, isInLoop: boolean) {
    super(plan.signal);
    this.plan = plan;
    this.isInLoop = isInLoop;
  }

  /** Runs `fn` in the async context of this transaction's caller, and not in that of another transaction in the same batch. */
  within<Result>(fn: () => Result): Result {
    return this.#scope === undefined ? fn() : this.#scope.runInAsyncScope(fn);
  }

  draft(view: DraftView): Attempt {
    try {
      return this.within(() => this.plan.draft(view));
    } catch (error) {
      return { transaction: undefined, error };
    }
  }

  /**
   * Runs a read that no other call shares. Meanwhile, this call leaves an abort to the read, because the read's error also says what it was waiting
   * for.
   */
  async readAlone<Result>(read: () => Promise<Result>): Promise<Result> {
    this.#isReadingAlone = true;
    try {
      return await this.within(read);
    } finally {
      this.#isReadingAlone = false;
    }
  }

  /** Rejects the call if its signal was aborted during a write that had no effect. */
  checkSignal(): void {
    if (this.signal?.aborted && !this.isOver) this.reject(new AbortedError('none', this.signal.reason));
  }

  override reject(error: unknown): void {
    if (!this.isWriting && !this.#isReadingAlone) super.reject(error);
  }

  protected override end(): void {
    super.end();
    this.onEnd?.(this);
  }
}
