/** The objects that are known never to change, with everything that they contain. */
const known = new WeakSet<object>();

/**
 * Declares that an object, and everything in it, never changes. A node then does not copy it for a snapshot, so no entry waits for a copy. The
 * call takes constant time. Nothing checks the declaration: if the object does change, snapshots are wrong.
 *
 * @returns The object itself.
 */
export function markImmutable<Value extends object>(value: Value): Value {
  known.add(value);
  return value;
}

export function isMarkedImmutable(value: object): boolean {
  return known.has(value);
}
