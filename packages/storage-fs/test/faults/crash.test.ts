// Goal: the storage returns everything that it acknowledged, and nothing that was not appended, whenever the power fails and
// whichever unsynced bytes and file names reach the disk. Method: a simulated disk that can lose unsynced changes, and a model
// that records what the storage acknowledged.
import { casesOf, seedCount } from '@paxakos/testing';
import test from 'ava';
import * as fc from 'fast-check';
import { Model, randomOf, storageOver } from '../model.ts';
import { SimulatedDisk } from '../simulated-disk.ts';

/** Calls `work`, and cuts the power at the disk call with the number `cutAt`. Returns the disk as the power cut has left it. */
async function cutDuring(
  disk: SimulatedDisk,
  cutAt: number,
  isKept: () => boolean,
  work: () => Promise<void>,
): Promise<SimulatedDisk> {
  return await new Promise<SimulatedDisk>((resolve, reject) => {
    disk.onCall = (index) => {
      if (index === cutAt) resolve(disk.cut(isKept));
    };
    work().then(() => resolve(disk.cut(isKept)), reject);
  });
}

const subsets: Record<string, (seed: number) => () => boolean> = {
  'all unsynced data': () => () => true,
  'no unsynced data': () => () => false,
  'a random part of the unsynced data': (seed) => {
    const random = randomOf(seed);
    return () => random(2) === 0;
  },
};

for (const [name, subset] of casesOf(subsets, 'a random part of the unsynced data')) {
  test(`H2 H3 H8 H48 a power cut at any moment loses no acknowledged data if ${name} reaches the disk`, async (t) => {
    const whole = new SimulatedDisk();
    await new Model(1).work(await opened(whole), 60);
    t.true(whole.calls.length > 200);
    for (let cutAt = 0; cutAt <= whole.calls.length; cutAt += 1) {
      const model = new Model(1);
      const disk = new SimulatedDisk();
      const left = await cutDuring(disk, cutAt, subset(cutAt), async () => model.work(await opened(disk), 60));
      await t.notThrowsAsync(model.check(storageOver(left)), `cut before call ${cutAt}, ${whole.calls[cutAt]}`);
    }
  });
}

async function opened(disk: SimulatedDisk): Promise<ReturnType<typeof storageOver>> {
  const storage = storageOver(disk);
  await storage.open();
  return storage;
}

test('H2 H3 H44 H48 random workloads, power cuts and restarts lose no acknowledged data', async (t) => {
  const lives = fc.array(fc.record({ cutAt: fc.nat(120), keep: fc.nat(4), steps: fc.nat(25), closes: fc.boolean() }), {
    minLength: 1,
    maxLength: 6,
  });
  const run = fc.property(fc.nat(), lives, async (seed, all) => {
    const random = randomOf(seed);
    const model = new Model(seed);
    let disk = new SimulatedDisk();
    for (const { cutAt, keep, steps, closes } of all) {
      const alive = disk;
      alive.isSlow = seed % 2 === 0;
      disk = await cutDuring(
        alive,
        cutAt,
        () => random(4) < keep,
        async () => {
          const storage = storageOver(alive);
          await model.check(storage);
          await model.work(storage, steps);
          if (closes) await storage.close();
        },
      );
    }
    await model.check(storageOver(disk));
  });
  const { FROM } = process.env;
  await t.notThrowsAsync(fc.assert(run, { numRuns: seedCount(400, 400), ...(FROM && { seed: Number(FROM) }) }));
});

test('H45 a record that a failed sync left only in the page cache is durable once a restart has read it back', async (t) => {
  const disk = new SimulatedDisk();
  const model = new Model(3);
  const storage = storageOver(disk);
  await storage.open();
  let fails = false;
  disk.onCall = (_, name) => {
    if (fails && name === 'sync') throw Object.assign(new Error('EIO'), { code: 'EIO' });
  };
  await model.work(storage, 3);
  const before = model.appended.length;
  fails = true;
  await t.throwsAsync(storage.append([{ parts: [new Uint8Array([1, 2, 3])] }]), { code: 'PAXAKOS_STORAGE_POISONED' });
  await storage.close();
  fails = false;
  const again = storageOver(disk);
  const { records } = await again.open();
  let count = 0;
  for await (const _ of records) count += 1;
  const left = disk.cut(() => false);
  let after = 0;
  for await (const _ of (await storageOver(left).open()).records) after += 1;
  t.is(after, count);
  t.true(before >= 3);
});

test('a short write is continued until all bytes are written', async (t) => {
  const disk = new SimulatedDisk();
  disk.writeBytesMax = 37;
  const model = new Model(5);
  await model.work(await opened(disk), 10);
  await t.notThrowsAsync(model.check(storageOver(disk.copy())));
});

for (const [what, parent] of [
  ['the log directory', '/data'],
  ['the parent of the log directory', '/'],
] as const) {
  test(`H48 ${what} survives a power cut, even if the first sync of its directory entry failed`, async (t) => {
    const disk = new SimulatedDisk();
    const syncDirectory = disk.syncDirectory.bind(disk);
    disk.syncDirectory = async (path) => {
      if (path === parent) throw Object.assign(new Error('EIO'), { code: 'EIO' });
      await syncDirectory(path);
    };
    await t.throwsAsync(storageOver(disk).open(), { code: 'PAXAKOS_STORAGE_FAILED' });
    disk.syncDirectory = syncDirectory;
    const model = new Model(1);
    await model.work(await opened(disk), 10);
    await t.notThrowsAsync(model.check(storageOver(disk.cut(() => false))));
  });
}

test('H48 a power cut during open loses nothing, even if the previous process died during a directory sync', async (t) => {
  const whole = new SimulatedDisk();
  await new Model(1).work(await opened(whole), 60);
  for (const [at, call] of whole.calls.entries()) {
    if (!call.startsWith('syncDirectory')) continue;
    for (let cutAfter = 4; cutAfter < 12; cutAfter += 1) {
      const disk = new SimulatedDisk();
      const model = new Model(1);
      const storage = await opened(disk);
      disk.onCall = (index) => {
        if (index === at) throw Object.assign(new Error('EIO'), { code: 'EIO' });
      };
      await model.work(storage, 60).catch(() => {});
      await storage.close();
      const random = randomOf(at * 100 + cutAfter);
      const left = await cutDuring(
        disk,
        disk.calls.length + cutAfter,
        () => random(2) === 0,
        async () => void (await opened(disk)),
      );
      await t.notThrowsAsync(model.check(storageOver(left)), `call ${at}, and ${cutAfter} calls after the restart`);
    }
  }
});
