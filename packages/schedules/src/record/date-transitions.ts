// The changes to the record of a schedule that runs only once, at a date. The functions are pure, and return the same record if nothing changes.
import type { Schedule } from '../runs/run-arguments.ts';
import { dateOf, endedKeptMs, hasEnded, isPauseSpan, type RecordTime, type ScheduleRecord } from './schedule-record.ts';
import { adapted, created, following, storedTimetable } from './tick-transitions.ts';

/**
 * `run` ignores a date that is more than this many milliseconds ago. Such a date may have run already, and the record of that run may have expired
 * since. The limit is one day shorter than the lifetime of the record, to cover clocks that step back.
 */
const dateAgeMsMax = endedKeptMs - 86_400_000;

/** Returns the schedule with the date of its record, which a later call of `run` may have moved. */
export const withStoredDate = (schedule: Schedule, record: ScheduleRecord): Schedule => ({
  ...schedule,
  timetable: storedTimetable(record) ?? schedule.timetable,
});

/** Returns the record for a new call of `run` with a date. The call creates the record, or moves its date. */
export function dated(
  stored: ScheduleRecord | undefined,
  schedule: Schedule,
  time: RecordTime,
): ScheduleRecord | undefined {
  const { timetable } = schedule;
  const date = dateOf(timetable) as number;
  if (date < time.reached - dateAgeMsMax || stored?.expression === timetable.expression) return stored;
  const record = stored ? adapted(stored, withStoredDate(schedule, stored), time) : created(schedule, time, []);
  // Ignore the date if it, or a later date, has already run. A process that restarts with an old date must neither repeat
  // that run nor overwrite the stored date.
  if (record.spans.some((span) => !isPauseSpan(span) && span[1] >= date)) return stored;
  const cursor = Math.min(time.reached, date - 1);
  return following({ ...record, expression: timetable.expression, cursor }, timetable, time);
}

/** Returns true if nothing is left to do for a call of `run` with a date. Without a record, the schedule was removed or has expired. */
export const isOver = (record: ScheduleRecord | undefined, hasTrigger: boolean): boolean =>
  record === undefined || (hasEnded(record) && !hasTrigger);
