import type { DirectoryLock } from '../src/files/file-system.ts';
import { lockDirectory } from '../src/lock/directory-lock.ts';

/** Locks a directory as a storage does that goes on to write. */
export async function lock(directory: string): Promise<DirectoryLock> {
  const held = await lockDirectory(directory, () => {});
  try {
    await held.keep();
    return held;
  } catch (error) {
    await held.release().catch(() => {});
    throw error;
  }
}
