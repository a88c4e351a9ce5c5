// This package cannot import core, so it has its own test and its own copy of plain data.
import { isUint8Array } from 'node:util/types';

/** Returns true for an object without a class, from any realm. */
export function isPlain(value: unknown): value is object {
  if (typeof value !== 'object' || value === null || JSON.isRawJSON(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** Copies bytes, arrays and plain objects. It keeps all else, and each circular reference, so that the map's codec decides about them. */
export function copyOf(value: unknown, enclosing: readonly unknown[] = []): unknown {
  if (isUint8Array(value)) return Uint8Array.prototype.slice.call(value);
  if (!(Array.isArray(value) || isPlain(value)) || enclosing.includes(value)) return value;
  const copy = (Array.isArray(value) ? Object.assign([], value) : { ...value }) as Record<string, unknown>;
  const path = [...enclosing, value];
  for (const key of Object.keys(copy)) copy[key] = copyOf(copy[key], path);
  return copy;
}
