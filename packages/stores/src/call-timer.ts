/** A limit passes in this many steps, so a block that no step shows takes at most this part of it. */
const steps = 8;
/** A step shows a block of the event loop if it is late by this many milliseconds. */
const blockMsMin = 50;
/** A limit omits this many blocks, so it ends even if the loop stays blocked. */
const blocksMax = 16;
/** A signal is costly, so the calls that begin within this part of a step share one. */
const sharedPart = 0.02;

export interface Limit {
  readonly abort: AbortController;
  calls: number;
  sharedUntil: number;
  timer?: NodeJS.Timeout | undefined;
}

const newLimit = (): Limit => ({ abort: new AbortController(), calls: 0, sharedUntil: 0 });

/**
 * Times the calls of a store. After a block of the event loop, Node.js runs the overdue timers before it reads the answers, so a block does
 * not count. Core's `TimeLimit` does the same, but this package cannot import it.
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

  /** Restarts the time of all calls, because they wait behind long work that makes progress. */
  renew(): void {
    this.#renewals += 1;
  }

  /** Returns the limit of a call that begins now. The call must `leave` it. */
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

  /** A read from the cache of a replica ends before the next tick, and a timer would take as long as that read. */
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
