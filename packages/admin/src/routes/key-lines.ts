// The format of an export: one JSON object for each key. Values are written as the default codec writes them, whatever the member's codec is.

import type { StoredKey } from '@paxakos/coordination';
import { jsonCodec } from '@paxakos/core';
import { InvalidError, showText } from '@paxakos/core/contracts';
import { longMsMax } from '@paxakos/core/plugin-kit';
import { inexactNumberIn } from '../http/fields.ts';
import { Refusal } from '../http/refusal.ts';

/** A line that is not empty. */
export interface KeyLine {
  readonly line: number;
  readonly key: string;
  readonly value: unknown;
  readonly ttlMs: number | undefined;
}

const example = 'write one object in each line, such as {"key":"a","value":1}';
/** The JSON of `map get` and `map list` has `version` and `isConverted`, which an import ignores. `ttlMs` is the name in programs. */
const fieldNames: readonly string[] = ['key', 'value', 'expiresInMs', 'ttlMs', 'version', 'isConverted'];

const reasonOf = (error: unknown): string => String(Object(error).message ?? error);

/** Throws a refusal for a value that would come back as another one. */
export function lineOf({ key, value, expiresInMs }: StoredKey): string {
  try {
    const text = Buffer.from(jsonCodec.encode(value())).toString();
    return `{"key":${JSON.stringify(key)},"value":${text}${expiresInMs === undefined ? '' : `,"expiresInMs":${expiresInMs}`}}`;
  } catch (error) {
    const problem = `the value of the key ${showText(key)} cannot be written as JSON (${reasonOf(error)})`;
    throw new Refusal('PAXAKOS_ADMIN_INTERNAL', problem, 'change or delete that key, or make a backup instead', 'none');
  }
}

export function mistakeIn(line: number, problem: string, remedy: string): Refusal {
  return new Refusal('PAXAKOS_INVALID', `line ${line} ${problem}`, remedy, 'none');
}

/** Returns `undefined` for an empty line. Throws a refusal that names the line. */
export function keyLineOf(given: string, line: number): KeyLine | undefined {
  // This also removes a byte order mark, which joined files have in later lines too.
  const text = given.trim();
  if (text === '') return undefined;
  const fields = fieldsOf(text, line);
  const unknown = Object.keys(fields).find((name) => !fieldNames.includes(name));
  if (unknown !== undefined)
    throw mistakeIn(line, `has the unknown field ${showText(unknown)}`, 'use only "key", "value" and "expiresInMs"');
  const { key, value } = fields;
  if (key === undefined || value === undefined)
    throw mistakeIn(line, `lacks the field "${key === undefined ? 'key' : 'value'}"`, example);
  if (typeof key !== 'string') throw mistakeIn(line, `has the key ${shown(key)}`, 'write the key as a JSON string');
  return { line, key, value, ttlMs: ttlMsOf(fields, line) };
}

const shown = (value: unknown): string => JSON.stringify(value).slice(0, 80);

function fieldsOf(text: string, line: number): Readonly<Record<string, unknown>> {
  if (!text.startsWith('{') || !text.endsWith('}')) {
    const remedy = /^[[{]/.test(text) ? `${example}; jq -c converts indented JSON, and jq -c '.[]' an array` : example;
    throw mistakeIn(line, `is ${showText(text, 60)}, which is no complete JSON object`, remedy);
  }
  const fields = decoded(text, line);
  const inexact = inexactNumberIn(text);
  if (inexact !== undefined)
    throw mistakeIn(line, `has the number ${inexact.slice(0, 60)}, which would lose digits`, 'write it as a string');
  return fields;
}

function decoded(text: string, line: number): Readonly<Record<string, unknown>> {
  try {
    // The codec would drop this field in silence.
    if (text.includes('__proto__') || text.includes('\\u00')) JSON.parse(text, refuseProto);
    return jsonCodec.decode(Buffer.from(text)) as Record<string, unknown>;
  } catch (error) {
    const advice = text.includes('\r') ? 'end each line with LF or CRLF, and not with CR alone' : example;
    if (error instanceof SyntaxError) throw mistakeIn(line, `is not valid JSON (${error.message})`, advice);
    const isMarker = error instanceof InvalidError && error.option.startsWith('$');
    const remedy = isMarker ? `if this is a field of your own, write "$${error.option}"` : 'correct the line';
    throw mistakeIn(line, `has an invalid value (${reasonOf(error)})`, remedy);
  }
}

function refuseProto(name: string, value: unknown): unknown {
  if (name === '__proto__') throw new InvalidError('the field __proto__', undefined, 'rename it', 'cannot be stored');
  return value;
}

function ttlMsOf(fields: Readonly<Record<string, unknown>>, line: number): number | undefined {
  const [name, other] = ['expiresInMs', 'ttlMs'].filter((each) => (fields[each] ?? null) !== null);
  if (name === undefined) return undefined;
  if (other !== undefined) throw mistakeIn(line, `has both "${name}" and "${other}"`, 'keep one of them');
  const ms = fields[name];
  if (typeof ms === 'number' && ms >= 1 && ms <= longMsMax) return ms;
  const remedy =
    'write the remaining milliseconds as a number, from 1 up to 100 years, or leave the field out for a permanent key';
  throw mistakeIn(line, `has the "${name}" ${shown(ms)}`, remedy);
}
