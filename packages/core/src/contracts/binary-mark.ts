const known = new WeakSet<object>();

/**
 * Lets the default codec store a long list of byte arrays in a snapshot as bytes, and not as base64. The list must be
 * within the result of `markImmutable`. Releases up to 0.5 cannot read the result, and all members must mark the same lists. So a state
 * may call this only in a format that those releases do not have. Not for plugins.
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
