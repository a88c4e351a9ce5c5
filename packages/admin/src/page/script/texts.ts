// Formats names, numbers and times.
import { memberTime } from './member-clock.ts';

/** Shows control and format characters as escapes, so that a name cannot hide or reorder the text around it. */
export const visible = (text: string | number): string =>
  String(text).replace(/[\p{Cc}\p{Cf}]/gu, (character) => `\\u{${character.codePointAt(0)?.toString(16)}}`);

export const number = (value: number | null): string => (value === null ? '–' : value.toLocaleString('en'));
export const counted = (count: number, noun: string): string => `${number(count)} ${noun}${count === 1 ? '' : 's'}`;
export const oneLine = (text: string): string => text.replace(/\s+/g, ' ');
export const quoted = (name: string): string => `"${name}"`;
export const sentence = (text: string): string => text.charAt(0).toUpperCase() + text.slice(1);
export const clipped = (text: string, lengthMax: number): string =>
  text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text;

export const sentences = (texts: readonly (string | false | undefined)[]): string =>
  texts.flatMap((text) => (text ? `${sentence(text)}.` : [])).join(' ');

/** Joins the facts that exist. */
export const listed = (facts: readonly (string | false | null | undefined)[]): string =>
  facts.filter(Boolean).join(' · ');

const unitMs = { d: 86_400_000, h: 3_600_000, min: 60_000, s: 1_000, ms: 1 };

export function span(ms: number): string {
  const unit = (['d', 'h', 'min'] as const).find((each) => ms >= 2 * unitMs[each]) ?? 's';
  return `${Math.max(0, Math.floor(ms / unitMs[unit]))}\u00a0${unit}`;
}

export function interval(ms: number): string {
  const unit = (['h', 'min', 's'] as const).find((each) => ms % unitMs[each] === 0) ?? 'ms';
  return `every ${number(ms / unitMs[unit])}\u00a0${unit}`;
}

export const ageOf = (iso: string): string => span(memberTime() - Date.parse(iso));
export const ago = (iso: string): string => `${ageOf(iso)} ago`;

export function timeOf(iso: string): string {
  const leftMs = Date.parse(iso) - memberTime();
  return leftMs > 0 ? `in ${span(leftMs + 999)}` : ago(iso);
}

export const dateText = (ms: number, unit: 'min' | 's' = 's'): string =>
  `${new Date(ms)
    .toISOString()
    .slice(0, unit === 's' ? -5 : -8)
    .replace('T', ' ')}\u00a0UTC`;
