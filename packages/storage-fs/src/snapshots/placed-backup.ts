// A backup that `paxakos restore --data` has put into an empty directory. The node founds its cluster from it at its next start.
import { basename } from 'node:path';
import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { stubHeader } from '../log/fence.ts';
import { encodeSegmentHeader, snapshotMagic } from '../log/format.ts';
import { segmentPath } from '../log/segment.ts';
import { backupNumber, snapshotNameOf, snapshotPath } from './snapshot-names.ts';

/** A file whose content begins with `header`. */
export interface PlacedFile {
  readonly name: string;
  readonly header: Uint8Array;
}

/** The name and the header of the file into which `paxakos restore --data` writes a backup. The header is that of a snapshot of version 2. */
export const placedBackup: PlacedFile = {
  name: snapshotNameOf(backupNumber),
  header: Uint8Array.of(...snapshotMagic, 2, 0, 0, 0),
};

/** The fence of a directory with a backup. Write it first: a release that does not see the backup would otherwise found an empty cluster. */
export const placedFence: PlacedFile = {
  name: basename(segmentPath('', 1)),
  header: encodeSegmentHeader(stubHeader),
};

const chunkBytes = 1_048_576;

/** Yields the bytes of the backup without verifying them, because a backup contains its own checksums. */
export async function* readPlacedBackup(files: FileSystem, directory: string): AsyncGenerator<Uint8Array> {
  const file = await files.open(snapshotPath(directory, backupNumber), 'read');
  try {
    const length = await file.length();
    for (let at = placedBackup.header.length; at < length; at += chunkBytes)
      yield await readFully(file, at, Math.min(chunkBytes, length - at));
  } finally {
    await file.close();
  }
}
