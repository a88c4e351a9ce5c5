import type { Clock } from '../../src/index.ts';

interface Timer {
  readonly at: number;
  readonly order: number;
  readonly owner: number;
  readonly callback: () => void;
}

/** Waits until all microtasks have run, including those that they start. */
export function flushMicrotasks(): Promise<void> {
  return new Promise((resolve) => setImmediate(resolve));
}

/**
 * A virtual clock for tests. It moves only when one of its methods is called. After each timer, all resulting work completes
 * before the next timer runs.
 */
export class TestClock {
  #now = 0;
  #order = 0;
  #owners = 0;
  #timers: Timer[] = [];
  readonly #dead = new Set<number>();

  get now(): number {
    return this.#now;
  }

  /** Returns a view of this clock for one node. After `kill`, the timers of the view never fire. */
  view(): Clock & { kill(): void; readonly pending: number } {
    this.#owners += 1;
    const owner = this.#owners;
    const { timers, now } = { timers: () => this.#timers, now: () => this.#now };
    return {
      now,
      after: (delayMs, callback) => this.#after(owner, delayMs, callback),
      kill: () => {
        this.#dead.add(owner);
        this.#timers = this.#timers.filter((timer) => timer.owner !== owner);
      },
      get pending() {
        return timers().filter((timer) => timer.owner === owner).length;
      },
    };
  }

  #after(owner: number, delayMs: number, callback: () => void): () => void {
    if (!(delayMs >= 0)) throw new RangeError(`a timer has a delay of ${delayMs} ms: pass 0 or more`);
    if (this.#dead.has(owner)) return () => {};
    this.#order += 1;
    const timer: Timer = { at: this.#now + delayMs, order: this.#order, owner, callback };
    this.#timers.push(timer);
    return () => {
      this.#timers = this.#timers.filter((other) => other !== timer);
    };
  }

  /**
   * Runs the next timer that is due at or before `until`, and all resulting work. Returns false if there is no such timer.
   */
  async #step(until: number): Promise<boolean> {
    let next: Timer | undefined;
    for (const timer of this.#timers) {
      if (next === undefined || timer.at < next.at || (timer.at === next.at && timer.order < next.order)) next = timer;
    }
    if (next === undefined || next.at > until) return false;
    this.#timers = this.#timers.filter((other) => other !== next);
    this.#now = Math.max(this.#now, next.at);
    next.callback();
    await flushMicrotasks();
    return true;
  }

  /** Lets time pass and runs the timers that become due. */
  async pass(ms: number): Promise<void> {
    const until = this.#now + ms;
    await flushMicrotasks();
    while (await this.#step(until));
    this.#now = Math.max(this.#now, until);
  }

  /** Lets time pass without running any timer, as if the process were blocked, for example by a slow `apply` (H60). */
  stall(ms: number): void {
    this.#now += ms;
  }

  /**
   * Lets the clock jump ahead, as if the process had been suspended. All timers that were due in the meantime run late, one
   * directly after another (H64).
   */
  async jump(ms: number): Promise<void> {
    this.#now += ms;
    await flushMicrotasks();
    while (await this.#step(this.#now));
  }

  /** Lets time pass until `isSo` returns true. Throws if that takes longer than `limitMs`. */
  async until(isSo: () => boolean, limitMs = 60_000): Promise<void> {
    const limit = this.#now + limitMs;
    await flushMicrotasks();
    for (let idle = 0; !isSo();) {
      if (await this.#step(limit)) idle = 0;
      else if (idle < 20) {
        // An operation may take a few turns of the event loop without a timer.
        idle += 1;
        await flushMicrotasks();
      } else {
        throw new Error(`this condition is still false after ${limitMs} ms: ${isSo.toString()}`);
      }
    }
  }

  /** Lets time pass until the promise is settled. Returns its value. */
  async run<T>(promise: Promise<T>, limitMs = 120_000): Promise<T> {
    let isSettled = false;
    const mark = (): void => {
      isSettled = true;
    };
    promise.then(mark, mark);
    await this.until(() => isSettled, limitMs);
    return promise;
  }

  /** Lets time pass until the promise rejects. Returns its error. */
  async failure(promise: Promise<unknown>, limitMs = 120_000): Promise<unknown> {
    return this.run(
      promise.then(
        (value) => {
          throw new Error(`expected a rejection, not the value ${JSON.stringify(value)}`);
        },
        (error: unknown) => error,
      ),
      limitMs,
    );
  }
}

/** Returns a random number generator. The same seed always leads to the same numbers. */
export function seeded(seed: number): () => number {
  let state = seed >>> 0;
  return () => {
    state = (state + 0x6d2b79f5) >>> 0;
    let mixed = Math.imul(state ^ (state >>> 15), state | 1);
    mixed ^= mixed + Math.imul(mixed ^ (mixed >>> 7), mixed | 61);
    return ((mixed ^ (mixed >>> 14)) >>> 0) / 0x100000000;
  };
}
