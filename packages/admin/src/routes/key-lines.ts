// The format of an export: one JSON object for each key. Values are written as the default codec writes them, whatever the member's codec is.

import type { StoredKey } from '@paxakos/coordination';
import { jsonCodec } from '@paxakos/core';
import { InvalidError, showText } from '@paxakos/core/contracts';
import { reasonOf } from '@paxakos/core/internal';
import { jsonLossIn } from '@paxakos/settings/internal';
import { Refusal } from '../http/refusal.ts';
import { lineError, shown } from './line-errors.ts';
import { expiryOf, type LineExpiry } from './line-expiry.ts';

/** A parsed line of an import. */
export interface KeyLine extends LineExpiry {
  readonly line: number;
  readonly key: string;
  readonly value: unknown;
}

const example = 'write one object in each line, such as {"key":"a","value":1}';
/** The allowed fields. An import ignores `version` and `isConverted`, which `map get` and `map list` print. `ttlMs` is an alias of `expiresInMs`. */
const fieldNames: readonly string[] = ['key', 'value', 'expiresInMs', 'expiresAt', 'ttlMs', 'version', 'isConverted'];

/**
 * Returns the line of an export for one key. `readAt` is the time at which the key was read, from which its `expiresInMs` counts. Throws a `Refusal`
 * if the value cannot be written as JSON without a loss.
 */
export function lineOf({ key, value, expiresInMs }: StoredKey, readAt: number): string {
  const expiry =
    expiresInMs === undefined
      ? ''
      : `,"expiresInMs":${expiresInMs},"expiresAt":"${new Date(readAt + expiresInMs).toISOString()}"`;
  try {
    const text = Buffer.from(jsonCodec.encode(value())).toString();
    return `{"key":${JSON.stringify(key)},"value":${text}${expiry}}`;
  } catch (error) {
    const problem = `the value of the key ${showText(key)} cannot be written as JSON (${reasonOf(error)})`;
    throw new Refusal('PAXAKOS_ADMIN_INTERNAL', problem, 'change or delete that key, or make a backup instead', 'none');
  }
}

/** Parses one line of an import. Returns `undefined` for an empty line. Throws a `Refusal` with the line number if the line is invalid. */
export function keyLineOf(given: string, line: number): KeyLine | undefined {
  // `trim` also removes a byte order mark. Concatenated files can have one in any line.
  const text = given.trim();
  if (text === '') return undefined;
  const fields = fieldsOf(text, line);
  const unknown = Object.keys(fields).find((name) => !fieldNames.includes(name));
  if (unknown !== undefined)
    throw lineError(
      line,
      `has the unknown field ${showText(unknown)}`,
      'use only "key", "value", "expiresInMs" and "expiresAt"',
    );
  const { key, value } = fields;
  if (key === undefined || value === undefined)
    throw lineError(line, `lacks the field "${key === undefined ? 'key' : 'value'}"`, example);
  if (typeof key !== 'string') throw lineError(line, `has the key ${shown(key)}`, 'write the key as a JSON string');
  return { line, key, value, ...expiryOf(fields, line) };
}

function fieldsOf(text: string, line: number): Readonly<Record<string, unknown>> {
  if (!text.startsWith('{') || !text.endsWith('}')) {
    const remedy = /^[[{]/.test(text) ? `${example}; jq -c converts indented JSON, and jq -c '.[]' an array` : example;
    throw lineError(line, `is ${showText(text, 60)}, which is no complete JSON object`, remedy);
  }
  // Each marker of the codec begins with `$`. An escape may hide that character, or a field `__proto__`.
  const isPlain = !/\$|__proto__|\\u00/.test(text);
  const fields = decoded(text, line, isPlain);
  const loss = jsonLossIn(text, isPlain ? fields : undefined);
  if (loss !== undefined) throw lineError(line, loss.problem, loss.remedy);
  return fields;
}

function decoded(text: string, line: number, isPlain: boolean): Readonly<Record<string, unknown>> {
  try {
    if (isPlain) return JSON.parse(text);
    // The codec would silently drop a field `__proto__`, so refuse it first.
    if (text.includes('__proto__') || text.includes('\\u00')) JSON.parse(text, refuseProto);
    return jsonCodec.decode(Buffer.from(text)) as Record<string, unknown>;
  } catch (error) {
    const advice = text.includes('\r') ? 'end each line with LF or CRLF, and not with CR alone' : example;
    if (error instanceof SyntaxError) throw lineError(line, `is not valid JSON (${error.message})`, advice);
    const isMarker = error instanceof InvalidError && error.option.startsWith('$');
    const remedy = isMarker ? `if this is a field of your own, write "$${error.option}"` : 'correct the line';
    throw lineError(line, `has an invalid value (${reasonOf(error)})`, remedy);
  }
}

function refuseProto(name: string, value: unknown): unknown {
  if (name === '__proto__') throw new InvalidError('the field __proto__', undefined, 'rename it', 'cannot be stored');
  return value;
}
