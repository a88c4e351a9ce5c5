import type { Locks } from '@paxakos/coordination';
import type { Schedules } from '@paxakos/schedules';
import type { Participant } from '../workload.ts';
import { outcomeOf, pass } from './steps.ts';

type Process = Participant<{ readonly schedules: Schedules }>;

/** The time for which a pause outlasts the faults, and the age that a reading of the time may then have, in milliseconds. */
const calmMs = 5_000;
const ageMsMax = 1_000;

/** Resolves to a token that is less than that of each run which is claimed with a later lock. Tokens grow across all locks. */
export const fenceOf = (locks: Locks): Promise<number> =>
  locks.using('ticks/fence', ({ token }) => token, { shared: true });

/** Pauses a schedule once during the faults, and resumes it after them. No tick is claimed in between, and none of the pause runs later. */
export class PauseWatch {
  wasCalled = false;
  /** True from the call of `pause` until a list shows that the pause is over. */
  isOpen = false;
  readonly #name: string;
  readonly #behindMs: number;
  #fence = Number.POSITIVE_INFINITY;
  /** The times of the world at which the pause was certain, and at which the first call of `resume` began. */
  #pausedAt = 0;
  #resumedAt = Number.POSITIVE_INFINITY;

  /** The time of the cluster may be behind that of the world by `behindMs`. */
  constructor(name: string, behindMs: number) {
    this.#name = name;
    this.#behindMs = behindMs;
  }

  step({ apis, context }: Process): void {
    if (this.wasCalled || context.isHealed()) return;
    this.wasCalled = true;
    this.isOpen = true;
    const pause = async (): Promise<void> => {
      await apis.schedules.pause(this.#name);
      const fence = await fenceOf(apis.locks);
      if (Number.isFinite(this.#resumedAt)) return;
      this.#fence = fence;
      this.#pausedAt = context.worldMs();
      context.count('a schedule is paused');
    };
    pause().catch(() => {});
  }

  /** Resolves to true if the schedule is not paused. A call of `pause` that has failed may take effect at any time. */
  async end(process: Process): Promise<boolean> {
    if (!this.wasCalled) return true;
    const { apis, context } = process;
    const listed = await outcomeOf(apis.schedules.list());
    if (!('value' in listed)) return false;
    this.isOpen = listed.value.some(({ isPaused }) => isPaused);
    if (!this.isOpen) return true;
    if (!Number.isFinite(this.#resumedAt)) await pass(process, calmMs);
    this.#resumedAt = Math.min(this.#resumedAt, context.worldMs());
    await outcomeOf(apis.schedules.resume(this.#name));
    return false;
  }

  /** Judges the start of an attempt at a tick. */
  problemOf(tick: number, token: number): string | undefined {
    if (token <= this.#fence) return undefined;
    if (!Number.isFinite(this.#resumedAt)) return 'it starts during a pause';
    const isOfPause = tick > this.#pausedAt && tick < this.#resumedAt - this.#behindMs - ageMsMax;
    return isOfPause ? 'it belongs to a pause' : undefined;
  }
}
