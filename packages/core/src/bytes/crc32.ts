import { nativeCrc } from '../platform/native-crc.ts';

const sliceCount = 16;

/**
 * 16 lookup tables (slices) of 256 values each. Slice n contains, for each possible byte, its contribution to the checksum if n more bytes follow.
 */
const slices: Int32Array = makeSlices();

function makeSlices(): Int32Array {
  const table = new Int32Array(sliceCount * 256);
  for (let byte = 0; byte < 256; byte++) {
    let crc = byte;
    for (let bit = 0; bit < 8; bit++) crc = crc & 1 ? (crc >>> 1) ^ 0xedb88320 : crc >>> 1;
    table[byte] = crc;
  }
  for (let at = 256; at < table.length; at++) {
    const previous = table[at - 256] as number;
    table[at] = (previous >>> 8) ^ (table[previous & 255] as number);
  }
  return table;
}

function word(bytes: Uint8Array, at: number): number {
  return (
    (bytes[at] as number) |
    ((bytes[at + 1] as number) << 8) |
    ((bytes[at + 2] as number) << 16) |
    ((bytes[at + 3] as number) << 24)
  );
}

/**
 * Looks up the four bytes of a 32-bit word in four consecutive tables of `slices`, and returns the XOR of the results. `slice` is the index at
 * which the last of these tables begins.
 */
function fold(value: number, slice: number): number {
  return (
    (slices[slice + (value & 255)] as number) ^
    (slices[slice - 256 + ((value >>> 8) & 255)] as number) ^
    (slices[slice - 512 + ((value >>> 16) & 255)] as number) ^
    (slices[slice - 768 + (value >>> 24)] as number)
  );
}

/** For fewer bytes than this, the call of native code costs more than it saves. */
const nativeBytesMin = 256;

/**
 * Returns the CRC-32 (ISO 3309, as in zlib, PNG and Ethernet) of `bytes` from `from` up to, but not including, `to`. To checksum
 * several arrays as one, pass the checksum of the earlier bytes as `previous`.
 *
 * Short arrays, and all arrays in a browser, use tables. Each step processes 16 bytes (Kounavis and Berry, 2005), which reaches about 2 GB/s.
 */
export function crc32(bytes: Uint8Array, from = 0, to: number = bytes.length, previous = 0): number {
  const native = to - from < nativeBytesMin ? undefined : nativeCrc();
  if (native !== undefined) return native(bytes.subarray(from, to), previous >>> 0);
  let crc = ~previous;
  let at = from;
  for (const end = to - 15; at < end; at += 16) {
    crc =
      fold(crc ^ word(bytes, at), 15 * 256) ^
      fold(word(bytes, at + 4), 11 * 256) ^
      fold(word(bytes, at + 8), 7 * 256) ^
      fold(word(bytes, at + 12), 3 * 256);
  }
  for (; at < to; at++) crc = (crc >>> 8) ^ (slices[(crc ^ (bytes[at] as number)) & 255] as number);
  return ~crc >>> 0;
}
