/** A state above this size in bytes is never copied in one step, because that would block the event loop for too long. */
const bytesMax = 128 * 1024;

/** Returns true if a frozen state encodes to less than about 128 KiB. Gives up at that limit. */
export function isSmallValue(frozen: unknown): boolean {
  let left = bytesMax;
  const fits = (value: unknown): boolean => {
    left -= 4 + (typeof value === 'string' ? value.length : ArrayBuffer.isView(value) ? value.byteLength : 0);
    if (left < 0 || typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) return left >= 0;
    if (Symbol.iterator in value) {
      for (const item of value as Iterable<unknown>) if (!fits(item)) return false;
    } else for (const key in value) if (!fits(key) || !fits(Reflect.get(value, key))) return false;
    return true;
  };
  return fits(frozen);
}
