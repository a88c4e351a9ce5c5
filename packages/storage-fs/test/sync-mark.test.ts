// Goal: the sync mark follows the durable records, never gets ahead of them, and never harms the log (H43, H44). Method: a simulated disk
// with a manual clock, failing calls and power cuts.
import { readdir } from 'node:fs/promises';
import { setTimeout as pause } from 'node:timers/promises';
import type { Storage } from '@paxakos/core/contracts';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { readSyncMark } from '../src/log/sync-mark.ts';
import { bytesOf, directory, randomOf, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const records = [{ parts: [bytesOf(1, 600)] }];

async function opened(disk: SimulatedDisk, appends: number): Promise<Storage> {
  const storage = storageOver(disk);
  await storage.open();
  for (let count = 0; count < appends; count += 1) await storage.append(records);
  return storage;
}

const markOf = async (disk: SimulatedDisk): Promise<number> => readSyncMark(await disk.list(directory));

test('sync mark: moves once for all appends of a second, and causes no work while the log is idle', async (t) => {
  const disk = new SimulatedDisk();
  const storage = await opened(disk, 2);
  disk.calls = [];
  await disk.pass(999);
  t.is(disk.calls.length, 0);
  await disk.pass(1);
  t.deepEqual(disk.calls, ['create synced-0000000000000002', 'syncDirectory log']);
  t.is(disk.timers.size, 0);
  await storage.append(records);
  await storage.close();
  t.is(disk.timers.size, 0);
  t.is(await markOf(disk), 3);
});

test('sync mark: moves right after a crashed log is opened', async (t) => {
  const disk = new SimulatedDisk();
  await opened(disk, 2);
  const again = disk.cut(() => false);
  await opened(again, 0);
  await again.pass(0);
  t.is(await markOf(again.cut(() => false)), 2);
});

test('H44 a log opens with its acknowledged records if the power fails at any call while the sync mark moves', async (t) => {
  for (let seed = 0; seed < 300; seed += 1) {
    const random = randomOf(seed);
    const disk = new SimulatedDisk();
    const storage = await opened(disk, 0);
    disk.isSlow = true;
    const cutAt = disk.calls.length + (seed % 60);
    let left: SimulatedDisk | undefined;
    disk.onCall = (index) => {
      if (index === cutAt) left = disk.cut(() => random(2) === 0);
    };
    let acknowledged = 0;
    while (left === undefined) {
      void storage.append(records).then(() => (acknowledged += 1));
      await disk.pass(random(2) * 1_000);
    }
    let count = 0;
    for await (const _ of (await storageOver(left).open()).records) count += 1;
    t.true(count >= acknowledged, `seed ${seed}`);
  }
});

for (const call of ['rename', 'syncDirectory']) {
  test(`sync mark: a failed ${call} does not poison the storage, and the mark moves after the next append`, async (t) => {
    const disk = new SimulatedDisk();
    const storage = await opened(disk, 1);
    await disk.pass(1_000);
    await storage.append(records);
    disk.onCall = (_, name) => {
      if (name === call) throw Object.assign(new Error('EIO'), { code: 'EIO' });
    };
    await disk.pass(1_000);
    t.is(disk.timers.size, 0);
    disk.onCall = () => {};
    await storage.append(records);
    await disk.pass(1_000);
    const marks = (await disk.cut(() => false).list(directory)).filter((name) => name.startsWith('synced-'));
    t.deepEqual(marks, ['synced-0000000000000003']);
  });
}

test('sync mark: is created again if it was deleted', async (t) => {
  const disk = new SimulatedDisk();
  const storage = await opened(disk, 1);
  await disk.pass(1_000);
  await disk.remove(`${directory}/synced-0000000000000001`);
  await storage.append(records);
  await disk.pass(1_000);
  t.is(await markOf(disk), 2);
});

test('sync mark: close waits for a move in progress, and no second move begins in the meantime', async (t) => {
  const disk = new SimulatedDisk();
  const storage = await opened(disk, 1);
  const syncDirectory = disk.syncDirectory.bind(disk);
  const waiting: (() => void)[] = [];
  disk.syncDirectory = () => new Promise((resolve) => waiting.push(resolve));
  await disk.pass(1_000);
  await storage.append(records);
  await disk.pass(1_000);
  const closing = storage.close().then(() => 'closed');
  t.is(await Promise.race([closing, pause(20, 'waiting')]), 'waiting');
  t.is(waiting.length, 1);
  disk.syncDirectory = syncDirectory;
  waiting[0]?.();
  await closing;
  t.is(disk.timers.size, 0);
  t.is(await markOf(disk), 2);
});

test('sync mark: follows an append in a real directory while the storage stays open', async (t) => {
  const path = await temporaryDirectory(t);
  const storage = fsStorage({ directory: path, segmentBytes: 4_096 });
  await storage.open();
  t.teardown(() => storage.close());
  await storage.append(records);
  for (let waited = 0; readSyncMark(await readdir(path)) === 0 && waited < 10_000; waited += 20) await pause(20);
  t.is(readSyncMark(await readdir(path)), 1);
});
