const known = new WeakSet<object>();

/**
 * Lets the default codec store a long list of byte arrays in a snapshot as bytes, and not as base64. The list must be inside an object that was
 * passed to `markImmutable`. Releases up to 0.5 cannot read such a snapshot, and all members must mark the same lists. So a state may call this
 * function only if it already uses a format that those releases cannot read.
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
