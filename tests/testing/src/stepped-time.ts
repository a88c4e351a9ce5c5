import { flushMicrotasks } from './flush-microtasks.ts';

/** A timer that is about to fire. `at` is the time at which it is due. */
export interface FiringTimer {
  readonly at: number;
  readonly callback: () => void;
}

/** A virtual clock. Time passes only if the test advances it. A timer fires only when everything that the previous one caused is done. */
export abstract class SteppedTime {
  #now = 0;
  readonly #runLimitMs: number;

  /** `runLimitMs` is the default time limit of `run`. */
  constructor(runLimitMs = 120_000) {
    this.#runLimitMs = runLimitMs;
  }

  get now(): number {
    return this.#now;
  }

  /** Removes and returns the first timer that is due at or before `until`. */
  protected abstract take(until: number): FiringTimer | undefined;

  /**
   * Fires the next timer that is due at or before `until`, and waits until everything that it causes is done. Resolves to `false` if there
   * is no such timer.
   */
  async #step(until: number): Promise<boolean> {
    const next = this.take(until);
    if (next === undefined) return false;
    this.#now = Math.max(this.#now, next.at);
    next.callback();
    await flushMicrotasks();
    return true;
  }

  /** Advances the time, and fires each timer when it is due. */
  async pass(ms: number): Promise<void> {
    const until = this.#now + ms;
    await flushMicrotasks();
    while (await this.#step(until));
    this.#now = Math.max(this.#now, until);
  }

  /** Advances the time, but fires no timers, as if the process were suspended (H64). They fire late, when the time advances again. */
  stall(ms: number): void {
    this.#now += ms;
  }

  /** Advances the time in one step, as if the process had been suspended (H64). All timers that were due in between then fire together. */
  async jump(ms: number): Promise<void> {
    this.stall(ms);
    await flushMicrotasks();
    while (await this.#step(this.#now));
  }

  /** Advances the time until `isSo` returns true. Throws if that takes longer than `limitMs`. */
  async until(isSo: () => boolean, limitMs = 60_000): Promise<void> {
    const limit = this.#now + limitMs;
    await flushMicrotasks();
    for (let idle = 0; !isSo();) {
      if (await this.#step(limit)) idle = 0;
      else if (idle < 20) {
        // No timer is left, but some work may still need a few turns of the event loop.
        idle += 1;
        await flushMicrotasks();
      } else {
        throw new Error(`this condition was not true within ${limitMs} ms: ${isSo.toString()}`);
      }
    }
  }

  /** Advances the time until the promise is settled, and returns its result. */
  async run<T>(promise: Promise<T>, limitMs: number = this.#runLimitMs): Promise<T> {
    let isSettled = false;
    const mark = (): void => {
      isSettled = true;
    };
    promise.then(mark, mark);
    await this.until(() => isSettled, limitMs);
    return promise;
  }

  /** Like `run`, but the promise must reject. Resolves to its error. */
  failure(promise: Promise<unknown>, limitMs: number = this.#runLimitMs): Promise<unknown> {
    const failed = promise.then(
      (value) => {
        throw new Error(`the promise did not reject, but resolved to ${JSON.stringify(value)}`);
      },
      (error: unknown) => error,
    );
    return this.run(failed, limitMs);
  }
}
