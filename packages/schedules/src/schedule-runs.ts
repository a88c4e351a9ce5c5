import type { Lock, Locks, Probe, RecipeContext } from '@paxakos/coordination';
import { type Clock, isPaxakosError } from '@paxakos/core/contracts';
import type { Schedule } from './schedule.ts';
import type { ClaimedRun, RunEnd } from './schedule-record.ts';
import { type ScheduleReports, textOf } from './schedule-reports.ts';
import { ended } from './schedule-rules.ts';
import { lockOf, type ScheduleStore, type Stored } from './schedule-store.ts';
import { pause } from './waiting.ts';

/** The parts of a member or a client that the runs of its schedules use. */
export interface RunParts extends Pick<RecipeContext, 'record'> {
  readonly clock: Clock;
  readonly locks: Locks;
  readonly store: ScheduleStore;
  readonly reports: ScheduleReports;
  readonly probe: Probe;
}

/** After this many milliseconds, a process waits in line for the lock of another one's run. Shorter runs cost the others nothing. */
const suspectMs = 500;
const unreported: RunEnd = { outcome: 'interrupted', durationMs: null, error: null };

/** Sees the claimed runs of one schedule to their end: calls the job for those of this process, and notices if another process dies. */
export class ScheduleRuns {
  readonly #parts: RunParts;
  readonly #schedule: Schedule;
  readonly #onEnd: (error?: unknown) => Promise<void>;
  readonly #own = new Map<number, ClaimedRun>();
  /** The ends of this process's runs that the record may still lack, by token. */
  readonly #ends = new Map<number, RunEnd | 'unstarted'>();
  /** Each controller ends the wait for a run whose job is not in progress here. */
  readonly #suspects = new Map<number, AbortController>();
  readonly #tasks = new Set<Promise<void>>();

  /** `onEnd` is called after each piece of work, with its error if it has failed. */
  constructor(parts: RunParts, schedule: Schedule, onEnd: (error?: unknown) => Promise<void>) {
    this.#parts = parts;
    this.#schedule = schedule;
    this.#onEnd = onEnd;
  }

  /** The runs that are in progress in this process. */
  get own(): Iterable<ClaimedRun> {
    return this.#own.values();
  }

  /** Calls the job for a run that this process has claimed, records the end, and releases the lock. */
  start(run: ClaimedRun, lock: Lock): void {
    this.#own.set(run.token, run);
    const work = async (): Promise<void> => {
      try {
        this.#ends.set(run.token, lock.isHeld ? await this.#call(run, lock) : 'unstarted');
        await this.#record(run);
      } finally {
        await lock.release();
        this.#own.delete(run.token);
      }
    };
    this.#track(work());
  }

  /** Notes a claim that may take effect, although its job will not be called. */
  abandon(token: number): void {
    this.#ends.set(token, 'unstarted');
  }

  /** Begins to wait for the end of each run in the record, and stops waiting for those that it no longer lists. */
  follow({ record }: Stored): void {
    const running = record?.running ?? [];
    const isOver = (token: number): boolean => !running.some((run) => run.token === token);
    for (const [token, waiting] of this.#suspects) if (isOver(token)) waiting.abort(null);
    for (const token of this.#ends.keys())
      if (isOver(token) && !this.#own.has(token) && token <= (record?.token ?? 0)) this.#ends.delete(token);
    for (const run of running) {
      if (this.#own.has(run.token) || this.#suspects.has(run.token)) continue;
      const waiting = new AbortController();
      this.#suspects.set(run.token, waiting);
      this.#track(this.#outlive(run, waiting.signal), () => this.#suspects.delete(run.token));
    }
  }

  /** Resolves once the jobs of this process have ended. */
  async close(): Promise<void> {
    for (const waiting of this.#suspects.values()) waiting.abort(null);
    await Promise.all(this.#tasks);
  }

  #track(work: Promise<void>, forget?: () => void): void {
    const task = work.catch(this.#onEnd).then(() => {
      this.#tasks.delete(task);
      forget?.();
      return this.#onEnd();
    });
    this.#tasks.add(task);
  }

  async #call(run: ClaimedRun, lock: Lock): Promise<RunEnd> {
    const { clock, probe, record, reports } = this.#parts;
    const { name, job } = this.#schedule;
    const { token, attempt, isTriggered } = run;
    const { signal } = lock;
    const check = (): void => lock.check();
    const startedAt = clock.now();
    const endOf = (outcome: RunEnd['outcome'], error: string | null): RunEnd => {
      const durationMs = Math.max(0, clock.now() - startedAt);
      record('schedule_run_duration_seconds', durationMs);
      record('schedule_runs_total', 1, outcome);
      return { outcome, durationMs: Math.round(durationMs), error };
    };
    try {
      const scheduledAt = new Date(run.scheduledAt);
      const given = { name, scheduledAt, attempt, isTriggered, token, signal, check };
      await probe.observe({ type: 'run', ...given }, async () => await job(given));
      return endOf('succeeded', null);
    } catch (error) {
      if (lock.isHeld || !isInterruption(error)) reports.jobFailed(this.#schedule, error);
      return endOf(lock.isHeld ? 'failed' : 'interrupted', textOf(error));
    }
  }

  /** A process records the end of a run before it releases the lock. So the next holder knows that a run is interrupted if it finds one. */
  async #outlive(run: ClaimedRun, signal: AbortSignal): Promise<void> {
    const { clock, locks } = this.#parts;
    if (this.#ends.has(run.token)) return this.#record(run);
    await pause(clock, suspectMs, signal);
    if (signal.aborted) return;
    const lock = await locks.take(lockOf(this.#schedule.name, run.lane), { signal });
    try {
      await this.#record(run);
    } finally {
      await lock.release();
    }
  }

  async #record(run: ClaimedRun): Promise<void> {
    const { reports, store } = this.#parts;
    const schedule = this.#schedule;
    const end = this.#ends.get(run.token) ?? unreported;
    const { before, record } = await store.change(schedule.name, (stored) => ({
      record: stored.record && ended(stored.record, schedule, run.token, end),
    }));
    this.#ends.delete(run.token);
    if (record !== before && end !== 'unstarted' && end.outcome === 'interrupted') reports.interrupted(schedule, run);
  }
}

/** Returns true for the errors with which an aborted signal or a stop ends a job. */
function isInterruption(error: unknown): boolean {
  if (!isPaxakosError(error)) return (error as Error | undefined)?.name === 'AbortError';
  return ['PAXAKOS_LEASE_LOST', 'PAXAKOS_ABORTED', 'PAXAKOS_STOPPED', 'PAXAKOS_SHUT_DOWN'].includes(error.code);
}
