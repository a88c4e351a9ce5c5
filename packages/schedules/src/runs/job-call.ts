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
/** After a stop has aborted its signal, a run has this many milliseconds to end. The stop waits a second longer, so that the result is recorded. */
const endMs = 1_000;

type LeaseLostReason = LeaseLostError['reason'];
type Timer = 'beat' | 'timeout' | 'grace' | 'stop';

/**
 * One call of the function of a job or a schedule. Its signal is aborted after `timeoutMs`, when its lock ends, or by `interrupt`. A stop ends
 * that lock after `graceMs`. A function that ends after an abort has not succeeded: if it returns, it counts as if it had thrown the reason.
 *
 * JavaScript cannot kill a function. So if the function still runs `graceMs` after a timeout or a revocation, or `endMs` after the abort of a stop,
 * the run is *given up*: `outcome` resolves, and the cluster continues without it. `end` resolves only when the function really returns or throws.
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
  readonly #aborter = new AbortController();
  readonly #unwatchLock: () => void;
  readonly #startedAt: number;
  readonly #timers = new Map<Timer, () => void>();
  #settle: ((end: RunEnd) => void) | undefined;
  #timeout: Error | undefined;
  #beatAt: number;
  #blockedMs = 0;
  #warnAfterMs: number;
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
    const unwatch = whenAborted(ending, () => this.#giveUpIfStopped());
    this.outcome = new Promise<RunEnd>((resolve) => {
      this.#settle = resolve;
    }).finally(unwatch);
    const { signal } = lock;
    this.#unwatchLock = whenAborted(signal, () => this.#onLockEnd(signal.reason));
    this.#after('beat', beatMs, () => this.#beat());
    if (Number.isFinite(task.timeoutMs)) this.#after('timeout', task.timeoutMs, () => this.#timeOut());
    this.end = this.#call();
  }

  /**
   * Aborts the signal of the job. The job keeps its lock until it ends, so that no other run overlaps it. Does nothing after that end, because a
   * listener that discards unfinished work must not discard finished work.
   */
  interrupt(reason: unknown): void {
    if (!this.#hasEnded) this.#aborter.abort(reason);
  }

  /** Aborts the signal of a tick at once, because its schedule is removed. */
  cancel(): void {
    this.interrupt(this.#endError('its schedule was removed', 'ended'));
  }

  /** True if `run` or `handle` must wait for the function to end, although a stop has given up the run. A job with `timeoutMs` may hang. */
  get isAwaited(): boolean {
    return this.#ending.aborted && this.#lockEnd !== 'revoked' && !Number.isFinite(this.#task.timeoutMs);
  }

  /** True if a stop has given up the run, and its function still runs. No other run may start until the function ends, or its lock expires (H26). */
  get keepsLock(): boolean {
    return this.#isStopped && !this.#hasEnded;
  }

  /** Gives the run up soon if it uses this lock, whose grace period is over. Without a recorded result, the stop would pass for a crash. */
  onGraceEnd(lock: Lock): void {
    if (lock === this.#lock) this.#giveUpAfter('stop', endMs);
  }

  get #signal(): AbortSignal {
    return this.#aborter.signal;
  }

  /** The reason why the lock has ended, if it has. */
  get #lockEnd(): LeaseLostReason | undefined {
    return (this.#lock.signal.reason as LeaseLostError | undefined)?.reason;
  }

  /** True if the process is stopping, or the caller has aborted the `signal` of `run` or `handle`, and the lock is not lost or revoked. */
  get #isStopped(): boolean {
    return this.#ending.aborted && (this.#lockEnd ?? 'ended') === 'ended';
  }

  get #elapsedMs(): number {
    return Math.max(0, this.#parts.clock.now() - this.#startedAt);
  }

  readonly #check = (): void => {
    // Check the timeout here too, because its timer cannot fire while the job blocks the event loop.
    if (this.#elapsedMs >= this.#task.timeoutMs) this.#timeOut();
    this.#lock.check();
    this.#signal.throwIfAborted();
    // A lock that several runs share stays held after this run.
    if (this.#hasEnded) throw this.#endError('the run is over', 'released');
  };

  #endError(why: string, reason: LeaseLostReason): LeaseLostError {
    return new LeaseLostError(this.#lock.name, this.#lock.token, why, { subject: 'the right to run' }, reason);
  }

  async #callFunction(): Promise<void> {
    const { name, job, run } = this.#task;
    const { token, attempt, isTriggered } = this.#run;
    const scheduledAt = new Date(this.#run.scheduledAt);
    const signal = this.#signal;
    const given: ScheduledRun = { name, scheduledAt, attempt, isTriggered, token, check: this.#check, signal };
    try {
      await runPlannedJob(this.#lock, run, () => job(given));
    } finally {
      this.#hasEnded = true;
      this.#unwatchLock();
    }
    signal.throwIfAborted();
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
      const isExpected = this.#signal.aborted && (error === this.#signal.reason || isInterruption(error));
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
    if (!this.#isStopped) return this.#conclude(isHeld && !this.#signal.aborted ? 'failed' : 'interrupted', thrown);
    // The stop may have caused an error before the abort, too, for example by closing a pool of connections.
    const text = this.#lock.isHeld
      ? `a stop has interrupted the job: ${textOf(error, errorBytesMax - 100)}`
      : this.#lateText;
    return this.#conclude('interrupted', { ...thrown, error: text, isStopped: true });
  }

  get #lateText(): string {
    const { call, graceMs } = this.#task;
    const problem = `a stop has interrupted the job, which did not end within graceMs (${graceMs} ms)`;
    return `${problem}. To let it finish, pass a longer graceMs to ${call}()`;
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
    this.#measureBlock();
    if (this.#lockEnd === 'lost' && this.#blockedMs >= 2 * beatMs)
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

  #after(timer: Timer, ms: number, callback: () => void): void {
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
    this.#giveUpAfter('grace', this.#task.graceMs);
    this.interrupt(this.#timeout);
  }

  #onLockEnd(error: unknown): void {
    if (this.#lockEnd === 'revoked') this.#giveUpAfter('grace', this.#task.graceMs);
    if (this.#lockEnd === 'lost') this.#abandonAt = this.#parts.clock.now() + this.#task.graceMs;
    this.#giveUpIfStopped();
    this.interrupt(error);
  }

  /** A lock that is lost has no grace period whose end would give the run up. The timers of the run must not keep a stopped process alive. */
  #giveUpIfStopped(): void {
    if (this.#ending.aborted && this.#lockEnd === 'lost') this.#giveUpAfter('stop', endMs);
  }

  #giveUpAfter(timer: 'grace' | 'stop', ms: number): void {
    if (!this.#timers.has(timer)) this.#after(timer, ms, () => this.#giveUp());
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
    if (this.#timeout !== undefined) this.#conclude('failed', { error: textOf(this.#timeout) });
    else if (this.#isStopped) this.#conclude('interrupted', { error: this.#lateText, isStopped: true });
    else this.#conclude('interrupted', { error: textOf(this.#lock.signal.reason) });
  }
}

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
