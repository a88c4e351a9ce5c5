// The kinds of options. Each reads its value as people type it, and throws a `UsageError` instead of guessing.
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { cleanSetting, showText } from '@paxakos/settings';
import { type Command, Option } from 'commander';
import { UsageError } from '../command-error.ts';

/** Matches a value that looks like an option. If a user forgets a value, Commander takes the next argument for it, even if that is an option. */
const optionLike = /^-\D/;
const on = /^(true|yes|y|on|1)$/i;
const off = /^(false|no|n|off|0)$/i;

/** Adds an option with a value, such as `--seeds <N>`. */
export function addText(command: Command, flags: string, description: string): void {
  add(command, new Option(flags, description), textOf);
}

/** Adds an option whose value is a path. */
export function addPath(command: Command, flags: string, description: string): void {
  add(command, new Option(flags, description), pathOf);
}

/** Adds an option whose value is a name, a key or a prefix from the user's data. The value is taken exactly as typed, without trimming. */
export function addName(command: Command, flags: string, description: string): void {
  add(command, new Option(flags, description), (_name, typed) => typed);
}

/** Adds a switch. `--fresh` and `--fresh=yes` turn it on; `--no-fresh` and `--fresh=no` turn it off. */
export function addSwitch(command: Command, name: string, description: string): void {
  add(command, new Option(`${name} [yes|no]`, description).preset('yes'), isOn);
  add(command, new Option(name.replace('--', '--no-')).hideHelp(), () => false);
}

/** Returns true if the raw arguments turn on the switch `name`. This is for a command line that Commander has failed to parse. */
export function hasSwitch(args: readonly string[], name: string): boolean {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args;
  return own.some(
    (arg) => arg === name || (arg.startsWith(`${name}=`) && on.test(cleanSetting(arg.slice(name.length + 1)))),
  );
}

function add(command: Command, option: Option, read: (name: string, typed: string) => string | boolean): void {
  const name = `--${option.name().replace(/^no-/, '')}`;
  const parse = (typed: string, earlier: unknown): string | boolean => {
    if (earlier !== undefined) throw new UsageError(`${name} is given more than once: use it once`);
    return read(name, typed);
  };
  command.addOption(option.argParser(parse));
}

function isOn(name: string, typed: string): boolean {
  const word = cleanSetting(typed);
  if (on.test(word)) return true;
  if (off.test(word)) return false;
  throw new UsageError(`${name} is ${showText(typed)}: use yes or no, or give no value`);
}

function textOf(name: string, typed: string): string {
  const text = cleanSetting(typed);
  if (text === '') throw new UsageError(`${name} is empty: set a value`);
  if (optionLike.test(text)) throw new UsageError(`${name} has no value, because ${text} follows it: set a value`);
  return text;
}

/** Reads a path. `name` is its option, variable or argument. */
export function pathOf(name: string, typed: string): string {
  // Data may exist under a literal name such as `~/x`, so an existing path is used as typed.
  if (!existsSync(typed)) return expanded(name, textOf(name, typed));
  if (optionLike.test(typed) || /^(~\/|file:)/i.test(typed) || cleanSetting(typed) !== typed)
    console.error(`paxakos: ${name} is ${showText(typed)}, which exists and is used: rename it if it is a mistake`);
  return typed;
}

/** Expands `~` and `file:` URLs. A shell does not expand the `~` in `--data=~/demo`. */
function expanded(name: string, path: string): string {
  if (/^["'`]|["'`]$/.test(path) && path.match(/["'`]/g)?.length === 1)
    throw new UsageError(`${name} is ${showText(path)}: remove the single quotation mark, or use a file: URL`);
  if (!/^file:\//i.test(path)) return path.replace(/^~(?=\/|$)/, () => homedir());
  try {
    return fileURLToPath(path);
  } catch (cause) {
    throw new UsageError(`${name} is ${showText(path)}: use a path, or a URL that begins with file:///`, { cause });
  }
}
