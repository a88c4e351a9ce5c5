import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type StorageFixture, storageCases } from '@paxakos/conformance/storage';
import test from 'ava';
import { sqliteStorage } from '../../src/sqlite-storage.ts';

// Each test case gets its own directory. All storages that the case creates open this directory, one after another.
async function fixture(): Promise<StorageFixture> {
  const directory = await mkdtemp(join(tmpdir(), 'storage-'));
  return {
    storage: () => sqliteStorage(join(directory, 'node.db')),
    [Symbol.asyncDispose]: () => rm(directory, { recursive: true }),
  };
}

for (const each of storageCases(fixture, ['durable', 'exclusive']))
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
