import { bytesOf, expect, isSame, seedOf } from '../transport/expect.ts';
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

async function reopened(harness: StorageHarness): Promise<void> {
  let next = 1;
  for (const _ of count(1, 5)) {
    const { storage, records } = await harness.open();
    expectSeeds(records, count(1, next - 1), 'all earlier appends');
    for (const __ of count(1, 50)) {
      await storage.append([recordOf(next, { from: next, to: next }), recordOf(next + 1)]);
      next += 2;
    }
    await storage.close();
  }
  const { storage } = await harness.open();
  const seeds = count(1, next - 1).filter((seed) => seed % 2 === 1);
  expectSeeds(await gather(storage.read({ from: 1, to: next })), seeds, 'a read by rounds after a restart');
}

async function writtenOut(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const appends = count(1, 1_000).map((seed) => storage.append([recordOf(seed)]));
  await storage.close();
  await Promise.all(appends);
  const { records } = await harness.open();
  expectSeeds(records, count(1, 1_000), 'the appends immediately before close');
}

async function oncePerOpen(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await storage.append(count(1, 100).map((seed) => recordOf(seed)));
  await storage.close();
  const again = await harness.make();
  const { records } = await again.open();
  await again.append([recordOf(101)]);
  expectSeeds(await gather(records), count(1, 100), 'the records that existed at open, and no later ones');
}

async function largeLog(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const length = 1_000;
  for (const turn of count(0, 19)) {
    await storage.append(
      count(turn * 1_000 + 1, turn * 1_000 + 1_000).map((seed) => recordOf(seed, undefined, length)),
    );
  }
  await storage.close();
  const { records } = await harness.open();
  expectSeeds(records, count(1, 20_000), 'a log of 20 MB', length);
}

async function crashed(harness: StorageHarness): Promise<void> {
  let next = 1;
  let resolved = 0;
  for (const turn of count(1, 10)) {
    const { storage, records } = await harness.open();
    expect(records.length >= resolved, `${resolved} records survive a crash; ${records.length} did`);
    expectSeeds(records, count(1, records.length), 'the records that survive a crash are the first ones');
    next = records.length + 1;
    resolved = records.length;
    for (const _ of count(1, turn)) {
      const appends = count(next, next + 9).map((seed) => storage.append([recordOf(seed)]));
      next += 10;
      await Promise.all(appends);
      resolved = next - 1;
    }
    for (const seed of count(next, next + 5)) storage.append([recordOf(seed)]).catch(() => {});
    await harness.crash();
  }
}

async function crashedSnapshot(harness: StorageHarness): Promise<void> {
  for (const turn of count(1, 10)) {
    const { storage, snapshot, records } = await harness.open();
    if (turn > 1) {
      expect(snapshot !== undefined, 'a saved snapshot survives a crash');
      expect(isSame(snapshot.bytes, bytesOf(3_000, snapshot.round)), 'a snapshot that survives a crash is complete');
      expect(
        snapshot.round === turn - 1 || snapshot.round === turn * 100,
        'the last saved snapshot survives a crash, or the one that was being saved',
      );
      const expected = snapshot.round === turn - 1 ? [turn - 1] : [];
      expect(
        records.length >= expected.length && records.every((record) => seedOf(record) >= turn - 1),
        'only the records after the snapshot survive a crash',
      );
    }
    await storage.append([recordOf(1_000 + turn)]);
    await storage.saveSnapshot(snapshotOf(turn, bytesOf(3_000, turn)));
    await storage.append([recordOf(turn)]);
    const round = (turn + 1) * 100;
    storage.saveSnapshot(snapshotOf(round, bytesOf(3_000, round))).catch(() => {});
    await harness.crash();
  }
}

async function oldDamage(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  for (const seed of count(1, 50)) await storage.append([recordOf(seed, { from: seed, to: seed })]);
  await storage.saveSnapshot(snapshotOf(50, bytesOf(100, 50)));
  for (const seed of count(51, 60)) await storage.append([recordOf(seed, { from: seed, to: seed })]);
  await storage.close();
  await harness.fixture.damage?.();
  const { records, snapshot, storage: again } = await harness.open();
  expect(snapshot?.round === 50, 'the snapshot is there');
  expectSeeds(records, count(51, 60), 'all records after the snapshot');
  const { retainedFrom } = again;
  expect(
    retainedFrom > 1 && retainedFrom <= 51,
    `the damaged record is not retained, but later ones are; retainedFrom is ${retainedFrom}`,
  );
  const retained = await gather(again.read({ from: retainedFrom, to: 60 }));
  expectSeeds(retained, count(retainedFrom, 60), 'all records from retainedFrom onwards');
}

async function newDamage(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  for (const seed of count(1, 50)) await storage.append([recordOf(seed, { from: seed, to: seed })]);
  await storage.close();
  await harness.fixture.damage?.();
  const damaged = await harness.make();
  const opened = async (): Promise<unknown> => gather((await damaged.open()).records);
  await expectCode(opened, 'PAXAKOS_STORAGE_CORRUPT', 'reading a log with a damaged record');
}

export const durabilityCases: StorageCaseTable = [
  ['all appended records are returned, in order, after a restart', reopened, ['durable']],
  ['close writes all earlier appends', writtenOut, ['durable']],
  ['open returns only the records that existed when it was called', oncePerOpen, ['durable']],
  ['a log of 20,000 records can be opened', largeLog, ['durable']],
  [
    'H3 after a crash, the log is a prefix of the appended records, and holds every resolved append',
    crashed,
    ['durable', 'crash'],
  ],
  [
    'H39 after a crash, there is a complete snapshot: the last saved one, or a newer one',
    crashedSnapshot,
    ['durable', 'crash'],
  ],
  ['H43 a log opens if only records that its snapshot covers are damaged', oldDamage, ['durable', 'damage']],
  ['H43 a log is refused if a record that no snapshot covers is damaged', newDamage, ['durable', 'damage']],
];
