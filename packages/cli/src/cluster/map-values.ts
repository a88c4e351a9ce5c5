// Converts values between the command line and a map. Each conversion that the user may not expect gets a warning.
import { showText } from '@paxakos/settings';
import { CommandError, UsageError } from '../command-error.ts';
import { jsonOf, print, say, visible } from '../terminal/output.ts';

/** The options that say how to read or print a value. */
export interface ValueArguments {
  readonly text?: boolean;
  readonly raw?: boolean;
}

const inputBytesMax = 2 * 1_048_576;
/** The strings, colons and numbers of valid JSON. */
const jsonTokens = /"[^"\\]*(?:\\.[^"\\]*)*"|:|-?\d[\d.e+-]*/gi;
/** Matches text that was probably meant as JSON: a fragment, JSON with leftover shell quotes, or a literal of another language. */
const nearlyJson =
  /^["'`“‘]|"\s*:|[}\]][,;]?$|^(true|false|null|none|undefined|nan|-?infinity|[+-]?\d*[.,]\d*(?<=\d.?))[,;]?$/i;

/** Resolves to the value that the argument of `map set` stands for. */
export async function readValue(typed: string, given: ValueArguments): Promise<unknown> {
  const exact = typed === '-' ? await standardInput() : typed;
  if (given.raw === true) return exact;
  const text = typed === '-' ? exact.replace(/^\ufeff|\r?\n$/g, '') : exact;
  const value = given.text === true ? text : valueIn(text);
  const warning = given.text === true ? undefined : conversionWarning(text, value);
  if (warning !== undefined) say(`warning: ${warning}`);
  if (value === text && text.includes('\n') && typed === '-' && exact.endsWith('\n'))
    say('warning: the last line end is not stored: pass --raw to keep every byte');
  return value;
}

/** Returns a warning if `value`, which was parsed from `text`, may differ from what the user means. */
export function conversionWarning(text: string, value: unknown): string | undefined {
  if (text.trim() === '')
    return `the input is empty, so the value becomes ${showText(text)}: pass --text if you mean that`;
  if (value === text) {
    if (!nearlyJson.test(text.trim())) return undefined;
    return `${showText(text)} is not valid JSON, so it becomes text: correct it, or pass --text`;
  }
  const tokensOf = (json: string): readonly string[] => json.match(jsonTokens) ?? [];
  const tokens = tokensOf(text);
  const number = tokens.find((token) => /^[-\d]/.test(token) && `${Number(token)}` !== token);
  if (number !== undefined)
    return `${showText(number)} becomes the number ${Number(number)}: to keep it, pass --text or quote it as a JSON string`;
  if (tokens.length === tokensOf(JSON.stringify(value)).length) return undefined;
  return 'the JSON repeats a field, and only its last value is kept: name each field once';
}

/** Prints a value. A terminal never gets control characters, not even with `--raw`. */
export function printValue(value: unknown, { raw = false }: ValueArguments): void {
  const text = typeof value === 'string' ? value : jsonOf(value);
  if (process.stdout.isTTY) print({}, value, [text]);
  else if (raw) {
    if (/\p{Cs}/u.test(text))
      throw new CommandError('the value has a lone surrogate, which UTF-8 cannot hold: pass --json');
    process.stdout.write(text);
  } else {
    if (visible(text) !== text)
      say('warning: line ends and invisible characters are printed as escapes: pass --raw for the exact text');
    print({}, value, [text]);
  }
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
 * Parses `text` as JSON, or returns it unchanged if it is no JSON. Throws a `UsageError` if the result would differ from what the user means: for a
 * number that would lose digits, and for invalid JSON that begins with `[` or `{`.
 */
export function valueIn(text: string): unknown {
  const exact = (_key: string, value: unknown): unknown => {
    if (typeof value !== 'number' || Math.abs(value) <= Number.MAX_SAFE_INTEGER) return value;
    throw new UsageError(
      `the value ${showText(text)} has a number that would lose digits: pass --text, or quote the number`,
    );
  };
  try {
    return JSON.parse(text, exact);
  } catch (cause) {
    if (cause instanceof UsageError) throw cause;
    if (!/^\s*[[{]/.test(text)) return text;
    throw new UsageError(`the value ${showText(text)} is not valid JSON: correct it, or pass --text`, { cause });
  }
}
