import { checkedSignal } from '@paxakos/coordination';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkedMs, longMsMax } from '@paxakos/core/plugin-kit';
import type { ScheduledJob, ScheduleOptions } from '../schedules-api.ts';
import type { Timetable } from '../ticks.ts';
import { timetableOf } from '../timetable/timetable.ts';

/** The arguments of `run`, with all defaults filled in. */
export interface Schedule extends Required<Omit<ScheduleOptions, 'timeZone' | 'signal' | 'durationMs'>> {
  readonly name: string;
  readonly timetable: Timetable;
  readonly job: ScheduledJob;
  readonly signal: AbortSignal | undefined;
  readonly durationMs: number | undefined;
  /** Its stack shows the call of `run`. */
  readonly origin: Error;
}

/** The greatest `missedMax`. */
export const waitingMax = 1_000;
const optionNames = [
  'timeZone',
  'missed',
  'missedMax',
  'lateMs',
  'overlap',
  'interrupted',
  'failed',
  'attemptsMax',
  'backoffMs',
  'timeoutMs',
  'graceMs',
  'durationMs',
];
const dayMs = 24 * 3_600_000;

/** Throws an `InvalidError` if an argument of `run` is invalid. */
export function checkedSchedule(
  name: string,
  expression: unknown,
  job: ScheduledJob,
  options: ScheduleOptions,
): Schedule {
  checkName('run', name);
  const signal = checkedSignal('run', options, optionNames);
  const timetable = timetableOf(expression, options.timeZone);
  if (typeof job !== 'function') throw new InvalidError('run: the job', job, 'pass a function that receives the run');
  const { missedMax = 100, lateMs = 2_000, attemptsMax = 3, graceMs = 2_000 } = options;
  const { backoffMs = 1_000, timeoutMs = Number.POSITIVE_INFINITY, durationMs } = options;
  const choice = <Choice extends string>(option: keyof ScheduleOptions, ...choices: readonly Choice[]): Choice => {
    const { [option]: value = choices[0] } = options;
    if (choices.includes(value as Choice)) return value as Choice;
    throw new InvalidError(`run.${option}`, value, `pass one of '${choices.join("', '")}'`);
  };
  const missed = choice('missed', 'last', 'skip', 'all');
  const interrupted = choice('interrupted', 'skip', 'retry');
  const failed = choice('failed', 'skip', 'retry');
  const needs = (option: keyof ScheduleOptions, isMet: boolean, condition: string): void => {
    if (options[option] === undefined || isMet) return;
    throw new InvalidError(`run.${option}`, options[option], `it has an effect only with ${condition}`);
  };
  needs('missedMax', missed === 'all', "missed: 'all'");
  needs('lateMs', missed === 'skip', "missed: 'skip'");
  needs('attemptsMax', interrupted === 'retry' || failed === 'retry', "interrupted: 'retry' or failed: 'retry'");
  needs('backoffMs', failed === 'retry', "failed: 'retry'");
  return {
    name,
    timetable,
    job,
    signal,
    origin: new Error('run'),
    missed,
    missedMax: checkedInteger('run.missedMax', missedMax, 1, waitingMax),
    lateMs: checkedMs('run.lateMs', lateMs, 1, longMsMax),
    overlap: choice('overlap', 'wait', 'skip', 'allow'),
    interrupted,
    failed,
    backoffMs: checkedMs('run.backoffMs', backoffMs, 0, dayMs),
    timeoutMs: timeoutMs === Number.POSITIVE_INFINITY ? timeoutMs : checkedMs('run.timeoutMs', timeoutMs, 1, longMsMax),
    durationMs: durationMs === undefined ? undefined : checkedMs('run.durationMs', durationMs),
    attemptsMax: checkedInteger('run.attemptsMax', attemptsMax, 1, 1_000),
    graceMs: checkedMs('run.graceMs', graceMs, 0, 60_000),
  };
}

/** Returns the time between the failure of this attempt and the next attempt. */
export function backoffMsOf({ backoffMs }: Schedule, attempt: number): number {
  return Math.ceil(backoffMs * 2 ** Math.min(attempt - 1, 6));
}

export function checkName(call: string, name: unknown): asserts name is string {
  if (typeof name === 'string' && /^[^\p{Cc}\p{Cs}]{1,255}$/u.test(name)) return;
  throw new InvalidError(`${call}: the name`, name, 'pass a string of 1 to 255 characters, without control characters');
}
