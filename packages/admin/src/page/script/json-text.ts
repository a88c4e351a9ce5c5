// Converts between a value and the text in the editor.
import { jsonLossIn } from '@paxakos/settings/internal';
import { refusal } from './failure.ts';

const escaped = (unit: string): string => `\\u${unit.charCodeAt(0).toString(16).padStart(4, '0')}`;

/** Invisible characters become escapes of JSON, so that they are seen, and survive an edit. */
export const jsonOf = (value: unknown): string =>
  JSON.stringify(value, null, 2).replace(/[\p{Cf}\x7f-\x9f\u2028\u2029]/gu, (found) =>
    found.split('').map(escaped).join(''),
  );

/** Throws a `Failure` if the text is no JSON, or if parsing would lose a part of it. */
export function parsed(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (error) {
    throw refusal(`this is not valid JSON (${(error as Error).message})`, 'correct it. A text needs double quotes');
  }
  const loss = jsonLossIn(text);
  if (loss !== undefined) throw refusal(`the value ${loss.problem}`, loss.remedy);
  return value;
}
