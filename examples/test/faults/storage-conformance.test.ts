import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type StorageFixture, storageCases } from '@paxakos/conformance/storage';
import { fsStorage } from '@paxakos/storage-fs';
import test from 'ava';

// Each test case gets its own directory. All storages that the case creates open this directory, one after another.
async function fixture(): Promise<StorageFixture> {
  const directory = await mkdtemp(join(tmpdir(), 'storage-'));
  return {
    storage: () => fsStorage({ directory, segmentBytes: 65_536, retain: { entries: 100, bytes: 300_000 } }),
    [Symbol.asyncDispose]: () => rm(directory, { recursive: true }),
  };
}

for (const each of storageCases(fixture, ['durable', 'trims']))
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
