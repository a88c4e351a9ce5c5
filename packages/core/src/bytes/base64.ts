import { InvalidError } from '../contracts/index.ts';
import { decodeUtf8 } from './utf8.ts';

const alphabet = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
const padding = 0x3d;
const codes: Uint8Array = Uint8Array.from(alphabet, (character) => character.charCodeAt(0));
/** The value of each character by its code; -1 for characters outside of the alphabet. */
const values: Int8Array = new Int8Array(256).fill(-1);
for (let value = 0; value < 64; value++) values[codes[value] as number] = value;

/** The part of Node.js's `Buffer` that is used here. */
export interface NativeBytes {
  from(
    buffer: ArrayBufferLike,
    offset: number,
    length: number,
  ): { toString(as: 'base64'): string; write(text: string, as: 'base64'): number };
}

let native: NativeBytes | undefined;

/**
 * Lets the default codec use Node.js's `Buffer` for the base64 of long byte arrays. Core cannot import that class, so a storage for Node.js
 * passes it in, to speed up startup. The results are the same, but a new process converts megabytes ten times as fast.
 */
export function useNativeBytes(bytes: NativeBytes): void {
  native = bytes;
}

/** For fewer bytes than this, a JavaScript loop converts base64 faster than a call to `Buffer`. */
const nativeBytesMin = 128;

function nativeViewOf(bytes: Uint8Array): ReturnType<NativeBytes['from']> | undefined {
  return bytes.length < nativeBytesMin ? undefined : native?.from(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Encodes bytes in base64, padded (RFC 4648, section 4). */
export function toBase64(bytes: Uint8Array): string {
  const view = nativeViewOf(bytes);
  if (view !== undefined) return view.toString('base64');
  const text = new Uint8Array(Math.ceil(bytes.length / 3) * 4);
  let at = 0;
  for (let from = 0; from < bytes.length; from += 3) {
    const left = bytes.length - from;
    const second = left > 1 ? (bytes[from + 1] as number) : 0;
    const third = left > 2 ? (bytes[from + 2] as number) : 0;
    const bits = ((bytes[from] as number) << 16) | (second << 8) | third;
    text[at++] = codes[bits >>> 18] as number;
    text[at++] = codes[(bits >>> 12) & 63] as number;
    text[at++] = left > 1 ? (codes[(bits >>> 6) & 63] as number) : padding;
    text[at++] = left > 2 ? (codes[bits & 63] as number) : padding;
  }
  return decodeUtf8(text);
}

/** Decodes base64. Throws an `InvalidError` for any text that `toBase64` could not have produced. */
export function fromBase64(text: string): Uint8Array {
  const padded = text.endsWith('==') ? 2 : text.endsWith('=') ? 1 : 0;
  if (text.length % 4 !== 0) throw malformed(text);
  const bytes = new Uint8Array((text.length / 4) * 3 - padded);
  const view = nativeViewOf(bytes);
  view?.write(text, 'base64');
  // `Buffer` tolerates malformed base64, so check the result by encoding it again. If the text differs, the loop below throws.
  if (view?.toString('base64') === text) return bytes;
  let at = 0;
  for (let from = 0; from < text.length; from += 4) {
    const missing = from + 4 === text.length ? padded : 0;
    const bits =
      ((values[text.charCodeAt(from)] ?? -1) << 18) |
      ((values[text.charCodeAt(from + 1)] ?? -1) << 12) |
      (missing > 1 ? 0 : (values[text.charCodeAt(from + 2)] ?? -1) << 6) |
      (missing > 0 ? 0 : (values[text.charCodeAt(from + 3)] ?? -1));
    if (bits < 0 || (bits & ((1 << (8 * missing)) - 1)) !== 0) throw malformed(text);
    // The array ignores writes past its end.
    bytes[at++] = bits >>> 16;
    bytes[at++] = bits >>> 8;
    bytes[at++] = bits;
  }
  return bytes;
}

function malformed(text: string): InvalidError {
  return new InvalidError('$bytes', text, 'pass valid base64 with padding');
}
