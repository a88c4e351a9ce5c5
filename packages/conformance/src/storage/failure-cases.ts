import { isPaxakosError, type Storage, type StorageError } from '@paxakos/core/contracts';
import { bytesOf, ends, expect } from '../transport/expect.ts';
import {
  count,
  expectSeeds,
  recordOf,
  type StorageCaseTable,
  type StorageHarness,
  snapshotOf,
} from './storage-harness.ts';

async function expectRefusal(what: string, write: () => Promise<void>): Promise<StorageError> {
  const written = (async () => await write())().then(
    () => undefined,
    (error: unknown) => ({ error }),
  );
  const failure = await ends(what, written);
  expect(failure !== undefined, `${what}: rejects, because the node takes a write that resolves for durable`);
  const { error } = failure;
  expect(
    isPaxakosError(error) && error.code.startsWith('PAXAKOS_STORAGE_'),
    `${what}: rejects with a StorageError, not with ${String(error)}`,
  );
  return error as StorageError;
}

/** Opens a storage with three durable records, and makes its further writes fail. */
async function failing(harness: StorageHarness): Promise<Storage> {
  const { storage } = await harness.open();
  await storage.append(count(1, 3).map((seed) => recordOf(seed)));
  await harness.failWrites(true);
  return storage;
}

async function failedAppends(harness: StorageHarness): Promise<void> {
  const storage = await failing(harness);
  const append = (seed: number): Promise<StorageError> =>
    expectRefusal('an append whose write fails', () => storage.append([recordOf(seed)]));
  await Promise.all(count(4, 8).map(append));
}

async function failedSave(harness: StorageHarness): Promise<void> {
  const storage = await failing(harness);
  const save = (): Promise<void> => storage.saveSnapshot(snapshotOf(1, bytesOf(1_000, 1)));
  if ((await expectRefusal('a snapshot whose write fails', save)).isTransient !== true) return;
  // The node goes on after a transient error, so the storage must have kept its records, and must work again.
  await harness.failWrites(false);
  await ends('an append after a transient error', storage.append([recordOf(4)]));
  await storage.close();
  const { records } = await harness.open();
  // The rejected snapshot may have been stored nevertheless.
  expectSeeds(records, count(records.length === 1 ? 4 : 1, 4), 'the records after a transient error');
}

async function poisoned(harness: StorageHarness): Promise<void> {
  const storage = await failing(harness);
  await storage.append([recordOf(4)]).catch(() => {});
  await harness.failWrites(false);
  await expectRefusal('an append after a failed one', () => storage.append([recordOf(5)]));
  await expectRefusal('an empty append after a failed one', () => storage.append([]));
  await expectRefusal('a snapshot after a failed append', () => storage.saveSnapshot(snapshotOf(1, bytesOf(10, 1))));
}

async function reopenedAfterFailure(harness: StorageHarness): Promise<void> {
  const storage = await failing(harness);
  await storage.append([recordOf(4)]).catch(() => {});
  await harness.failWrites(false);
  await storage.close().catch(() => {});
  const again = await harness.open();
  expectSeeds(again.records, count(1, again.records.length === 4 ? 4 : 3), 'the records from before the failure');
  await again.storage.append([recordOf(5)]);
}

export const failureCases: StorageCaseTable = [
  ['all appends whose write fails reject with a StorageError', failedAppends, ['failsWrites']],
  ['a snapshot whose write fails rejects with a StorageError', failedSave, ['durable', 'failsWrites']],
  ['after a failed append, every later write rejects, even if the disk works again', poisoned, ['failsWrites']],
  ['after a failed append, the next storage has all earlier records', reopenedAfterFailure, ['durable', 'failsWrites']],
];
