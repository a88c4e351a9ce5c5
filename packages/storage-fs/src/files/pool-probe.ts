import { randomFill } from 'node:crypto';
import { realTime } from '@paxakos/core/plugin-kit';

/** The minimum time between two measurements, in milliseconds. */
const intervalMs = 100;
/**
 * The probe remembers its longest wait for this many milliseconds. A node remembers a slow write for a shorter time, so whenever it reports one, the
 * probe can still tell whether a busy thread pool was the cause.
 */
const keptMs = 70_000;
/** The interval at which the probe checks whether its task has run, in milliseconds. */
const resolutionMs = 10;

/** Measures how long a task waits for libuv's thread pool. The task needs no disk, so the result distinguishes a busy pool from a slow disk. */
export class PoolProbe {
  #startedAt = Number.NEGATIVE_INFINITY;
  /** How long the current task had been waiting at the last check; `undefined` between two measurements. */
  #waitedMs: number | undefined;
  #longest = { ms: 0, at: 0 };

  get waitMs(): number {
    return Math.max(this.#longest.ms, this.#waitedMs ?? 0);
  }

  measure(): void {
    if (this.#waitedMs !== undefined || realTime.now() < this.#startedAt + intervalMs) return;
    this.#waitedMs = 0;
    this.#startedAt = realTime.now();
    // The test task is `randomFill`, which runs in the pool. Poll its buffer to see when it has run. Its callback can be late just because the event
    // loop is blocked, as by `import()`.
    const bytes = new Uint8Array(8);
    const look = (): void => {
      const ms = realTime.now() - this.#startedAt;
      if (!bytes.some(Boolean)) this.#waitedMs = ms;
    };
    const looking = realTime.setInterval(look, resolutionMs).unref();
    randomFill(bytes, () => {
      realTime.clearInterval(looking);
      const [ms, at] = [this.#waitedMs ?? 0, realTime.now()];
      this.#waitedMs = undefined;
      if (ms >= this.#longest.ms || at > this.#longest.at + keptMs) this.#longest = { ms, at };
    });
  }
}
