// Goal: no power cut makes a directory look like a copy, although the storage itself replaces files (H116). Method: a simulated disk that loses any
// part of the unsynced changes. After each call of the storage, the inventory that a power cut would leave must match the files beside it.
import { failingFiles, seedCount } from '@paxakos/testing';
import test from 'ava';
import type { FileSystem } from '../../src/files/file-system.ts';
import { inventoryName, pathsByKey } from '../../src/lock/inventory.ts';
import { StableStorage } from '../../src/stable-storage.ts';
import { directory, Model, randomOf } from '../model.ts';
import { SimulatedDisk } from '../simulated-disk.ts';

/** Returns the files in the inventory, by their keys. An inventory that is missing or torn has none. */
function inventoryOn(disk: SimulatedDisk): Record<string, string> {
  try {
    return JSON.parse(Buffer.from(disk.bytes(`${directory}/${inventoryName}`)).toString()).files;
  } catch {
    return {};
  }
}

async function differencesOn(disk: SimulatedDisk): Promise<string[]> {
  const recorded = inventoryOn(disk);
  if (Object.keys(recorded).length === 0) return [];
  const paths = [...(await pathsByKey(disk, directory))];
  return paths
    .filter(([key, path]) => key in recorded && recorded[key] !== String(disk.idOf(path)))
    .map(([key]) => key);
}

function storageOn(disk: SimulatedDisk, holder: string, failsNow: () => boolean): StableStorage {
  const lock = disk.lock.bind(disk);
  const files = Object.assign(disk, {
    identify: async (path: string) => String(disk.idOf(path)),
    lock: async (path: string) => ({ ...(await lock(path)), holders: { current: holder } }),
  }) as FileSystem;
  const failing = failingFiles(files, ({ name, path }) =>
    (name === 'identify' || (name !== 'remove' && path.includes(inventoryName))) && failsNow() ? 'ENOMEM' : undefined,
  );
  return new StableStorage(failing, { directory, segmentBytes: 4_096, retain: { entries: 0, bytes: 0 } });
}

test('H116 a power cut at any moment leaves an inventory that matches the files', async (t) => {
  const from = Number(process.env['FROM'] ?? 0);
  for (let seed = from; seed < from + seedCount(20, 100); seed += 1) {
    const random = randomOf(seed);
    const model = new Model(seed);
    const disk = new SimulatedDisk();
    const cuts: SimulatedDisk[] = [];
    disk.isSlow = seed % 2 === 0;
    disk.onCall = () => void cuts.push(disk.copy(() => random(2) === 0));
    const storage = storageOn(disk, `holder ${seed}`, () => seed % 4 === 3 && random(4) === 0);
    await storage.open();
    for (let round = 0; round < 4; round += 1) {
      await model.work(storage, 8);
      await Promise.all([disk.pass(1_000), model.save(storage)]);
    }
    await storage.close();
    for (const [at, left] of cuts.entries())
      t.deepEqual(await differencesOn(left), [], `seed ${seed}, before ${disk.calls[at]}`);
    const unlisted = [...(await pathsByKey(disk, directory)).keys()].filter((key) => !(key in inventoryOn(disk)));
    if (seed % 4 !== 3) t.deepEqual(unlisted, [], `seed ${seed}`);
  }
});
