// Converts values between the command line and a map. A value comes back as it was typed, or is refused.

import { showText } from '@paxakos/settings';
import { jsonLossIn } from '@paxakos/settings/internal';
import { CommandError, UsageError } from '../command-error.ts';
import { jsonOf, print, say } from '../terminal/output.ts';

/** The options that say how to read or print a value. */
export interface ValueArguments {
  readonly text?: boolean;
  readonly raw?: boolean;
}

const inputBytesMax = 2 * 1_048_576;
/** Matches text that was probably meant as JSON: a fragment, JSON with leftover shell quotes, or a literal of another language. */
const nearlyJson =
  /^["'`“‘]|"\s*:|[}\]][,;]?$|^(true|false|null|none|undefined|nan|-?infinity|[+-]?\d*[.,]\d*(?<=\d.?))[,;]?$/i;

/** Resolves to the value that the argument of `map set` stands for. */
export async function readValue(typed: string, given: ValueArguments): Promise<unknown> {
  // Node.js replaces the bytes of an argument that are not UTF-8 by this character.
  if (typed.includes('\ufffd'))
    throw new UsageError(`the value ${showText(typed)} is not UTF-8: convert it, or pass it through standard input`);
  const exact = typed === '-' ? await standardInput() : typed;
  if (given.raw === true) return exact;
  // A single line, as `echo` writes it, is the value without its line end. Text of several lines keeps every byte.
  const line = typed === '-' ? exact.replace(/^\ufeff|\r?\n$/g, '') : exact;
  const value = given.text === true ? line : argumentIn(line);
  return value === line && line.includes('\n') ? exact : value;
}

/** Returns `valueIn(text)`, and warns if the user may mean something else. */
export function argumentIn(text: string): unknown {
  const value = valueIn(text);
  const warning = conversionWarning(text, value);
  if (warning !== undefined) say(`warning: ${warning}`);
  return value;
}

/** Returns a warning if `text` stays a text, although the user may mean JSON or has passed an unset variable. */
export function conversionWarning(text: string, value: unknown): string | undefined {
  if (text.trim() === '')
    return `the input is empty, so the value becomes ${showText(text)}: pass --text if you mean that`;
  if (value !== text || !nearlyJson.test(text.trim())) return undefined;
  return `${showText(text)} is not valid JSON, so it becomes text: correct it, or pass --text`;
}

/** Prints a value. A pipe or a file gets a text exactly, without an added line end. A terminal never gets control characters. */
export function printValue(value: unknown, { raw = false }: ValueArguments): void {
  const text = typeof value === 'string' ? value : jsonOf(value);
  if (process.stdout.isTTY || (typeof value !== 'string' && !raw)) return print({}, value, [text]);
  if (/\p{Cs}/u.test(text))
    throw new CommandError('the value has a lone surrogate, which UTF-8 cannot hold: pass --json');
  process.stdout.write(text);
}

async function standardInput(): Promise<string> {
  const chunks: Buffer[] = [];
  let bytes = 0;
  for await (const chunk of process.stdin as AsyncIterable<Buffer>) {
    bytes += chunk.length;
    if (bytes > inputBytesMax) throw new UsageError('standard input exceeds 2 MiB: store a smaller value');
    chunks.push(chunk);
  }
  try {
    return new TextDecoder('utf-8', { fatal: true, ignoreBOM: true }).decode(Buffer.concat(chunks));
  } catch (cause) {
    throw new UsageError('standard input is not UTF-8: encode it as text, for example with base64', { cause });
  }
}

/**
 * Parses `text` as JSON, or returns it unchanged if it is no JSON. Throws a `UsageError` if the value would not come back as it was typed, and for
 * invalid JSON that begins with `[` or `{`.
 */
export function valueIn(text: string): unknown {
  let value: unknown;
  try {
    value = JSON.parse(text);
  } catch (cause) {
    if (!/^\s*[[{]/.test(text)) return text;
    throw new UsageError(`the value ${showText(text)} is not valid JSON: correct it, or pass --text`, { cause });
  }
  const loss = jsonLossIn(text);
  if (loss !== undefined) throw new UsageError(`the value ${loss.problem}: ${loss.remedy}, or pass --text`);
  // A word such as `1.10` or `4172e03` may be a version or a hash. Inside an array or an object, its writer has chosen a number.
  if (typeof value === 'number' && String(value) !== text.trim())
    throw new UsageError(`${showText(text)} becomes the number ${value}: write ${value}, or pass --text to keep it`);
  return value;
}

/** Returns the warning before values are stored in a map whose schema the member does not know. */
export const uncheckedWarning = (map: string): readonly string[] => [
  `The member does not know the schema of the map ${showText(map)}, so your program may read a wrong value.`,
  'To have values checked, declare the map in each process that can host. If the service is stopped, pass --member FILE with a module that exports defineMember({ maps }).',
];
