/** The objects that are known never to change, with everything that they contain. */
const known = new WeakSet<object>();

/**
 * Declares that an object, and everything in it, never changes. A node then neither copies it for a snapshot, nor makes entries wait.
 * Takes the same time at any size. Nothing checks the claim: if the object does change, snapshots are wrong.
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
