// Bugs that break a guarantee of schedules. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, ...changes) =>
  mutantsOf(`packages/schedules/src/${file}.ts`, changes, ['schedules', `campaigns/${tests}`]);

export const scheduleMutants = [
  ...of(
    'schedule-rules',
    'schedules',
    ['H51 a claimed tick stays in line', 'token: claim.token, waiting, running', 'token: claim.token, running'],
    ['H26 two runs of a schedule overlap', "schedule.overlap === 'allow' ? lanesMax : 1", 'lanesMax'],
    ['P12 a dropped tick is not counted', 'record.counts.missed + dropped + excess', 'record.counts.missed'],
  ),
  ...of('schedule-runs', 'schedules', [
    'P12 the error of a scheduled job is not reported',
    'if (lock.isHeld || !isInterruption(error))',
    'if (false)',
  ]),
  ...of(
    'schedule-rules',
    'schedule-interruptions',
    ['H51 an interrupted tick always runs again', "interrupted === 'retry' && attempt", 'attempt'],
    ['P12 an interrupted tick never runs again', '? again(attempt + 1) :', '? record.waiting :'],
    ['P12 a stop drops a tick that was claimed but not started', 'waiting: again(attempt) }', '}'],
  ),
  ...of(
    'schedule-rules',
    'schedule-clocks',
    [
      'H24 a tick runs again after the clocks step back',
      'first <= reached ? Math.max(position, last) : position',
      'position',
    ],
    ['H95 a schedule stands still after the clocks were ahead', 'record.cursor > ceiling + stepMs', 'false'],
  ),
  ...of('member-clocks', 'schedule-clocks', [
    'H24 the fastest clock decides when a tick is due',
    'reached: sorted.at(-majority)',
    'reached: sorted.at(-1)',
  ]),
  ...of(
    'schedule-rules',
    'schedule-operations',
    ['H9 a restored schedule repeats the ticks of the lost cluster', '...record, ...doubtful,', '...record,'],
    ['P12 a new expression has ticks in the past', 'Math.max(settled.cursor, time.reached)', 'settled.cursor'],
  ),
  ...of('member-clocks', 'schedule-operations', [
    'H41 a schedule appends entries that a member may not know',
    ' || this.#refusal() !== undefined',
    '',
  ]),
];
