// A number does not say whether it is a date or a duration, or whether it counts seconds. These functions name both readings.

/** Passes a warning on. The topic tells repetitions. */
export type Warn = (topic: string, reason: string) => void;

const dayMs = 86_400_000;
const yearMs = 365 * dayMs;

/** The dates from 2023 to 2038, in Unix seconds. As milliseconds, they are 20 to 25 days. */
const isLikeSeconds = (value: number): boolean => value > 1.7e9 && value < 2 ** 31;
const isoOf = (ms: number): string => new Date(ms).toISOString();

/** Returns both readings of a duration that looks like a date. A whole number of days or years is no date. */
export function doubtAboutMs(ms: unknown): string | undefined {
  if (typeof ms !== 'number') return undefined;
  if (isLikeSeconds(ms) && ms % dayMs !== 0)
    return `counts as ${Math.round(ms / dayMs)} days, and not as the date ${isoOf(ms * 1_000)} in Unix seconds`;
  const isLikeDate = ms > 1.7e12 && ms < 2.5e12 && ms % yearMs !== 0;
  return isLikeDate ? `counts as ${Math.round(ms / yearMs)} years, and not as the date ${isoOf(ms)}` : undefined;
}

/** Warns if an option that is a duration looks like a date. */
export function warnOfDate(warn: Warn, option: string, ms: unknown, place = ''): void {
  const doubt = doubtAboutMs(ms);
  if (doubt === undefined) return;
  const remedy = `${(ms as number) < 1e12 ? 'multiply by 1000, and ' : ''}subtract Date.now()`;
  warn(option.replace(/.*\./, ''), `${option} is ${String(ms)}${place}, which ${doubt}: for that date, ${remedy}`);
}

/** Returns both readings of a date that seems to be made from Unix seconds. */
export function doubtAboutDate(ms: number | undefined): string | undefined {
  if (ms === undefined || !isLikeSeconds(ms)) return undefined;
  return `is ${isoOf(ms)}, and not ${isoOf(ms * 1_000)}: a Date takes milliseconds, so multiply Unix seconds by 1000`;
}
