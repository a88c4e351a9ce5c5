// Pages grow and shrink all the time. If each change left an array behind, V8 would answer with full collections, whose cost grows with the
// number of pages. So the array that one page has outgrown serves the next.

/** The memory of a page grows and shrinks in steps of this many bytes. */
export const stepBytes = 256;
/** The spare arrays have up to this many steps, and this many bytes for each size. */
const stepsMax = 40;
const spareBytesMax = 65_536;

/** By the number of steps. */
const spares = Array.from({ length: stepsMax + 1 }, (): Uint8Array[] => []);

/** Returns an array with room for `length` bytes. It may have any content. */
export function allocate(length: number): Uint8Array {
  const steps = Math.ceil(length / stepBytes);
  return spares[steps]?.pop() ?? new Uint8Array(steps * stepBytes);
}

/** Takes back a result of `allocate`, of which no view may remain. */
export function recycle(bytes: Uint8Array): void {
  const ofSize = spares[bytes.length / stepBytes];
  if (ofSize !== undefined && bytes.length > 0 && ofSize.length * bytes.length < spareBytesMax) ofSize.push(bytes);
}
