// A note is a small named value that the storage keeps beside the log, in a file of its own.
import { join } from 'node:path';
import { InvalidError } from '@paxakos/core/contracts';
import type { FileSystem } from '../files/file-system.ts';
import { readFully } from '../files/read-fully.ts';
import { writeAll } from '../files/write-all.ts';
import { codeOf } from '../storage-errors.ts';

export function notePath(directory: string, name: string): string {
  if (/^[a-z-]{1,64}$/.test(name)) return join(directory, `${name}.note`);
  throw new InvalidError('name', name, 'pass 1 to 64 lower-case letters and hyphens');
}

export async function readNote(files: FileSystem, path: string): Promise<Uint8Array | undefined> {
  const file = await files.open(path, 'read').catch((error: unknown): undefined => {
    if (codeOf(error) !== 'ENOENT') throw error;
  });
  try {
    return file && (await readFully(file, 0, await file.length()));
  } finally {
    await file?.close();
  }
}

/** Replaces a note by writing a temporary file and renaming it. Does not sync, so a power cut may leave the former note, or a damaged one. */
export async function writeNote(files: FileSystem, path: string, bytes: Uint8Array): Promise<void> {
  const file = await files.open(`${path}.new`, 'create');
  try {
    await writeAll(file, [bytes], 0);
  } finally {
    await file.close();
  }
  await files.rename(`${path}.new`, path);
}
