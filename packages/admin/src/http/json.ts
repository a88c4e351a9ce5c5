import { isDeepStrictEqual } from 'node:util';

/** Returns true for a collection such as a `Set` or a `StateMap`, which JSON would show as `{}`. */
const isCollection = (value: unknown): value is Iterable<unknown> =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !ArrayBuffer.isView(value) &&
  Symbol.iterator in value;

/** A replacer for bytes, collections and big integers, which a codec may support but JSON does not. */
function plain(this: Readonly<Record<string, unknown>>, key: string, value: unknown): unknown {
  const original = this[key];
  if (original instanceof Uint8Array) return { $bytes: Buffer.from(original).toString('base64') };
  if (isCollection(value)) return [...value];
  return typeof value === 'bigint' ? String(value) : value;
}

function isPlain(value: unknown): boolean {
  if (typeof value !== 'object' || value === null) return typeof value !== 'bigint';
  if (value instanceof Uint8Array || 'toJSON' in value || isCollection(value)) return false;
  return (Array.isArray(value) ? value : Object.values(value)).every(isPlain);
}

/** Returns true if a round trip through JSON leaves the value unchanged. */
export const survivesJson = (value: unknown): boolean =>
  typeof value === 'string' || isDeepStrictEqual(JSON.parse(jsonOf([value])), [value]);

/**
 * Returns a value as JSON, also if it contains bytes, collections or big integers. The replacer for those types makes `JSON.stringify` several times
 * slower, so it is used only if the value needs it.
 */
export const jsonOf = (value: object): string => JSON.stringify(value, isPlain(value) ? undefined : plain);
