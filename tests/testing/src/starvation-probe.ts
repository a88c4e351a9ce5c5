import { writeFile } from 'node:fs/promises';
import { setTimeout as sleep } from 'node:timers/promises';

const pauseMs = 1_000;
/** A probe computes for this long. A scheduler would favour a shorter one over the busy processes of the test. */
const workMs = 20;
/** A probe that takes longer has had less than a tenth of a core, or a stalled disk. */
const probeMsMax = 10 * workMs;

interface Period {
  readonly from: number;
  readonly to: number;
}

/** Measures when this process is paused, or lacks processor time. With a `file` to sync, it also notices a stalled disk. */
export class StarvationProbe {
  readonly #periods: Period[] = [];
  readonly #ending = new AbortController();
  readonly #probing: Promise<void>;
  #probedAt: number;

  /** The measurement begins after `delayMs`. */
  constructor({ file, delayMs = 0 }: { readonly file?: string; readonly delayMs?: number }) {
    this.#probedAt = Date.now() + delayMs;
    this.#probing = this.#probe(file, delayMs);
  }

  async #probe(file: string | undefined, delayMs: number): Promise<void> {
    const { signal } = this.#ending;
    for (let ms = delayMs + pauseMs; await sleep(ms, true, { signal }).catch(() => false); ms = pauseMs) {
      for (const end = processorMs() + workMs; processorMs() < end;);
      if (file !== undefined) await writeFile(file, 'probe', { flush: true });
      this.#periods.push(...this.#overdue());
      this.#probedAt = Date.now();
    }
  }

  /** Returns the time since the last probe, if the present one is late. */
  #overdue(): readonly Period[] {
    const [from, to] = [this.#probedAt, Date.now()];
    return !this.#ending.signal.aborted && to - from > pauseMs + probeMsMax ? [{ from, to }] : [];
  }

  /** Returns the milliseconds of starvation between two times of `Date.now()`, or else since the start of the probe. */
  starvedMs(after = 0, before: number = Number.POSITIVE_INFINITY): number {
    return [...this.#periods, ...this.#overdue()].reduce(
      (sum, { from, to }) => sum + Math.max(0, Math.min(to, before) - Math.max(from, after)),
      0,
    );
  }

  /** Returns the sum of the probes' delays. It leaves out their regular pauses, so a few short stalls stay small. */
  lateMs(): number {
    return [...this.#periods, ...this.#overdue()].reduce((sum, { from, to }) => sum + to - from - pauseMs, 0);
  }

  stop(): Promise<void> {
    this.#ending.abort();
    return this.#probing;
  }
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
