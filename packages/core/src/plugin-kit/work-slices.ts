import type { Clock } from '../contracts/index.ts';

/** The limits of one slice: a number of bytes, and a time in milliseconds. */
const sliceBytes = 131_072;
const sliceMs = 4;
/** The longest pause, in milliseconds. Without this limit, a slice whose results are slow to store or send would cause a long pause. */
const pauseMsMax = 8;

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
 */
export class WorkSlices {
  readonly #pauses: WorkPauses;
  #startedAt: number;
  #bytes = 0;

  constructor(pauses: WorkPauses) {
    this.#pauses = pauses;
    this.#startedAt = pauses.clock.now();
  }

  /** Records that `bytes` were processed. Resolves when the work may continue. */
  async next(bytes: number): Promise<void> {
    const { clock } = this.#pauses;
    this.#bytes += bytes;
    const tookMs = clock.now() - this.#startedAt;
    if (this.#bytes < sliceBytes && tookMs < sliceMs) return;
    await this.#pauses.pause(Math.min(tookMs, pauseMsMax));
    this.#bytes = 0;
    this.#startedAt = clock.now();
  }
}
