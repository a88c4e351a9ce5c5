import type { OpenFile } from './file-system.ts';

/** Writes all bytes of the buffers, even if the system accepts only some of them at a time. */
export async function writeAll(
  file: Pick<OpenFile, 'write'>,
  buffers: readonly Uint8Array[],
  position: number,
): Promise<void> {
  let rest = buffers;
  let at = position;
  for (;;) {
    let left = 0;
    for (const buffer of rest) left += buffer.length;
    if (left === 0) return;
    const written = await file.write(rest, at);
    if (written === left) return;
    if (written <= 0) throw new Error(`the system wrote ${written} of ${left} bytes`);
    at += written;
    rest = without(rest, written);
  }
}

/** Writes all bytes of the buffers, which must not be empty, and syncs the file. */
export async function writeDurably(file: OpenFile, buffers: readonly Uint8Array[], position: number): Promise<void> {
  if (file.writeAndSync !== undefined)
    return await writeAll({ write: file.writeAndSync.bind(file) }, buffers, position);
  await writeAll(file, buffers, position);
  await file.sync();
}

/** Returns the buffers without their first `count` bytes. */
function without(buffers: readonly Uint8Array[], count: number): readonly Uint8Array[] {
  let skip = count;
  for (const [index, buffer] of buffers.entries()) {
    if (skip < buffer.length) return [buffer.subarray(skip), ...buffers.slice(index + 1)];
    skip -= buffer.length;
  }
  return [];
}
