import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { isVerifying } from './cases.ts';
import { dataFolder, type TestEnd } from './data-folder.ts';

const pauseMs = 1_000;
/** A probe computes for this long, and syncs a file. A scheduler would favour a shorter one over the busy processes of the test. */
const workMs = 20;
/** A probe that takes longer has had less than a tenth of a core, or a stalled disk. */
const probeMsMax = 10 * workMs;
/** A call may take 30 s. The machine must have starved for a third of that, which is also the default duration of a lock. */
const callMs = 30_000;
const starvedMsMin = 10_000;
const timeouts: readonly unknown[] = ['PAXAKOS_NO_QUORUM', 'PAXAKOS_LEASE_TIMEOUT', 'PAXAKOS_LEASE_LOST'];

/** A call that has failed, or a lock that was lost, at the time `at` of `Date.now()`. */
export interface Failure {
  readonly code: unknown;
  readonly at: number;
  readonly message?: string;
}

interface LoggingTest extends TestEnd {
  log(line: string): void;
}

/**
 * Measures when the machine of a test lacks processor time or a working disk. Calls have time limits, so no test can demand that they
 * succeed then. `npm run verify` runs each file with `new Starvation(t)` alone, and excuses nothing.
 */
export class Starvation {
  readonly #t: LoggingTest;
  readonly #periods: { readonly from: number; readonly to: number }[] = [];
  #probedAt = Date.now();
  #isOver = isVerifying;

  constructor(t: LoggingTest) {
    this.#t = t;
    const probing = this.#probe(join(dataFolder(t), 'probe'));
    t.teardown(() => {
      this.#isOver = true;
      return probing;
    });
  }

  async #probe(file: string): Promise<void> {
    for (; !this.#isOver; this.#probedAt = Date.now()) {
      await sleep(pauseMs);
      for (const end = processorMs() + workMs; processorMs() < end; );
      await writeFile(file, 'probe', { flush: true });
      this.#periods.push(...this.#overdue());
    }
  }

  /** Returns the time since the last probe, if the present one is late. */
  #overdue(): { readonly from: number; readonly to: number }[] {
    const [from, to] = [this.#probedAt, Date.now()];
    return !this.#isOver && to - from > pauseMs + probeMsMax ? [{ from, to }] : [];
  }

  /** Returns the failures other than timeouts during a starvation, and logs the excused ones. */
  unexcused(failures: readonly Failure[]): readonly Failure[] {
    const periods = [...this.#periods, ...this.#overdue()];
    return failures.filter(({ code, at }) => {
      const ms = periods.reduce(
        (sum, { from, to }) => sum + Math.max(0, Math.min(to, at) - Math.max(from, at - callMs)),
        0,
      );
      const isExcused = timeouts.includes(code) && ms >= starvedMsMin;
      if (isExcused) this.#t.log(`excuses ${String(code)}: the machine had starved for ${ms} of ${callMs} ms`);
      return !isExcused;
    });
  }
}

function processorMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}

/** Describes an error that has just occurred. */
export const failureOf = (error: unknown): Failure => ({
  code: (error as { code?: unknown }).code,
  at: Date.now(),
  message: String(error),
});
