export function isSameBytes(one: Uint8Array | undefined, other: Uint8Array | undefined): boolean {
  if (one === undefined || other === undefined) return one === other;
  if (one.length !== other.length) return false;
  // A plain loop is many times faster than `every`.
  for (let at = 0, end = one.length; at < end; at += 1) if (one[at] !== other[at]) return false;
  return true;
}
