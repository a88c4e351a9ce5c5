// Prints the output of the cluster commands. Names and values come from users, so their control characters are escaped.
import { escapeText } from '@paxakos/settings';

/** The characters that JSON allows unescaped in a string, but that a terminal may interpret as control codes. */
const unsafeInJson = /[\u007f-\u009f\p{Cf}\p{Zl}\p{Zp}]/gu;
/** A cell of more characters than this does not widen its column, so that one long name cannot multiply the size of a table. */
const columnWidthMax = 48;

/** The value of the option `--json`. */
export interface OutputArguments {
  readonly json?: boolean;
}

/** Returns a text with escapes in place of its control characters and invisible characters. */
export const visible = (text: string): string => escapeText(text, Number.POSITIVE_INFINITY);

/** Returns a value as one line of JSON. */
export const jsonOf = (value: unknown): string => visibleJson(JSON.stringify(value) ?? 'null');

/** Returns equivalent JSON that cannot control a terminal. */
export function visibleJson(json: string): string {
  const unit = (each: string): string => `\\u${each.charCodeAt(0).toString(16).padStart(4, '0')}`;
  return json.replace(unsafeInJson, (character) => character.split('').map(unit).join(''));
}

/** Prints a result on standard output: `value` with `--json`, and otherwise `lines`. */
export function print({ json }: OutputArguments, value: unknown, lines: readonly string[]): void {
  process.stdout.write((json === true ? [jsonOf(value)] : lines.map(visible)).map((line) => `${line}\n`).join(''));
}

/** Prints a line for people on standard error. */
export function say(line: string): void {
  process.stderr.write(`${visible(line)}\n`);
}

/** Returns the lines of a table with aligned columns. */
export function tableOf(rows: readonly (readonly string[])[]): string[] {
  const cells = rows.map((row) => row.map(visible));
  const widths: number[] = [];
  for (const row of cells)
    for (const [at, { length }] of row.entries())
      widths[at] = Math.max(widths[at] ?? 0, length > columnWidthMax ? 0 : length);
  const lineOf = (row: readonly string[]): string => row.map((cell, at) => cell.padEnd(widths[at] ?? 0)).join('  ');
  return cells.map((row) => lineOf(row).trimEnd());
}

/** Returns a number of things for people, such as `1,000 keys`. */
export const countOf = (count: number, thing: string): string =>
  `${count.toLocaleString('en')} ${thing}${count === 1 ? '' : 's'}`;

/** Returns a size for people, such as `1.5 MiB`. */
export function sizeOf(bytes: number): string {
  const power = Math.min(3, Math.floor(Math.log2(Math.max(bytes, 1)) / 10));
  return power === 0 ? `${bytes} bytes` : `${(bytes / 1_024 ** power).toFixed(1)} ${'KMG'[power - 1]}iB`;
}
