const known = new WeakSet<object>();

/**
 * Lets the default codec store a long list of byte arrays in a snapshot as bytes, and not as base64. The list must be inside an object that was
 * passed to `markImmutable`. All members must mark the same lists.
 *
 * @returns The list itself.
 */
export function markBinary<List extends readonly Uint8Array[]>(list: List): List {
  known.add(list);
  return list;
}

export function isMarkedBinary(value: object): value is readonly Uint8Array[] {
  return known.has(value);
}
