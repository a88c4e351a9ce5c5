import type { Storage } from '@paxakos/core/contracts';
import { bytesOf, expect, isSame } from '../transport/expect.ts';
import {
  count,
  expectSeeds,
  gather,
  joined,
  recordOf,
  type StorageCaseTable,
  type StorageHarness,
  snapshotOf,
} from './storage-harness.ts';

const roundsMax = 30_000;

const smallRetention = 'let the storage of the fixture retain at most 1,000 rounds';

/** Appends one record for each round, 50 at a time. */
async function appendRounds(storage: Storage, from: number, to: number, length: number): Promise<void> {
  for (let first = from; first <= to; first += 50) {
    const seeds = count(first, Math.min(first + 49, to));
    await storage.append(seeds.map((seed) => recordOf(seed, { from: seed, to: seed }, length)));
  }
}

/** Fails unless every record from `retainedFrom` onwards can be read. */
async function expectRetained(storage: Storage, last: number, length: number, when: string): Promise<void> {
  const { retainedFrom } = storage;
  expect(
    Number.isSafeInteger(retainedFrom) && retainedFrom >= 1,
    `retainedFrom is a round ${when}, not ${retainedFrom}`,
  );
  const seeds = retainedFrom > last ? [] : count(retainedFrom, last);
  const records = await gather(storage.read({ from: retainedFrom, to: roundsMax }));
  expectSeeds(records, seeds, `from retainedFrom (${retainedFrom}) onwards, ${when}`, length);
}

async function honest(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const length = 200;
  let last = 0;
  let before = 1;
  for (const round of [50, 500, 501, 5_000, 20_000]) {
    await appendRounds(storage, last + 1, round + 20, length);
    last = round + 20;
    await storage.saveSnapshot(snapshotOf(round, bytesOf(1_000, round)));
    await expectRetained(storage, last, length, `after the snapshot at round ${round}`);
    expect(storage.retainedFrom >= before, 'retainedFrom never decreases');
    before = storage.retainedFrom;
  }
  if (before === 1)
    console.warn(
      `paxakos conformance: no record was dropped, so no case has checked that code: ${smallRetention}, and declare trims`,
    );
}

async function trimmed(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await appendRounds(storage, 1, 10_000, 500);
  await storage.saveSnapshot(snapshotOf(9_990, bytesOf(100, 1)), { hasPeers: true });
  await expectRetained(storage, 10_000, 500, 'after a snapshot');
  const { retainedFrom } = storage;
  expect(retainedFrom > 1, `a snapshot after 10,000 rounds drops old records: ${smallRetention}`);
  expect(retainedFrom <= 9_991, `the rounds after the snapshot are retained; retainedFrom is ${retainedFrom}`);
}

async function honestAfterReopening(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const length = 200;
  for (const round of [1_000, 2_000, 9_000]) {
    const from = round === 1_000 ? 1 : round === 2_000 ? 1_001 : 2_001;
    await appendRounds(storage, from, round, length);
    await storage.saveSnapshot(snapshotOf(round, bytesOf(100, round)));
  }
  const { retainedFrom } = storage;
  await storage.close();
  const again = await harness.open();
  expect(again.storage.retainedFrom === retainedFrom, `retainedFrom is still ${retainedFrom} after a restart`);
  await expectRetained(again.storage, 9_000, length, 'after a restart');
}

async function readWhileDropped(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const length = 500;
  await appendRounds(storage, 1, 10_000, length);
  const seen: Uint8Array[] = [];
  for await (const record of storage.read({ from: 1, to: 10_000 })) {
    seen.push(record);
    if (seen.length === 10) await storage.saveSnapshot(snapshotOf(10_000, bytesOf(10, 1)));
  }
  expectSeeds(seen, count(1, 10_000), 'a reader that began before the snapshot', length);
}

async function standsFor(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await storage.append([recordOf(1), recordOf(2, { from: 1, to: 1 })]);
  const before = storage.append([recordOf(3)]); // appended, but not durable yet
  const saved = storage.saveSnapshot(snapshotOf(1, bytesOf(5_000, 77)));
  const after = storage.append([recordOf(4), recordOf(5, { from: 1, to: 1 })]);
  await Promise.all([before, saved, after]);
  await storage.append([recordOf(6)]);
  await storage.close();
  const { snapshot, records } = await harness.open();
  expect(snapshot?.round === 1 && isSame(snapshot.bytes, bytesOf(5_000, 77)), 'the snapshot is the one that was saved');
  expectSeeds(records, [4, 5, 6], 'the records that were appended after saveSnapshot was called, and no others');
}

async function newest(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const saves: Promise<void>[] = [];
  for (const seed of [1, 2, 3]) {
    saves.push(storage.append([recordOf(seed)]));
    saves.push(storage.saveSnapshot(snapshotOf(10 - seed, bytesOf(10, seed))));
  }
  await Promise.all(saves);
  await storage.append([recordOf(4)]);
  await storage.close();
  for (const _ of count(1, 2)) {
    const again = await harness.open();
    expect(again.snapshot?.round === 7, 'open returns the snapshot that was saved last, whatever its round');
    expect(again.snapshot !== undefined && isSame(again.snapshot.bytes, bytesOf(10, 3)), 'the snapshot is unaltered');
    expectSeeds(again.records, [4], 'the records after the snapshot');
    await again.storage.close();
  }
}

async function largeSnapshot(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const bytes = bytesOf(16 * 1_048_576, 5);
  await storage.saveSnapshot(snapshotOf(3, bytes));
  await storage.saveSnapshot(snapshotOf(4, new Uint8Array(0)));
  await storage.saveSnapshot(snapshotOf(5, bytes));
  await storage.close();
  const { snapshot } = await harness.open();
  expect(snapshot?.round === 5 && isSame(snapshot.bytes, bytes), 'a snapshot of 16 MiB is unaltered');
}

async function appendsContinue(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await storage.append([recordOf(1)]);
  const whole = snapshotOf(1, bytesOf(200_000, 7));
  await storage.saveSnapshot({
    round: 1,
    async *[Symbol.asyncIterator]() {
      let seed = 2;
      for await (const chunk of whole) {
        yield chunk;
        await storage.append([recordOf(seed)]);
        seed += 1;
      }
    },
  });
  await storage.close();
  const { snapshot, records } = await harness.open();
  expect(snapshot !== undefined && isSame(snapshot.bytes, bytesOf(200_000, 7)), 'the snapshot is complete');
  expectSeeds(records, [2, 3, 4], 'the records appended while the snapshot was read');
}

async function failedSnapshot(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  await storage.append([recordOf(1)]);
  await storage.saveSnapshot(snapshotOf(1, bytesOf(100, 1)));
  await storage.append([recordOf(2)]);
  const reason = new Error('the state cannot be encoded');
  const broken = storage.saveSnapshot({
    round: 2,
    async *[Symbol.asyncIterator]() {
      yield bytesOf(100_000, 2);
      throw reason;
    },
  });
  const error = await broken.catch((thrown: unknown) => thrown);
  expect(error === reason, 'saveSnapshot rejects with the error that the snapshot threw');
  await storage.append([recordOf(3)]);
  await storage.close();
  const again = await harness.open();
  expect(again.snapshot?.round === 1 && isSame(again.snapshot.bytes, bytesOf(100, 1)), 'the previous snapshot remains');
  expectSeeds(again.records, [2, 3], 'the records after the previous snapshot');
  await again.storage.saveSnapshot(snapshotOf(3, bytesOf(10, 3)));
}

async function ranges(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  const bytes = bytesOf(200_000, 7);
  await storage.saveSnapshot(snapshotOf(1, bytes));
  const stored = await storage.openSnapshot();
  if (stored === undefined) throw new Error('the snapshot cannot be opened');
  expect(stored.round === 1 && stored.bytesLength === bytes.length, 'an open snapshot has its round and its length');
  for (const when of ['', ' after a newer snapshot was saved']) {
    for (const [from, to] of [
      [0, 1],
      [65_000, 70_000],
      [131_063, 131_065],
      [199_999, 200_000],
      [5, 5],
    ] as const)
      expect(isSame(joined(await gather(stored.read(from, to))), bytes.subarray(from, to)), `${from} to ${to}${when}`);
    expect(isSame(joined(await gather(stored.read())), bytes), `all bytes${when}`);
    await storage.saveSnapshot(snapshotOf(2, bytesOf(10, 2)));
  }
  await stored.close();
  await stored.close();
  const newest = await storage.openSnapshot();
  expect(newest?.round === 2, 'openSnapshot opens the snapshot that was saved last');
}

export const snapshotCases: StorageCaseTable = [
  ['retainedFrom: read returns every record from this round onwards', honest],
  ['retainedFrom: rises when a snapshot drops old records, but not beyond the snapshot', trimmed, ['trims']],
  ['retainedFrom: stays correct after a restart', honestAfterReopening, ['durable']],
  ['a reader gets all records that existed when it began, even if a snapshot drops them', readWhileDropped],
  ['a snapshot replaces records appended before saveSnapshot was called, and no later ones', standsFor, ['durable']],
  ['open returns the snapshot that was saved last', newest, ['durable']],
  ['a snapshot of 16 MiB is returned unchanged, even after an empty one', largeSnapshot, ['durable']],
  ['H82 appends resolve while a snapshot is being read', appendsContinue, ['durable']],
  ['saveSnapshot changes nothing if reading the new snapshot throws', failedSnapshot, ['durable']],
  ['any range of a snapshot can be read, even after a newer one was saved', ranges, ['durable']],
];
