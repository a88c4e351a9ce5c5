import { dirname } from 'node:path';
import { codeOf } from '../storage-errors.ts';
import type { FileSystem } from './file-system.ts';

/**
 * The error codes for a directory that this user cannot read, or that does not support sync. This storage cannot have created
 * anything in such a directory.
 */
const foreign: ReadonlySet<string | undefined> = new Set(['EACCES', 'EPERM', 'EINVAL']);

/** Creates a directory and its missing parents. Makes each new directory entry durable. */
export async function makeDirectories(files: FileSystem, path: string): Promise<void> {
  const parent = dirname(path);
  let isMade: boolean;
  try {
    isMade = await files.makeDirectory(path);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT' || parent === path) throw error;
    await makeDirectories(files, parent);
    isMade = await files.makeDirectory(path);
  }
  if (isMade) await files.syncDirectory(parent);
}

/**
 * Makes the names of a directory and of all its parents durable. An earlier process may have created these directories, and exited before
 * syncing them.
 */
export async function syncPath(files: FileSystem, path: string): Promise<void> {
  for (let at = path; dirname(at) !== at; at = dirname(at)) {
    try {
      await files.syncDirectory(dirname(at));
    } catch (error) {
      if (!foreign.has(codeOf(error))) throw error;
    }
  }
}
