// Settings that come from an option, or else from the environment.
import { readFileSync } from 'node:fs';
import type { Member } from '@paxakos/core';
import { cleanSetting, showPath, showText } from '@paxakos/settings';
import { UsageError } from '../command-error.ts';
import { durationMsOf } from '../duration.ts';

const dayMs = 86_400_000;

/** A value, and the option or variable from which it came. */
export interface Setting {
  readonly name: string;
  readonly text: string;
}

/** Returns the variable of an option. `--admin-port` has `PAXAKOS_ADMIN_PORT`. */
export const variableOf = (option: string): string => `PAXAKOS_${option.slice(2).replaceAll('-', '_').toUpperCase()}`;

/** Returns the value of an option, or else that of its variable. An empty variable counts as absent. */
export function settingOf(option: string, given: string | undefined): Setting | undefined {
  if (given !== undefined) return { name: option, text: given };
  const name = variableOf(option);
  const text = cleanSetting(process.env[name] ?? '');
  return text === '' ? undefined : { name, text };
}

/** Returns a setting that may also be in a file, as with `--token` and `--token-file`. Both options come before both variables. */
export function secretOf(
  option: string,
  given: string | undefined,
  givenFile: string | undefined,
): Setting | undefined {
  const plain = givenFile !== undefined && given === undefined ? undefined : settingOf(option, given);
  const file = given !== undefined && givenFile === undefined ? undefined : settingOf(`${option}-file`, givenFile);
  if (file === undefined) return plain;
  if (plain !== undefined) throw new UsageError(`${plain.name} and ${file.name} are both set: set only one of them`);
  const text = cleanSetting(contentOf(file));
  if (text === '')
    throw new UsageError(`${file.name} is ${showText(file.text)}, which is empty: write the secret into it`);
  return { name: file.name, text };
}

/** Returns the text of the file that a setting names. */
export function contentOf({ name, text }: Setting): string {
  try {
    const bytes = readFileSync(text);
    // Windows PowerShell and Notepad write UTF-16, with a byte order mark.
    if (bytes[0] === 0xfe && bytes[1] === 0xff && bytes.length % 2 === 0) bytes.swap16();
    return bytes.toString(bytes[0] === 0xff && bytes[1] === 0xfe ? 'utf16le' : 'utf8');
  } catch (cause) {
    throw new UsageError(
      `${name} cannot be read (${(cause as NodeJS.ErrnoException).code} for ${showPath(text)}): name a readable file`,
      { cause },
    );
  }
}

/** Returns a setting as a whole number from `min` to `max`. */
export function integerOf({ name, text }: Setting, min: number, max: number = Number.MAX_SAFE_INTEGER): number {
  const value = /^\d+$/.test(text) ? Number(text) : Number.NaN;
  if (value >= min && value <= max) return value;
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  throw new UsageError(`${name} is ${showText(text)}: use a whole number ${range}`);
}

/** Returns a duration such as `500ms`, `30s`, `10m` or `2h` in milliseconds. By default, it may be up to a day. */
export function millisecondsOf(
  name: string,
  text: string | undefined,
  min = 1,
  max: number = dayMs,
): number | undefined {
  if (text === undefined) return undefined;
  const ms = Math.round(durationMsOf(text));
  if (ms >= min && ms <= max) return ms;
  const range =
    max === Number.MAX_SAFE_INTEGER
      ? ''
      : `, from ${min}ms to ${max > dayMs ? `${Math.floor(max / dayMs)}d` : `${max / 1_000}s`}`;
  throw new UsageError(`${name} is ${showText(text)}: use a time with its unit, such as 30s or 10m${range}`);
}

/** Reads a list such as `a=tcp://10.0.0.1:7000,b=tcp://10.0.0.2:7000`, or `a,b,c` for a bus that needs no addresses. */
export function membersOf({ name, text }: Setting): Member[] {
  return text.split(',').map((item) => {
    const [, id, address] = /^([^=@:\s]+)(?:\s*=\s*(\S+))?$/.exec(cleanSetting(item)) ?? [];
    if (id !== undefined) return { id, ...(address !== undefined && { address }) };
    throw new UsageError(`${name} contains ${showText(item)}: write a=tcp://host:7000,b=tcp://host:7000, or a,b,c`);
  });
}
