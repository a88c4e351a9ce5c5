import { InvalidError, type OfState } from '../contracts/index.ts';

/** The longest delay of a platform timer, in milliseconds: about 25 days. */
const msMax = 2 ** 31 - 1;

/**
 * The longest duration that an application may name, such as a time to live, in milliseconds: 100 years. Unlike a platform timer, `Clock.after`
 * accepts such a long delay.
 */
export const longMsMax: number = 36_525 * 86_400_000;

/**
 * Returns `value` if it is a number of milliseconds from `min` to `max`. By default, the range is 1 to 2^31 - 1.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if `value` is anything else. The message names the option, the value and the range.
 */
export function checkedMs(option: string, value: unknown, min = 1, max: number = msMax): number {
  if (typeof value === 'number' && value >= min && value <= max) return value;
  const count = typeof value === 'string' ? Number(/^(\d+) ?M$/.exec(value)?.[1]) : 0;
  const readings =
    count > 0 ? `; ${count} minutes are ${count * 60_000}, and ${count} months about ${count * 30 * 86_400_000}` : '';
  throw new InvalidError(option, value, `pass a number of milliseconds ${rangeOf(min, max)}${readings}`);
}

/**
 * Returns `value` if it is a valid number of milliseconds, or a function that computes the number from the state. Does not check
 * what the function returns. To check that, call `checkedMs` in the `check` argument of `host.setting`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if the option is a number that `checkedMs` refuses.
 */
export function checkedMsSetting<S>(option: string, value: OfState<S>, min?: number, max?: number): OfState<S> {
  return typeof value === 'function' ? value : checkedMs(option, value, min, max);
}

/**
 * Returns `value` if it is an integer from `min` to `max`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if `value` is anything else. The message names the option, the value and the range.
 */
export function checkedInteger(option: string, value: unknown, min: number, max: number): number {
  if (Number.isInteger(value) && (value as number) >= min && (value as number) <= max) return value as number;
  throw new InvalidError(option, value, `pass an integer ${rangeOf(min, max)}`);
}

function rangeOf(min: number, max: number): string {
  return `from ${min.toLocaleString('en')} to ${max.toLocaleString('en')}`;
}
