import type { Storage } from '@paxakos/core/contracts';
import { bytesOf, expect, isSame } from '../transport/expect.ts';
import { recordOf, type StorageCaseTable, type StorageHarness, snapshotOf } from './storage-harness.ts';

/** Returns true if the storage supports notes. They are optional, but if a storage has `writeNote`, a node stores some facts only in notes. */
function hasNotes(storage: Storage): boolean {
  const writes = storage.writeNote !== undefined;
  expect(writes === (storage.readNote !== undefined), 'a storage has both writeNote and readNote, or neither');
  return writes;
}

async function expectNote(storage: Storage, name: string, seed: number, when: string): Promise<void> {
  const note = await storage.readNote?.(name);
  expect(note !== undefined && isSame(note, bytesOf(300, seed)), `the last note "${name}" is returned ${when}`);
}

async function written(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  if (!hasNotes(storage)) return;
  expect((await storage.readNote?.('first')) === undefined, 'a note that was never written is undefined');
  await storage.writeNote?.('first', bytesOf(500, 1));
  await storage.writeNote?.('first-copy', bytesOf(300, 2));
  await Promise.all([3, 4].map(async (seed) => await storage.writeNote?.('first', bytesOf(300, seed))));
  await expectNote(storage, 'first', 4, 'after it has replaced others');
  await expectNote(storage, 'first-copy', 2, 'after a note with another name was written');
}

async function kept(harness: StorageHarness): Promise<void> {
  const { storage } = await harness.open();
  if (!hasNotes(storage)) return;
  await storage.append([recordOf(1)]);
  await storage.writeNote?.('first', bytesOf(300, 1));
  await storage.saveSnapshot(snapshotOf(1, bytesOf(100, 1)));
  await expectNote(storage, 'first', 1, 'after a snapshot');
  await storage.close();
  const again = await harness.open();
  await expectNote(again.storage, 'first', 1, 'after a restart');
  expect(again.records.length === 0, 'a note is no record');
}

export const noteCases: StorageCaseTable = [
  ['readNote, if the storage has it, returns the note that was written last under a name', written],
  ['a note survives a snapshot and a restart, if the storage has notes', kept, ['durable']],
];
