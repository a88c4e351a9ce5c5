import type { Locks } from '@paxakos/coordination';
import type { Lock } from '@paxakos/coordination/internal';
import { pause } from '@paxakos/core/plugin-kit';
import { briefEnd } from '../record/error-quota.ts';
import { ended, succeededLate } from '../record/run-transitions.ts';
import { historyBytesOf } from '../record/schedule-history.ts';
import { type ClaimedRun, type RunEnd, type ScheduleRecord, unreported } from '../record/schedule-record.ts';
import { lockOf, type ScheduleStore, type Stored } from '../record/schedule-store.ts';
import { type CallParts, JobCall } from './job-call.ts';
import type { Schedule } from './run-arguments.ts';
import type { Semaphore } from './waiting.ts';

/** The parts of a member or a client that the runs of its schedules use. */
export interface RunParts extends CallParts {
  readonly locks: Locks;
  readonly store: ScheduleStore;
  /**
   * These semaphores limit the concurrent writes of schedules, so that they do not crowd out the process's other calls. Each kind of write has its
   * own semaphore, so that registering many schedules delays no run.
   */
  readonly semaphores: Readonly<Record<'updates' | 'claims' | 'ends', Semaphore>>;
  /** Returns the number of schedules in the cluster, as far as the process knows it. */
  scheduleCount(this: void): number;
  /** Returns true if the quota is so full that this schedule must store the error of a run in shortened form. */
  isNearLimit(this: void, record: ScheduleRecord): boolean;
}

/** The result of a run of this process. */
interface OwnEnd {
  readonly end: RunEnd | 'unstarted';
  /** The run itself. It is set only for a success, which must be recorded even if another process has recorded the run as interrupted. */
  readonly run?: ClaimedRun;
  /** True once a write of the result has begun. It may have taken effect, so a retry must not correct the counts of the record again. */
  wasSent?: boolean;
}

/**
 * Once another process's run has lasted this many milliseconds, this process queues for that run's lock, to notice if the other process dies.
 * Shorter runs thus cost the other processes nothing.
 */
const monitorDelayMs = 500;

/**
 * Ensures that each claimed run of one schedule gets a recorded result, even if its process dies.
 *
 * For a run of this process, `start` calls the function, records the result, and only then releases the lock. If the write fails, the result
 * stays in `#ends`, and `follow` retries it. For a run of another process, `follow` waits for that run's lock. Call `follow` with each new
 * version of the record, and `close` at the end.
 *
 * Invariant: a process tries to record a result before it releases the lock. So if the next holder of the lock still finds the run in the record,
 * it records the run as interrupted.
 */
export class RunSupervisor {
  readonly #parts: RunParts;
  readonly #schedule: Schedule;
  readonly #onEnd: (error?: unknown) => Promise<void>;
  /** The calls of jobs that have neither ended nor been given up. */
  readonly calls: Set<JobCall> = new Set();
  readonly #own = new Map<number, ClaimedRun>();
  /** The results of this process's runs that may not be recorded yet, by token. */
  readonly #ends = new Map<number, OwnEnd>();
  /** The runs that this process monitors but does not execute, by token. Each controller aborts the wait for that run's lock. */
  readonly #monitors = new Map<number, AbortController>();
  readonly #tasks = new Set<Promise<void>>();

  /**
   * `onEnd` is called whenever a background task has ended, such as a run or the wait for another process's run. If the task
   * has failed, `onEnd` gets its error.
   */
  constructor(parts: RunParts, schedule: Schedule, onEnd: (error?: unknown) => Promise<void>) {
    this.#parts = parts;
    this.#schedule = schedule;
    this.#onEnd = onEnd;
  }

  /** The runs that are in progress in this process. */
  get own(): Iterable<ClaimedRun> {
    return this.#own.values();
  }

  /** True while this process records the end of a run, or releases its lock. */
  get isRecording(): boolean {
    return this.#own.size > this.calls.size;
  }

  /** Calls the job for a run that this process has claimed, records the end, and releases the lock. */
  start(run: ClaimedRun, lock: Lock, ending: AbortSignal): void {
    this.#own.set(run.token, run);
    const work = async (): Promise<void> => {
      const mayStart = lock.isHeld && !ending.aborted;
      const call = mayStart ? new JobCall(this.#parts, this.#schedule, run, lock, ending) : undefined;
      if (call !== undefined) this.calls.add(call);
      const end = (await call?.outcome) ?? 'unstarted';
      if (call !== undefined) this.calls.delete(call);
      const { isAwaited, keepsLock } = call ?? {};
      const isSuccess = end !== 'unstarted' && end.outcome === 'succeeded';
      try {
        this.#ends.set(run.token, isSuccess ? { end, run } : { end });
        await this.#record(run);
      } finally {
        if (!keepsLock) await lock.release();
        this.#own.delete(run.token);
        const released = call?.end.then(() => lock.release());
        if (isAwaited) await released;
      }
    };
    void this.#track(work());
  }

  /** Called if it is unknown whether the claim with this token was committed. If the run turns up in the record, it is put back as not started. */
  abandon(token: number): void {
    this.#ends.set(token, { end: 'unstarted' });
  }

  /** Begins to wait for the end of each run in the record, and stops waiting for those that it no longer lists. */
  follow({ record }: Stored): void {
    const running = record?.running ?? [];
    const isOver = (token: number): boolean => !running.some((run) => run.token === token);
    for (const [token, waiting] of this.#monitors) if (isOver(token)) waiting.abort(null);
    for (const [token, { run }] of this.#ends)
      if (run !== undefined) void this.#monitor(run);
      else if (isOver(token) && !this.#own.has(token) && token <= (record?.token ?? 0)) this.#ends.delete(token);
    for (const run of running) void this.#monitor(run);
  }

  async #monitor(run: ClaimedRun): Promise<void> {
    if (this.#own.has(run.token) || this.#monitors.has(run.token)) return;
    const waiting = new AbortController();
    this.#monitors.set(run.token, waiting);
    await this.#track(this.#recordWhenOver(run, waiting.signal), () => this.#monitors.delete(run.token));
  }

  /** Resolves once the jobs of this process have ended, or are given up. */
  async close(): Promise<void> {
    for (const waiting of this.#monitors.values()) waiting.abort(null);
    await Promise.all(this.#tasks);
  }

  #track(work: Promise<void>, forget?: () => void): Promise<void> {
    const task = work.catch(this.#onEnd).then(() => {
      this.#tasks.delete(task);
      forget?.();
      return this.#onEnd();
    });
    this.#tasks.add(task);
    return task;
  }

  /**
   * Records the end of a run. If this process has a result for the run, it writes that result. Otherwise, it waits for the run's lock, and records
   * an interruption if the record still lists the run then.
   */
  async #recordWhenOver(run: ClaimedRun, signal: AbortSignal): Promise<void> {
    const { clock, locks } = this.#parts;
    if (this.#ends.has(run.token)) return this.#record(run);
    await pause(clock, monitorDelayMs, signal);
    if (signal.aborted) return;
    const lock = await locks.take(lockOf(this.#schedule.name, run.lane), { signal });
    try {
      await this.#record(run);
    } finally {
      await lock.release();
    }
  }

  async #record(run: ClaimedRun): Promise<void> {
    const { semaphores, isNearLimit, reports, scheduleCount, store } = this.#parts;
    const schedule = this.#schedule;
    const own = this.#ends.get(run.token);
    const { end = unreported, wasSent = false } = own ?? {};
    if (own !== undefined) own.wasSent = true;
    const isListed = (record: ScheduleRecord): boolean => record.running.some(({ token }) => token === run.token);
    const change = (record: ScheduleRecord): ScheduleRecord => {
      const bytes = historyBytesOf(scheduleCount());
      const stored = end !== 'unstarted' && isNearLimit(record) ? briefEnd(end) : end;
      return isListed(record) || end === 'unstarted' || end.outcome !== 'succeeded'
        ? ended(record, schedule, run.token, stored, bytes)
        : succeededLate(record, run, end, wasSent ? undefined : 'interrupted', bytes);
    };
    const { before, record } = await semaphores.ends.withPermit(() =>
      store.change(schedule.name, (stored) => ({ record: stored.record && change(stored.record) })),
    );
    if (this.#ends.get(run.token) === own) this.#ends.delete(run.token);
    if (record === before || record === undefined || before === undefined || end === 'unstarted') return;
    if (end.outcome === 'interrupted') reports.interrupted(schedule, run, record);
    else if (!isListed(before)) reports.succeededLate(schedule, run);
  }
}
