import { crc32 } from '../bytes/crc32.ts';
import { nativeCrc } from '../platform/native-crc.ts';

/** For fewer bytes, the call into the platform takes longer than the checksum. */
const nativeBytesMin = 256;

/** Returns the CRC-32 of the bytes whose checksum is `previous`, followed by these. */
export function runningChecksum(bytes: Uint8Array, previous: number): number {
  const native = bytes.length < nativeBytesMin ? undefined : nativeCrc();
  return native === undefined ? crc32(bytes, 0, bytes.length, previous) : native(bytes, previous);
}
