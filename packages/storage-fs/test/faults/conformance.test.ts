// Runs the storage suite on real files: first with log segments of the default size, and then with tiny ones, so that the log often
// continues in the next segment.
import { mkdtemp, open, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type StorageFixture, storageCases } from '@paxakos/conformance/storage';
import test from 'ava';
import { type FsStorageOptions, fsStorage } from '../../src/index.ts';
import { frameHeaderBytes, segmentHeaderBytes } from '../../src/log/format.ts';

/** Changes a byte of the first record in a directory. */
async function damage(directory: string): Promise<void> {
  const [first = ''] = (await readdir(directory)).filter((name) => name.endsWith('.seg')).sort();
  const file = await open(join(directory, first), 'r+');
  const position = segmentHeaderBytes + frameHeaderBytes + 30;
  const { buffer } = await file.read(Buffer.alloc(1), 0, 1, position);
  await file.write(Buffer.from([(buffer[0] ?? 0) ^ 1]), 0, 1, position);
  await file.close();
}

async function filesFixture(options: Omit<FsStorageOptions, 'directory'>): Promise<StorageFixture> {
  const directory = await mkdtemp(join(tmpdir(), 'paxakos-'));
  return {
    storage: () => fsStorage({ ...options, directory }),
    damage: () => damage(directory),
    resources: () => process.getActiveResourcesInfo(),
    [Symbol.asyncDispose]: () => rm(directory, { recursive: true }),
  };
}

const kinds = { default: {}, tiny: { segmentBytes: 65_536, retain: { entries: 100, bytes: 300_000 } } };

for (const [name, options] of Object.entries(kinds)) {
  const capabilities = [
    'durable',
    'exclusive',
    'damage',
    'resources',
    ...('retain' in options ? (['trims'] as const) : []),
  ] as const;
  for (const each of storageCases(() => filesFixture(options), capabilities)) {
    test.serial(`real files, ${name} segments: ${each.title}`, (t) => t.notThrowsAsync(each.run()));
  }
}
