import { isPlain } from '@paxakos/core/internal';

/** True for an object with fields, but not for an array, a date or bytes. */
export const isRecord = (value: unknown): value is Readonly<Record<string, unknown>> =>
  Object.prototype.toString.call(value) === '[object Object]';

/** `plainCopyOf` copies values down to this level of nesting. The default codec refuses a deeper value anyway. */
const depthMax = 500;

/** Copies arrays and plain objects, and leaves out each field that is `undefined`, as JSON does. Throws a `RangeError` for a circular value. */
export function plainCopyOf(value: unknown, depth = 0): unknown {
  if (typeof value !== 'object' || value === null) return value;
  if (depth > depthMax) throw new RangeError('the value is nested too deeply');
  const isArray = Array.isArray(value);
  if (!isArray && !isPlain(value)) return value;
  // These copies keep what a codec must refuse: symbol keys, holes, and the extra properties of an array.
  const copy = (isArray ? Object.assign(value.slice(), value) : { ...value }) as Record<string, unknown>;
  for (const key of Object.keys(copy))
    if (copy[key] === undefined && !isArray) delete copy[key];
    else copy[key] = plainCopyOf(copy[key], depth + 1);
  return copy;
}

/** Returns the same text for values with the same content, whatever the order of their fields; `undefined` for a circular value. */
export function contentOf(value: unknown): string | undefined {
  const ordered = (_key: string, part: unknown): unknown => {
    if (typeof part === 'bigint') return `${part}n`;
    if (typeof part !== 'object' || part === null || Array.isArray(part)) return part;
    if (Symbol.iterator in part) return [...(part as Iterable<unknown>)];
    return Object.fromEntries(Object.entries(part).sort(([one], [other]) => (one < other ? -1 : 1)));
  };
  try {
    return JSON.stringify(value, ordered);
  } catch {
    return undefined;
  }
}
