const encoder = new TextEncoder();
const decoder = new TextDecoder('utf-8', { fatal: true, ignoreBOM: true });

/** The longest strings for which a loop is faster than the native functions, in characters: in `encodeUtf8`, `putUtf8` and `decodeAscii`. */
const loopCharsMax = 64;
const putCharsMax = 64;
const decodedCharsMax = 48;

/** Reusable arrays for the character codes of a short string, one for each length. */
const codesOf: readonly number[][] = Array.from({ length: decodedCharsMax + 1 }, (_, length) =>
  Array.from({ length }, () => 0),
);

/** Writes an ASCII string at `at`. If the string is not ASCII, returns false, and may have written a part of it. */
export function putAscii(text: string, bytes: Uint8Array, at: number): boolean {
  for (let index = 0; index < text.length; index++) {
    const code = text.charCodeAt(index);
    if (code >= 0x80) return false;
    bytes[at + index] = code;
  }
  return true;
}

/** Writes a string in UTF-8 at `at`, and returns the offset after it. `bytes` must have space for three bytes per character. */
export function putUtf8(text: string, bytes: Uint8Array, at: number): number {
  if (text.length <= putCharsMax && putAscii(text, bytes, at)) return at + text.length;
  return at + encoder.encodeInto(text, bytes.subarray(at)).written;
}

/** Encodes a string in UTF-8. A lone surrogate becomes U+FFFD. */
export function encodeUtf8(text: string): Uint8Array {
  if (text.length <= loopCharsMax) {
    const bytes = new Uint8Array(text.length);
    if (putAscii(text, bytes, 0)) return bytes;
  }
  return encoder.encode(text);
}

/** Decodes UTF-8 from `from` up to, but not including, `to`. Throws a `TypeError` if the bytes are not valid UTF-8. */
export function decodeUtf8(bytes: Uint8Array, from = 0, to: number = bytes.length): string {
  return decodeAscii(bytes, from, to) ?? decoder.decode(to - from === bytes.length ? bytes : bytes.subarray(from, to));
}

/** Decodes a short ASCII string. Returns `undefined` for any other bytes. */
export function decodeAscii(bytes: Uint8Array, from: number, to: number): string | undefined {
  if (to - from > decodedCharsMax) return undefined;
  const codes = codesOf[to - from] as number[];
  let bits = 0;
  for (let at = from; at < to; at++) {
    codes[at - from] = bytes[at] as number;
    bits |= bytes[at] as number;
  }
  return bits < 0x80 ? String.fromCharCode.apply(undefined, codes) : undefined;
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
