import { offHeap, scratch, shortLengthMax } from './short-bytes.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** Writes a string in UTF-8 at `at`, and returns the offset after it. `bytes` must have space for three bytes per character. */
export function putUtf8(text: string, bytes: Uint8Array, at: number): number {
  return at + encoder.encodeInto(text, bytes.subarray(at)).written;
}

/** Encodes a string in UTF-8. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  return text.length <= shortLengthMax
    ? scratch.slice(0, encoder.encodeInto(text, scratch).written)
    : encoder.encode(text);
}

/** Decodes UTF-8 from `from` up to, but not including, `to`. Throws a `TypeError` if the bytes are not valid UTF-8. */
export function decodeUtf8(bytes: Uint8Array, from = 0, to: number = bytes.length): string {
  const source = offHeap(bytes);
  return decoder.decode(to - from === source.length ? source : source.subarray(from, to));
}

/** Returns true if `value` is a non-empty string that UTF-8 preserves in at most `bytesMax` bytes. */
export function isText(value: unknown, bytesMax: number): value is string {
  if (typeof value !== 'string' || value === '' || !value.isWellFormed()) return false;
  return value.length * 3 <= bytesMax || encodeUtf8(value).length <= bytesMax;
}
