import type { FileSystem } from '../src/files/file-system.ts';
import { nodeFileSystem } from '../src/files/node-file-system.ts';

/**
 * Real files, without two slow parts: the lock, and the wait for the disk. Tests that open thousands of
 * directories one after another in the same process need neither. No timer fires, so a storage that is left open changes no file later.
 */
export const unsyncedFiles: FileSystem = {
  ...nodeFileSystem,
  lock: async () => ({ check: async () => {}, checkIfDue: () => undefined, release: async () => {} }),
  open: async (path, how) =>
    Object.assign(await nodeFileSystem.open(path, how), { sync: async () => {}, writeAndSync: undefined }),
  syncDirectory: async () => {},
  after: () => () => {},
};
