import type { RecipeContext } from '@paxakos/coordination';
import type { Lock, Probe } from '@paxakos/coordination/internal';
import { LeaseLostError, runPlannedJob } from '@paxakos/coordination/internal/jobs';
import { type Clock, isPaxakosError, type Random } from '@paxakos/core/contracts';
import { thrownText } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { nextAttemptOf } from '../record/run-transitions.ts';
import type { ClaimedRun, RunEnd } from '../record/schedule-record.ts';
import type { AbandonedRuns } from '../reports/abandoned-runs.ts';
import type { ScheduleReports, Sequel } from '../reports/schedule-reports.ts';
import type { ScheduledRun } from '../schedules-api.ts';
import type { ClusterClock } from './cluster-clock.ts';
import { errorBytesMax, stackOf, textOf } from './error-text.ts';
import { ownWaitMsOf, type Task } from './run-arguments.ts';
import { RunSignal, withSignal } from './run-signal.ts';

/** The parts of a member or a client that the call of a job uses. */
export interface CallParts extends Pick<RecipeContext, 'record'> {
  readonly clock: Clock;
  readonly clusterClock: ClusterClock;
  readonly random: Random;
  readonly reports: ScheduleReports;
  readonly abandoned: AbandonedRuns;
  readonly probe: Probe;
}

/** The interval at which a run checks the clock, in milliseconds. A gap of twice this length counts as a blocked event loop. */
const beatMs = 250;

/**
 * One call of the function of a job or a schedule. Its signal is aborted after `timeoutMs`, when its lock ends, or by `interrupt`. A function
 * that may have seen the abort has not succeeded, even if it returns: it counts as if it had thrown the reason of the abort.
 *
 * JavaScript cannot kill a function. So if the function still runs `graceMs` after a timeout, a revocation or a stop, the run is *given up*:
 * `outcome` resolves, and the cluster continues without it. `end` resolves only when the function really returns or throws.
 */
export class JobCall {
  /** Resolves when the job has ended or is given up. */
  readonly outcome: Promise<RunEnd>;
  /** Resolves when the job has ended, which may be never. */
  readonly end: Promise<RunEnd>;
  /** True once the job is cancelled, or another job has its key. No retry follows then. */
  isReplaced = false;
  readonly #parts: CallParts;
  readonly #task: Task;
  readonly #run: ClaimedRun;
  readonly #lock: Lock;
  readonly #ending: AbortSignal;
  readonly #signal = new RunSignal();
  readonly #unwatchLock: () => void;
  readonly #startedAt: number;
  readonly #timers = new Map<'beat' | 'timeout' | 'grace', () => void>();
  #settle: ((end: RunEnd) => void) | undefined;
  #timeout: Error | undefined;
  #beatAt: number;
  #blockedMs = 0;
  #warnAfterMs: number;
  #hasCheckThrown = false;
  #hasEnded = false;
  /** After the lock is lost, other processes may run the job. If the function still runs here at this time, the run is reported as abandoned. */
  #abandonAt = Number.POSITIVE_INFINITY;
  #isAbandoned = false;

  /** `ending` is aborted when the process stops, or when the `signal` of `run` or `handle` is aborted. */
  constructor(parts: CallParts, task: Task, run: ClaimedRun, lock: Lock, ending: AbortSignal) {
    this.#parts = parts;
    this.#task = task;
    this.#run = run;
    this.#lock = lock;
    this.#ending = ending;
    this.#startedAt = parts.clock.now();
    this.#beatAt = this.#startedAt;
    this.#warnAfterMs = (run.overdueAt ?? Number.POSITIVE_INFINITY) - run.startedAt;
    const unwatch = whenAborted(ending, () => this.#onEnding());
    this.outcome = new Promise<RunEnd>((resolve) => {
      this.#settle = resolve;
    }).finally(unwatch);
    const { signal } = lock;
    this.#unwatchLock = whenAborted(signal, () => this.#onLockEnd(signal.reason));
    this.#after('beat', beatMs, () => this.#beat());
    if (Number.isFinite(task.timeoutMs)) this.#after('timeout', task.timeoutMs, () => this.#timeOut());
    this.end = this.#call();
  }

  /** Aborts the signal of the job. The job keeps its lock until it ends, so that no other run overlaps it. */
  interrupt(reason: Error): void {
    this.#signal.abort(reason);
  }

  /**
   * True if `run` or `handle` must wait for the function to end, even after `graceMs` is over and the run is given up. That is so if a stop has
   * interrupted the run, unless the job has `timeoutMs`.
   */
  get isAwaited(): boolean {
    return this.#isStopped && !Number.isFinite(this.#task.timeoutMs);
  }

  /** True if a stop has given up the run, and its function still runs. No other run may start until the function ends, or its lock expires (H26). */
  get keepsLock(): boolean {
    return this.#isStopped && !this.#hasEnded;
  }

  /**
   * Ends the run as interrupted, without waiting for its function, if it uses this lock, whose grace period is over. Without a recorded result,
   * other processes would mistake the stop for a crash.
   */
  giveUpUnder(lock: Lock): void {
    if (lock === this.#lock) this.#giveUp();
  }

  /** True if the process is stopping, or the caller has aborted the `signal` of `run` or `handle`, and the lock was not lost or revoked before that. */
  get #isStopped(): boolean {
    return this.#ending.aborted && reasonOf(this.#lock.signal.reason) === 'ended';
  }

  get #elapsedMs(): number {
    return Math.max(0, this.#parts.clock.now() - this.#startedAt);
  }

  readonly #check = (): void => {
    // Check the timeout here too, because its timer cannot fire while the job blocks the event loop.
    if (this.#elapsedMs >= this.#task.timeoutMs) this.#timeOut();
    try {
      this.#lock.check();
      if (this.#signal.isAborted) throw this.#signal.reason;
    } catch (error) {
      this.#hasCheckThrown = true;
      throw error;
    }
    // A lock that several runs share stays held after this run.
    if (!this.#hasEnded) return;
    const { name, token } = this.#lock;
    throw new LeaseLostError(name, token, 'the run is over', { subject: 'the right to run' }, 'released');
  };

  async #callFunction(): Promise<void> {
    const { name, job, run } = this.#task;
    const { token, attempt, isTriggered } = this.#run;
    const scheduledAt = new Date(this.#run.scheduledAt);
    const signal = this.#signal;
    const fields = { name, scheduledAt, attempt, isTriggered, token, check: this.#check };
    const given: ScheduledRun = withSignal(fields, () => signal.take());
    try {
      await runPlannedJob(this.#lock, run, () => job(given));
    } finally {
      this.#hasEnded = true;
      this.#unwatchLock();
      signal.close();
    }
    if (signal.isAborted && (signal.isTaken || this.#hasCheckThrown)) throw signal.reason;
  }

  async #call(): Promise<RunEnd> {
    const { probe, reports } = this.#parts;
    const { token, attempt, isTriggered } = this.#run;
    const scheduledAt = new Date(this.#run.scheduledAt);
    const { name, trace } = this.#task;
    const operation = { type: 'run', name, scheduledAt, attempt, isTriggered, token, trace } as const;
    try {
      await probe.observe(operation, () => this.#callFunction());
      return this.#conclude('succeeded', { error: null });
    } catch (thrown) {
      const error = readable(thrown);
      const { isHeld } = this.#lock;
      const isExpected = this.#signal.isAborted && (error === this.#signal.reason || isInterruption(error));
      const isGivenUp = this.#settle === undefined;
      const end = this.#concludeWith(error, isHeld, isExpected ? undefined : stackOf(error));
      if (!isExpected) reports.jobFailed(this.#task, this.#run, error, isGivenUp ? 'givenUp' : this.#sequelOf(end));
      return end;
    }
  }

  #concludeWith(error: unknown, isHeld: boolean, stack: string | undefined): RunEnd {
    const thrown = { error: textOf(error), stack };
    if (isPaxakosError(error, 'PAXAKOS_UNRECOVERABLE'))
      return this.#conclude('failed', { ...thrown, isUnrecoverable: true });
    if (isPaxakosError(error, 'PAXAKOS_RETRY_AFTER')) return this.#conclude('failed', thrown, error.delayMs);
    if (this.#timeout !== undefined) return this.#conclude('failed', { error: textOf(this.#timeout) });
    if (!this.#isStopped) return this.#conclude(isHeld && !this.#signal.isAborted ? 'failed' : 'interrupted', thrown);
    const text = `a stop has interrupted the job, which ended within graceMs: ${textOf(error, errorBytesMax - 100)}`;
    return this.#conclude('interrupted', { ...thrown, error: text, isStopped: true });
  }

  /** Returns what follows a run with this end, by the rule that also changes the stored record. */
  #sequelOf(end: RunEnd): Sequel {
    const { run } = this.#task;
    if (this.isReplaced || run?.hasReplanned || (run?.state ?? 'planned') !== 'planned') return 'replaced';
    if (nextAttemptOf(this.#run, this.#task, end) !== undefined) return 'retry';
    return nextAttemptOf({ ...this.#run, attempt: 0 }, this.#task, end) === undefined ? 'none' : 'exhausted';
  }

  #conclude(outcome: RunEnd['outcome'], details: Omit<RunEnd, 'outcome' | 'durationMs'>, namedMs?: number): RunEnd {
    const { record, reports } = this.#parts;
    const retry = outcome === 'failed' ? this.#retryAfter(namedMs) : undefined;
    const end: RunEnd = { outcome, durationMs: Math.round(this.#elapsedMs), ...details, ...retry };
    const settle = this.#settle;
    if (settle === undefined) return end;
    this.#settle = undefined;
    for (const cancel of this.#timers.values()) cancel();
    if (this.#timers.has('beat')) this.#measureBlock();
    if (reasonOf(this.#lock.signal.reason) === 'lost' && this.#blockedMs >= 2 * beatMs)
      reports.blocked(this.#task, this.#run, this.#blockedMs);
    if (outcome === 'failed' && !end.isUnrecoverable && namedMs === undefined) reports.adviseRetries(this.#task);
    record('schedule_run_duration_seconds', this.#elapsedMs);
    record('schedule_runs_total', 1, outcome);
    settle(end);
    return end;
  }

  #retryAfter(namedMs: number | undefined): Pick<RunEnd, 'retryAt'> | undefined {
    const { clusterClock, random } = this.#parts;
    const waitMs = ownWaitMsOf(this.#task, this.#run.attempt, namedMs, random);
    if (waitMs === undefined) return undefined;
    // Count the wait from the present time. `startedAt` plus the duration would be too early, because `startedAt` was read before the claim committed.
    return { retryAt: Math.max(clusterClock.latest(), this.#run.startedAt) + waitMs };
  }

  #after(timer: 'beat' | 'timeout' | 'grace', ms: number, callback: () => void): void {
    if (this.#settle !== undefined) this.#timers.set(timer, this.#parts.clock.after(ms, callback));
  }

  #measureBlock(): void {
    const now = this.#parts.clock.now();
    this.#blockedMs = Math.max(this.#blockedMs, now - this.#beatAt);
    this.#beatAt = now;
  }

  #beat(): void {
    this.#measureBlock();
    this.#after('beat', beatMs, () => this.#beat());
    if (this.#beatAt >= this.#abandonAt) this.#abandon();
    if (this.#elapsedMs < this.#warnAfterMs) return;
    this.#warnAfterMs = this.#elapsedMs * 2;
    this.#parts.reports.overdue(this.#task, this.#run, this.#elapsedMs, this.#lock.isHeld);
  }

  #timeOut(): void {
    if (this.#timeout !== undefined || this.#settle === undefined) return;
    const message = `the run has taken longer than timeoutMs (${this.#task.timeoutMs} ms)`;
    this.#timeout = Object.assign(new Error(message), { name: 'TimeoutError' });
    const sequel = this.#sequelOf({ outcome: 'failed', durationMs: 0, error: message });
    this.#parts.reports.timedOut(this.#task, this.#run, this.#timeout, sequel);
    this.#giveUpAfterGrace();
    this.#signal.abort(this.#timeout);
  }

  #onLockEnd(error: unknown): void {
    if (reasonOf(error) === 'revoked') this.#giveUpAfterGrace();
    if (reasonOf(error) === 'lost') this.#abandonAt = this.#parts.clock.now() + this.#task.graceMs;
    this.#signal.abort(error);
  }

  /**
   * Called when the process stops, or the caller aborts `signal`. Cancels the timers, which must not keep a stopped process alive.
   * No timer is needed for `graceMs`, because the lock signals its end. Only a job with `timeoutMs` gets its own grace timer, so
   * that it is given up even if the lock is lost.
   */
  #onEnding(): void {
    for (const timer of ['beat', 'timeout'] as const) {
      this.#timers.get(timer)?.();
      this.#timers.delete(timer);
    }
    if (Number.isFinite(this.#task.timeoutMs)) this.#giveUpAfterGrace();
  }

  #giveUpAfterGrace(): void {
    if (this.#timers.has('grace')) return;
    this.#after('grace', this.#task.graceMs, () => this.#giveUp());
  }

  /** Reports that the function is still running without its lock, and reports again when it has ended. */
  #abandon(): void {
    if (this.#isAbandoned || this.#settle === undefined) return;
    this.#isAbandoned = true;
    const { abandoned, reports } = this.#parts;
    const forget = abandoned.add(this.#task, this.#run);
    reports.abandoned(this.#task, this.#run, this.#signal.reason);
    void this.end.then((end) => {
      forget();
      reports.abandonedEnded(this.#task, this.#run, end);
    });
  }

  #giveUp(): void {
    this.#abandon();
    const { call, graceMs } = this.#task;
    const problem = `a stop has interrupted the job, which did not end within graceMs (${graceMs} ms)`;
    const remedy = `To let it finish, pass a longer graceMs to ${call}()`;
    if (this.#timeout !== undefined) this.#conclude('failed', { error: textOf(this.#timeout) });
    else if (this.#isStopped) this.#conclude('interrupted', { error: `${problem}. ${remedy}`, isStopped: true });
    else this.#conclude('interrupted', { error: textOf(this.#lock.signal.reason) });
  }
}

const reasonOf = (error: unknown): string | undefined =>
  isPaxakosError(error, 'PAXAKOS_LEASE_LOST') ? (error as { readonly reason?: string }).reason : undefined;

/** Returns a thrown value, or its text if a look at that value throws, as with a getter or a proxy. */
function readable(thrown: unknown): unknown {
  try {
    isInterruption(thrown);
    return thrown;
  } catch {
    return thrownText(thrown);
  }
}

/** Returns true for the errors with which an aborted signal or a stop ends a job. */
function isInterruption(error: unknown): boolean {
  if (!isPaxakosError(error)) return (error as Error | undefined)?.name === 'AbortError';
  return ['PAXAKOS_LEASE_LOST', 'PAXAKOS_ABORTED', 'PAXAKOS_STOPPED', 'PAXAKOS_SHUT_DOWN'].includes(error.code);
}
