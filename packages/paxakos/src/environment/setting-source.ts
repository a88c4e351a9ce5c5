import { readFileSync } from 'node:fs';
import { InvalidError } from '@paxakos/core/contracts';
import { refuseHiddenVariable } from '@paxakos/core/internal';
import { cleanSetting, showText } from '@paxakos/settings';
import { showPath } from '@paxakos/settings/internal';

/** Variables by name, such as `process.env`. */
export type Environment = Readonly<Record<string, string | undefined>>;

/** A value, and the flag or variable from which it came. */
export interface Setting {
  readonly name: string;
  readonly text: string;
}

/** Turns the bytes of a file into text, and throws if they are not valid. */
type Decode = (bytes: Uint8Array) => string;

const strictUtf8: Decode = (bytes) => new TextDecoder('utf-8', { fatal: true }).decode(bytes);

/** Returns the name of the environment variable for a flag, such as `PAXAKOS_ADMIN_PORT` for `--admin-port`. */
const variableOf = (flag: string): string => `PAXAKOS_${flag.slice(2).replaceAll('-', '_').toUpperCase()}`;

/** A token or a key may contain any character. The storage judges a directory itself, because only it knows whether data lies under that name. */
const takesAnyText = ['--token', '--bus-key', '--data'];

/** Docker's `--env-file` and systemd keep a comment at the end of a line in the value. The error does not show the value, which may be a secret. */
function refuseComment(name: string, typed: string): void {
  const isQuoted = cleanSetting(typed) !== typed.trim();
  if (isQuoted || !/(^|\s)#(?!\d)/.test(typed)) return;
  const quoting = `put quotes around it: two pairs, as in '"a # b"', if Node.js, systemd or a shell removes one`;
  const remedy = `move it to a line of its own. If the cluster already uses this whole value, ${quoting}`;
  throw new InvalidError(name, undefined, remedy, 'contains a comment, which begins with #');
}

/**
 * Reads each setting from its command-line flag, or else from its environment variable. If the constructor gets no `flags`,
 * error messages name only the variables.
 */
export class SettingSource {
  readonly #environment: Environment;
  readonly #flags: Environment | undefined;
  readonly #decode: Decode;

  constructor(environment: Environment, flags?: Environment, decode: Decode = strictUtf8) {
    this.#environment = environment;
    this.#flags = flags;
    this.#decode = decode;
  }

  /** Returns the value of a flag, or else that of its environment variable. An empty variable counts as absent. */
  get(flag: string): Setting | undefined {
    const given = this.#flags?.[flag];
    if (given !== undefined) return { name: flag, text: given };
    refuseHiddenVariable(this.#environment);
    const name = variableOf(flag);
    // Convert the value to a string, because a library that validates the environment may have turned it into a number or an array.
    const typed = String(this.#environment[name] ?? '');
    if (!takesAnyText.includes(flag)) refuseComment(name, typed);
    const text = cleanSetting(typed);
    return text === '' ? undefined : { name, text };
  }

  /** Returns a setting that may also come from a file, as with `--token` and `--token-file`. Either flag overrides both variables. */
  secret(flag: string): Setting | undefined {
    const both = [flag, `${flag}-file`];
    const given = both.filter((each) => this.#flags?.[each] !== undefined);
    const [plain, file] = both.map((each) => (given.length === 0 || given.includes(each) ? this.get(each) : undefined));
    if (file === undefined) return plain;
    if (plain !== undefined) throw bothSet(plain, file);
    const text = cleanSetting(contentOf(file, this.#decode));
    if (text !== '') return { name: file.name, text };
    throw new InvalidError(
      file.name,
      undefined,
      'write the secret into it',
      `is ${showText(file.text)}, which is empty`,
    );
  }

  /** Returns the name of a setting for a message: the flag on the command line, and otherwise the environment variable. */
  nameOf(flag: string): string {
    return this.#flags === undefined ? variableOf(flag) : flag;
  }

  /** Returns the error for an absent setting. `what` describes its value. */
  missing(flag: string, what: string): InvalidError {
    const other = this.#flags === undefined ? '' : `, or ${variableOf(flag)},`;
    return new InvalidError(this.nameOf(flag), undefined, `set it${other} to ${what}`, 'is missing');
  }
}

export function bothSet(one: Setting, other: Setting): InvalidError {
  return new InvalidError(one.name, undefined, 'set only one of them', `and ${other.name} are both set`);
}

/** Returns the error for an invalid value. Any login is masked, because the value may be a broker URL in the wrong setting. */
export function wrongSetting({ name, text }: Setting, remedy: string, verb = 'is'): InvalidError {
  return new InvalidError(name, undefined, remedy, `${verb} ${showText(withoutLogin(text))}`);
}

export const withoutLogin = (text: string): string => text.replace(/:(\/\/)?.*@/s, ':$1…@');

/** Returns the text of the file that a setting names. */
export function contentOf(setting: Setting, decode: Decode): string {
  const bytes = bytesOf(setting);
  try {
    return decode(bytes);
  } catch {
    const problem = `is ${showText(setting.text)}, which is not UTF-8 (Windows PowerShell writes UTF-16)`;
    throw new InvalidError(setting.name, undefined, 'save it as UTF-8', problem);
  }
}

function bytesOf({ name, text }: Setting): Uint8Array {
  try {
    return readFileSync(text);
  } catch (error) {
    // Do not attach the system error as `cause`. It contains the file name, and the user may have passed the secret itself as that name.
    const problem = `cannot be read (${(error as NodeJS.ErrnoException).code} for ${showPath(text)})`;
    throw new InvalidError(name, undefined, 'name a readable file', problem);
  }
}

/** Returns a setting as a whole number from `min` to `max`. */
export function integerOf(setting: Setting, min: number, max: number = Number.MAX_SAFE_INTEGER): number {
  const value = /^\d+$/.test(setting.text) ? Number(setting.text) : Number.NaN;
  if (value >= min && value <= max) return value;
  const range = max === Number.MAX_SAFE_INTEGER ? `of at least ${min}` : `from ${min} to ${max}`;
  throw wrongSetting(setting, `use a whole number ${range}`);
}
