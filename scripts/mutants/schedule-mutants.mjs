// Bugs that break a guarantee of schedules. Each group names the tests that must find them.
import { mutantsOf } from './mutants-of.mjs';

const of = (file, tests, ...changes) =>
  mutantsOf(`packages/schedules/src/${file}.ts`, changes, ['schedules', `campaigns/${tests}`]);
const clocks = (tests, change) =>
  mutantsOf('packages/coordination/src/shared/member-clocks.ts', [change], ['schedules', `campaigns/${tests}`]);
/** Only the simulation searches for these. */
const simulated = (file, ...changes) => mutantsOf(`packages/schedules/src/${file}.ts`, changes);

export const scheduleMutants = [
  ...of('record/tick-transitions', 'schedules', [
    'H26 two runs of a schedule overlap',
    "schedule.overlap === 'allow' ? lanesMax : 1",
    'lanesMax',
  ]),
  ...mutantsOf(
    'packages/schedules/src/record/run-transitions.ts',
    [['H51 a claimed tick stays in line', 'token: claim.token, waiting, running', 'token: claim.token, running']],
    ['schedules', 'run-transitions'],
  ),
  ...mutantsOf(
    'packages/schedules/src/record/tick-transitions.ts',
    [
      [
        'H51 other rules for a zone repeat a local time',
        'Math.max(record.cursor, localEndOf(record, timetable))',
        'record.cursor',
      ],
    ],
    ['schedules', 'zone-rules'],
  ),
  ...of('timetable/cron-timetable', 'zone-changes', [
    'H51 a fixed time runs again in the repeated hour',
    'recent ? recent.at - 1 + recent.before',
    'recent ? 0',
  ]),
  ...of(
    'record/date-transitions',
    'schedule-dates',
    ['H51 a date runs again after its record has expired', 'date < time.reached - dateAgeMsMax || ', ''],
    ['H51 a former date displaces the present one', 'span[1] >= date', 'false'],
  ),
  ...of('runs/claim-loop', 'schedule-dates', [
    'H51 a paused process repeats a date that was removed',
    'if (this.hasDate && record === undefined) return { record };',
    '',
  ]),
  ...mutantsOf(
    'packages/decorations/leaser/src/session/stop-grace.ts',
    [
      ['H26 a stop takes the lock of an inner function without a grace', 'at - this.#clock.now()', 'Math.min(0, at)'],
      ['P12 a lock that a job takes prolongs the stop', 'at - this.#clock.now()', 'Number.isFinite(at) ? 60_000 : 0'],
      ['P12 a stopping process admits any call', '!caller.isTraced(holder)', 'true'],
    ],
    ['coordination', 'grace'],
  ),
  ...of(
    'record/run-transitions',
    'schedule-interruptions',
    ['H51 an interrupted tick always runs again', "schedule[end.outcome] !== 'retry' && ", 'false && '],
    [
      'P12 an interrupted tick never runs again',
      "=== 'interrupted') return next;",
      "=== 'interrupted') return undefined;",
    ],
    [
      'P12 a stop drops a tick that was claimed but not started',
      "'unstarted') return same;",
      "'unstarted') return undefined;",
    ],
  ),
  ...of(
    'record/run-transitions',
    'schedule-failures',
    ['H51 the attempt beside a late success is repeated', 'run.isFinal ? undefined : ', ''],
    ['P12 a failed tick runs again without a backoff', ' + backoffMsOf(schedule, attempt)', ''],
    ['P12 a process whose job fails stays first in line', 'sentBack(record, run.node)', 'record'],
  ),
  ...of('runs/job-call', 'schedule-failures', [
    'P12 a revocation does not free a sole process',
    "this.#lockEnd === 'revoked'",
    'false',
  ]),
  ...of(
    'runs/claim-loop',
    'schedule-controls',
    ['P12 an expression outlives its last process', 'clock.now() >= this.#assertsAt && ', 'false && ', 'of a canary'],
    [
      'P12 remove forgets a schedule that a process runs',
      '{ ...record, rollCall: undefined }',
      'record',
      'remove refuses',
    ],
  ),
  ...of(
    'record/tick-transitions',
    'schedule-clocks',
    [
      'H24 a tick runs again after the clocks step back',
      'first <= reached ? Math.max(position, last) : position',
      'position',
    ],
    ['H95 a schedule stands still after the clocks were ahead', 'record.cursor > ceiling + stepMs', 'false'],
  ),
  ...clocks('schedule-clocks', [
    'H24 the fastest clock decides when a tick is due',
    'reached: sorted.at(-majority)',
    'reached: sorted.at(-1)',
  ]),
  ...of(
    'record/tick-transitions',
    'schedule-operations',
    ['H9 a restored schedule repeats the ticks of the lost cluster', '...record, ...doubtful,', '...record,'],
    ['P12 a new expression has ticks in the past', 'Math.max(settled.cursor, time.reached)', 'settled.cursor'],
  ),
  ...simulated(
    'record/tick-transitions',
    ['H51 a paused schedule runs its ticks', 'spans: [pauseSpan, ...record.spans], ', ''],
    ['H51 a resume runs the ticks of the pause', 'spans, cursor: Math.max(record.cursor, time.reached) }', 'spans }'],
  ),
  ...simulated('runs/job-call', [
    'P12 a timeout does not free its schedule',
    "this.#giveUpAfter('grace', this.#task.graceMs);\n    this.interrupt(this.#timeout);",
    'this.interrupt(this.#timeout);',
  ]),
  ...simulated(
    'record/run-transitions',
    [
      'P12 a failed tick never runs again',
      "schedule[end.outcome] !== 'retry'",
      "schedule[end.outcome] !== 'retry' || end.outcome === 'failed'",
    ],
    ['H51 a tick has more than attemptsMax attempts', 'attempt >= schedule.attemptsMax', 'false'],
    [
      'H51 a late success does not end the attempts',
      'record.waiting.filter((other) => !repeats(other, run))',
      'record.waiting',
    ],
    [
      'P12 the history shows a failure as a success',
      '[last, ...historyOf(record)]',
      // The latest run is read from `last`, so only an earlier one can show the bug.
      "[last, ...historyOf(record).map((past) => ({ ...past, outcome: 'succeeded' }))]",
    ],
  ),
];
