import type { Clock } from '../contracts/index.ts';

/** A chain of microtasks must yield to the event loop after this many milliseconds, or after this many microtasks if the clock stands still. */
const turnMs = 4;
const microtasksMax = 1_024;
/**
 * `TurnGuard` detects a turn of the event loop with a timer. It sets that timer only after this many microtasks, so that occasional work needs none.
 */
const microtasksMin = 32;

/**
 * Runs work in a microtask, unless microtasks have kept the event loop from turning for too long. The work then waits for a timer. Without
 * this, callers that never stop would starve all timers and sockets of a process whose nodes need no I/O.
 */
export class TurnGuard {
  readonly #clock: Clock;
  readonly #soon: (work: () => void) => void;
  #microtasks = 0;
  #watchedSince = 0;
  /** Cancels the timer that fires once the event loop has turned. */
  #cancel: (() => void) | undefined;
  #postponed: (() => void)[] = [];

  constructor(clock: Clock, soon: (work: () => void) => void = (work) => void Promise.resolve().then(work)) {
    this.#clock = clock;
    this.#soon = soon;
  }

  defer(work: () => void): void {
    this.#microtasks += 1;
    if (this.#cancel === undefined) {
      if (this.#microtasks >= microtasksMin) this.#watch();
      this.#soon(work);
    } else if (this.#microtasks < microtasksMax && this.#clock.now() < this.#watchedSince + turnMs) this.#soon(work);
    else this.#postponed.push(work);
  }

  #watch(): void {
    this.#watchedSince = this.#clock.now();
    this.#cancel = this.#clock.after(0, () => this.release());
  }

  /** Ends the timer, and runs the work that has waited for it. */
  release(): void {
    this.#cancel?.();
    this.#cancel = undefined;
    this.#microtasks = 0;
    for (const work of this.#postponed.splice(0)) work();
  }
}
