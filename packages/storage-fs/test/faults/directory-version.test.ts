// Goal: a directory of version 1 is converted without a loss, and a release that knows only version 1 either sees its newest snapshot or refuses
// it (H115). Method: a simulated disk whose power fails at each call of a conversion.
import test from 'ava';
import { placedBackup, placedFence } from '../../src/snapshots/placed-backup.ts';
import type { StableStorage } from '../../src/stable-storage.ts';
import { directory, Model, numberOf, randomOf, storageOver } from '../model.ts';
import { firstSegment, toVersion1, verdictOfOlder } from '../older-release.ts';
import { SimulatedDisk } from '../simulated-disk.ts';

/** Returns a directory of version 1. It has up to three snapshots, because the older ones were being read when its process ended. */
async function oldDirectory(steps: number, saves: number): Promise<[SimulatedDisk, Model]> {
  const [disk, model] = [new SimulatedDisk(), new Model(2)];
  const storage = storageOver(disk);
  await storage.open();
  await model.work(storage, steps);
  await model.appendOften(storage, 2);
  for (let count = 0; count < saves; count += 1) {
    await storage.openSnapshot();
    await model.save(storage);
  }
  await storage.close();
  await toVersion1(disk);
  return [disk, model];
}

for (const [what, steps, saves, hasFirst] of [
  ['without a snapshot', 0, 0, true],
  ['with its first segment', 0, 3, true],
  ['without its first segment', 60, 2, false],
] as const)
  test(`H115 a power cut during the conversion of a directory ${what} loses nothing`, async (t) => {
    const [disk, model] = await oldDirectory(steps, saves);
    t.is((await disk.list(directory)).includes(firstSegment), hasFirst);
    const cuts: SimulatedDisk[] = [];
    disk.onCall = () => {
      for (let seed = 0; seed < 12; seed += 1) {
        const random = randomOf(seed);
        cuts.push(disk.copy(() => seed > 0 && random(2) === 0));
      }
    };
    await storageOver(disk).open();
    t.is(await verdictOfOlder(disk.copy(() => false)), 'refuses');
    const verdicts = new Set<string>();
    for (const left of cuts) {
      verdicts.add(await verdictOfOlder(left));
      await model.copy().check(storageOver(left));
      const converted = left.copy(() => false);
      t.is(await verdictOfOlder(converted), 'refuses');
      t.notRegex((await converted.list(directory)).join(), /\.snap\b/);
    }
    t.deepEqual([...verdicts].sort(), ['opens', 'refuses']);
  });

test('H115 a power cut during a conversion does not bring back a deleted snapshot for an older release', async (t) => {
  const [disk] = await oldDirectory(0, 2);
  await disk.remove(`${directory}/snapshot-0000000000000001.snap`);
  const cuts: SimulatedDisk[] = [];
  disk.onCall = () => {
    for (let seed = 0; seed < 20; seed += 1) {
      const random = randomOf(seed);
      cuts.push(disk.copy(() => random(2) === 0));
    }
  };
  await storageOver(disk).open();
  for (const left of cuts) t.not(await verdictOfOlder(left), 'misreads');
});

test('H115 a start that is refused reads a directory of version 1, and leaves it as it is', async (t) => {
  const [disk, model] = await oldDirectory(60, 1);
  const storage = storageOver(disk);
  disk.calls = [];
  storage.deferChanges();
  await model.check(storage);
  await storage.close();
  t.deepEqual(disk.calls, ['makeDirectory log']);
});

test('H115 a snapshot can be read while its name changes', async (t) => {
  const [disk] = await oldDirectory(60, 1);
  const storage = storageOver(disk);
  storage.deferChanges();
  await storage.open();
  const reader = await storage.openSnapshot();
  disk.isSlow = true;
  let isDone = false;
  const converted = storage.append([]).then(() => (isDone = true));
  for (; !isDone; await new Promise(setImmediate))
    for await (const chunk of reader?.read() ?? []) t.is(numberOf(chunk), reader?.round as number);
  await converted;
  t.is(await verdictOfOlder(disk), 'refuses');
});

test('a conversion that fails rejects the start, and the next start completes it', async (t) => {
  const [disk, model] = await oldDirectory(0, 2);
  disk.onCall = (_, name) => {
    if (name === 'rename') throw Object.assign(new Error('EIO'), { code: 'EIO' });
  };
  await t.throwsAsync(storageOver(disk).open(), { message: /EIO/ });
  disk.onCall = () => {};
  await model.check(storageOver(disk));
  t.notRegex((await disk.list(directory)).join(), /\.snap\b/);
});

async function worked(): Promise<[SimulatedDisk, StableStorage]> {
  const disk = new SimulatedDisk();
  const storage = storageOver(disk);
  await storage.open();
  await new Model(1).work(storage, 60);
  return [disk, storage];
}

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

test('H115 a placed backup keeps older releases out', async (t) => {
  const disk = new SimulatedDisk();
  for (const path of ['/data', directory]) await disk.makeDirectory(path);
  for (const { name, header } of [placedFence, placedBackup])
    await (await disk.open(`${directory}/${name}`, 'create')).write([header], 0);
  t.is(await verdictOfOlder(disk), 'refuses');
  t.truthy((await storageOver(disk).open()).backup);
  t.is(await verdictOfOlder(disk), 'refuses');
});
