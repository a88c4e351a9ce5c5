// Detects a date that was passed as a duration, and seconds that were passed as milliseconds. Each text names both interpretations.
import { InvalidError } from '@paxakos/core/contracts';

const hourMs = 3_600_000;
const dayMs = 24 * hourMs;
const yearMs = 365 * dayMs;

/** The dates from 2023 to 2038, in Unix seconds. As milliseconds, they are 20 to 25 days. */
const isLikeSeconds = (value: number): boolean => value > 1.7e9 && value < 2 ** 31;
const isoOf = (ms: number): string => new Date(ms).toISOString();

/** Throws an `InvalidError` if a duration is a date of 2023 to 2049. A whole number of years counts as a duration. */
export function checkNoDate(option: string, ms: unknown): void {
  if (typeof ms !== 'number' || !(ms > 1.7e12 && ms < 2.5e12) || ms % yearMs === 0) return;
  const problem = `is ${ms}, which counts as ${Math.round(ms / yearMs)} years, and not as the date ${isoOf(ms)}`;
  throw new InvalidError(option, ms, 'for that date, subtract Date.now()', problem);
}

/** Returns the refusal of an interval that is a date in Unix seconds. A whole number of hours counts as an interval. */
export function refusalOfInterval(option: string, ms: number): InvalidError | undefined {
  if (!isLikeSeconds(ms) || ms % hourMs === 0) return undefined;
  const problem = `is ${ms}, which counts as ${Math.round(ms / dayMs)} days, and not as the date ${isoOf(ms * 1_000)} in Unix seconds`;
  return new InvalidError(option, ms, `to run once at that date, pass new Date(${ms} * 1000)`, problem);
}

/** Returns the refusal of a date that is made from Unix seconds. If a test has set `now` to 1970, such a date is meant. */
export function refusalOfDate(option: string, ms: number | undefined, now: number): InvalidError | undefined {
  if (ms === undefined || !isLikeSeconds(ms) || now < yearMs) return undefined;
  const problem = `is ${isoOf(ms)}, and not ${isoOf(ms * 1_000)}`;
  return new InvalidError(option, ms, 'a Date takes milliseconds, so multiply Unix seconds by 1000', problem);
}
