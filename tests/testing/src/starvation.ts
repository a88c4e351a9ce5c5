import { join } from 'node:path';
import { isVerifying } from './cases.ts';
import { dataFolder, type TestEnd } from './data-folder.ts';
import { linesWith, withoutSlowness, withoutWaits } from './liveness.ts';
import { StarvationProbe } from './starvation-probe.ts';

/** A call may take 30 s. The machine must have starved for a third of that, which is also the default duration of a lock. */
const callMs = 30_000;
const starvedMsMin = 10_000;
/** A node logs a wait for its peers after 4 to 7 s, and a test may cause 4 s of those 7. */
const lateMsMin = 3_000;
/** The other warnings that only the passing of time causes, and those of their ends. */
const outages = linesWith(
  'paxakos warn .*(no majority of |a majority of the members answers again)',
  'paxakos warn .*( may fail|all members answer again)',
  'paxakos warn .*(does not vote yet|this node votes)',
  'paxakos warn .*(until a needed voter has caught up|no longer waits for a voter that is behind)',
  'paxakos warn .*(has had no answer in time|could not be extended in time)',
);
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
  readonly #probe: StarvationProbe | undefined;

  constructor(t: LoggingTest) {
    this.#t = t;
    this.#probe = isVerifying ? undefined : new StarvationProbe({ file: join(dataFolder(t), 'probe') });
    t.teardown(() => this.#probe?.stop());
  }

  /** Returns the failures other than timeouts during a starvation, and logs the excused ones. */
  unexcused(failures: readonly Failure[]): readonly Failure[] {
    return failures.filter(({ code, at }) => {
      const ms = this.#probe?.starvedMs(at - callMs, at) ?? 0;
      const isExcused = timeouts.includes(code) && ms >= starvedMsMin;
      if (isExcused) this.#t.log(`excuses ${String(code)}: the machine had starved for ${ms} of ${callMs} ms`);
      return !isExcused;
    });
  }

  /** Returns the log of a node without its reports of slowness, and if the machine has starved, also without those of long waits. */
  unexcusedLog(text: string): string {
    const [log, ms] = [withoutSlowness(text), this.#probe?.lateMs() ?? 0];
    const rest = ms >= lateMsMin ? withoutWaits(log).replace(outages, '') : log;
    if (rest !== log) this.#t.log(`excuses the warnings of long waits: the machine has stalled for ${ms} ms`);
    return rest;
  }
}

/** Describes an error that has just occurred. */
export const failureOf = (error: unknown): Failure => ({
  code: (error as { code?: unknown }).code,
  at: Date.now(),
  message: String(error),
});
