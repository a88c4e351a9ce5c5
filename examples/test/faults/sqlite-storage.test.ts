import fs from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type StorageFixture, storageCases } from '@paxakos/conformance/storage';
import type { Storage } from '@paxakos/core/contracts';
import test from 'ava';
import { sqliteStorage } from '../../src/sqlite-storage.ts';

// Each test case gets its own directory. All storages that the case creates open this directory, one after another.
async function fixture(): Promise<StorageFixture> {
  const directory = await mkdtemp(join(tmpdir(), 'storage-'));
  const { fsyncSync } = fs;
  const storages: Storage[] = [];
  let location = fs.mkdtempSync(join(directory, 'life-'));
  return {
    storage() {
      const storage = sqliteStorage(join(location, 'node.db'), 1_000);
      storages.push(storage);
      return storage;
    },
    // The next storage opens a copy of the files as they are now. It lacks whatever the old storages commit afterwards.
    crash() {
      const copy = fs.mkdtempSync(join(directory, 'life-'));
      fs.cpSync(location, copy, { recursive: true, filter: (path) => !path.endsWith('.lock') });
      location = copy;
    },
    // This driver of SQLite syncs through node:fs.
    failWrites(isFailing) {
      const fail = (): never => {
        throw new Error('EIO');
      };
      fs.fsyncSync = isFailing ? fail : fsyncSync;
    },
    async [Symbol.asyncDispose]() {
      for (const storage of storages) await storage.close();
      await rm(directory, { recursive: true });
    },
  };
}

for (const each of storageCases(fixture, ['durable', 'exclusive', 'crash', 'failsWrites', 'trims']))
  test.serial(each.title, (t) => t.notThrowsAsync(each.run()));
