// Helps with expressions that were written for another scheduler. Nothing here changes the meaning of an expression.

import { refusalOfInterval } from '@paxakos/coordination/internal/jobs';
import { InvalidError, showText } from '@paxakos/core/contracts';
import type { Timetable } from '../ticks.ts';
import { CronTimetable } from './cron-timetable.ts';
import { zoneIdOf } from './zone-offset.ts';

const days = ['SUN', 'MON', 'TUE', 'WED', 'THU', 'FRI', 'SAT'];
const months = ['JAN', 'FEB', 'MAR', 'APR', 'MAY', 'JUN', 'JUL', 'AUG', 'SEP', 'OCT', 'NOV', 'DEC'];
/** Matches the numbers in a weekday field that stand for weekdays. It skips a step, such as the 2 in `1/2`, and an ordinal, such as the 3 in `5#3`. */
const dayNumbers = /(?<![#/\d])\d+/g;
const units: readonly (readonly [RegExp, number])[] = [
  [/^(ms|millisecond)s?$/, 1],
  [/^(s|secs?|seconds?)$/, 1_000],
  [/^(m|mins?|minutes?)$/, 60_000],
  [/^(h|hrs?|hours?)$/, 3_600_000],
  [/^(d|days?)$/, 86_400_000],
  [/^(w|weeks?)$/, 604_800_000],
];

const isValid = (text: string): boolean => new CronTimetable(text, 'UTC').problem() === undefined;

/** Replaces the numbers of weekdays with names. `sunday` is the number of Sunday. */
const named = (field: string, sunday: number): string =>
  field.replace(dayNumbers, (number) => (Number(number) <= 7 && days[(Number(number) - sunday) % 7]) || number);

/**
 * Converts a cron expression of AWS to our syntax. Returns `undefined` if the fields do not look like AWS, which has a year as its sixth field
 * instead of seconds as its first, and needs a `?` in one of its two fields for days.
 */
function fromAws(fields: readonly string[]): string | undefined {
  const [minute, hour, day, month, weekday = '', year = ''] = fields;
  const isAws = day === '?' || weekday === '?';
  if (fields.length !== 6 || !(isAws || /^\d{4}/.test(year))) return undefined;
  const weekdays = isAws ? named(weekday.replace(/^L$/i, '7'), 1) : weekday;
  const five = [minute, hour, day, month, weekdays].join(' ').replaceAll('?', '*');
  return year === '*' ? five : `0 ${five} ${year}`;
}

export const zoneRemedy =
  "pass 'UTC', an offset such as '+05:30', or an IANA name with a slash, such as 'Europe/London'";

/**
 * Returns the refusal of a valid timetable that is easily meant otherwise: an expression of AWS, a date in Unix seconds in place of an interval, or
 * an abbreviation in place of a time zone.
 */
export function refusalOf({ expression, timeZone }: Timetable): InvalidError | undefined {
  if (typeof expression === 'number') return refusalOfInterval('run: the interval in ms', expression);
  if (!/^UTC$|^[+-]|\//i.test(timeZone)) {
    const id = zoneIdOf(timeZone);
    const problem = id === timeZone ? undefined : `${showText(timeZone)} reads as ${id}`;
    return new InvalidError('run: the time zone', timeZone, zoneRemedy, problem);
  }
  const aws = fromAws(expression.split(' '));
  if (aws === undefined) return undefined;
  const problem = `'${expression}' reads as "${new CronTimetable(expression, 'UTC').describe()}". Its first field is the second, but in AWS the minute`;
  const remedy = `write '${aws}' for the meaning of AWS, or '${expression.replaceAll('?', '*')}' for this one`;
  return new InvalidError('run: the expression', expression, remedy, problem);
}

/** Returns a warning if a common scheduler reads a valid expression differently. */
export function ambiguityOf({ expression }: Timetable): string | undefined {
  if (typeof expression === 'number') return undefined;
  const difference = differenceIn(expression.split(' '));
  return difference && `reads '${expression}' as "${new CronTimetable(expression, 'UTC').describe()}". ${difference}`;
}

function differenceIn(fields: readonly string[]): string | undefined {
  const hasSeconds = fields.length > 5;
  const [dayAt, weekdayAt] = hasSeconds ? [3, 5] : [2, 4];
  const [day = '*', weekday = '*'] = [fields[dayAt], fields[weekdayAt]];
  const spelled = (days: string, weekdays: string): string =>
    `'${fields.with(dayAt, days).with(weekdayAt, weekdays).join(' ')}'`;
  const isAny = (field: string): boolean => /^[*?](,|$)/.test(field);
  if (!isAny(day) && !isAny(weekday) && !weekday.startsWith('+')) {
    // Here, the day or the weekday must match. Crontab agrees, unless one of the two begins with a star. Spring, which has seconds, always needs both.
    if (!hasSeconds && !/^[*?]/.test(day) && !/^[*?]/.test(weekday)) return undefined;
    const [plainDay, plainWeekday] = [day, weekday].map((field) => field.replace(/^[*?]\/1$/, '*')) as [string, string];
    const hasStar = plainDay === '*' || plainWeekday === '*';
    const both = spelled(plainDay, hasStar ? plainWeekday : `+${weekday}`);
    const either = hasStar ? spelled('*', '*') : `two schedules, ${spelled(day, '*')} and ${spelled('*', weekday)},`;
    const problem = `The day or the weekday must match, but in ${hasSeconds ? 'Spring' : 'crontab'} both must`;
    return `${problem}. Write ${both} for that meaning, or ${either} for this one`;
  }
  const numbers: readonly string[] = weekday.match(dayNumbers) ?? [];
  // Quartz numbers the weekdays from Sunday as 1. An expression can come from Quartz only if it has the question mark, and no weekday 0.
  if (hasSeconds && day === '?' && numbers.length > 0 && !numbers.includes('0'))
    return `Weekday 1 is Monday, but in Quartz Sunday. Write ${spelled(day, named(weekday, 1))} for that meaning, or ${spelled(day, named(weekday, 0))} for this one`;
  const step = /^\*\/([2-6])$/.exec(weekday)?.[1];
  if (fields.length !== 6 || step === undefined) return undefined;
  return `The step begins on Sunday, but in Spring on Monday. Write ${spelled(day, `MON-SUN/${step}`)} for that meaning, or ${spelled(day, `SUN-SAT/${step}`)} for this one`;
}

/** Returns how to write an invalid expression in this library's syntax, as text for an error message. Returns `undefined` if its meaning is unclear. */
export function ownSpellingOf(given: string): string | undefined {
  const text = given.replace(/^(?:cron|rate)\((.*)\)$|^["'](.*)["']$/i, '$1$2').replace(/ #.*/, '');
  const intervalMs = intervalIn(text.toLowerCase());
  if (intervalMs !== undefined)
    return `the number ${intervalMs}, which is an interval in milliseconds${otherReadingOf(text)}`;
  const [, rest, zone] = /^(.*) ([A-Z][a-z]+\/[\w/+-]+|UTC)$/.exec(text) ?? [];
  if (rest !== undefined && isValid(rest)) return `'${rest}', with the option timeZone: '${zone}'`;
  const fields = text.split(' ');
  const [, hour, minute] = /^(\d\d?):(\d\d)$/.exec(text) ?? [];
  const candidates = [
    fromAws(fields) ?? text,
    `@${text}`,
    { '@minutely': '* * * * *', '@secondly': '* * * * * *' }[text],
    hour && `${Number(minute)} ${Number(hour)} * * *`,
    // In a crontab, a command follows the five fields.
    /^[/a-z.~]\S{3}/.test(fields[5] ?? '') && fields.slice(0, 5).join(' '),
  ];
  const found = candidates
    .map((each) => typeof each === 'string' && normalized(each))
    .find((each) => each && isValid(each));
  return found ? `'${found}'` : undefined;
}

/** Returns a hint for the error message if the interval has a second reading, or else `''`. Some tools read `6M` as months, and `60` as seconds. */
function otherReadingOf(interval: string): string {
  if (/^[1-9]\d{0,2}$/.test(interval)) return `, or as ${interval}000 for ${interval} seconds`;
  const count = Number(/^(?:@?every )?(\d+) ?M$/.exec(interval)?.[1]);
  if (!(count > 0)) return '';
  const monthly = 12 % count === 0 ? `'0 0 1 */${count} *'` : 'a cron expression';
  return `, for ${count} minutes, or as ${monthly} for ${count} months`;
}

/**
 * Returns the milliseconds of an interval such as `@every 1h30m`, `5 minutes` or `60000`, or of a cron step that is too long for its field.
 * Returns `undefined` for any other text.
 */
function intervalIn(text: string): number | undefined {
  if (/^\d+$/.test(text)) return Number(text);
  const [, seconds, minutes, hours] =
    /^(?:\*\/(\d+) \* \*|(?:0 )?\*\/(\d+) \*|(?:0 )?0 \*\/(\d+)) \* \* \*$/.exec(text) ?? [];
  const step = (seconds && `${seconds}s`) ?? (minutes && `${minutes}m`) ?? (hours && `${hours}h`);
  const words = step ?? text.replace(/^@?every (?=\d)/, '').replace(/^@?every /, '1 ');
  const part = /(\d+(?:\.\d+)?) ?([a-z]+) ?/g;
  if (words.replace(part, '') !== '') return undefined;
  let ms = 0;
  for (const [, amount, unit = ''] of words.matchAll(part))
    ms += Number(amount) * (units.find(([names]) => names.test(unit))?.[1] ?? Number.NaN);
  return ms > 0 ? Math.round(ms) : undefined;
}

/**
 * Rewrites the fields of another cron dialect in our syntax. It shortens the names of days and months, splits ranges that wrap around, and replaces
 * the `H` of Jenkins and the lone `L` of Quartz.
 */
function normalized(text: string): string {
  const fields = text.split(' ');
  if (fields.length < 5) return text;
  const ranges = [
    [0, 59],
    [0, 59],
    [0, 23],
    [1, 31],
    [1, 12],
    [0, 6],
  ].slice(fields.length === 5 ? 1 : 0);
  const normalize = (field: string, at: number): string => {
    const [min, max] = ranges[at] ?? [];
    if (min === undefined || max === undefined) return field;
    const names = { 6: days, 12: months }[max] ?? [];
    const numberOf = (word: string): number =>
      names.includes(word) ? names.indexOf(word) + min : Number.parseInt(word, 10);
    const split = (range: string, from: string, to: string): string => {
      if (!(numberOf(from) > numberOf(to)) || to === 'SUN') return range;
      const [first, last] = names.includes(from) ? [names[0], names.at(-1)] : [min, max];
      return `${from}-${last},${first}-${to}`.replace(/\b(\w+)-\1\b/g, '$1');
    };
    return field
      .toUpperCase()
      .replace(/[A-Z]{4,}/g, (word) =>
        names.includes(word.slice(0, 3)) && !/^...L$/.test(word) ? word.slice(0, 3) : word,
      )
      .replace(/^H(?=\/)/, '*')
      .replace(/^H(?:\((\d+)-\d+\))?$/, (_, first?: string) => first ?? String(min))
      .replace(/^L$/, max === 6 ? 'SAT' : 'L')
      .replace(/^24$/, max === 23 ? '0' : '24')
      .replace(/(?<=^|,)(\w+)-(\w+)(?=,|$)/g, split);
  };
  return fields.map(normalize).join(' ');
}
