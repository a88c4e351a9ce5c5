// Goal: a storage that has lost its directory acknowledges nothing, and harms no later holder (H98). Method: take real directories away
// in several ways.
import { cp, mkdir, readdir, readFile, rename, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import type { Storage, StorageError } from '@paxakos/core/contracts';
import test, { type ExecutionContext } from 'ava';
import { nodeFileSystem } from '../../src/files/node-file-system.ts';
import { fsStorageOver } from '../../src/fs-storage-over.ts';
import { fsStorage } from '../../src/index.ts';
import { guardedFiles } from '../../src/lock/guarded-files.ts';
import { bytesOf, snapshotOf } from '../model.ts';
import { RecordedFiles } from '../recorded-files.ts';
import { temporaryDirectory } from '../temporary-directory.ts';

const poisoned = { code: 'PAXAKOS_STORAGE_POISONED', message: /while the node was running: .* restart the node/ };
const records = [{ parts: [bytesOf(1, 10)] }];
/** A little more than the 100 ms for which a write may rely on a check. A slow machine only waits longer. */
const boundMs = 110;

async function opened(t: ExecutionContext, directory: string): Promise<Storage> {
  const storage = fsStorage({ directory, segmentBytes: 4_096 });
  await storage.open();
  t.teardown(() => storage.close());
  await storage.append(records);
  // The storage creates this file one second after a sync. The tests must not race with that.
  while (!(await readdir(directory)).some((name) => name.startsWith('synced-'))) await pause(20);
  return storage;
}

/** Replaces a file in the same way as rsync does. */
async function replaceByCopy(path: string): Promise<void> {
  await cp(path, `${path}.copy`);
  await rename(`${path}.copy`, path);
}

const losses: Record<string, (directory: string) => Promise<unknown>> = {
  'its directory was deleted': (directory) => rm(directory, { recursive: true }),
  'its directory was moved': (directory) => rename(directory, `${directory}.old`),
  'its directory was replaced by a copy': async (directory) => {
    await rename(directory, `${directory}.old`);
    await cp(`${directory}.old`, directory, { recursive: true, filter: (path) => !path.endsWith('.sock') });
  },
  'another machine has taken its directory over': (directory) =>
    rename(join(directory, 'claim-1'), join(directory, 'claim-2')),
  'its log file was deleted': (directory) => rm(join(directory, 'log-0000000000000001.seg')),
  'its log file was replaced by a copy': (directory) => replaceByCopy(join(directory, 'log-0000000000000001.seg')),
};

for (const [what, lose] of Object.entries(losses)) {
  test(`H98 a storage acknowledges no append that is made more than 100 ms after ${what}`, async (t) => {
    const directory = join(await temporaryDirectory(t), 'log');
    const storage = await opened(t, directory);
    await lose(directory);
    await pause(boundMs);
    await t.throwsAsync(storage.append(records), poisoned);
    await t.throwsAsync(storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10))), poisoned);
  });
}

for (const [what, lose] of Object.entries({ deleted: (path: string) => rm(path), replaced: replaceByCopy })) {
  test(`H98 a storage does not continue its log in a prepared file that was ${what}`, async (t) => {
    const directory = join(await temporaryDirectory(t), 'log');
    const storage = await opened(t, directory);
    const large = [{ parts: [bytesOf(2, 2_000)] }];
    await storage.append(large);
    const next = 'log-0000000000000002.seg';
    while (!(await readdir(directory)).includes(next)) await pause(5);
    await lose(join(directory, next));
    const before = await readFile(join(directory, 'log-0000000000000001.seg'));
    await t.throwsAsync(storage.append(large), { ...poisoned, message: new RegExp(`${next} was ${what}`) });
    t.deepEqual(await readFile(join(directory, 'log-0000000000000001.seg')), before, 'the first file is not sealed');
  });
}

test('H98 a storage whose directory was replaced changes no file of the new holder, and leaves its lock alone', async (t) => {
  const directory = join(await temporaryDirectory(t), 'log');
  const former = await opened(t, directory);
  await rm(directory, { recursive: true });
  await mkdir(directory);
  const later = await opened(t, directory);
  // The new holder creates its sync mark in the background, and then renews its inventory.
  while (!(await readFile(join(directory, 'claim-files'), 'utf8')).includes('synced')) await pause(5);
  const names = await readdir(directory);
  await t.throwsAsync(former.saveSnapshot(snapshotOf(1, bytesOf(1, 10))), poisoned);
  await former.close();
  t.deepEqual(await readdir(directory), names);
  await pause(boundMs);
  await later.append(records);
  await t.throwsAsync(fsStorage({ directory }).open(), { message: /is in use/ });
});

test('H98 guardedFiles: creates, renames and deletes nothing once the directory has another holder', async (t) => {
  const directory = join(await temporaryDirectory(t), 'log');
  await mkdir(directory);
  const lock = await nodeFileSystem.lock(directory, () => {});
  t.teardown(() => lock.release());
  const files = guardedFiles(nodeFileSystem, lock, directory);
  await rm(directory, { recursive: true });
  await opened(t, directory);
  const names = await readdir(directory);
  const [existing, other] = [join(directory, names[0] as string), join(directory, 'other')];
  for (const change of [
    () => files.open(other, 'create'),
    () => files.rename(existing, other),
    () => files.remove(existing),
  ])
    await t.throwsAsync<Error>(change, { message: /deleted, replaced, or taken over/ });
  t.deepEqual(await readdir(directory), names);
});

test('H98 an idle storage notices that its directory was deleted, without any write or sync', async (t) => {
  const directory = join(await temporaryDirectory(t), 'log');
  const files = new RecordedFiles();
  const storage = fsStorageOver(files, { directory, segmentBytes: 4_096 });
  await storage.open();
  const steps = files.steps.length;
  const failures: StorageError[] = [];
  storage.onFailure?.((error) => failures.push(error));
  // The first check finds nothing wrong, unless the machine is very slow.
  await pause(1_100);
  await rm(directory, { recursive: true });
  for (let waited = 0; failures.length === 0 && waited < 60_000; waited += 20) await pause(20);
  t.like(failures[0], { code: poisoned.code });
  storage.onFailure?.((error) => failures.push(error));
  t.is(failures[1], failures[0], 'a later listener is called immediately');
  await t.throwsAsync(storage.append(records), poisoned);
  await storage.close();
  t.is(files.steps.length, steps);
});
