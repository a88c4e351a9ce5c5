// Goal: expressions and intervals have the documented ticks, also when daylight saving time begins or ends.
import test from 'ava';
import { Cron } from 'croner';
import type { Timetable } from '../src/ticks.ts';
import { ambiguityOf, refusalOf } from '../src/timetable/dialects.ts';
import { timetableOf } from '../src/timetable/timetable.ts';

function ticksOf(timetable: Timetable, from: number, count: number): number[] {
  const ticks = [timetable.after(from)];
  while (ticks.length < count) ticks.push(timetable.after(ticks.at(-1) as number));
  return ticks;
}

// The times are UTC, in 2027. Berlin skips 02:00 to 03:00 at 01:00 on 28 March, and repeats that hour at 01:00 on 31 October.
const cases: readonly (readonly [string | number, string, string, string])[] = [
  ['0 3 * * *', 'UTC', '01-01T03:00', '01-02T03:00 01-03T03:00'],
  ['0 0 3 L * *', 'UTC', '01-31T04:00', '02-28T03:00 03-31T03:00'],
  [' 0  9 * * MON-FRI\n', 'Asia/Kolkata', '01-01T00:00', '01-01T03:30 01-04T03:30'],
  ['0/20 * * * *', 'UTC', '01-01T00:30', '01-01T00:40 01-01T01:00'],
  ['@daily', 'America/New_York', '03-13T00:00', '03-13T05:00 03-14T05:00 03-15T04:00'],
  ['30 2 * * *', 'Europe/Berlin', '03-27T00:00', '03-27T01:30 03-28T01:00 03-29T00:30'],
  ['30 2,14 * * *', 'Europe/Berlin', '03-28T00:00', '03-28T01:00 03-28T12:30'],
  ['30 2 * * *', 'Europe/Berlin', '10-30T00:00', '10-30T00:30 10-31T00:30 11-01T01:30'],
  ['*/30 * * * *', 'Europe/Berlin', '03-28T00:00', '03-28T00:30 03-28T01:00 03-28T01:30'],
  ['*/30 * * * *', 'Europe/Berlin', '10-31T00:00', '10-31T00:30 10-31T01:00 10-31T01:30 10-31T02:00'],
  ['0 0 * * *', 'America/Havana', '03-13T00:00', '03-13T05:00 03-14T05:00 03-15T04:00'],
  ['30 23 * * *', 'America/Nuuk', '03-27T00:00', '03-27T01:30 03-28T01:00 03-29T00:30'],
  ['45 1 * * *', 'Australia/Lord_Howe', '04-02T00:00', '04-02T14:45 04-03T14:45 04-04T15:15'],
  [5_400_000, 'Europe/Berlin', '03-28T00:10', '03-28T01:30 03-28T03:00'],
];

for (const [expression, zone, start, expected] of cases)
  test(`timetable: ${JSON.stringify(expression)} in ${zone} has the ticks ${expected}, forwards and backwards`, (t) => {
    const timetable = timetableOf(expression, zone);
    const from = Date.parse(`2027-${start}Z`);
    const ticks = expected.split(' ').map((time) => Date.parse(`2027-${time}Z`));
    t.deepEqual(ticksOf(timetable, from, ticks.length), ticks);
    for (const [at, tick] of ticks.entries()) {
      t.is(timetable.after(tick - 1), tick);
      t.is(timetable.count(from, tick), at + 1);
      for (const to of [tick, tick + 999, (ticks[at + 1] ?? tick + 1) - 1])
        for (const count of [1, 2])
          t.deepEqual(timetable.latest(from, to, count), ticks.slice(0, at + 1).slice(-count));
    }
  });

test('timetable: finds the latest of ten years of ticks, and counts them', (t) => {
  const [from, to] = [Date.parse('2020-01-01'), Date.parse('2030-01-01')];
  for (const timetable of [timetableOf('* * * * * *'), timetableOf(1_000)]) {
    t.deepEqual(timetable.latest(from, to + 1, 2), [to - 1_000, to]);
    t.is(timetable.count(from, to), (to - from) / 1_000);
  }
});

test('timetable: an expression with a year ends', (t) => {
  t.is(timetableOf('0 0 0 1 1 * 2027').after(Date.parse('2027-01-01')), Number.POSITIVE_INFINITY);
});

test('timetable: counts the 120 ticks of a long weekend', (t) => {
  const [friday, monday] = [Date.parse('2027-01-01T08:00Z'), Date.parse('2027-01-04T08:00Z')];
  t.is(timetableOf('* 9-10 * * 1-5').count(friday, monday), 120);
  t.is(timetableOf('* 9-10 * * 1-5').count(friday, monday + 65 * 60_000), 126);
});

for (const timezone of [
  'Europe/Berlin',
  'Australia/Lord_Howe',
  'America/Havana',
  'Asia/Kathmandu',
  'Africa/Casablanca',
])
  test(`timetable: in ${timezone}, the ticks and their number agree with croner's for a year`, (t) => {
    const [from, to] = [Date.parse('2027-01-01T09:07Z'), Date.parse('2027-12-01T09:41Z')];
    for (const expression of [
      '*/40 0-3 * * 0,1',
      '10,40 0-3,23 * * 6,0',
      '5,9 7 9 L * *',
      '30 2 * * *',
      '0 0 1 */3 *',
    ]) {
      const cron = new Cron(expression, { timezone, fixedTimeRule: 'no-wildcard' });
      const ticks = [Number(cron.nextRun(new Date(from)))];
      while ((ticks.at(-1) as number) <= to) ticks.push(Number(cron.nextRun(new Date(ticks.at(-1) as number))));
      const timetable = timetableOf(expression, timezone);
      t.deepEqual(ticksOf(timetable, from, ticks.length), ticks, expression);
      t.is(timetable.count(from, to), ticks.length - 1, expression);
    }
  });

test.serial('timetable: schedules in 20 zones use no more formats of Intl than their zones need', (t) => {
  const zones = Intl.supportedValuesOf('timeZone').slice(0, 20);
  const { DateTimeFormat } = Intl;
  const formatToParts = Reflect.get(DateTimeFormat.prototype, 'formatToParts');
  let calls = 0;
  const counted = <Fn extends object>(fn: Fn): Fn =>
    new Proxy(fn, {
      apply: (target, self, given) => ++calls && Reflect.apply(target as never, self, given),
      construct: (target, given) => Object(++calls && Reflect.construct(target as never, given)),
    });
  Object.assign(Intl, { DateTimeFormat: counted(DateTimeFormat) });
  DateTimeFormat.prototype.formatToParts = counted(formatToParts);
  t.teardown(() => {
    Object.assign(Intl, { DateTimeFormat });
    DateTimeFormat.prototype.formatToParts = formatToParts;
  });
  for (let at = 0; at < 600; at += 1) timetableOf(`${at % 60} 3 * * *`, zones[at % 20]).after(Date.parse('2027-07-01'));
  t.true(calls <= 40, `${calls} calls`);
});

test('timetable: an expression may begin with its zone', (t) => {
  for (const prefix of ['CRON_TZ=Europe/Berlin', 'TZ=Europe/Berlin', 'CRON_TZ="Europe/Berlin"'])
    t.like(timetableOf(`${prefix} 0 3 * * *`), { expression: '0 3 * * *', timeZone: 'Europe/Berlin' });
  t.throws(() => timetableOf('TZ=Europe/Berlin @daily', 'UTC'), { message: /another zone than the option timeZone/ });
  t.throws(() => timetableOf('TZ=Mars/Olympus @daily'), { message: /IANA/ });
});

test('timetable: a new schedule takes only UTC, an offset, or a name with a slash', (t) => {
  for (const zone of ['UTC', 'utc', '+05:30', '-0800', 'Europe/London', 'europe/london', 'US/Eastern', 'Etc/GMT+5'])
    t.is(refusalOf(timetableOf('0 3 * * *', zone)), undefined, zone);
  for (const zone of ['BST', 'EST', 'IST', 'CET', 'GMT', 'EST5EDT', 'Japan'])
    for (const timetable of [timetableOf('0 3 * * *', zone), timetableOf(`TZ=${zone} 0 3 * * *`)])
      t.like(refusalOf(timetable), { code: 'PAXAKOS_INVALID', option: 'run: the time zone' }, zone);
});

test('timetable: a stored abbreviation keeps its ticks', (t) => {
  const july = Date.parse('2027-07-01');
  const hourOf = (zone: string): number => new Date(timetableOf('0 12 * * *', zone).after(july)).getUTCHours();
  t.deepEqual(['BST', 'EST', 'PST', 'CET', '\u221205:00', 'US/Pacific-New'].map(hourOf), [6, 17, 19, 10, 17, 19]);
});

function doubtOf(expression: unknown): string | undefined {
  const timetable = timetableOf(expression);
  return refusalOf(timetable)?.message ?? ambiguityOf(timetable);
}

test('dialects: an expression that another scheduler reads differently is refused or gets a warning, with spellings that pass', (t) => {
  for (const [expression, ...parts] of [
    ['0 12 * * ? *', 'AWS', "'0 12 * * *'", "'0 12 * * * *'"],
    ['0 10 ? * 2 *', 'AWS', "'0 10 * * MON'"],
    ['0 3 */1 * 1', 'crontab', "'0 3 * * 1'", "'0 3 * * *'"],
    ['0 3 */2 * 1', 'crontab', "'0 3 */2 * +1'", 'two schedules'],
    ['0 3 1 * */2', 'crontab', "'0 3 1 * +*/2'"],
    ['0 0 9 1-7 * MON', 'Spring', "'0 0 9 1-7 * +MON'"],
    ['0 0 9 * * */2', 'Spring', 'MON-SUN/2'],
    ['0 0 9 ? * 2-6', 'Quartz', "'0 0 9 ? * MON-FRI'", "'0 0 9 ? * TUE-SAT'"],
    ['0 0 9 ? * 6L', 'Quartz', 'FRIL'],
    ['0 0 9 ? * 6#3 2030', 'Quartz', 'FRI#3'],
  ] as const) {
    const doubt = doubtOf(expression) ?? '';
    t.is(refusalOf(timetableOf(expression)) !== undefined, parts[0] === 'AWS');
    for (const part of parts) t.true(doubt.includes(part), `${part} in ${doubt}`);
    for (const [, spelling] of [...doubt.matchAll(/'(.*?)'/g)].slice(1)) t.is(doubtOf(spelling), undefined, spelling);
  }
  for (const plain of [
    '0 3 * * 1',
    '0 3 1 * 1',
    '0 3 ? * 1',
    '0 0 9 * * 1-5',
    '0 0 9 ? * MON#2',
    '0 0 9 * * ?',
    '@daily',
    50,
  ])
    t.is(doubtOf(plain), undefined, String(plain));
});

test('dialects: the error for a foreign spelling gives ours', (t) => {
  for (const [expression, spelling] of [
    ['cron(0 12 * * ? *)', "'0 12 * * *'"],
    ['0 18 ? * MON-FRI *', "'0 18 * * MON-FRI'"],
    ['15 10 ? * 6L 2030-2031', "'0 15 10 * * FRIL 2030-2031'"],
    ['rate(5 minutes)', 'the number 300000'],
    ['@every 1h30m', 'the number 5400000'],
    ['6M', "the number 360000, which is an interval in milliseconds, for 6 minutes, or as '0 0 1 */6 *' for 6 months"],
    ['60', 'the number 60, which is an interval in milliseconds, or as 60000 for 60 seconds'],
    ['every hour', 'the number 3600000'],
    ['60000', 'the number 60000'],
    ['*/90 * * * *', 'the number 5400000'],
    ['0 */36 * * *', 'the number 129600000'],
    ['daily', "'@daily'"],
    ['@minutely', "'* * * * *'"],
    ['03:30', "'30 3 * * *'"],
    ['0 22-2 * * FRI-MON', "'0 22-23,0-2 * * FRI-SAT,SUN-MON'"],
    ['0 3 * January monday', "'0 3 * JAN MON'"],
    ['H/15 H(2-4) * * *', "'*/15 2 * * *'"],
    ['0 24 * * *', "'0 0 * * *'"],
    ['0 3 * * * /usr/bin/backup --all', "'0 3 * * *'"],
    ['"0 3 * * *"', "'0 3 * * *'"],
    ['0 3 * * * Europe/Berlin', "'0 3 * * *', with the option timeZone: 'Europe/Berlin'"],
  ])
    t.throws(
      () => timetableOf(expression),
      { message: (text) => text.includes(`write it as ${spelling}`) },
      expression,
    );
});
