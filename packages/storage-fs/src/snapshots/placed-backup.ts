// A backup that `paxakos restore --data` has put into an empty directory. The node founds its cluster from it at its next start.
import { join } from 'node:path';
import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { snapshotMagic } from '../log/format.ts';

/**
 * Earlier releases know no placed backup, and would found an empty cluster beside it. So the file has the name of the latest possible
 * snapshot, and the header of a snapshot of version 2, which they refuse.
 */
export const placedBackup: { readonly name: string; readonly header: Uint8Array } = {
  name: `snapshot-${Number.MAX_SAFE_INTEGER}.snap`,
  header: Uint8Array.of(...snapshotMagic, 2, 0, 0, 0),
};

const chunkBytes = 1_048_576;

/** Yields the bytes of the backup, which has its own checksums. */
export async function* readPlacedBackup(files: FileSystem, directory: string): AsyncGenerator<Uint8Array> {
  const file = await files.open(join(directory, placedBackup.name), 'read');
  try {
    const length = await file.length();
    for (let at = placedBackup.header.length; at < length; at += chunkBytes)
      yield await readFully(file, at, Math.min(chunkBytes, length - at));
  } finally {
    await file.close();
  }
}
