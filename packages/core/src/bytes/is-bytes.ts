/**
 * Returns true for a `Uint8Array`, even one from another realm (such as a `vm` context), for which `instanceof` fails. A Node.js `Buffer` is also
 * accepted, although it becomes a plain `Uint8Array` when it is encoded and decoded.
 */
export function isBytes(value: unknown): value is Uint8Array {
  return value instanceof Uint8Array || Object.prototype.toString.call(value) === '[object Uint8Array]';
}

/** Returns a copy of the bytes, with the same class. It avoids `bytes.slice()`, which returns a view for a Node.js `Buffer`. */
export function copyOfBytes(bytes: Uint8Array): Uint8Array {
  return Uint8Array.prototype.slice.call(bytes);
}

/**
 * Copies bytes that are a small part of their buffer, such as a frame or a log entry. Otherwise, keeping them would keep the whole buffer in memory.
 * The result is never a `Buffer`, because a custom codec may encode that class differently.
 */
export function detached(bytes: Uint8Array): Uint8Array {
  const { buffer, byteOffset, length } = bytes;
  return buffer.byteLength <= 2 * length ? new Uint8Array(buffer, byteOffset, length) : new Uint8Array(bytes);
}
