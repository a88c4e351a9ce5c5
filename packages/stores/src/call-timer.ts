/**
 * A timeout is divided into up to this many timer steps. A block of the event loop that goes undetected then
 * uses up at most one step of the timeout.
 */
const steps = 8;
/** A step that is late by this many milliseconds counts as a block of the event loop. */
const blockMsMin = 50;
/**
 * A timer step in which the event loop was blocked does not count towards the timeout. At most this many steps are excused in that way, so that a
 * call times out even if the event loop stays blocked.
 */
const blocksMax = 16;
/** Calls that begin within this fraction of a timer step share one `AbortSignal`, because creating a signal is costly. */
const sharedPart = 0.02;

export interface Limit {
  readonly abort: AbortController;
  calls: number;
  sharedUntil: number;
  timer?: NodeJS.Timeout | undefined;
}

const newLimit = (): Limit => ({ abort: new AbortController(), calls: 0, sharedUntil: 0 });

/**
 * Applies `timeoutMs` to the calls of a store, without counting the time in which the event loop is blocked. After a block, Node.js runs overdue
 * timers before it reads the answers, so a plain timer would fail calls that have succeeded. Core's `TimeLimit` does the same, but this package
 * cannot import it.
 */
export class CallTimer {
  readonly stepMs: number;
  readonly #steps: number;
  #renewals = 0;
  #latest = newLimit();

  constructor(timeoutMs: number) {
    this.#steps = Math.min(steps, Math.ceil(timeoutMs / blockMsMin));
    this.stepMs = Math.ceil(timeoutMs / this.#steps);
  }

  /** Restarts the timeouts of all open calls. Call it when a long operation that they wait for makes progress. */
  renew(): void {
    this.#renewals += 1;
  }

  /** Starts the timeout of a call. The caller must pass the result to `leave` when the call ends. */
  enter(): Limit {
    const now = performance.now();
    const { abort, calls, sharedUntil } = this.#latest;
    if (abort.signal.aborted || (calls > 0 && now >= sharedUntil)) this.#latest = newLimit();
    const limit = this.#latest;
    if (limit.calls++ === 0) this.#startSoon(limit, now);
    return limit;
  }

  leave(limit: Limit): void {
    if (--limit.calls > 0) return;
    clearInterval(limit.timer);
    limit.timer = undefined;
  }

  /**
   * Starts the timer in the next tick, and only if a call is still open. A cached read has ended by then, and a
   * timer would cost as much as that read.
   */
  #startSoon(limit: Limit, now: number): void {
    limit.sharedUntil = now + this.stepMs * sharedPart;
    process.nextTick(() => {
      if (limit.calls > 0 && limit.timer === undefined) this.#start(limit, now);
    });
  }

  #start(limit: Limit, since: number): void {
    let [left, blocks, renewals, last] = [this.#steps, 0, this.#renewals, since];
    limit.timer = setInterval(() => {
      const now = performance.now();
      if (renewals !== this.#renewals) [left, renewals] = [this.#steps, this.#renewals];
      else if (now - last >= this.stepMs + blockMsMin && blocks < blocksMax) blocks += 1;
      else if (--left === 0) limit.abort.abort();
      [last, limit.sharedUntil] = [now, 0];
    }, this.stepMs);
  }
}
