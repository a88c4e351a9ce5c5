import { eventLoopTurn } from './event-loop-turn.ts';

interface Scheduled {
  readonly at: number;
  readonly order: number;
  run: (() => void) | undefined;
}

/** The maximum number of events in one simulated millisecond. Exceeding it fails the run, because the cluster is evidently stuck in a loop. */
const momentEventsMax = 200_000;

/**
 * Virtual time. Runs the scheduled functions one after another, in chronological order. Functions due at the same time run in the order in
 * which they were scheduled. Before each function, all pending promise callbacks run.
 */
export class Scheduler {
  /** Milliseconds since the run began. */
  now = 0;
  /** The number of functions that have run. */
  events = 0;
  #order = 0;
  #isStopped = false;
  #moment = 0;
  readonly #heap: Scheduled[] = [];
  /** Called after each function, once its promise callbacks have run, and before the time moves on. */
  onSettled: (() => void) | undefined;

  /** Calls `run` once, at `time`. Returns a function that cancels the call. */
  at(time: number, run: () => void): () => void {
    this.#order += 1;
    const scheduled: Scheduled = { at: Math.max(time, this.now), order: this.#order, run };
    this.#push(scheduled);
    return () => {
      scheduled.run = undefined;
    };
  }

  after(delayMs: number, run: () => void): () => void {
    return this.at(this.now + delayMs, run);
  }

  /** Stops the virtual time. Nothing that is scheduled runs any more. */
  stop(): void {
    this.#isStopped = true;
  }

  get isStopped(): boolean {
    return this.#isStopped;
  }

  /** Runs all functions that are due up to `time`, unless `stop` is called. If a function throws, rejects with its error. */
  runUntil(time: number): Promise<void> {
    return new Promise((resolve, reject) => {
      const turn = (): void => {
        try {
          if (this.#step(time)) eventLoopTurn(turn);
          else resolve();
        } catch (error) {
          reject(error as Error);
        }
      };
      eventLoopTurn(turn);
    });
  }

  #step(until: number): boolean {
    this.onSettled?.();
    if (this.#isStopped) return false;
    let next = this.#heap[0];
    while (next !== undefined && next.run === undefined) {
      this.#pop();
      next = this.#heap[0];
    }
    if (next === undefined || next.at > until) {
      this.now = Math.max(this.now, until);
      return false;
    }
    this.#pop();
    // Count the events within one whole millisecond, and not at one exact time: even a timer without a delay may advance the time a little.
    this.#moment = Math.floor(next.at) > Math.floor(this.now) ? 0 : this.#moment + 1;
    if (this.#moment > momentEventsMax)
      throw new Error(
        `the cluster loops at ${this.now} ms: more than ${momentEventsMax} events, and hardly any time has passed`,
      );
    this.now = next.at;
    this.events += 1;
    next.run?.();
    return true;
  }

  #push(scheduled: Scheduled): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(scheduled);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent] as Scheduled;
      if (!isSooner(scheduled, above)) break;
      heap[at] = above;
      at = parent;
    }
    heap[at] = scheduled;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop() as Scheduled;
    if (heap.length === 0) return;
    let at = 0;
    for (;;) {
      let child = at * 2 + 1;
      if (child >= heap.length) break;
      if (child + 1 < heap.length && isSooner(heap[child + 1] as Scheduled, heap[child] as Scheduled)) child += 1;
      if (!isSooner(heap[child] as Scheduled, last)) break;
      heap[at] = heap[child] as Scheduled;
      at = child;
    }
    heap[at] = last;
  }
}

function isSooner(a: Scheduled, b: Scheduled): boolean {
  return a.at === b.at ? a.order < b.order : a.at < b.at;
}
