// Goal: a directory changes its version in both directions without a loss, and a release that knows only version 1 either sees its newest
// snapshot or refuses it (H115). Method: a simulated disk whose power fails at each call of a conversion.
import test from 'ava';
import { placedBackup, placedFence } from '../../src/snapshots/placed-backup.ts';
import type { StableStorage } from '../../src/stable-storage.ts';
import { bytesOf, directory, Model, numberOf, randomOf, snapshotOf, storageOver } from '../model.ts';
import { firstSegment, verdictOfOlder } from '../older-release.ts';
import { SimulatedDisk } from '../simulated-disk.ts';

/** Converts with and without a snapshot, with the first segment and its stub, and beside an older snapshot that is still being read. */
async function convertOften(model: Model, storage: StableStorage): Promise<void> {
  await storage.open();
  for (const steps of [0, 0, 4, 4, 12, 12]) {
    const reader = await storage.openSnapshot();
    await Promise.all([model.work(storage, steps), storage.useFormat(steps === 4 ? 8 : 7)]);
    for (const version of steps === 12 ? [8, 7, 8] : [7, 8, 7]) await storage.useFormat(version);
    await reader?.close();
  }
}

for (const keptOfFour of [0, 2, 4])
  test(`H115 a power cut during a conversion loses nothing, if ${keptOfFour} of 4 changes reach the disk`, async (t) => {
    const whole = new SimulatedDisk();
    await convertOften(new Model(2), storageOver(whole));
    t.true(whole.calls.includes(`remove ${firstSegment}`), 'the first segment has become a stub');
    const verdicts = new Set<string>();
    for (let cutAt = 0; cutAt < whole.calls.length; cutAt += 1) {
      const [disk, model, random] = [new SimulatedDisk(), new Model(2), randomOf(cutAt)];
      const left = await new Promise<SimulatedDisk>((resolve, reject) => {
        disk.onCall = (index) => index === cutAt && resolve(disk.cut(() => random(4) < keptOfFour));
        convertOften(model, storageOver(disk)).catch(reject);
      });
      const where = `cut before call ${cutAt}, ${whole.calls[cutAt]}`;
      verdicts.add(await verdictOfOlder(left));
      t.false(verdicts.has('misreads'), where);
      const storage = storageOver(left);
      await t.notThrowsAsync(model.check(storage), where);
      const version = cutAt % 2 === 0 ? 7 : 8;
      await storage.useFormat(version);
      t.is(await verdictOfOlder(left.cut(() => false)), version === 7 ? 'opens' : 'refuses', where);
    }
    t.deepEqual([...verdicts].sort(), ['opens', 'refuses']);
  });

async function worked(): Promise<[SimulatedDisk, StableStorage]> {
  const disk = new SimulatedDisk();
  const storage = storageOver(disk);
  await storage.open();
  await new Model(1).work(storage, 60);
  return [disk, storage];
}

test('H115 a power cut during a conversion shows an older release neither a deleted snapshot nor a missing one', async (t) => {
  // The first segment still has its records, so that no stub is made, whose creation would sync the directory.
  const disk = new SimulatedDisk();
  const storage = storageOver(disk);
  await storage.open();
  await storage.useFormat(7);
  await storage.saveSnapshot(snapshotOf(900, bytesOf(900, 50)));
  await storage.saveSnapshot(snapshotOf(901, bytesOf(901, 50)));
  const cuts: SimulatedDisk[] = [];
  disk.onCall = () => {
    for (let seed = 0; seed < 20; seed += 1) {
      const random = randomOf(seed);
      cuts.push(disk.copy(() => random(2) === 0));
    }
  };
  for (const version of [8, 7]) await storage.useFormat(version);
  for (const left of cuts) t.not(await verdictOfOlder(left), 'misreads');
});

test('H115 a snapshot can be read while its name changes', async (t) => {
  const [disk, storage] = await worked();
  const reader = await storage.openSnapshot();
  await storage.saveSnapshot(snapshotOf(900, bytesOf(900, 50)));
  disk.isSlow = true;
  for (const version of [7, 8]) {
    let isDone = false;
    const converted = storage.useFormat(version).then(() => (isDone = true));
    for (; !isDone; await new Promise(setImmediate))
      for await (const chunk of reader?.read() ?? []) t.is(numberOf(chunk), reader?.round as number);
    await converted;
  }
  await reader?.close();
  t.is((await disk.list(directory)).filter((name) => name.startsWith('snapshot-')).length, 1);
});

test('H115 a conversion does not wait for a snapshot, which then gets the name of the new version', async (t) => {
  const [disk, storage] = await worked();
  for (const version of [7, 8]) {
    await storage.saveSnapshot({
      round: 900 + version,
      async *[Symbol.asyncIterator]() {
        await storage.useFormat(version);
        yield bytesOf(900, 50);
      },
    });
    t.is(await verdictOfOlder(disk), version === 7 ? 'opens' : 'refuses');
  }
});

test('H115 the stub of a later version is refused, and stays as it is', async (t) => {
  const [disk, storage] = await worked();
  await storage.close();
  disk.bytes(`${directory}/${firstSegment}`)[8] = 9;
  await t.throwsAsync(storageOver(disk).open(), { code: 'PAXAKOS_STORAGE_VERSION', message: /has format version 9/ });
  t.is(disk.bytes(`${directory}/${firstSegment}`)[8], 9);
});

test('H115 without room for the stub, the first segment stays as the fence', async (t) => {
  const [disk, model] = [new SimulatedDisk(), new Model(1)];
  const first = storageOver(disk);
  await first.open();
  disk.onCall = (_, name, path) => {
    if (name === 'create' && path.includes(firstSegment)) throw Object.assign(new Error('full'), { code: 'ENOSPC' });
  };
  await model.work(first, 60);
  await first.close();
  const second = storageOver(disk);
  await model.check(second);
  await second.close();
  t.is(await verdictOfOlder(disk), 'refuses');
  disk.onCall = () => {};
  await storageOver(disk).open();
  t.is(disk.bytes(`${directory}/${firstSegment}`).length, 512);
});

test('H115 a fence that was deleted returns at the next start', async (t) => {
  const [disk, storage] = await worked();
  await storage.close();
  await disk.remove(`${directory}/${firstSegment}`);
  t.is(await verdictOfOlder(disk), 'misreads');
  await storageOver(disk).open();
  t.is(await verdictOfOlder(disk), 'refuses');
});

test('H115 a directory without its snapshot is refused, even if only the fence remains', async (t) => {
  const [disk, storage] = await worked();
  await storage.close();
  for (const pattern of [/^snapshot-/, /^(synced|log)-(?!0+1\.seg)/]) {
    for (const name of await disk.list(directory)) if (pattern.test(name)) await disk.remove(`${directory}/${name}`);
    const message = /the snapshot that has replaced this segment is missing/;
    await t.throwsAsync(storageOver(disk).open(), { code: 'PAXAKOS_STORAGE_CORRUPT', message });
  }
});

test('H115 a placed backup keeps older releases out, until the directory is converted back', async (t) => {
  const disk = new SimulatedDisk();
  for (const path of ['/data', directory]) await disk.makeDirectory(path);
  for (const { name, header } of [placedFence, placedBackup])
    await (await disk.open(`${directory}/${name}`, 'create')).write([header], 0);
  t.is(await verdictOfOlder(disk), 'refuses');
  for (const [version, verdict] of [
    [8, 'refuses'],
    [7, 'opens'],
    [8, 'refuses'],
  ] as const) {
    const storage = storageOver(disk);
    t.truthy((await storage.open()).backup);
    await storage.useFormat(version);
    await storage.close();
    t.is(await verdictOfOlder(disk), verdict);
  }
});

test('a conversion that fails poisons the storage, and is reported', async (t) => {
  const [disk, storage] = await worked();
  const reported: string[] = [];
  storage.onFailure(({ code }) => reported.push(code));
  disk.onCall = (_, name) => {
    if (name === 'rename') throw Object.assign(new Error('EIO'), { code: 'EIO' });
  };
  await t.throwsAsync(storage.useFormat(7), { code: 'PAXAKOS_STORAGE_POISONED' });
  await t.throwsAsync(storage.append([]), { code: 'PAXAKOS_STORAGE_POISONED' });
  t.deepEqual(reported, ['PAXAKOS_STORAGE_POISONED']);
});
