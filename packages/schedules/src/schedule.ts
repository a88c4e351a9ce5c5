import { checkedSignal } from '@paxakos/coordination';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger, checkedMs } from '@paxakos/core/plugin-kit';
import type { ScheduledJob, ScheduleOptions } from './schedules-api.ts';
import { type Timetable, timetableOf } from './timetable.ts';

/** The arguments of `run`, with all defaults filled in. */
export interface Schedule extends Required<Omit<ScheduleOptions, 'timeZone' | 'signal'>> {
  readonly name: string;
  readonly timetable: Timetable;
  readonly job: ScheduledJob;
  readonly signal: AbortSignal | undefined;
}

/** The greatest `missedMax`. */
export const waitingMax = 1_000;
const optionNames = ['timeZone', 'missed', 'missedMax', 'lateMs', 'overlap', 'interrupted', 'attemptsMax', 'graceMs'];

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
  const choice = <Choice extends string>(option: keyof ScheduleOptions, ...choices: readonly Choice[]): Choice => {
    const { [option]: value = choices[0] } = options;
    if (choices.includes(value as Choice)) return value as Choice;
    throw new InvalidError(`run.${option}`, value, `pass one of '${choices.join("', '")}'`);
  };
  const missed = choice('missed', 'last', 'skip', 'all');
  const interrupted = choice('interrupted', 'skip', 'retry');
  const needs = (option: keyof ScheduleOptions, isMet: boolean, condition: string): void => {
    if (options[option] === undefined || isMet) return;
    throw new InvalidError(`run.${option}`, options[option], `it has an effect only with ${condition}`);
  };
  needs('missedMax', missed === 'all', "missed: 'all'");
  needs('lateMs', missed === 'skip', "missed: 'skip'");
  needs('attemptsMax', interrupted === 'retry', "interrupted: 'retry'");
  return {
    name,
    timetable,
    job,
    signal,
    missed,
    missedMax: checkedInteger('run.missedMax', missedMax, 1, waitingMax),
    lateMs: checkedMs('run.lateMs', lateMs),
    overlap: choice('overlap', 'wait', 'skip', 'allow'),
    interrupted,
    attemptsMax: checkedInteger('run.attemptsMax', attemptsMax, 1, 1_000),
    graceMs: checkedMs('run.graceMs', graceMs, 0, 60_000),
  };
}

export function checkName(call: string, name: unknown): asserts name is string {
  if (typeof name === 'string' && /^[^\p{Cc}\p{Cs}]{1,255}$/u.test(name)) return;
  throw new InvalidError(`${call}: the name`, name, 'pass a string of 1 to 255 characters, without control characters');
}
