// Goal: one local date and time gives one tick, even if the runtimes of two processes have different rules for its zone. Method: two
// timetables with one name and different offsets take turns on a record.
import test from 'ava';
import type { ScheduleRecord } from '../src/record/schedule-record.ts';
import { created, offerOf } from '../src/record/tick-transitions.ts';
import { checkedSchedule, type Schedule } from '../src/runs/run-arguments.ts';

const hourMs = 3_600_000;
const start = Date.parse('2027-01-01T00:00:00Z');
const timeAt = (ms: number) => ({ reached: ms, ceiling: ms, cluster: 'c' });

/** Returns a schedule in Vancouver, for a process that puts that zone this many hours behind UTC. */
function scheduleOf(expression: string, hours: number): Schedule {
  const schedule = checkedSchedule('report', expression, () => {}, { timeZone: `Etc/GMT+${hours}` });
  const { timetable } = schedule;
  const renamed = new Proxy(timetable, {
    get(_, name: keyof typeof timetable) {
      const value = name === 'timeZone' ? 'America/Vancouver' : timetable[name];
      return typeof value === 'function' ? value.bind(timetable) : value;
    },
  });
  return { ...schedule, timetable: renamed };
}

/** Returns the hours since `start` at which ticks run in two days. `offsetsAt` has the offsets of the processes that live in an hour. */
function hoursOf(expression: string, offsetsAt: (hour: number) => readonly number[]): number[] {
  let record: ScheduleRecord = created(scheduleOf(expression, 8), timeAt(start), []);
  const hours: number[] = [];
  for (let hour = 0.5; hour <= 48; hour += 0.5)
    for (const offset of offsetsAt(hour)) {
      const time = timeAt(start + hour * hourMs);
      const offer = offerOf(record, scheduleOf(expression, offset), time, { hasTrigger: false, busy: [] });
      hours.push(...offer.record.waiting.map(({ scheduledAt }) => (scheduledAt - start) / hourMs));
      record = JSON.parse(JSON.stringify({ ...offer.record, waiting: [] }));
    }
  return hours;
}

test('zone rules: a local time runs once, although two processes reach it an hour apart', (t) => {
  for (const offsets of [
    [7, 8],
    [8, 7],
  ]) {
    t.deepEqual(
      hoursOf('0 3 * * *', () => offsets),
      [10, 34],
    );
    t.deepEqual(
      hoursOf('0 3,4 * * *', () => offsets),
      [10, 11, 34, 35],
    );
    t.deepEqual(
      hoursOf('*/30 3 * * *', () => offsets),
      [10, 10.5, 34, 34.5],
    );
    t.deepEqual(
      hoursOf('0 */12 * * *', () => offsets),
      [7, 19, 31, 43],
    );
  }
});

test('zone rules: a deployment of other rules neither repeats nor drops the tick of that day', (t) => {
  t.deepEqual(
    hoursOf('0 3 * * *', (hour) => [hour <= 10 ? 7 : 8]),
    [10, 35],
  );
  t.deepEqual(
    hoursOf('0 3 * * *', (hour) => [hour <= 10 ? 8 : 7]),
    [10, 34],
  );
});

test('zone rules: a schedule for each hour makes no pause after such a deployment', (t) => {
  t.is(hoursOf('*/30 * * * *', (hour) => [hour <= 10 ? 7 : 8]).length, 96);
});
