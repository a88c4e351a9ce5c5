/**
 * Returns true for bytes from any realm, for which `instanceof` may fail. A Node.js `Buffer` is also accepted, and decodes to a
 * plain `Uint8Array`.
 */
export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || Object.prototype.toString.call(value) === '[object Uint8Array]';
}

/** Returns a copy of the same class. The `slice` method of a Node.js `Buffer` would return a view. */
export function copyOfBytes(bytes: Uint8Array): Uint8Array {
  return Uint8Array.prototype.slice.call(bytes);
}
