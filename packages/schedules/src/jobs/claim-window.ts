/** A process claims at once only as many jobs as it can begin within this many milliseconds. */
const aheadMs = 100;

/**
 * Limits the jobs that a process claims at once, so that idle processes share a burst. The window begins at one job, and doubles with each
 * round of claims, unless the handlers compute. No member can do this, because each knows only its own processes.
 */
export class ClaimWindow {
  readonly #concurrency: number;
  /** The attempts whose handlers have not had their slice yet. */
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

  /** Only an attempt whose handler was called has `blockedMs`. Returns true if the window has opened by this call. */
  leave(attempt: object, blockedMs?: number): boolean {
    const wasClosed = this.available === 0;
    this.#starting.delete(attempt);
    if (blockedMs !== undefined) {
      this.#blockedMs = blockedMs;
      this.#size += 1;
    }
    return wasClosed && this.available > 0;
  }

  /** Notes that only this many jobs were due. The next burst begins with that window. */
  shrinkTo(count: number): void {
    this.#size = Math.max(1, count);
  }
}
