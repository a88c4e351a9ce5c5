// Detects a date that was passed as a duration, and seconds that were passed as milliseconds. Each warning names both interpretations.

/** Reports a warning. Warnings with the same topic count as repetitions. */
export type Warn = (topic: string, reason: string) => void;

const dayMs = 86_400_000;
const yearMs = 365 * dayMs;

/** The dates from 2023 to 2038, in Unix seconds. As milliseconds, they are 20 to 25 days. */
const isLikeSeconds = (value: number): boolean => value > 1.7e9 && value < 2 ** 31;
const isoOf = (ms: number): string => new Date(ms).toISOString();

/** If a duration looks like a date, returns a text with both interpretations. A whole number of days or years is assumed to be a duration. */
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

/** If a date seems to be made from Unix seconds, returns a text with both interpretations. */
export function doubtAboutDate(ms: number | undefined): string | undefined {
  if (ms === undefined || !isLikeSeconds(ms)) return undefined;
  return `is ${isoOf(ms)}, and not ${isoOf(ms * 1_000)}: a Date takes milliseconds, so multiply Unix seconds by 1000`;
}
