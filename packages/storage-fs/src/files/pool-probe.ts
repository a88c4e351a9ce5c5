import { randomFill } from 'node:crypto';
import { realTime } from '@paxakos/core/plugin-kit';

/** The minimum time between two measurements, in milliseconds. */
const intervalMs = 100;
/** A wait is remembered for this many milliseconds, which is longer than a node remembers the write that it has delayed. */
const keptMs = 70_000;
/** The probe looks at its task at this interval, in milliseconds. */
const resolutionMs = 10;

/** Measures the wait for libuv's pool with a task that needs no disk. That tells a busy pool from a slow disk. */
export class PoolProbe {
  #startedAt = Number.NEGATIVE_INFINITY;
  /** How long the pool had not begun the current task when the probe last looked. `undefined` between two measurements. */
  #waitedMs: number | undefined;
  #longest = { ms: 0, at: 0 };

  get waitMs(): number {
    return Math.max(this.#longest.ms, this.#waitedMs ?? 0);
  }

  measure(): void {
    if (this.#waitedMs !== undefined || realTime.now() < this.#startedAt + intervalMs) return;
    this.#waitedMs = 0;
    this.#startedAt = realTime.now();
    // The callback also waits for a blocked event loop, as during an `import()` of Node.js 24. The bytes show when the pool has worked.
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
