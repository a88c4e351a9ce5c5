import { inspect } from 'node:util';
import { isPlain } from './plain-data.ts';

/** The options of each store. */
export interface StoreOptions {
  /**
   * A call that has no answer after this many milliseconds fails with `PAXAKOS_ABORTED`.
   * @defaultValue 5,000, which is longer than a leader change takes
   */
  readonly timeoutMs?: number;
  /**
   * With `'evict'`, a write to a full map deletes the keys of this map that were changed longest ago. With `'reject'`, it
   * fails with `PAXAKOS_MAP_FULL`.
   * @defaultValue `'reject'`
   */
  readonly whenFull?: 'reject' | 'evict';
}

/**
 * Returns the error for an invalid option. It is a `TypeError` with the `code` and the `option` of an `InvalidError`, because
 * this package cannot import that class.
 */
export function invalid(option: string, value: unknown, remedy: string): TypeError {
  const shown = inspect(value, { depth: 0, maxStringLength: 80, breakLength: Number.POSITIVE_INFINITY }).slice(0, 120);
  return Object.assign(new TypeError(`${option} is ${shown}: ${remedy}`), { code: 'PAXAKOS_INVALID', option });
}

export function checkNames(store: string, options: unknown, own: readonly string[]): void {
  const names = [...own, 'timeoutMs', 'whenFull'];
  const remedy = `pass a plain object with ${names.join(', ')}`;
  if (!isPlain(options) && !names.some((name) => name in Object(options)))
    throw invalid(`${store}: options`, options, remedy);
  for (const [name, value] of Object.entries(options as object))
    if (!names.includes(name)) throw invalid(`${store}.${name}`, value, `there is no such option, so ${remedy}`);
}

export function checkedMs(option: string, ms: unknown, max: number): number {
  if (typeof ms === 'number' && ms >= 1 && ms <= max) return Math.ceil(ms);
  throw invalid(option, ms, `pass a number of milliseconds from 1 to ${max}`);
}

const yearMs = 365 * 86_400_000;

/** Refuses a duration that is a date from 2023 to 2049, as the maps do. A whole number of years counts as a duration. */
export function checkNotDate(option: string, ms: number | undefined): void {
  if (ms === undefined || !(ms > 1.7e12 && ms < 2.5e12) || ms % yearMs === 0) return;
  const doubt = `counts as ${Math.round(ms / yearMs)} years, and not as the date ${new Date(ms).toISOString()}`;
  throw invalid(option, ms, `it ${doubt}: for that date, subtract Date.now()`);
}
