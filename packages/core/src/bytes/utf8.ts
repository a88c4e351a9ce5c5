const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** V8 keeps a copy of up to 64 bytes on its heap. That is ten times as fast as `encode`, whose result always has memory of its own. */
const shortLengthMax = 64;
const scratch = new Uint8Array(3 * shortLengthMax);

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
  return decoder.decode(to - from === bytes.length ? bytes : bytes.subarray(from, to));
}

/** Returns true if a string has no lone surrogate, so that UTF-8 preserves it. */
export function isWellFormed(text: string): boolean {
  return !/[\ud800-\udfff]/.test(text) || !/\p{Surrogate}/u.test(text);
}

/** Returns true if `value` is a non-empty string that UTF-8 preserves in at most `bytesMax` bytes. */
export function isText(value: unknown, bytesMax: number): value is string {
  if (typeof value !== 'string' || value === '' || !isWellFormed(value)) return false;
  return value.length * 3 <= bytesMax || encodeUtf8(value).length <= bytesMax;
}
