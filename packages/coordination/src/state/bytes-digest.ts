/** Returns the length and a hash of 64 bits, so that two processes can compare a value without sending it. */
export function digestOf(value: Uint8Array | undefined): string {
  if (value === undefined) return '';
  let [low, high] = [0x243f6a88, 0x13198a2e];
  for (const byte of value) {
    low = Math.imul(low ^ byte, 0x9e3779b1);
    low ^= low >>> 15;
    high = Math.imul(high + low + byte, 0x85ebca6b);
    high ^= high >>> 13;
  }
  return `${value.length}-${(low >>> 0).toString(36)}-${(high >>> 0).toString(36)}`;
}
