import type { Clock } from '@paxakos/core';
import { type FiringTimer, SteppedTime } from './stepped-time.ts';

interface Timer extends FiringTimer {
  readonly order: number;
  readonly owner: object;
}

/** The clock of one node, from its start until it stops or is killed. */
export interface NodeClock extends Clock {
  /** The number of timers of this node that have not fired yet. */
  readonly pending: number;
  /** Removes all timers of this node, and ignores new ones, as if its process had been killed. */
  kill(): void;
  /** Keeps the timers of this node from firing until `thaw`, as if its process were suspended. */
  freeze(): void;
  thaw(): void;
}

/** A virtual clock for a whole cluster. All nodes share the time, but each node has its own timers. */
export class TestClock extends SteppedTime {
  /** The time by which timers fire late, in ms. A change affects only timers that are set afterwards. */
  lateMs = 0;
  #order = 0;
  /** In the order in which they fire. A test of growth sets 10,000 timers, and cannot search them all for each one. */
  #timers: Timer[] = [];
  readonly #frozen = new Set<object>();

  /** Returns the clock of one node. A `rate` above 1 makes it run too fast. */
  view(rate = 1): NodeClock {
    const owner = {};
    let isDead = false;
    const mine = (): readonly Timer[] => this.#timers.filter((timer) => timer.owner === owner);
    return {
      now: () => this.now * rate,
      after: (delayMs, callback) => {
        if (!(delayMs >= 0)) throw new RangeError(`a timer cannot have a delay of ${delayMs} ms`);
        return isDead ? () => {} : this.#after(owner, delayMs / rate, callback);
      },
      get pending() {
        return mine().length;
      },
      kill: () => {
        isDead = true;
        this.#timers = this.#timers.filter((timer) => timer.owner !== owner);
      },
      freeze: () => {
        this.#frozen.add(owner);
      },
      thaw: () => {
        this.#frozen.delete(owner);
      },
    };
  }

  #after(owner: object, delayMs: number, callback: () => void): () => void {
    this.#order += 1;
    const timer: Timer = { at: this.now + delayMs + this.lateMs, order: this.#order, owner, callback };
    this.#timers.splice(this.#placeOf(timer), 0, timer);
    return () => {
      const place = this.#placeOf(timer);
      if (this.#timers[place] === timer) this.#timers.splice(place, 1);
    };
  }

  /** Returns the number of timers that fire before this one. */
  #placeOf({ at, order }: Timer): number {
    let [low, high] = [0, this.#timers.length];
    while (low < high) {
      const middle = (low + high) >>> 1;
      const other = this.#timers[middle] as Timer;
      if (other.at < at || (other.at === at && other.order < order)) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  protected override take(until: number): FiringTimer | undefined {
    const place = this.#timers.findIndex(({ owner }) => !this.#frozen.has(owner));
    const next = this.#timers[place];
    if (next === undefined || next.at > until) return undefined;
    this.#timers.splice(place, 1);
    return next;
  }
}
