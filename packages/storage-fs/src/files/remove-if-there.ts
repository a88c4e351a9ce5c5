import { codeOf } from '../storage-errors.ts';
import type { FileSystem } from './file-system.ts';

export async function removeIfThere(files: FileSystem, path: string): Promise<void> {
  try {
    await files.remove(path);
  } catch (error) {
    if (codeOf(error) !== 'ENOENT') throw error;
  }
}
