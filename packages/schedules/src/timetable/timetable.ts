import { epochMsOf } from '@paxakos/coordination/internal/jobs';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import type { Timetable } from '../ticks.ts';
import { CronTimetable } from './cron-timetable.ts';
import { ownSpellingOf, zoneRemedy } from './dialects.ts';
import { offsetOf } from './zone-offset.ts';

const intervalMsMin = 10;
const intervalMsMax = 366 * 24 * 3_600_000;
/** The latest date that `run` accepts. A pause is stored as a range of time (`pauseSpan`) that ends in the year 9000, and must cover every date. */
const dateMax = Date.UTC(8999, 11, 31);
const expressionLengthMax = 255;
const usualRemedy =
  "pass a cron expression such as '0 3 * * *', an interval as a number of milliseconds, or a Date, Instant or ZonedDateTime";

/**
 * Returns the timetable for a cron expression, an interval or a date. Throws an `InvalidError` if the expression or the time zone is invalid, or
 * if the expression has no tick at all.
 */
export function timetableOf(expression: unknown, timeZone?: unknown): Timetable {
  if (timeZone !== undefined) checkZone('run.timeZone', timeZone);
  const date = epochMsOf(expression);
  if (date !== undefined) return dateTimetable(date);
  if (typeof expression === 'number' && expression > 1e12 && expression <= dateMax)
    throw new InvalidError('run: the interval in ms', expression, 'to run once at this time, pass it as a Date');
  if (typeof expression === 'number')
    return intervalTimetable(checkedInteger('run: the interval in ms', expression, intervalMsMin, intervalMsMax));
  const refusal = (remedy: string): InvalidError => new InvalidError('run: the expression', expression, remedy);
  if (typeof expression !== 'string' || expression.length > expressionLengthMax) throw refusal(usualRemedy);
  const spaced = expression.trim().split(/\s+/).join(' ');
  const [, ownZone, text = spaced] = /^(?:CRON_)?TZ=["']?([^ "']*)["']? (.*)/.exec(spaced) ?? [];
  if (ownZone !== undefined) checkZone('run: the zone in the expression', ownZone);
  if (ownZone !== undefined && timeZone !== undefined && timeZone !== ownZone)
    throw refusal(`it names another zone than the option timeZone; pass '${text}', and only that option`);
  const timetable = new CronTimetable(text, ownZone ?? timeZone ?? 'UTC');
  const problem = timetable.problem();
  if (problem === undefined) return timetable;
  const spelling = ownSpellingOf(text);
  throw refusal(spelling === undefined ? `${problem}; ${usualRemedy}` : `write it as ${spelling}`);
}

function checkZone(option: string, timeZone: unknown): asserts timeZone is string {
  if (typeof timeZone !== 'string') throw new InvalidError(option, timeZone, zoneRemedy);
  try {
    offsetOf(timeZone, 0);
  } catch (error) {
    throw Object(error).name === 'RangeError' ? new InvalidError(option, timeZone, zoneRemedy) : error;
  }
}

function dateTimetable(tick: number): Timetable {
  const date = new Date(tick);
  if (!(tick >= 0 && tick <= dateMax))
    throw new InvalidError('run: the date', String(date), 'pass a valid Date of the years 1970 to 8999');
  const count = (from: number, to: number): number => Number(from < tick && tick <= to);
  return {
    expression: date.toISOString(),
    timeZone: 'UTC',
    after: (time) => (time < tick ? tick : Number.POSITIVE_INFINITY),
    latest: (from, to) => (count(from, to) === 0 ? [] : [tick]),
    count,
  };
}

/** Returns the timetable for an interval. Its ticks are the multiples of the interval since 1970, so they do not depend on when any process started. */
function intervalTimetable(intervalMs: number): Timetable {
  const indexOf = (time: number): number => Math.floor(time / intervalMs);
  const count = (from: number, to: number): number => Math.max(0, indexOf(to) - indexOf(from));
  return {
    expression: intervalMs,
    timeZone: 'UTC',
    after: (time) => (indexOf(time) + 1) * intervalMs,
    latest: (from, to, countMax) => {
      const length = Math.min(count(from, to), countMax);
      return Array.from({ length }, (_, at) => (indexOf(to) - length + 1 + at) * intervalMs);
    },
    count,
  };
}
