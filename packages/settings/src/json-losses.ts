// Finds what `JSON.parse` drops in silence: digits of a number, and the earlier values of a repeated field. Each text must be valid JSON.
import { showText } from '@paxakos/core/contracts';

const stringsAndNumbers = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;
const stringsAndPunctuation = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]:,]/g;

/**
 * Returns the first thing that parsing would lose. `problem` continues a sentence that begins with the name of the text. A caller that has parsed
 * the text can pass the result.
 */
export function jsonLossIn(
  json: string,
  parsed?: unknown,
): { readonly problem: string; readonly remedy: string } | undefined {
  if (isCanonical(json, parsed)) return undefined;
  const number = roundedNumberIn(json);
  if (number !== undefined)
    return {
      problem: `has the number ${number.slice(0, 60)}, which would lose digits`,
      remedy: 'write it as a string',
    };
  const field = repeatedFieldIn(json);
  if (field === undefined) return undefined;
  return { problem: `has the field ${showText(field)} twice, and would lose one value`, remedy: 'keep one of them' };
}

/** Returns the first number that has more digits than a 64-bit float keeps, or lies outside its range. */
function roundedNumberIn(json: string): string | undefined {
  if (!/[\d.]{16}|\de[-+]?\d{3}/i.test(json)) return undefined;
  return json.match(stringsAndNumbers)?.find((token) => !token.startsWith('"') && isRounded(token));
}

function isRounded(token: string): boolean {
  const [number, digits] = [Number(token), significantDigitsOf(token)];
  if (digits === '' || digits === significantDigitsOf(String(number))) return false;
  // An integer may be an id, which must come back with the same digits, even if a float holds it exactly.
  if (/^-?\d+$/.test(token)) return true;
  // Surplus digits that other languages print for a float, as in 0.10000000000000001, do not count.
  return digits.length > 100 || digits !== significantDigitsOf(number.toPrecision(digits.length));
}

function significantDigitsOf(number: string): string {
  const digits = number.replace(/e.*|\D/gi, '');
  return /[1-9](?:\d*[1-9])?/.exec(digits)?.[0] ?? '';
}

/** A JSON object whose closing brace has not been read yet. */
interface OpenObject {
  /** The JSON text of each value that has been read so far, by field name. */
  readonly values: Map<string, string>;
  name?: string;
  valueFrom?: number;
}

/** Returns the name of the first field that one object has twice, with different values. */
function repeatedFieldIn(json: string): string | undefined {
  // The stack of enclosing containers. `undefined` stands for an array.
  const open: (OpenObject | undefined)[] = [];
  let previous = '';
  for (const { 0: token, index } of json.matchAll(stringsAndPunctuation)) {
    const object = open.at(-1);
    if (object !== undefined && token === ':') {
      object.name = previous.includes('\\') ? (JSON.parse(previous) as string) : previous.slice(1, -1);
      object.valueFrom = index + 1;
    } else if (object?.name !== undefined && (token === ',' || token === '}')) {
      const [earlier, value] = [object.values.get(object.name), json.slice(object.valueFrom, index)];
      if (earlier !== undefined && normalized(earlier) !== normalized(value)) return object.name;
      object.values.set(object.name, value);
    }
    if (token === '{' || token === '[') open.push(token === '{' ? { values: new Map() } : undefined);
    if (token === '}' || token === ']') open.pop();
    previous = token;
  }
  return undefined;
}

const normalized = (json: string): string => JSON.stringify(JSON.parse(json));

/** Returns true if parsing and writing gives the same text, so that nothing is lost. That is far faster than the searches above. */
function isCanonical(json: string, parsed: unknown): boolean {
  try {
    return JSON.stringify(parsed ?? JSON.parse(json)) === json;
  } catch {
    // The text is nested too deeply for `JSON.stringify`.
    return false;
  }
}
