// Goal: the storage survives and reports a disk that is full or fails only while spare work runs, and a failed file frees its space (H46).
// Method: fill a small tmpfs for a moment, and make calls to a simulated disk fail.
import { existsSync } from 'node:fs';
import { readdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Storage, StorageTrouble } from '@paxakos/core/contracts';
import { skipUnless } from '@paxakos/testing';
import test from 'ava';
import { fsStorage } from '../src/index.ts';
import { bytesOf, snapshotOf, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';
import { canMount, smallDisk } from './small-disk.ts';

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
  const mount = await smallDisk(t);
  const directory = join(mount, 'log');
  const storage = fsStorage({ directory, segmentBytes: 262_144 });
  const { troubles, first } = watch(storage);
  await storage.open();
  await writeFile(join(mount, 'ballast'), new Uint8Array(600_000));
  await append(storage, 150_000);
  await first;
  t.deepEqual(drafts(await readdir(directory)), []);
  await rm(join(mount, 'ballast'));
  await append(storage, 150_000);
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
