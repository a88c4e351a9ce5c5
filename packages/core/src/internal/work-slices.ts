import type { Clock } from '../contracts/index.ts';

/** Long-running work pauses after each slice. A slice ends after this many bytes, or after this many milliseconds. */
const sliceBytes = 131_072;
const sliceMs = 4;
/** The time limit of a slice if the work is behind schedule, in milliseconds. Such a slice has no limit of bytes. */
const behindSliceMs = 20;
/** The longest pause, in milliseconds. Without this limit, a slice whose results are slow to store or send would cause a long pause. */
const pauseMsMax = 8;
/** If a pause ends later than planned by more than this many milliseconds, the event loop or the machine is busy. */
const lateMs = 2;
/** The length of each further pause while the event loop is busy, in milliseconds. */
const busyPauseMs = 10;
/** The further pauses of a busy event loop are paid from a budget. Each slice adds `budgetPerSliceMs` to that budget, up to `budgetMsMax`. */
const budgetPerSliceMs = 6;
const budgetMsMax = 500;

/** Pauses a node's long-running work, so that other work can run. */
export class WorkPauses {
  readonly clock: Clock;
  readonly #running = new Set<() => void>();
  #isOver = false;

  constructor(clock: Clock) {
    this.clock = clock;
  }

  /** Ends all pauses, and prevents new ones. Called when the node has no other work left. */
  end(): void {
    this.#isOver = true;
    for (const end of this.#running) end();
  }

  pause(ms: number): Promise<void> {
    if (this.#isOver) return Promise.resolve();
    return new Promise((resolve) => {
      const end = (): void => {
        cancel();
        this.#running.delete(end);
        resolve();
      };
      const cancel = this.clock.after(ms, end);
      this.#running.add(end);
    });
  }
}

/**
 * Divides long-running work into slices. After each slice, other work runs for as long as the slice took, but for at most 8 ms. The sliced
 * work therefore usually takes at most half of the time.
 *
 * If a pause ends late, the work waits until the event loop is no longer busy. This adds at most 6 ms per slice on average, so the work
 * also finishes under lasting load.
 */
export class WorkSlices {
  readonly #pauses: WorkPauses;
  #startedAt: number;
  #bytes = 0;
  #budgetMs = 0;

  constructor(pauses: WorkPauses) {
    this.#pauses = pauses;
    this.#startedAt = pauses.clock.now();
  }

  /**
   * Records that `bytes` were processed. Resolves when the work may continue. If `isBehind` is true, a pause lasts for only
   * one turn of the event loop.
   */
  async next(bytes: number, isBehind = false): Promise<void> {
    const { clock } = this.#pauses;
    this.#bytes += bytes;
    const tookMs = clock.now() - this.#startedAt;
    if (isBehind ? tookMs < behindSliceMs : this.#bytes < sliceBytes && tookMs < sliceMs) return;
    let pausedAt = clock.now();
    let pauseMs = isBehind ? 0 : Math.min(tookMs, pauseMsMax);
    await this.#pauses.pause(pauseMs);
    this.#budgetMs = Math.min(this.#budgetMs + budgetPerSliceMs, budgetMsMax);
    // Pauses again while the last pause has ended late, which shows a busy event loop. A pause counts as at least 1 ms, the resolution of timers.
    while (!isBehind && clock.now() - pausedAt > Math.max(pauseMs, 1) + lateMs && this.#budgetMs > 0) {
      pausedAt = clock.now();
      pauseMs = busyPauseMs;
      await this.#pauses.pause(pauseMs);
      this.#budgetMs -= clock.now() - pausedAt;
    }
    this.#bytes = 0;
    this.#startedAt = clock.now();
  }
}
