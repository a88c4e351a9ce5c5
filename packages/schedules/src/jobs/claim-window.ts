/** A worker claims only as many jobs at a time as it can start within this many milliseconds. */
const aheadMs = 100;

/**
 * Limits how many jobs a worker claims at a time, so that idle workers get a share of a burst. It works like TCP slow start: the window begins at
 * one job, and doubles with each batch of claims. It stays small if the handlers block the event loop. A member cannot balance the load instead,
 * because it knows only the workers that are connected to it.
 *
 * Call `enter` for each claim, and `leave` once its handler has started or the attempt has ended.
 */
export class ClaimWindow {
  readonly #concurrency: number;
  /** The attempts that are still starting: each is being claimed, or its handler has not yet finished its first time slice on the event loop. */
  readonly #starting = new Set<object>();
  #size = 1;
  #blockedMs = 0;

  constructor(concurrency: number) {
    this.#concurrency = concurrency;
  }

  /** The number of jobs that the process may claim now. It is infinite if only `concurrency` limits them. */
  get available(): number {
    const size = Math.min(this.#size, Math.max(1, Math.floor(aheadMs / this.#blockedMs)));
    if (size >= this.#concurrency) return Number.POSITIVE_INFINITY;
    return this.#starting.size > 0 ? 0 : size;
  }

  enter(attempt: object): void {
    this.#starting.add(attempt);
  }

  /**
   * Ends the start of an attempt. If its handler was called, pass `blockedMs`, the time for which the handler has blocked the event loop. Returns
   * true if the worker could claim no job before this call, and can now.
   */
  leave(attempt: object, blockedMs?: number): boolean {
    const wasClosed = this.available === 0;
    this.#starting.delete(attempt);
    if (blockedMs !== undefined) {
      this.#blockedMs = blockedMs;
      this.#size += 1;
    }
    return wasClosed && this.available > 0;
  }

  /** Shrinks the window after a fetch that found only `count` due jobs. The next burst of jobs then begins with a window of that size. */
  shrinkTo(count: number): void {
    this.#size = Math.max(1, count);
  }
}
