import type { Clock } from '../contracts/index.ts';
import { TimeLimit } from './time-limit.ts';

/**
 * Measures how long the items of a queue have waited. Like a `TimeLimit`, this clock does not count the time in which the event loop was blocked.
 * Unlike a `TimeLimit` for each item, it needs only one timer.
 */
export class QueueClock {
  readonly #clock: Clock;
  readonly #waitMsMax: number;
  #lap: TimeLimit | undefined;
  #lapStart = 0;
  #hasEntered = false;

  /** The clock runs for at least `waitMsMax` milliseconds after the last `enter`, and then stops. */
  constructor(clock: Clock, waitMsMax: number) {
    this.#clock = clock;
    this.#waitMsMax = waitMsMax;
  }

  /** Returns the time, in whole milliseconds. */
  now(): number {
    return this.#lapStart + (this.#lap === undefined ? 0 : Math.round(this.#waitMsMax - this.#lap.leftMs));
  }

  /** Keeps the clock running for a wait that begins now. */
  enter(): void {
    if (this.#lap === undefined) this.#beginLap();
    else this.#hasEntered = true;
  }

  /** Ends the timer. Call this when the queue is empty. */
  stop(): void {
    this.#lapStart = this.now();
    this.#lap?.cancel();
    this.#lap = undefined;
  }

  #beginLap(): void {
    this.#hasEntered = false;
    this.#lap = new TimeLimit(this.#clock, this.#waitMsMax, () => {
      this.stop();
      if (this.#hasEntered) this.#beginLap();
    });
  }
}
