/**
 * The maximum nesting depth of a claim's `value`. The codec must accept the value in an entry, and also in a frozen state, where it is nested more
 * deeply.
 */
export const depthMax = 32;

/**
 * Returns a deep copy of plain data: null, booleans, finite numbers, strings, bytes, arrays and plain objects. Throws for any other
 * value. A `Buffer` becomes a `Uint8Array`, so that its length as JSON is the same before and after decoding.
 */
export function plainCopy(value: unknown, depth = 0): unknown {
  if (value === null || typeof value === 'string' || typeof value === 'boolean' || Number.isFinite(value)) return value;
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (typeof value === 'object' && depth < depthMax) {
    if (Array.isArray(value)) return Array.from(value, (item) => plainCopy(item, depth + 1));
    const prototype: unknown = Object.getPrototypeOf(value);
    if (prototype === null || Object.getPrototypeOf(prototype) === null)
      return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, plainCopy(item, depth + 1)]));
  }
  throw new TypeError('the value is not plain data');
}

/** Returns true if a copy of the object would lack a property: one with a symbol as its key, or an extra one of an array. */
export function hasLostProperty(value: object): boolean {
  if (Array.isArray(value) && Object.keys(value).length > value.length) return true;
  return Object.getOwnPropertySymbols(value).some((key) => Object.prototype.propertyIsEnumerable.call(value, key));
}

/**
 * Returns true if the lease table can store a value without losing any part of it. The value must be one that `plainCopy` accepts. The key
 * `__proto__` is not allowed: the default codec refuses it, so no snapshot could be stored while a claim has it. Only `takeLease` checks this, and
 * not the table, which must apply a stored entry as it always has.
 */
export function isKeptWhole(value: unknown): boolean {
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return true;
  if (JSON.isRawJSON(value)) return false;
  return !hasLostProperty(value) && !Object.hasOwn(value, '__proto__') && Object.values(value).every(isKeptWhole);
}
