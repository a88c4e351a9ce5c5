import type { OpenFile } from './file-system.ts';

/**
 * Reads `length` bytes of a file. Resolves to fewer bytes only at the end of the file. A scan passes one `buffer` for all its
 * chunks, because megabytes of new buffers cause full garbage collections.
 */
export async function readFully(
  file: Pick<OpenFile, 'read'>,
  position: number,
  length: number,
  buffer?: Uint8Array,
): Promise<Uint8Array> {
  const target = buffer?.subarray(0, length) ?? new Uint8Array(length);
  let filled = 0;
  while (filled < length) {
    const count = await file.read(target.subarray(filled), position + filled);
    if (count === 0) break;
    filled += count;
  }
  return target.subarray(0, filled);
}
