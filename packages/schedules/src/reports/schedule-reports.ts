import { type WarnOnce, warnOnce } from '@paxakos/coordination/internal/jobs';
import { type CommunicatorTrouble, isPaxakosError, showText } from '@paxakos/core/contracts';
import { repeats } from '../record/run-transitions.ts';
import { type ClaimedRun, dateOf, isoOf, type RunEnd, type ScheduleRecord } from '../record/schedule-record.ts';
import { lockOf } from '../record/schedule-store.ts';
import { frameOf, shortened, textOf } from '../runs/error-text.ts';
import type { RunPolicy, Schedule, Task } from '../runs/run-arguments.ts';

/** The maximum size of an error's text in a warning, so that the remedy still fits into a log line. */
const quoteBytes = 800;
/** The maximum size of an error's text in the warnings that also carry the error object itself, in bytes. */
const briefBytes = 260;

const secondsOf = (ms: number): string => `${Math.round(ms / 100) / 10} s`;

/** Returns the name of a job or a tick for a message, without its kind or its schedule. */
export const nameOfRun = ({ key }: Task, { scheduledAt }: ClaimedRun): string =>
  key === undefined ? `the tick ${isoOf(scheduledAt)}` : `the job ${showText(key)}`;

/** What follows a failed attempt. `'exhausted'`: it was the last one. `'givenUp'`: its result was recorded before it ended. */
export type Sequel = 'retry' | 'none' | 'exhausted' | 'replaced' | 'givenUp';

/** Returns a text such as `job "a" is not retried`. It omits the time of a tick, so that the logger can suppress repeated warnings. */
function sequelText({ key, attemptsMax }: Task, { attempt }: ClaimedRun, sequel: Sequel): string {
  const texts: Record<Sequel, string> = {
    retry: `is retried, with attempt ${attempt + 1} of ${attemptsMax}`,
    none: 'is not retried',
    exhausted: `is not retried, because attempt ${attempt} was its last one`,
    replaced: 'is not retried, because it was cancelled or planned anew',
    givenUp: `gets no retry for this error, because attempt ${attempt} had already been given up`,
  };
  return `${key === undefined ? 'tick' : `job ${showText(key)}`} ${texts[sequel]}`;
}

/** Reports the problems of one process's schedules and jobs as `trouble` events. */
export class ScheduleReports {
  readonly #warnOnce: WarnOnce;
  readonly #reportTrouble: (trouble: CommunicatorTrouble) => void;
  /** The calls of `run` and `handle` that have already had the warning about `attemptsMax`, identified by their `origin`. */
  readonly #advised = new WeakSet<Error>();

  constructor(reportTrouble: (trouble: CommunicatorTrouble) => void) {
    this.#reportTrouble = reportTrouble;
    this.#warnOnce = warnOnce((reason) => reportTrouble({ type: 'warning', reason }));
  }

  /**
   * Compares a schedule's record before and after a write of this process. Warns of ticks that were skipped or missed, and of clocks that went back.
   */
  changed(policy: RunPolicy, before: ScheduleRecord, after: ScheduleRecord): void {
    if ((after.cluster !== before.cluster || after.loss !== before.loss) && after.cursor > before.cursor)
      this.#warn(
        policy,
        `skips its ticks up to ${isoOf(after.cursor)}, because the cluster may have run them before it lost writes`,
        true,
      );
    if (after.cursor < before.cursor && dateOf(after) === undefined) {
      const problem = `finds that the members' clocks went back from ${isoOf(before.cursor)} to ${isoOf(after.cursor)}`;
      this.#warn(policy, `${problem}. Ticks that have run do not run again. Check these clocks`);
    }
    const missed = after.counts.missed - before.counts.missed;
    if (missed > 0)
      this.#warn(policy, `has missed ${missed} of its ticks, as the options missed and overlap allow`, true);
  }

  /** Reports that `run` has ignored its date. `record` is the stored record, if there is one. */
  dateIgnored(policy: Schedule, record: ScheduleRecord | undefined): void {
    const cause =
      record === undefined ? 'it is more than 7 days ago' : 'that or a later date has run, or it is too old';
    const remedy = 'Pass a later date, or delete the call';
    this.#warn(policy, `ignores the date ${policy.timetable.expression}, because ${cause}. It may have run. ${remedy}`);
  }

  /** Reports a stored schedule whose expression would be refused for a new one. */
  tolerated(policy: RunPolicy, refusal: Error): void {
    this.#warn(policy, `keeps running, because it is stored. A new schedule would be refused: ${refusal.message}`);
  }

  ambiguous(policy: RunPolicy, warning: string): void {
    this.#warn(policy, warning);
  }

  /** Reports an interrupted run. `record` already contains its result. */
  interrupted(schedule: Schedule, run: ClaimedRun, record: ScheduleRecord): void {
    const problem = `was interrupted in its run for ${isoOf(run.scheduledAt)} on ${JSON.stringify(run.node)}`;
    const isAgain = record.waiting.some((other) => repeats(other, run));
    const hasSucceeded = record.last?.isFinal === true;
    const remedy =
      schedule.interrupted === 'skip' ? "Set interrupted: 'retry' to change that" : 'It has had attemptsMax attempts';
    const sequel = isAgain
      ? 'and repeats it'
      : `and does not repeat it. ${hasSucceeded ? 'An earlier attempt has succeeded' : remedy}`;
    const hint =
      record.last?.durationMs === null
        ? '. If that process lives, and the job blocks its event loop, raise durationMs'
        : record.last?.isStopped && !isAgain
          ? `. The cause: ${record.last.error}`
          : '';
    this.#warn(schedule, `${problem}, ${sequel}${hint}`, isAgain || hasSucceeded);
  }

  /** Reports an interrupted job that runs again. */
  repeated(policy: RunPolicy, key: string, { node }: ClaimedRun): void {
    const problem = `was interrupted on ${JSON.stringify(node)}`;
    this.#warn(policy, `${problem}, and repeats the job ${showText(key)}`, true, undefined, problem);
  }

  /** Reports a job that is suspected of crashing workers, and has to wait for another such job. */
  suspectWaits(policy: RunPolicy, key: string): void {
    const cause = 'because its process has died in its last attempt. Such jobs start one after another, or 30 s apart';
    this.#warn(policy, `holds back the job ${showText(key)}, ${cause}`);
  }

  /** Reports a job that has enqueued itself again, and so fell behind other jobs of its group. It warns once for each kind. */
  overtaken({ name }: RunPolicy, key: string, group: string): void {
    const problem = `has planned its own job ${showText(key)} again, so other jobs of the group ${showText(group)} overtake it`;
    const remedy = 'To wait and keep the order, throw new RetryAfterError(ms) instead';
    this.#warnOnce(`${name}\novertaken`, `the handler of the jobs ${JSON.stringify(name)} ${problem}. ${remedy}`);
  }

  /**
   * Called for each run that has thrown or timed out. Warns once if the caller has set `attemptsMax` without
   * `failed: 'retry'`, so that no retry follows.
   */
  adviseRetries(policy: RunPolicy): void {
    const { retryOption } = policy;
    if (retryOption === undefined || this.#advised.has(policy.origin)) return;
    this.#advised.add(policy.origin);
    const problem = `does not repeat a failed run, although it has ${retryOption}: ${policy[retryOption]}`;
    const remedy = `Pass failed: 'retry' to ${policy.call}(), or failed: 'skip' if only interrupted runs should repeat`;
    this.#warn(policy, `${problem}. ${remedy}`);
  }

  givenUp(
    policy: RunPolicy,
    key: string,
    { attempt }: ClaimedRun,
    { outcome, isUnrecoverable, retryAt }: RunEnd,
    error: string,
  ): void {
    const option = outcome === 'failed' ? 'failed' : 'interrupted';
    const advice = retryAt === undefined ? `pass ${option}: 'retry' to handle()` : 'raise attemptsMax';
    const hint = policy[option] === 'skip' && !isUnrecoverable ? `. For further attempts, ${advice}` : '';
    const remedy = `It stays in schedules.jobs() until you retry or cancel it${hint}`;
    this.#warn(
      policy,
      `gives up the job ${showText(key)} after attempt ${attempt} (${shortened(error, quoteBytes)}). ${remedy}`,
    );
  }

  succeededLate(policy: RunPolicy, run: ClaimedRun): void {
    const text = `has succeeded in its run for ${isoOf(run.scheduledAt)} after that run was given up. No further attempt starts`;
    this.#warn(policy, text, true);
  }

  blocked(policy: RunPolicy, run: ClaimedRun, blockedMs: number): void {
    const problem = `has lost the lock of its run for ${isoOf(run.scheduledAt)}`;
    const cause = `the event loop was blocked, or the process paused, for ${secondsOf(blockedMs)}`;
    const alone = policy.call === 'handle' ? 'concurrency: 1 and ' : '';
    const remedy = `Pass ${alone}durationMs: ${Math.ceil(blockedMs / 1_000) * 2_000} to ${policy.call}(), or move the work into a worker thread`;
    this.#warn(policy, `${problem}: ${cause}. Another process may have started a run meanwhile. ${remedy}`);
  }

  overdue(policy: Task, run: ClaimedRun, elapsedMs: number, hasLock: boolean): void {
    const { name, key } = policy;
    if (key !== undefined)
      return this.#warn(
        policy,
        `has not ended the job ${showText(key)} after ${secondsOf(elapsedMs)}. Set timeoutMs, so that jobs that hang cannot stop the others`,
      );
    const problem = `is overdue: its run for ${isoOf(run.scheduledAt)} has not ended after ${secondsOf(elapsedMs)}`;
    const remedy = hasLock ? `revoke the lock ${JSON.stringify(lockOf(name, run.lane))}` : 'restart this process';
    this.#warn(policy, `${problem}, and later ticks may be lost. Set timeoutMs. To give up this run, ${remedy}`);
  }

  timedOut(task: Task, run: ClaimedRun, error: Error, sequel: Sequel): void {
    const problem = `aborts a run that has taken longer than timeoutMs (${task.timeoutMs} ms)`;
    const next = `The ${sequelText(task, run, sequel)}`;
    this.#warn(task, `${problem}. ${next}. Find out why the job hangs, or raise timeoutMs`, false, { error }, problem);
  }

  abandoned(task: Task, run: ClaimedRun, reason: unknown): void {
    const problem = `has abandoned attempt ${run.attempt} of ${nameOfRun(task, run)} (${textOf(reason, briefBytes)})`;
    const remedy = 'Pass signal to each slow call, and send token with each write';
    this.#warn(task, `${problem}. The handler is still running, and may overlap with later runs. ${remedy}`);
  }

  abandonedEnded(task: Task, run: ClaimedRun, { durationMs }: RunEnd): void {
    const end = `has ended after ${secondsOf(durationMs ?? 0)}`;
    const warning = 'Its writes may have come after those of later runs';
    this.#warn(task, `notes that the abandoned attempt ${run.attempt} of ${nameOfRun(task, run)} ${end}. ${warning}`);
  }

  jobFailed(task: Task, run: ClaimedRun, error: unknown, sequel: Sequel): void {
    // The stack of a job such as `() => fetch(url)` has no frame of the application, so fall back to the call of `run` or `handle`.
    const frame = frameOf(error) ?? frameOf(task.origin)?.replace(/^at/, 'scheduled at');
    const text = [textOf(error, briefBytes), frame].filter(Boolean).join(', ');
    const problem = task.call === 'run' ? `continues, although its job has failed (${text})` : `has thrown (${text})`;
    const details = { error, isThrown: true };
    this.#warn(task, `${problem}. The ${sequelText(task, run, sequel)}`, false, details, problem);
  }

  /** Reports an error of the cluster, after which the loop tries again. A lost majority is skipped, because the process reports it elsewhere. */
  delayed(policy: RunPolicy, error: unknown): void {
    if (!isPaxakosError(error, 'PAXAKOS_NO_QUORUM'))
      this.#warn(policy, `is delayed (${textOf(error, quoteBytes)})`, false, { error });
  }

  /** `topic` is the part of the text that many jobs share, so that the logger can suppress a flood of such warnings. */
  #warn(
    { call, name }: RunPolicy,
    text: string,
    isHarmless = false,
    cause?: Pick<CommunicatorTrouble, 'error' | 'isThrown'>,
    topic?: string,
  ): void {
    const subject = `${call === 'run' ? 'the schedule' : 'the handler of the jobs'} ${JSON.stringify(name)}`;
    this.#reportTrouble({
      type: 'warning',
      reason: `${subject} ${text}`,
      ...(topic !== undefined && { topic: `${subject} ${topic}` }),
      ...(isHarmless && { isHarmless }),
      ...(cause?.error !== undefined && cause),
    });
  }
}
