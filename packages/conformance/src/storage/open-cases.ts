import { expect } from '../transport/expect.ts';
import { expectNoLeak } from '../transport/expect-no-leak.ts';
import {
  count,
  expectCode,
  expectSeeds,
  gather,
  recordOf,
  type StorageCaseTable,
  type StorageHarness,
  snapshotOf,
} from './storage-harness.ts';

async function empty(harness: StorageHarness): Promise<void> {
  const { storage, snapshot, records } = await harness.open();
  expect(snapshot === undefined, 'an empty location has no snapshot');
  expect(records.length === 0, 'an empty location has no records');
  expect(storage.retainedFrom === 1, 'nothing has been dropped');
  expect((await gather(storage.read({ from: 1, to: 1_000 }))).length === 0, 'there is nothing to read');
}

async function notOpen(harness: StorageHarness): Promise<void> {
  const storage = await harness.make();
  const code = 'PAXAKOS_STORAGE_CLOSED';
  const check = async (when: string): Promise<void> => {
    await expectCode(() => storage.append([recordOf(1)]), code, `append ${when}`);
    await expectCode(() => storage.saveSnapshot(snapshotOf(1, new Uint8Array(1))), code, `saveSnapshot ${when}`);
    await expectCode(() => storage.openSnapshot(), code, `openSnapshot ${when}`);
    await expectCode(() => gather(storage.read({ from: 1, to: 2 })), code, `read ${when}`);
  };
  await check('before open');
  await storage.open();
  await storage.append([recordOf(1)]);
  await storage.close();
  await check('after close');
}

async function closedTwice(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const appended = storage.append([recordOf(1)]);
  await Promise.all([storage.close(), storage.close(), appended]);
  await storage.close();
  const unopened = await harness.make();
  await unopened.close();
}

async function openedTwice(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await expectCode(() => storage.open(), 'PAXAKOS_STORAGE_LOCKED', 'a second call to open');
  await storage.append([recordOf(1, { from: 1, to: 1 })]);
  expectSeeds(await gather(storage.read({ from: 1, to: 1 })), [1], 'a read after the refusal of a second open');
}

async function exclusive(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const second = await harness.make();
  await expectCode(() => second.open(), 'PAXAKOS_STORAGE_LOCKED', 'open by a second storage');
  await storage.append([recordOf(1, { from: 1, to: 1 })]);
  await storage.close();
  const third = await harness.make();
  await third.open();
}

async function manyOpeners(harness: StorageHarness): Promise<void> {
  const storages = await Promise.all(count(1, 8).map(() => harness.make()));
  const openings = await Promise.allSettled(storages.map((storage) => storage.open()));
  const holders = openings.filter(({ status }) => status === 'fulfilled').length;
  expect(holders <= 1, `at most one of 8 storages opens one location at a time; ${holders} did`);
}

async function nothingLeft(harness: StorageHarness): Promise<void> {
  const use = async (seeds: readonly number[]): Promise<void> => {
    for (const seed of seeds) {
      const { storage } = await harness.open();
      await storage.append([recordOf(seed, { from: seed, to: seed })]);
      await storage.saveSnapshot(snapshotOf(seed, new Uint8Array(100)));
      for await (const _ of storage.read({ from: 1, to: 10 })) break;
      await storage.close();
    }
  };
  await expectNoLeak(
    harness.fixture,
    () => use([1]),
    () => use(count(2, 6)),
  );
}

export const openCases: StorageCaseTable = [
  ['an empty location has no snapshot and no records', empty],
  ['a storage that is not open rejects reads and writes with PAXAKOS_STORAGE_CLOSED', notOpen],
  ['close may be called twice, and on a storage that was never opened', closedTwice],
  ['a storage can be opened only once', openedTwice],
  ['H49 a second storage at the same location is refused until the first one is closed', exclusive, ['exclusive']],
  ['H49 if many storages open one location at once, at most one succeeds', manyOpeners, ['exclusive']],
  ['nothing keeps the process alive after close', nothingLeft, ['resources']],
];
