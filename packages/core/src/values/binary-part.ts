import { type Allocate, allocateNew } from '../bytes/spare-buffer.ts';
import { decodeUtf8, encodeUtf8 } from '../bytes/utf8.ts';

/** An entry of a `BytesMap`. */
export type BytesItem = readonly [key: string, value: Uint8Array];

/**
 * Encodes items as one part of a snapshot, without converting their bytes to text. The layout is: a zero byte, the keys and the lengths of the
 * values in JSON, a zero byte, and the values.
 */
export function encodeBinaryPart(items: readonly BytesItem[], allocate: Allocate = allocateNew): Uint8Array {
  const header = encodeUtf8(JSON.stringify(items.map(([key, value]) => [key, value.length])));
  let at = header.length + 2;
  const part = allocate(items.reduce((sum, [, value]) => sum + value.length, at));
  part.fill(0, 0, at).set(header, 1);
  for (const [, value] of items) {
    part.set(value, at);
    at += value.length;
  }
  return part;
}

/** Returns true if a part comes from `encodeBinaryPart`. Such a part begins with a zero byte, which a JSON part never contains. */
export function isBinaryPart(part: Uint8Array): boolean {
  return part[0] === 0;
}

/** Returns the items of a binary part, as views of the part; `undefined` if the lengths do not match the part. */
export function decodeBinaryPart(part: Uint8Array): readonly BytesItem[] | undefined {
  let at = part.indexOf(0, 1) + 1;
  const header: unknown = at > 0 && JSON.parse(decodeUtf8(part, 1, at - 1));
  if (!Array.isArray(header)) return undefined;
  const items: BytesItem[] = [];
  for (const item of header) {
    const [key, length] = Array.isArray(item) ? (item as readonly unknown[]) : [];
    if (typeof key !== 'string' || typeof length !== 'number' || !Number.isInteger(length) || length < 0)
      return undefined;
    items.push([key, part.subarray(at, at + length)]);
    at += length;
  }
  return at === part.length ? items : undefined;
}
