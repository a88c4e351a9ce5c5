import { AbortedError } from '@paxakos/core/contracts';
import { type AsyncScope, loadAsyncHooks } from '../../shared/async-hooks.ts';
import { SharedCall } from '../../shared/shared-call.ts';
import type { Read } from '../map-store.ts';
import type { Attempt, Draft, DraftView } from './shared-view.ts';

export interface Plan<Result> {
  /** Runs for each attempt. A conflict that it throws is the result of the call, and is not retried. */
  draft(this: void, view: DraftView): Draft<Result>;
  readonly attemptsMax: number;
  readonly signal: AbortSignal | undefined;
  /** Set if a draft has turned out to be incomplete. The call then fails, unless its changes are on their way. */
  fault?: Error;
}

const hooks = /* @__PURE__ */ loadAsyncHooks();

/** One transaction, from its call to its result. */
export class TransactionCall extends SharedCall<unknown> {
  readonly plan: Plan<unknown>;
  /** True if it has begun right after the commit of another one. */
  readonly isInLoop: boolean;
  /** The attempts that count towards its limit. */
  failures = 0;
  reads: readonly Read[] = [];
  onEnd: ((call: TransactionCall) => void) | undefined;
  /** While the writer has its changes, only the writer knows the effect of an abort. */
  isWriting = false;
  #isReadingAlone = false;
  readonly #scope: AsyncScope | undefined = hooks && new hooks.AsyncResource('paxakos.transaction');

  constructor(plan: Plan<unknown>, isInLoop: boolean) {
    super(plan.signal);
    this.plan = plan;
    this.isInLoop = isInLoop;
  }

  /** Runs `fn` in the async context of the caller, and not in that of a neighbour. */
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

  /** Leaves an abort to a read that this call has to itself. The error of that read also says what it was waiting for. */
  async readAlone<Result>(read: () => Promise<Result>): Promise<Result> {
    this.#isReadingAlone = true;
    try {
      return await this.within(read);
    } finally {
      this.#isReadingAlone = false;
    }
  }

  /** Makes up for an abort that came during a write without effect. */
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
