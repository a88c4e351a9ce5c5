import { escapeText, showText } from '@paxakos/settings';
import { type CalculatorOperation, operationTypes } from './calculator-operation.ts';

/** The maximum length of an id, in characters. */
const idLengthMax = 200;

/** An operation, or the reason why the text is not an operation. */
export type ParsedOperation =
  | { readonly operation: CalculatorOperation; readonly reason?: undefined }
  | { readonly operation?: undefined; readonly reason: string };

const kinds = operationTypes.join(', ');
const useUtf8 = 'encode the text as UTF-8';

type Field = 'type' | 'value' | 'id';

const fieldsByName: ReadonlyMap<string, Field> = new Map([
  ['type', 'type'],
  ['op', 'type'],
  ['value', 'value'],
  ['id', 'id'],
]);

/**
 * Parses an operation in the form `{"type":"add","value":3,"id":"a1"}`, or `add 3` for short. `op` is another name for
 * `type`. If there is no id, `makeId` creates one. The names of fields and types may have any letter case. Other fields are
 * ignored.
 */
export function parseOperation(text: string, makeId: () => string): ParsedOperation {
  const trimmed = text.trim();
  if (trimmed === '') return { reason: 'it is empty' };
  if (trimmed.includes('\0')) return { reason: `it contains zero bytes, as UTF-16 does: ${useUtf8}` };
  if (trimmed.startsWith('{')) return parseJson(trimmed, makeId);
  const [type = '', number, ...rest] = trimmed.split(/\s+/);
  if (number === undefined || rest.length > 0 || !/^[a-z]+$/i.test(type)) {
    return {
      reason: 'it is neither a JSON object, such as {"type":"add","value":3}, nor in the short form, such as: add 3',
    };
  }
  return checked(type, numberOf(number), undefined, makeId);
}

function parseJson(text: string, makeId: () => string): ParsedOperation {
  let object: object;
  try {
    object = JSON.parse(text) as object;
  } catch (error) {
    return { reason: `it is not JSON: ${escapeText((error as Error).message)}` };
  }
  const found: Partial<Record<Field, { readonly name: string; readonly value: unknown }>> = {};
  for (const [key, value] of Object.entries(object)) {
    const name = key.trim();
    const field = fieldsByName.get(name.toLowerCase());
    if (field === undefined) continue;
    const other = found[field];
    if (other !== undefined && other.value !== value)
      return { reason: `${other.name} is ${shown(other.value)}, but ${name} is ${shown(value)}: set only one of them` };
    found[field] = { name, value };
  }
  return checked(found.type?.value, found.value?.value, found.id?.value, makeId);
}

function checked(type: unknown, value: unknown, id: unknown, makeId: () => string): ParsedOperation {
  const known = operationTypes.find((name) => typeof type === 'string' && name === type.trim().toLowerCase());
  if (known === undefined) return { reason: `type is ${shown(type)}: use one of ${kinds}` };
  if (typeof value !== 'number' || !Number.isFinite(value)) {
    return { reason: `value is ${shown(value)}: use a finite number` };
  }
  if (id !== undefined && (typeof id !== 'string' || id.length === 0 || id.length > idLengthMax)) {
    return { reason: `id is ${shown(id)}: use a string of 1 to ${idLengthMax} characters, or omit it` };
  }
  // Refuse an id with bytes that are not UTF-8. Decoding turns all such bytes into U+FFFD, so two different ids could become equal.
  if (id?.includes('\ufffd')) return { reason: `id is ${shown(id)}, with bytes that are not UTF-8: ${useUtf8}` };
  // Adding 0 removes negative zero, which JSON does not preserve.
  return { operation: { id: id ?? makeId(), type: known, value: value + 0 } };
}

function numberOf(text: string): unknown {
  return /^[+-]?(\d+\.?\d*|\.\d+)(e[+-]?\d+)?$/i.test(text) ? Number(text) : text;
}

/** Formats a value for an error message. It does not show the content of an array or object, whose nesting may be too deep for the stack. */
function shown(value: unknown): string {
  if (value === undefined) return 'missing';
  if (typeof value === 'string') return showText(value, 60);
  if (typeof value === 'object' && value !== null) return Array.isArray(value) ? 'an array' : 'an object';
  return `${value as number | boolean | null}`;
}
