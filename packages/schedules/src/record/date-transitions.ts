// The changes of a record that only a schedule with a date has. The functions are pure, and return the same record if nothing changes.
import type { ClusterTime } from '../runs/cluster-clock.ts';
import type { Schedule } from '../runs/run-arguments.ts';
import { dateOf, endedKeptMs, hasEnded, isPauseSpan, type ScheduleRecord } from './schedule-record.ts';
import { adapted, created, following, storedTimetable } from './tick-transitions.ts';

/**
 * An older date is ignored, because it may have run already, and its record may have expired since. The margin of one day covers clocks that step
 * back.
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
  time: ClusterTime,
): ScheduleRecord | undefined {
  const { timetable } = schedule;
  const date = dateOf(timetable) as number;
  if (date < time.reached - dateAgeMsMax || stored?.expression === timetable.expression) return stored;
  const record = stored ? adapted(stored, withStoredDate(schedule, stored), time) : created(schedule, time, []);
  // A process that restarts with an earlier date must neither repeat that run nor overwrite the present date.
  if (record.spans.some((span) => !isPauseSpan(span) && span[1] >= date)) return stored;
  const cursor = Math.min(time.reached, date - 1);
  return following({ ...record, expression: timetable.expression, cursor }, timetable, time);
}

/** Returns true if nothing is left to do for a call of `run` with a date. Without a record, the schedule was removed or has expired. */
export const isOver = (record: ScheduleRecord | undefined, hasTrigger: boolean): boolean =>
  record === undefined || (hasEnded(record) && !hasTrigger);
