// A pool of byte arrays for pages, which grow and shrink all the time. If each change left an array as garbage, V8 would run full collections,
// whose cost grows with the number of pages.

/** The memory of a page grows and shrinks in steps of this many bytes. */
export const stepBytes = 256;
/** The pool keeps arrays of up to this many steps, and up to this many bytes for each size. */
const stepsMax = 40;
const spareBytesMax = 65_536;

/** The free arrays, indexed by their size in steps. */
const spares = Array.from({ length: stepsMax + 1 }, (): Uint8Array[] => []);

/** Returns an array of at least `length` bytes. It is not zeroed. */
export function allocate(length: number): Uint8Array {
  const steps = Math.ceil(length / stepBytes);
  return spares[steps]?.pop() ?? new Uint8Array(steps * stepBytes);
}

/** Returns an array from `allocate` to the pool. The caller must keep no view of it, because the array will be reused. */
export function recycle(bytes: Uint8Array): void {
  const ofSize = spares[bytes.length / stepBytes];
  if (ofSize !== undefined && bytes.length > 0 && ofSize.length * bytes.length < spareBytesMax) ofSize.push(bytes);
}
