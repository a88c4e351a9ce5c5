/** Returns the length and a hash of 64 bits, so that two processes can compare a value without sending it. */
export function digestOf(value: Uint8Array | undefined): string {
  if (value === undefined) return '';
  let low = 0x243f6a88;
  let high = 0x13198a2e;
  // An indexed loop is several times faster than an iterator.
  for (let at = 0, end = value.length; at < end; at += 1) {
    const byte = value[at] as number;
    low = Math.imul(low ^ byte, 0x9e3779b1);
    low ^= low >>> 15;
    high = Math.imul(high + low + byte, 0x85ebca6b);
    high ^= high >>> 13;
  }
  return `${value.length}-${(low >>> 0).toString(36)}-${(high >>> 0).toString(36)}`;
}
