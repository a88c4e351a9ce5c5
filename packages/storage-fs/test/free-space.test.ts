// Goal: the free space of a disk is counted in the unit in which its file system counts. Method: replace `statfs`.
import fs from 'node:fs';
import test from 'ava';
import { fileThreads } from '../src/files/file-threads.ts';
import { nodeFileSystem } from '../src/files/node-file-system.ts';

const blocks = { blocks: 4_096, bfree: 2_048, bavail: 2_048 };
const answers = {
  'virtiofs, whose preferred size of a transfer is 1 MiB': { ...blocks, bsize: 2 ** 20, frsize: 4_096 },
  'Node.js 26.0, which has no frsize': { ...blocks, bsize: 4_096 },
};

for (const [title, answer] of Object.entries(answers))
  test.serial(`space: counts 8 MiB as 8 MiB on ${title}`, async (t) => {
    const { statfs } = fs.promises;
    const { usesPool } = fileThreads;
    t.teardown(() => {
      Object.assign(fs.promises, { statfs });
      fileThreads.usesPool = usesPool;
    });
    Object.assign(fs.promises, { statfs: async () => answer });
    fileThreads.usesPool = true;
    t.deepEqual(await nodeFileSystem.space?.('.'), { freeBytes: 8 * 2 ** 20, totalBytes: 16 * 2 ** 20 });
  });
