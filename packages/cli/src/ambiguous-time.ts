// Refuses durations that have two readings, such as `6M` (minutes or months).
import { showText } from '@paxakos/settings';
import { UsageError } from './command-error.ts';
import { durationMsOf } from './duration.ts';

/** One possible meaning of a duration, and an unambiguous way to write it. */
type Reading = readonly [meaning: string, spelling: string];

const names = { ms: 'millisecond', s: 'second', m: 'minute', h: 'hour', M: 'month' } as const;

const counted = (count: number | string, unit: keyof typeof names): string =>
  `${Number(count)} ${names[unit]}${Number(count) === 1 ? '' : 's'}`;

const reading = (...parts: readonly (readonly [count: string, unit: keyof typeof names])[]): Reading => [
  parts.map(([count, unit]) => counted(count, unit)).join(' and '),
  parts.map(([count, unit]) => `${Number(count)}${unit}`).join(''),
];

/** Returns both readings of an ambiguous text. */
function readingsOf(text: string): readonly [Reading, Reading] | undefined {
  // Match a capital M that may mean months: only in the first part of the text, and not before seconds. Elsewhere, it can only mean minutes.
  const [, months, rest = ''] = /^P?(\d+(?:\.\d+)?) ?M( ?\d[\d.]* ?[wdhmWDH].*)?$/.exec(text) ?? [];
  if (months !== undefined)
    return [
      [counted(months, 'm'), `${months}m${rest}`],
      [counted(months, 'M'), `${Math.round(Number(months) * 30)}d${rest}`],
    ];
  if (/^[1-9]\d*$/.test(text)) return [reading([text, 's']), reading([text, 'ms'])];
  const [, before, after = ''] = /^(\d+):([0-5]\d)$/.exec(text) ?? [];
  if (before !== undefined) return [reading([before, 'h'], [after, 'm']), reading([before, 'm'], [after, 's'])];
  const [, whole = '', digits = '', unit = ''] = /^(\d+)[.,](\d+) ?([a-z]+)$/.exec(text.toLowerCase()) ?? [];
  const fraction = Number(`${whole}.${digits}`);
  const decimal: Reading = [`${fraction} ${unit}`, `${fraction}${unit}`];
  const unitMs = durationMsOf(`1${unit}`);
  if (unitMs > 0 && /^[1-9]\d{0,2}$/.test(whole) && /^\d\d0$/.test(digits))
    return [decimal, [`${whole}${digits} ${unit}`, `${whole}${digits}${unit}`]];
  const units = ({ 3600000: ['h', 'm'], 60000: ['m', 's'] } as const)[unitMs];
  if (units === undefined || !/^([1-4]0|[14]5)$/.test(digits)) return undefined;
  const [large, small] = units;
  return [reading([(fraction * 60).toFixed(1), small]), reading([whole, large], [digits, small])];
}

/** Throws a `UsageError` that explains both readings if the duration in the option `name` is ambiguous. */
export function refuseAmbiguity(name: string, text: string): void {
  const choices = readingsOf(text)?.map(([meaning, spelling]) => `${spelling} for ${meaning}`);
  if (choices === undefined) return;
  throw new UsageError(`${name} is ${showText(text)}, which has two readings: write ${choices.join(', or ')}`);
}
