import { crc32 } from '../bytes/crc32.ts';
import { nativeCrc } from '../platform/native-crc.ts';

/** Below this size, a call to the native CRC takes longer than computing the checksum in JavaScript. */
const nativeBytesMin = 256;

/** Continues a CRC-32: returns the checksum of the earlier bytes and `bytes` together. `previous` is the checksum of the earlier bytes. */
export function runningChecksum(bytes: Uint8Array, previous: number): number {
  const native = bytes.length < nativeBytesMin ? undefined : nativeCrc();
  return native === undefined ? crc32(bytes, 0, bytes.length, previous) : native(bytes, previous);
}
