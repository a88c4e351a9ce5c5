// Converts between a value and the text in the editor.
import { refusal } from './failure.ts';
import { clipped } from './texts.ts';

const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Invisible characters become escapes of JSON, so that they are seen, and survive an edit. */
export const jsonOf = (value: unknown): string =>
  JSON.stringify(value, null, 2).replace(/[\p{Cf}\x7f-\x9f\u2028\u2029]/gu, (found) =>
    found.split('').map(escaped).join(''),
  );

const isInexact = (token: string): boolean =>
  token[0] !== '"' &&
  (!Number.isFinite(Number(token)) || (/^-?\d{16,}$/.test(token) && String(Number(token)) !== token));

/** Throws a `Failure` if the text is no JSON, or has a number that would change. */
export function parsed(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw refusal(`this is not valid JSON (${(error as Error).message})`, 'correct it. A text needs double quotes');
  }
  const inexact = text.match(/"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi)?.find(isInexact);
  if (inexact !== undefined) throw refusal(`the number ${clipped(inexact, 40)} would lose digits`, 'put it in quotes');
  return value;
}
