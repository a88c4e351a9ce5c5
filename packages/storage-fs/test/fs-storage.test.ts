// Goal: on a real file system, the storage follows its options, handles errors of the operating system, and keeps the right files.
import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import test from 'ava';
import { type FsStorageOptions, fsStorage } from '../src/index.ts';
import { bytesOf, openedLog, snapshotOf } from './model.ts';
import { temporaryDirectory } from './temporary-directory.ts';

test('fsStorage: the error for an invalid option names the option, its value and the remedy', (t) => {
  const cases: [unknown, RegExp][] = [
    [{ directory: '' }, /directory is "": pass the path/],
    [{ directory: 3 }, /directory is 3: /],
    [{ directory: 'a\0b' }, /directory is /],
    [{ directory: 'a', segmentBytes: 100 }, /segmentBytes is 100: pass a whole number of bytes, 4096 or more/],
    [{ directory: 'a', segmentBytes: 1.5e9 + 0.5 }, /segmentBytes/],
    [{ directory: 'a', retain: 0 }, /retain is 0: pass a plain object with any of entries, bytes/],
    [{ directory: 'a', retain: null }, /retain is null: pass a plain object/],
    [{ directory: 'a', retain: { rounds: 0 } }, /retain.rounds is 0: this option does not exist/],
    [{ directory: 'a', retain: { entries: -1 } }, /retain.entries is -1: /],
    [{ directory: 'a', retain: { bytes: Number.NaN } }, /retain.bytes is NaN: /],
  ];
  for (const [options, message] of cases) {
    t.throws(() => fsStorage(options as FsStorageOptions), { code: 'PAXAKOS_INVALID', message });
  }
  t.notThrows(() => fsStorage({ directory: 'a', retain: { entries: 0, bytes: Number.POSITIVE_INFINITY } }));
});

test('append: refuses a record with invalid rounds, and the storage stays usable', async (t) => {
  const storage = fsStorage({ directory: await temporaryDirectory(t) });
  await storage.open();
  for (const rounds of [
    { from: 0, to: 1 },
    { from: 2, to: 1 },
    { from: 1.5, to: 2 },
    { from: 1, to: 2 ** 53 },
  ]) {
    await t.throwsAsync(storage.append([{ parts: [], rounds }]), { code: 'PAXAKOS_INVALID', message: /rounds/ });
  }
  await t.throwsAsync(storage.saveSnapshot(snapshotOf(-1, new Uint8Array())), { code: 'PAXAKOS_INVALID' });
  await storage.append([{ parts: [bytesOf(1, 10)], rounds: { from: 1, to: 1 } }]);
  await storage.close();
});

test('open: creates the directory and its missing parents', async (t) => {
  const directory = join(await temporaryDirectory(t), 'a', 'b', 'c');
  const storage = fsStorage({ directory });
  await storage.open();
  await storage.close();
  t.true((await readdir(directory)).some((name) => name.endsWith('.seg')));
});

test('open: if the directory cannot be created, the error names the directory and the remedy', async (t) => {
  const parent = await temporaryDirectory(t);
  const file = join(parent, 'file');
  await writeFile(file, '');
  for (const directory of [file, join(file, 'below')]) {
    const error = await t.throwsAsync(fsStorage({ directory }).open(), { code: 'PAXAKOS_STORAGE_FAILED' });
    t.true(error?.message.includes(directory) && /choose (a|another) directory/.test(error.message), error?.message);
  }
  const error = await t.throwsAsync(fsStorage({ directory: '/proc/paxakos' }).open(), {
    code: 'PAXAKOS_STORAGE_FAILED',
  });
  t.truthy(error?.cause);
});

test('open: can be called again after a failure', async (t) => {
  const directory = join(await temporaryDirectory(t), 'log');
  await writeFile(directory, '');
  const storage = fsStorage({ directory });
  await t.throwsAsync(storage.open());
  await rm(directory);
  await storage.open();
  await storage.close();
});

test('H39 open removes the files that a crash left incomplete, and no others', async (t) => {
  const directory = await temporaryDirectory(t);
  const drafts = [
    'log-0000000000000002.seg.tmp',
    'snapshot-0000000000000001.snap.tmp',
    'snapshot-0000000000000002.state.tmp',
  ];
  for (const name of [...drafts, 'notes.txt']) await writeFile(join(directory, name), 'half');
  const storage = fsStorage({ directory });
  const { snapshot } = await openedLog(storage);
  t.is(snapshot, undefined);
  await storage.close();
  const names = await readdir(directory);
  t.true(names.includes('notes.txt'));
  t.false(names.some((name) => name.endsWith('.tmp')));
});

test('retain: the old segments of a long log are deleted', async (t) => {
  const directory = await temporaryDirectory(t);
  const storage = fsStorage({ directory, segmentBytes: 65_536, retain: { entries: 100, bytes: 1e9 } });
  await storage.open();
  for (let round = 1; round <= 5_000; round += 1) {
    const append = storage.append([{ parts: [bytesOf(round, 400)], rounds: { from: round, to: round } }]);
    if (round % 100 !== 0) continue;
    await append;
    await storage.saveSnapshot(snapshotOf(round, bytesOf(round, 1_000)));
  }
  await storage.close();
  const names = await readdir(directory);
  t.true(names.filter((name) => name.endsWith('.seg')).length <= 4, names.join());
  t.is(names.filter((name) => name.endsWith('.state')).length, 1);
  t.true(storage.retainedFrom > 4_000 && storage.retainedFrom <= 4_901, `${storage.retainedFrom}`);
});
