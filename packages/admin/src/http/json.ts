import { isDeepStrictEqual } from 'node:util';

/** Such as a `Set` or a `StateMap`, which JSON would show as `{}`. */
const isCollection = (value: unknown): value is Iterable<unknown> =>
  typeof value === 'object' &&
  value !== null &&
  !Array.isArray(value) &&
  !ArrayBuffer.isView(value) &&
  Symbol.iterator in value;

/** JSON has no bytes, collections or big integers, but a codec may. */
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

/** Returns true if a caller that reads this value, and writes it back, stores the same. */
export const survivesJson = (value: unknown): boolean =>
  typeof value === 'string' || isDeepStrictEqual(JSON.parse(jsonOf([value])), [value]);

/** A replacer makes `JSON.stringify` several times slower, so only a value that needs one gets it. */
export const jsonOf = (value: object): string => JSON.stringify(value, isPlain(value) ? undefined : plain);
