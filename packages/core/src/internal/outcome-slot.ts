import type { Commit, RoundNum } from '../contracts/index.ts';

/** Gets the outcome of a slot, or its error. */
export interface OutcomeWatcher {
  onSettled(slot: OutcomeSlot, isFilled: boolean, result: unknown): void;
}

/**
 * The commit of an entry whose outcome is not known yet. The first call to `fill` or `fail` settles all promises that `applied`
 * returns. If `applied` is never called, an error causes no unhandled rejection.
 */
export class OutcomeSlot implements Commit<unknown> {
  readonly round: RoundNum;
  #state: 'open' | 'filled' | 'failed' = 'open';
  /** The outcome or the error. */
  #result: unknown;
  #watcher: OutcomeWatcher | undefined;
  #waiting: ((outcome: unknown) => void)[] | undefined;

  constructor(round: RoundNum) {
    this.round = round;
  }

  /** Resolves all promises from `applied` to the outcome. Has no effect if the slot is already settled. */
  fill(value: unknown): void {
    this.#settle('filled', value);
  }

  /** Rejects all promises from `applied` with the error. Has no effect if the slot is already settled. */
  fail(error: unknown): void {
    this.#settle('failed', error);
  }

  applied(): Promise<unknown> {
    if (this.#state === 'filled') return Promise.resolve(this.#result);
    if (this.#state === 'failed') return Promise.reject(this.#result as Error);
    return new Promise((resolve) => {
      if (this.#waiting === undefined) this.#waiting = [resolve];
      else this.#waiting.push(resolve);
    });
  }

  /** Calls `watcher` as soon as the slot is settled, possibly at once. A slot has one watcher. This saves the two promises of `applied().then()`. */
  watch(watcher: OutcomeWatcher): void {
    if (this.#state === 'open') this.#watcher = watcher;
    else watcher.onSettled(this, this.#state === 'filled', this.#result);
  }

  #settle(state: 'filled' | 'failed', result: unknown): void {
    if (this.#state !== 'open') return;
    this.#state = state;
    this.#result = result;
    const watcher = this.#watcher;
    this.#watcher = undefined;
    watcher?.onSettled(this, state === 'filled', result);
    if (this.#waiting === undefined) return;
    for (const resolve of this.#waiting) resolve(state === 'filled' ? result : this.applied());
    this.#waiting = undefined;
  }
}
