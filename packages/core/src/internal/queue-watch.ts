import type { Clock, DecorationProblem } from '../contracts/index.ts';
import { TimeLimit } from '../plugin-kit/time-limit.ts';

/** A wait is reported once it has lasted for this many milliseconds. */
const longWaitMs = 5_000;

/** The append that has waited longest in a queue. */
export interface LongestWait {
  readonly since: number;
  /** Describes what the append waits for, such as "a majority". */
  readonly awaited: string;
}

/**
 * Reports in the log and in `health()` what the appends in a queue wait for, once one of them has waited for 5 s. It warns once, and again only
 * after the waits have been short in between. Call `start` if an append begins to wait, and `stop` if none waits any more.
 */
export class QueueWatch {
  readonly #clock: Clock;
  readonly #longest: () => LongestWait | undefined;
  readonly #warn: (reason: string) => void;
  #limit: TimeLimit | undefined;
  #hasWarned = false;

  constructor(clock: Clock, longest: () => LongestWait | undefined, warn: (reason: string) => void) {
    this.#clock = clock;
    this.#longest = longest;
    this.#warn = warn;
  }

  /**
   * Returns the problem for `health()` if an append has waited for too long. It does not make the process unhealthy, because a restart by a liveness
   * probe would only lose the waiting appends.
   */
  readonly problem = (): DecorationProblem | undefined => {
    const wait = this.#longest();
    const waitedMs = wait === undefined ? 0 : this.#clock.now() - wait.since;
    if (wait === undefined || waitedMs < longWaitMs) return undefined;
    return {
      code: 'appendsWaiting',
      message: `an append has waited for ${Math.floor(waitedMs / 1_000)} s for ${wait.awaited}`,
      remedy: 'remove that cause. A signal limits the wait, and with ordered: false an append waits for no other one',
      isTolerated: true,
    };
  };

  start(): void {
    if (this.#limit === undefined) this.#checkIn(longWaitMs);
  }

  stop(): void {
    this.#limit?.cancel();
    this.#limit = undefined;
    this.#hasWarned = false;
  }

  #checkIn(ms: number): void {
    this.#limit = new TimeLimit(this.#clock, ms, () => this.#check());
  }

  #check(): void {
    const wait = this.#longest();
    if (wait === undefined) return this.stop();
    const problem = this.problem();
    const isNews = problem !== undefined && !this.#hasWarned;
    this.#hasWarned = problem !== undefined;
    // Waits for at least 1 ms. Rounding can leave a delay of 0, and a virtual clock would then never advance.
    const leftMs = Math.max(Math.ceil(wait.since + longWaitMs - this.#clock.now()), 1);
    this.#checkIn(problem === undefined ? leftMs : longWaitMs);
    if (isNews) this.#warn(`${problem.message}: ${problem.remedy}`);
  }
}
