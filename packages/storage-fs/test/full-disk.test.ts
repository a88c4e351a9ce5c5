// Goal: the storage survives and reports a disk that is full or fails only while spare work runs, and a failed file frees its space (H46).
// Method: fill a small tmpfs for a moment, and make calls to a simulated disk fail.
import { existsSync } from 'node:fs';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { constants } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Storage, StorageTrouble } from '@paxakos/core/contracts';
import { canMount, resizeDisk, skipUnless, smallDisk, until } from '@paxakos/testing';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { StableStorage } from '../src/stable-storage.ts';
import { bytesOf, directory, snapshotOf, storageOver } from './model.ts';
import { countOf } from './short-run.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const append = (storage: Storage, length: number) => storage.append([{ parts: [bytesOf(1, length)] }]);
const drafts = (names: readonly string[]) => names.filter((name) => name.endsWith('.tmp'));

function watch(storage: Storage) {
  const troubles: StorageTrouble[] = [];
  const first = new Promise<void>((resolve) => storage.onTrouble?.((trouble) => resolve(void troubles.push(trouble))));
  return { troubles, first };
}

skipUnless(
  canMount(),
  'the right to mount',
  test,
)('H46 the log continues if a real disk is full while a segment is preallocated', async (t) => {
  const mount = smallDisk(t);
  const directory = join(mount, 'log');
  const storage = fsStorage({ directory, segmentBytes: 262_144 });
  const { troubles, first } = watch(storage);
  await storage.open();
  await writeFile(join(mount, 'ballast'), new Uint8Array(770_000));
  await append(storage, 150_000);
  await first;
  t.deepEqual(drafts(await readdir(directory)), []);
  await rm(join(mount, 'ballast'));
  await append(storage, 150_000);
  await until('the recovery', () => troubles.length > 1);
  t.deepEqual(
    troubles.map(({ type }) => type),
    ['full', 'recovered'],
  );
  t.regex(troubles[0]?.reason ?? '', /\/log: could not prepare the next log file .*free some space/);
  // Until then, the next segment has a draft of its own.
  while (!existsSync(join(directory, 'log-0000000000000003.seg'))) await sleep(5);
  await t.throwsAsync(storage.saveSnapshot(snapshotOf(1, bytesOf(1, 900_000))), { code: 'PAXAKOS_STORAGE_FULL' });
  t.deepEqual(drafts(await readdir(directory)), []);
  await storage.close();
});

/** Appends until an append waits for space. Resolves to that append, and to the number of appends that have resolved. */
async function filled(storage: Storage): Promise<{ readonly waiting: Promise<void>; readonly count: number }> {
  for (let count = 0; ; count += 1) {
    let isOver = false;
    const waiting = append(storage, count % 10 === 9 ? 20_000 : 3_000).finally(() => (isOver = true));
    while (!isOver && storage.shortage === undefined) await Promise.race([waiting, sleep(5)]);
    if (!isOver) return { waiting, count };
  }
}

const testOnDisk = skipUnless(canMount(), 'the right to mount', test);

testOnDisk('H46 H131 an append waits while a real disk is full, and resolves once there is space', async (t) => {
  const mount = smallDisk(t);
  const options = { directory: join(mount, 'log'), segmentBytes: 131_072 };
  const storage = fsStorage(options);
  await storage.open();
  t.is(storage.lowSpace, undefined);
  const first = await filled(storage);
  t.like(storage.shortage, { lack: 'disk space (ENOSPC)' });
  t.like(storage.lowSpace, { reserveBytes: 262_144, isSnapshotFutile: false });
  resizeDisk(mount, '2m');
  await first.waiting;
  await until('the reserve', () => storage.lowSpace === undefined);
  const second = await filled(storage);
  await Promise.all([t.throwsAsync(second.waiting, { code: 'PAXAKOS_STORAGE_FULL' }), storage.close()]);
  resizeDisk(mount, '3m');
  const again = fsStorage(options);
  t.is(await countOf((await again.open()).records), first.count + 1 + second.count);
  await append(again, 200_000);
  await again.close();
});

testOnDisk('H131 a nearly full disk keeps no old entries for peers', async (t) => {
  const storage = fsStorage({ directory: join(smallDisk(t), 'log'), segmentBytes: 131_072 });
  await storage.open();
  let round = 0;
  while (storage.lowSpace === undefined) {
    round += 1;
    await storage.append([{ parts: [bytesOf(round, 3_000)], rounds: { from: round, to: round } }]);
  }
  await storage.saveSnapshot(snapshotOf(round, bytesOf(1, 10)), { hasPeers: true });
  t.falsy(storage.lowSpace);
  await storage.close();
});

test('H131 a small log file is replaced if the next frame would make it grow', async (t) => {
  const disk = new SimulatedDisk();
  const space = { freeBytes: 1_000_000, totalBytes: 1_000_000 };
  const files = Object.assign(disk, { space: async () => space });
  const storage = new StableStorage(files, { directory, segmentBytes: 65_536, retain: { entries: 0, bytes: 0 } });
  await storage.open();
  space.freeBytes = 0;
  await append(storage, 60_000);
  await until('the next file', async () => (await disk.list(directory)).includes('log-0000000000000002.seg'));
  const path = `${directory}/log-0000000000000002.seg`;
  t.is(disk.bytes(path).length, 4_096);
  await append(storage, 10_000);
  t.is(Buffer.from(disk.bytes(path)).readUInt32LE(24), disk.bytes(path).length);
  t.is(await countOf((await storageOver(disk.cut(() => false)).open()).records), 2);
});

test('H131 a futile snapshot is forgotten once the reserve is free again', async (t) => {
  const disk = new SimulatedDisk();
  const space = { freeBytes: 0, totalBytes: 1_000_000 };
  const storage = storageOver(Object.assign(disk, { space: async () => space }));
  await storage.open();
  await storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10)));
  t.true(storage.lowSpace?.isSnapshotFutile);
  for (const freeBytes of [500_000, 200_000]) {
    space.freeBytes = freeBytes;
    await disk.pass(1_000);
  }
  t.like(storage.lowSpace, { freeBytes: 200_000, isSnapshotFutile: false });
  await storage.close();
});

test('H46 a disk quota counts as a full disk, although Node.js has no code for it', async (t) => {
  const disk = new SimulatedDisk();
  const storage = storageOver(disk);
  await storage.open();
  disk.onCall = (_, name, path) => {
    const fields = { code: 'UNKNOWN', errno: -constants.errno.EDQUOT };
    if (name === 'write' && path.includes('snapshot-'))
      throw Object.assign(new Error('UNKNOWN: unknown error'), fields);
  };
  const error = await t.throwsAsync(storage.saveSnapshot(snapshotOf(1, bytesOf(1, 10))), { message: /EDQUOT.*quota/ });
  t.like(error, { code: 'PAXAKOS_STORAGE_FULL', isTransient: true });
  await append(storage, 10);
  await storage.close();
});

for (const [code, type] of [
  ['ENOSPC', 'full'],
  ['EIO', 'failing'],
]) {
  for (const call of ['write', 'sync', 'rename']) {
    test(`H46 the log continues after a ${call} of the next segment has failed with ${code}`, async (t) => {
      const disk = new SimulatedDisk();
      const storage = storageOver(disk);
      const { troubles, first } = watch(storage);
      await storage.open();
      disk.onCall = (_, name, path) => {
        if (name === call && path.includes('2.seg')) throw Object.assign(new Error(code), { code });
      };
      await append(storage, 2_000);
      await first;
      disk.onCall = () => {};
      await append(storage, 2_000);
      await disk.pass(500);
      t.deepEqual(
        troubles.map((trouble) => trouble.type),
        [type, 'recovered'],
      );
      await storage.close();
      let count = 0;
      for await (const _ of (await storageOver(disk.cut(() => false)).open()).records) count += 1;
      t.is(count, 2);
    });
  }
}
