// Goal: each invalid argument gets an error that names the argument and the remedy.
import test from 'ava';
import { schedules } from '../src/index.ts';
import { checkedSchedule } from '../src/runs/run-arguments.ts';

const valid = { name: 'report', expression: '0 3 * * *', job: () => {}, options: {} };

const invalid: readonly (readonly [keyof typeof valid, readonly unknown[], RegExp])[] = [
  ['name', ['', 'a\nb', 'x'.repeat(256), '\ud800', 7, undefined], /the name.*1 to 255 characters/],
  ['expression', ['', 'soon', '* * * *', '61 * * * *', '*/0 * * * *', '@reboot', null, {}], /pass a cron expression/],
  ['expression', ['2027-01-01T00:00:00', `${'1,'.repeat(200)}1 * * * *`], /pass a cron expression/],
  ['expression', ['0 0 30 2 *'], /no date matches it/],
  ['expression', [0, 9, -1, 1_000.5, Number.NaN, Number.POSITIVE_INFINITY, 4e10], /the interval in ms/],
  ['expression', [new Date(Number.NaN), new Date(-1), new Date('9000-01-01')], /the date.*valid Date/],
  ['expression', [Date.parse('2030-01-01'), '2030-01-01T00:00:00Z'], /a Date/],
  ['job', [undefined, {}], /the job.*pass a function/],
  ['options', [null, 5], /pass a plain object/],
  ['options', [{ timezone: 'UTC' }], /does not exist.*timeZone/],
  ['options', [{ timeZone: 'Mars/Olympus' }, { timeZone: '' }, { timeZone: 1 }], /timeZone.*IANA/],
  ['options', [{ missed: 'first' }, { overlap: true }, { interrupted: null }, { failed: true }], /pass one of '/],
  ['options', [{ missedMax: 5 }, { lateMs: 5 }, { backoffMs: 5 }], /has an effect only with/],
  ['options', [0, 1_001, '5'].map((missedMax) => ({ missed: 'all', missedMax })), /missedMax/],
  ['options', [{ missed: 'skip', lateMs: -1 }], /lateMs/],
  ['options', [{ interrupted: 'retry', attemptsMax: 0 }], /attemptsMax/],
  ['options', [{ graceMs: 3_600_001 }], /graceMs/],
  ['options', [0, -1, '5', null, Number.NaN].map((timeoutMs) => ({ timeoutMs })), /run.timeoutMs/],
  ['options', [0, '5', Number.POSITIVE_INFINITY].map((durationMs) => ({ durationMs })), /run.durationMs/],
  ['options', [{ failed: 'retry', backoffMs: -1 }], /run.backoffMs/],
  ['options', [-0.1, 1.1, 500, '0.5', true, null].map((jitter) => ({ failed: 'retry', jitter })), /run.jitter.*0 to 1/],
  ['options', [{ signal: {} }], /AbortSignal/],
];

test('run: refuses each invalid argument', (t) => {
  for (const [argument, values, message] of invalid)
    for (const value of values) {
      const { name, expression, job, options } = { ...valid, [argument]: value } as typeof valid;
      const expected = { code: 'PAXAKOS_INVALID', message };
      t.throws(() => checkedSchedule(name, expression, job, options), expected, JSON.stringify(value));
    }
});

test('run: accepts years for lateMs and timeoutMs', (t) => {
  const options = { missed: 'skip', lateMs: 3e11, timeoutMs: 3e11 } as const;
  t.like(checkedSchedule(valid.name, valid.expression, valid.job, options), options);
});

test('schedules: refuses an invalid option', (t) => {
  for (const options of [{ wallClock: 5 }, { timeZone: 'UTC' }])
    t.throws(() => schedules(options as never), { code: 'PAXAKOS_INVALID' });
});
