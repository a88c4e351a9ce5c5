// Decides when an imported key expires. A line has the time to live that remained at the export, the date of expiry, or both.
import { longMsMax } from '@paxakos/core/internal';
import { lineError, shown } from './line-errors.ts';

/** The `expiresInMs` and the `expiresAt` of a line. */
export interface LineExpiry {
  readonly ttlMs: number | undefined;
  /** The date of expiry, in milliseconds since 1970. */
  readonly deadline: number | undefined;
}

type LineFields = Readonly<Record<string, unknown>>;

/**
 * The threshold between durations and dates in milliseconds: 31 years, or September 2001. An `expiresAt` below it is probably in seconds, and a time
 * to live above it is probably a date.
 */
const dateMsMin = 1e12;
/** A time to live from `dateMsMin` up to this date in 2049 counts as a date, unless it is a whole number of years. */
const dateMsMax = 2.5e12;
/** `map.set` refuses only the dates after this one, in 2023. */
const refusedAboveMs = 1.7e12;
const yearMs = 365 * 86_400_000;
/** ISO 8601 with a time zone, also as PostgreSQL and Python write it. */
const isoDate = /^(\d{4}-\d\d-\d\d)[T ](\d\d:\d\d(?::\d\d(?:\.\d+)?)?)(?:Z|([+-]\d\d)(?::?(\d\d))?)$/;

const looksLikeDate = (ms: number): boolean => ms >= dateMsMin && ms < dateMsMax && ms % yearMs !== 0;

/** Returns the time to live and the date of expiry of one line of an import. Throws a `Refusal` with the line number if either is invalid. */
export function expiryOf(fields: LineFields, line: number): LineExpiry {
  const [ttlMs, deadline] = [ttlMsOf(fields, line), deadlineOf(fields, line)];
  if (ttlMs === undefined && deadline !== undefined && deadline > Date.now() + longMsMax)
    throw lineError(line, 'expires in more than 100 years', 'leave "expiresAt" out for a permanent key');
  if (ttlMs !== undefined && deadline === undefined && looksLikeDate(ttlMs)) {
    const years = Math.round((100 * ttlMs) / longMsMax);
    const problem = `has a time to live of ${years} years, which looks like the date ${new Date(ttlMs).toISOString()}`;
    throw lineError(line, problem, 'if it is a date, name the field "expiresAt"');
  }
  return { ttlMs, deadline };
}

/**
 * Returns the remaining time to live of a key: 0 or less if it has expired, and `undefined` if it is permanent. With `restartsTtl`, a line that has
 * both a time to live and a date gets the whole time to live again.
 */
export function remainingMsOf({ ttlMs, deadline }: LineExpiry, restartsTtl: boolean): number | undefined {
  if (deadline === undefined) return ttlMs;
  const ms = restartsTtl && ttlMs !== undefined ? ttlMs : Math.min(ttlMs ?? longMsMax, deadline - Date.now());
  // The date of the line proves that the key is meant to last for decades, so its time gets a form that `map.set` accepts.
  return ms > refusedAboveMs && looksLikeDate(ms) ? Math.ceil(ms / yearMs) * yearMs : ms;
}

function ttlMsOf(fields: LineFields, line: number): number | undefined {
  const [name, other] = ['expiresInMs', 'ttlMs'].filter((each) => (fields[each] ?? null) !== null);
  if (name === undefined) return undefined;
  if (other !== undefined) throw lineError(line, `has both "${name}" and "${other}"`, 'keep one of them');
  const ms = fields[name];
  if (typeof ms === 'number' && ms >= 1 && ms <= longMsMax) return ms;
  const remedy =
    'write the remaining milliseconds as a number, from 1 up to 100 years, or a date as "expiresAt", or leave the field out for a permanent key';
  throw lineError(line, `has the "${name}" ${shown(ms)}`, remedy);
}

function deadlineOf({ expiresAt = null }: LineFields, line: number): number | undefined {
  if (expiresAt === null) return undefined;
  const ms = typeof expiresAt === 'string' ? parsedDate(expiresAt) : expiresAt;
  if (typeof ms === 'number' && (typeof expiresAt === 'string' || ms >= dateMsMin)) return Math.floor(ms);
  const remedy = 'write a date with its time zone, such as "2030-01-31T12:00:00Z", or the milliseconds since 1970';
  throw lineError(line, `has the "expiresAt" ${shown(expiresAt)}`, remedy);
}

function parsedDate(text: string): number | undefined {
  const [, day, time, hours = '+00', minutes = '00'] = isoDate.exec(text) ?? [];
  const ms = Date.parse(`${day}T${time}${hours}:${minutes}`);
  if (day === undefined || Number.isNaN(ms)) return undefined;
  // Refuse a day that does not exist. `Date.parse` would accept 30 February as a day in March.
  return new Date(day).toISOString().startsWith(day) ? ms : undefined;
}
