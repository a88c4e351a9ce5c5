import { randomFill } from 'node:crypto';
import { realTime } from '@paxakos/core/plugin-kit';

/** The minimum time between two measurements, in milliseconds. */
const intervalMs = 100;
/** A wait is remembered for this many milliseconds, which is longer than a node remembers the write that it has delayed. */
const keptMs = 70_000;

/** Measures the wait for libuv's pool with a task that needs no disk. That tells a busy pool from a slow disk. */
export class PoolProbe {
  #startedAt = Number.NEGATIVE_INFINITY;
  #isWaiting = false;
  #longest = { ms: 0, at: 0 };

  get waitMs(): number {
    return Math.max(this.#longest.ms, this.#isWaiting ? realTime.now() - this.#startedAt : 0);
  }

  measure(): void {
    if (this.#isWaiting || realTime.now() < this.#startedAt + intervalMs) return;
    this.#isWaiting = true;
    this.#startedAt = realTime.now();
    randomFill(new Uint8Array(1), () => {
      this.#isWaiting = false;
      const at = realTime.now();
      const ms = at - this.#startedAt;
      if (ms >= this.#longest.ms || at > this.#longest.at + keptMs) this.#longest = { ms, at };
    });
  }
}
