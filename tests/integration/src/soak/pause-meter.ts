import { existsSync, openSync, readSync } from 'node:fs';
import { monitorEventLoopDelay } from 'node:perf_hooks';

/** The pauses of an event loop, in ms. The last two figures are 0 on systems other than Linux. */
export interface Pauses {
  readonly pauseMs: number;
  readonly pauseP999Ms: number;
  /** The most processor time that the main thread used between two ticks. Other processes on the machine do not affect it. */
  readonly turnCpuMs: number;
  /** The longest time between two ticks that the main thread waited for a processor. */
  readonly turnWaitMs: number;
}

/** Linux reports here how long this thread has run and how long it has waited for a processor. */
const schedulePath = '/proc/thread-self/schedstat';

/** Measures the pauses of the event loop, and tells this process's own work from that of others. */
export class PauseMeter {
  // Each pause includes up to 5 ms of resolution. A finer timer would itself use much of the processor.
  readonly #histogram = monitorEventLoopDelay({ resolution: 5 });
  readonly #schedule = existsSync(schedulePath) ? openSync(schedulePath, 'r') : undefined;
  readonly #text = Buffer.alloc(100);
  #last = this.#read();
  #turnCpuMs = 0;
  #turnWaitMs = 0;

  constructor() {
    this.#histogram.enable();
  }

  /** Must be called every few milliseconds. */
  tick(): void {
    const now = this.#read();
    this.#turnCpuMs = Math.max(this.#turnCpuMs, now.cpuMs - this.#last.cpuMs);
    this.#turnWaitMs = Math.max(this.#turnWaitMs, now.waitMs - this.#last.waitMs);
    this.#last = now;
  }

  /** Returns the measurements, and resets them. */
  take(): Pauses {
    const pauseMs = this.#histogram.max / 1e6;
    const pauseP999Ms = this.#histogram.percentile(99.9) / 1e6;
    const pauses = { pauseMs, pauseP999Ms, turnCpuMs: this.#turnCpuMs, turnWaitMs: this.#turnWaitMs };
    this.#histogram.reset();
    this.#turnCpuMs = 0;
    this.#turnWaitMs = 0;
    return pauses;
  }

  #read(): { readonly cpuMs: number; readonly waitMs: number } {
    const length = this.#schedule === undefined ? 0 : readSync(this.#schedule, this.#text, 0, this.#text.length, 0);
    const [cpu = 0, wait = 0] = this.#text.toString('latin1', 0, length).split(' ').map(Number);
    return { cpuMs: cpu / 1e6, waitMs: wait / 1e6 };
  }
}
