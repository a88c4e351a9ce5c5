// V8 keeps a copy of up to 64 bytes on its heap. A built-in encoder or decoder instead gives each array that it returns or reads memory of its own,
// which takes several times as long. So short arrays pass through one reused buffer.

export const shortLengthMax = 64;

/** Has space for a short string in UTF-8. Its content is valid only until the next use, so copy it at once. */
export const scratch: Uint8Array = new Uint8Array(3 * shortLengthMax);

const views = Array.from({ length: shortLengthMax + 1 }, (_, length) => scratch.subarray(0, length));

/** Returns the bytes in a form that a built-in decoder reads quickly. The result may be a view of `scratch`. */
export function offHeap(bytes: Uint8Array): Uint8Array {
  const view = views[bytes.length];
  view?.set(bytes);
  return view ?? bytes;
}
