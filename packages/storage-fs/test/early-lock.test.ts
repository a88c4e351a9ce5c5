// Goal: a file system of the early release, whose locks have only `release`, still carries a storage.
import test from 'ava';
import { nodeFileSystem } from '../src/files/node-file-system.ts';
import { fsStorageOver } from '../src/fs-storage-over.ts';
import { temporaryDirectory } from './temporary-directory.ts';

test('fsStorageOver: works with a lock that has no checks, and releases it', async (t) => {
  let releases = 0;
  const files = { ...nodeFileSystem, lock: async () => ({ release: async () => void releases++ }) as never };
  const storage = fsStorageOver(files, { directory: await temporaryDirectory(t) });
  await storage.open();
  await storage.append([{ parts: [Uint8Array.of(1)] }]);
  await storage.close();
  t.is(releases, 1);
});
