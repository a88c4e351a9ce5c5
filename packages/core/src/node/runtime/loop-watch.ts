import type { Clock } from '../../contracts/index.ts';
import { hasFakeTimers } from '../../platform/real-time.ts';
import { blockMsMin } from '../../plugin-kit/time-limit.ts';

/**
 * A period in which the event loop was blocked is remembered for this many milliseconds. That is longer than the node keeps the measurements of
 * writes and round trips that such a block may have distorted.
 */
const keptMs = 90_000;

/** A period on the clock of a node. */
export interface Period {
  readonly from: number;
  readonly to: number;
}

/** Wraps a clock, and detects blocks of the event loop from the lateness of its timers. It sets no timer itself, so an idle node stays idle. */
export class LoopWatch {
  readonly clock: Clock;
  readonly #timers = new Set<{ readonly dueAt: number }>();
  #blocks: readonly Period[] = [];
  /** Blocks up to this time have been recorded already. */
  #seenTo = Number.POSITIVE_INFINITY;

  constructor(clock: Clock) {
    this.clock = {
      now: () => clock.now(),
      after: (delayMs, callback) => {
        const timer = { dueAt: clock.now() + delayMs };
        this.#timers.add(timer);
        const cancel = clock.after(delayMs, () => {
          this.#timers.delete(timer);
          this.#note(timer.dueAt);
          callback();
        });
        return () => {
          this.#timers.delete(timer);
          cancel();
        };
      },
      ...(clock.wallNow !== undefined && { wallNow: clock.wallNow.bind(clock) }),
    };
  }

  /** Starts recording blocks. Earlier ones are ignored, because the replay of the log may block without harm. */
  start(): void {
    this.#seenTo = this.clock.now();
  }

  /**
   * Returns the blocks of the event loop that ended after `at`. A block is noticed only once a timer is due, so it may have begun before its `from`,
   * by up to the time between two timers.
   */
  since(at: number): readonly Period[] {
    // Also checks the overdue timers, because the caller may run before the timers that a block has delayed.
    let dueAt = Number.POSITIVE_INFINITY;
    for (const timer of this.#timers) dueAt = Math.min(dueAt, timer.dueAt);
    this.#note(dueAt);
    return this.#blocks.filter(({ to }) => to > at);
  }

  /** Returns true if the event loop was blocked for at least half of a period. */
  explains({ from, to }: Period): boolean {
    const overlaps = this.since(from).map((block) => Math.min(to, block.to) - Math.max(from, block.from));
    return 2 * overlaps.reduce((sum, ms) => sum + Math.max(0, ms), 0) > to - from;
  }

  #note(dueAt: number): void {
    const from = Math.max(dueAt, this.#seenTo);
    const to = this.clock.now();
    if (to - from < blockMsMin) return;
    this.#seenTo = to;
    // Records no block under fake timers. A test that advances them makes the clock jump, which only looks like a block.
    if (!hasFakeTimers()) this.#blocks = [...this.#blocks.filter((block) => block.to > to - keptMs), { from, to }];
  }
}
