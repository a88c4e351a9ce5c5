import { checkedSignal } from '@paxakos/coordination/internal';
import { checkNoDate, checkWork, type EnclosingRun } from '@paxakos/coordination/internal/jobs';
import { InvalidError, type Random } from '@paxakos/core/contracts';
import { longMsMax } from '@paxakos/core/internal';
import { checkedInteger, checkedMs } from '@paxakos/core/plugin-kit';
import type { ScheduledJob, ScheduleOptions } from '../schedules-api.ts';
import type { Timetable } from '../ticks.ts';
import { refusalOf } from '../timetable/dialects.ts';
import { timetableOf } from '../timetable/timetable.ts';

/** The arguments that `run` and `handle` share, with all defaults filled in. */
export interface RunPolicy
  extends Required<
    Pick<ScheduleOptions, 'interrupted' | 'failed' | 'attemptsMax' | 'backoffMs' | 'jitter' | 'timeoutMs' | 'graceMs'>
  > {
  readonly call: 'run' | 'handle';
  readonly name: string;
  readonly signal: AbortSignal | undefined;
  readonly durationMs: number | undefined;
  /** The option that tunes retries, if the call sets one but omits `failed`. The caller then probably expects failed runs to be retried, but they are not. */
  readonly retryOption: 'attemptsMax' | 'jitter' | undefined;
  /** An error whose stack shows where the application has called `run` or `handle`. */
  readonly origin: Error;
}

/** The function and the options of a run. Only a planned job has `key` and `run`. */
export interface Task extends RunPolicy {
  readonly job: ScheduledJob;
  readonly key?: string;
  readonly run?: EnclosingRun;
  /** The `traceparent` that a planned job has stored. */
  readonly trace?: string | undefined;
}

/** The arguments of `run`, with all defaults filled in. */
export interface Schedule extends Task, Required<Pick<ScheduleOptions, 'missed' | 'missedMax' | 'lateMs' | 'overlap'>> {
  readonly timetable: Timetable;
  /** Defined if the timetable is valid, but a mistake. Only a schedule that is already stored with that timetable may run. */
  readonly refusal: Error | undefined;
}

/** The maximum number of runs that may wait in a schedule's record. It is also the greatest value of the option `missedMax`. */
export const waitingMax = 1_000;
export const policyNames: readonly string[] = [
  'interrupted',
  'failed',
  'attemptsMax',
  'backoffMs',
  'jitter',
  'timeoutMs',
  'graceMs',
  'durationMs',
];
const optionNames = ['timeZone', 'missed', 'missedMax', 'lateMs', 'overlap', ...policyNames];
const dayMs = 24 * 3_600_000;

/** Throws an `InvalidError` if an argument of `run` is invalid. */
export function checkedSchedule(
  name: string,
  expression: unknown,
  job: ScheduledJob,
  options: ScheduleOptions,
): Schedule {
  checkName('run', name);
  checkedSignal('run', options, optionNames);
  const timetable = timetableOf(expression, options.timeZone);
  checkWork('run: the job', job, 'run');
  const { missedMax = 100, lateMs = 2_000 } = options;
  checkNoDate('run.lateMs', lateMs);
  const { choice, needs } = checksOf('run', options);
  const missed = choice('missed', 'last', 'skip', 'all');
  needs('missedMax', missed === 'all', "missed: 'all'");
  needs('lateMs', missed === 'skip', "missed: 'skip'");
  return {
    timetable,
    refusal: refusalOf(timetable),
    job,
    missed,
    missedMax: checkedInteger('run.missedMax', missedMax, 1, waitingMax),
    lateMs: checkedMs('run.lateMs', lateMs, 1, longMsMax),
    overlap: choice('overlap', 'wait', 'skip', 'allow'),
    ...checkedPolicy('run', name, options, { interrupted: 'skip', attemptsMax: 3 }),
  };
}

/** Throws an `InvalidError` if the value of an option in `policyNames` is invalid. */
export function checkedPolicy(
  call: RunPolicy['call'],
  name: string,
  options: ScheduleOptions,
  defaults: Pick<RunPolicy, 'interrupted' | 'attemptsMax'>,
): RunPolicy {
  const { attemptsMax = defaults.attemptsMax, graceMs = 2_000, signal } = options;
  const { backoffMs = 1_000, jitter = 0, timeoutMs = Number.POSITIVE_INFINITY, durationMs } = options;
  checkNoDate(`${call}.timeoutMs`, timeoutMs);
  const { choice, needs } = checksOf(call, options);
  const interrupted = options.interrupted === undefined ? defaults.interrupted : choice('interrupted', 'skip', 'retry');
  const failed = choice('failed', 'skip', 'retry');
  // `attemptsMax` and `jitter` need no other option, because they also apply to a `RetryAfterError`.
  needs('backoffMs', failed === 'retry', "failed: 'retry'");
  if (!(typeof jitter === 'number' && jitter >= 0 && jitter <= 1))
    throw new InvalidError(`${call}.jitter`, jitter, 'pass a share of the backoff from 0 to 1, such as 0.5');
  return {
    call,
    name,
    signal,
    retryOption: options.failed === undefined ? retryOptionOf(options) : undefined,
    origin: new Error(call),
    interrupted,
    failed,
    backoffMs: checkedMs(`${call}.backoffMs`, backoffMs, 0, dayMs),
    jitter,
    timeoutMs:
      timeoutMs === Number.POSITIVE_INFINITY ? timeoutMs : checkedMs(`${call}.timeoutMs`, timeoutMs, 1, longMsMax),
    durationMs: durationMs === undefined ? undefined : checkedMs(`${call}.durationMs`, durationMs),
    attemptsMax: checkedInteger(`${call}.attemptsMax`, attemptsMax, 1, 1_000),
    graceMs: checkedMs(`${call}.graceMs`, graceMs, 0, 3_600_000),
  };
}

function retryOptionOf({ attemptsMax, jitter }: ScheduleOptions): RunPolicy['retryOption'] {
  if (attemptsMax !== undefined) return attemptsMax > 1 ? 'attemptsMax' : undefined;
  return jitter ? 'jitter' : undefined;
}

interface OptionChecks {
  /** Returns the value of an option, and throws if it is not one of `choices`. The first choice is the default. */
  choice<Choice extends string>(this: void, option: keyof ScheduleOptions, ...choices: readonly Choice[]): Choice;
  needs(this: void, option: keyof ScheduleOptions, isMet: boolean, condition: string): void;
}

const checksOf = (call: string, options: ScheduleOptions): OptionChecks => ({
  choice(option, ...choices) {
    const { [option]: value = choices[0] } = options;
    const chosen = choices.find((each) => each === value);
    if (chosen !== undefined) return chosen;
    throw new InvalidError(`${call}.${option}`, value, `pass one of '${choices.join("', '")}'`);
  },
  needs(option, isMet, condition) {
    if (options[option] === undefined || isMet) return;
    throw new InvalidError(`${call}.${option}`, options[option], `it has an effect only with ${condition}`);
  },
});

/** Returns the time between the failure of this attempt and the next attempt. */
export function backoffMsOf({ backoffMs }: RunPolicy, attempt: number): number {
  return Math.ceil(backoffMs * 2 ** Math.min(attempt - 1, 6));
}

/**
 * Returns the milliseconds until the retry of a failed attempt if a `RetryAfterError` or `jitter` decides them, and `undefined` if the plain backoff
 * applies. `namedMs` is the delay of the `RetryAfterError`, which jitter may only lengthen.
 */
export function ownWaitMsOf(
  policy: RunPolicy,
  attempt: number,
  namedMs: number | undefined,
  random: Random,
): number | undefined {
  // Any result becomes `retryAt`, which causes a retry. So a plain error must get no result unless the policy retries it.
  if (policy.jitter === 0 || (namedMs === undefined && policy.failed !== 'retry')) return namedMs;
  const share = policy.jitter * random();
  return Math.ceil(namedMs === undefined ? backoffMsOf(policy, attempt) * (1 - share) : namedMs * (1 + share));
}

export function checkName(call: string, name: unknown): asserts name is string {
  if (typeof name === 'string' && /^[^\p{Cc}\p{Cs}]{1,255}$/u.test(name)) return;
  throw new InvalidError(`${call}: the name`, name, 'pass a string of 1 to 255 characters, without control characters');
}
