// Finds what `JSON.parse` drops in silence: digits of a number, and the earlier values of a repeated field. Each text must be valid JSON.

const stringsAndNumbers = /"[^"\\]*(?:\\.[^"\\]*)*"|-?\d[\d.e+-]*/gi;
const stringsAndPunctuation = /"[^"\\]*(?:\\.[^"\\]*)*"|[{}[\]:,]/g;

/** Returns the first integer that parsing would change, such as a 64-bit id. An integer that is written with `.0` counts too. */
export const inexactIntegerIn = (json: string): string | undefined =>
  /\d{16}/.test(json) ? json.match(stringsAndNumbers)?.find(isInexactInteger) : undefined;

function isInexactInteger(token: string): boolean {
  const [, integer, zeros] = /^(-?\d{16,})(\.0+)?$/.exec(token) ?? [];
  if (integer === undefined) return false;
  if (zeros !== undefined) return isRounded(token);
  const number = Number(integer);
  return String(number) !== integer && (!Number.isFinite(number) || BigInt(number) !== BigInt(integer));
}

/** Returns the first number of any form that has more digits than a 64-bit float keeps. */
export const roundedNumberIn = (json: string): string | undefined =>
  /[\d.]{16}|\de-\d{3}/i.test(json)
    ? json.match(stringsAndNumbers)?.find((token) => !token.startsWith('"') && isRounded(token))
    : undefined;

/** Returns true if parsing loses digits. Surplus digits that other languages print for a float, as in 0.10000000000000001, do not count. */
function isRounded(token: string): boolean {
  const [number, digits] = [Number(token), significantDigitsOf(token)];
  if (digits === '' || digits === significantDigitsOf(String(number))) return false;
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
export function repeatedFieldIn(json: string): string | undefined {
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
