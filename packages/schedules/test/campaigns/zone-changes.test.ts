// Goal: around each change of the offset in each zone, the ticks are those that the README promises. Method: an oracle without croner reads
// the local clock, walks through the minutes, and applies the rules as they are written. `YEARS=1973-2050` widens the search.
import test from 'ava';
import { timetableOf } from '../../src/timetable/timetable.ts';

const [minuteMs, hourMs, dayMs] = [60_000, 3_600_000, 86_400_000];
const { YEARS = '2027-2027' } = process.env;
const [firstYear, lastYear] = YEARS.split('-').map(Number) as [number, number];

/** Returns a function that reads the local clock, as milliseconds since 1970. */
function clockOf(timeZone: string): (time: number) => number {
  const format = new Intl.DateTimeFormat('sv-SE', { timeZone, dateStyle: 'short', timeStyle: 'medium' });
  return (time) => Date.parse(`${format.format(time).replace(' ', 'T')}Z`);
}

interface Change {
  readonly zone: string;
  readonly at: number;
  readonly before: number;
  readonly after: number;
}

function changesOf(zone: string, from: number, to: number): Change[] {
  const clock = clockOf(zone);
  const offsetAt = (time: number): number => clock(time) - time;
  const changes: Change[] = [];
  for (let at = from, before = offsetAt(at); at < to;) {
    if (offsetAt(at + 5 * dayMs) === before) at += 5 * dayMs;
    else {
      for (const step of [dayMs, hourMs, minuteMs]) while (offsetAt(at + step) === before) at += step;
      at += minuteMs;
      changes.push({ zone, at, before, after: offsetAt(at) });
      before = offsetAt(at);
    }
  }
  return changes;
}

type Case = readonly [expression: string, isFixed: boolean, matches: (local: Date) => boolean];

/** The times just before, in and just after the skipped or repeated period: daily, on that weekday, on that date, and with steps. */
function casesOf({ at, before, after }: Change): Case[] {
  const [first, last] = [at + Math.min(before, after), at + Math.max(before, after)];
  const timed = [first - minuteMs, first, last - minuteMs, last].flatMap((local): Case[] => {
    const date = new Date(local);
    const [m, h, weekday, day] = [date.getUTCMinutes(), date.getUTCHours(), date.getUTCDay(), date.getUTCDate()];
    const isHour = (now: Date): boolean => now.getUTCHours() === h;
    const isTime = (now: Date): boolean => isHour(now) && now.getUTCMinutes() === m;
    return [
      [`${m} ${h} * * *`, true, isTime],
      [`${m} ${h} * * ${weekday}`, true, (now) => isTime(now) && now.getUTCDay() === weekday],
      [`${m} ${h} ${day} * *`, true, (now) => isTime(now) && now.getUTCDate() === day],
      [
        `*/20 ${h} ${day} * *`,
        false,
        (now) => isHour(now) && now.getUTCMinutes() % 20 === 0 && now.getUTCDate() === day,
      ],
    ];
  });
  const weekday = new Date(first).getUTCDay();
  const isListed = (now: Date): boolean => now.getUTCMinutes() % 30 === 0 && (now.getUTCHours() + 1) % 24 <= 4;
  return [
    ...timed,
    ['@daily', true, (now) => Number(now) % dayMs === 0],
    ['@hourly', false, (now) => now.getUTCMinutes() === 0],
    [`0,30 0-3,23 * * ${weekday}`, true, (now) => isListed(now) && now.getUTCDay() === weekday],
  ];
}

/** A fixed time is due when the clock first reaches or passes it. Any other is due whenever the clock shows it. */
function oracle({ at, before, after }: Change, [, isFixed, matches]: Case, from: number, to: number): number[] {
  const ticks: number[] = [];
  const date = new Date(0);
  let highest = from + before;
  for (let time = from + minuteMs; time <= to; time += minuteMs) {
    const local = time + (time < at ? before : after);
    let isDue = false;
    for (date.setTime(isFixed ? highest + minuteMs : local); Number(date) <= local; date.setTime(+date + minuteMs))
      isDue ||= matches(date);
    highest = Math.max(highest, local);
    if (isDue) ticks.push(time);
  }
  return ticks;
}

function faultsAt(change: Change): string[] {
  const [from, to] = [change.at - 26 * hourMs, change.at + 26 * hourMs];
  return casesOf(change).flatMap((each) => {
    const expected = oracle(change, each, from, to);
    const timetable = timetableOf(each[0], change.zone);
    const starts = [
      from,
      ...expected.slice(0, -1),
      ...[hourMs, 20 * minuteMs, 0, -1, -hourMs].map((ms) => change.at + ms),
    ];
    const checks = {
      after: starts.every((start) => {
        const next = expected.find((tick) => tick > start);
        return next === undefined ? timetable.after(start) > to : timetable.after(start) === next;
      }),
      count: timetable.count(from, to) === expected.length,
      latest: [to, change.at, change.at + 50 * minuteMs].every(
        (end) => String(timetable.latest(from, end, 2)) === String(expected.filter((tick) => tick <= end).slice(-2)),
      ),
    };
    const place = `'${each[0]}' in ${change.zone} at ${new Date(change.at).toISOString()}`;
    return Object.entries(checks).flatMap(([name, isRight]) => (isRight ? [] : `${name} of ${place}`));
  });
}

test('timetable: the ticks around each change of each zone are those of an oracle', (t) => {
  const range = [Date.UTC(firstYear, 0), Date.UTC(lastYear + 1, 0)] as const;
  const changes = [
    ...Intl.supportedValuesOf('timeZone').flatMap((zone) => changesOf(zone, ...range)),
    // A day that was skipped, and gaps that began at 00:01.
    ...['Pacific/Apia', 'America/St_Johns'].flatMap((zone) => changesOf(zone, Date.UTC(2011, 0), Date.UTC(2012, 0))),
  ];
  const distinct = new Map(changes.map((change) => [`${change.at} ${change.before} ${change.after}`, change]));
  t.log(`${changes.length} changes, ${distinct.size} of them distinct`);
  t.true(distinct.size > 40);
  t.deepEqual([...distinct.values()].flatMap(faultsAt), []);
});
