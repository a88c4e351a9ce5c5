// Goal: if any single byte of a log is wrong, or a file is cut off anywhere, the storage returns what was appended, or refuses to
// open (H43, H44). Only the last record group of a log that was not closed may be missing. Method: damage every byte of every
// real file in turn.

import { closeSync, ftruncateSync, openSync, readdirSync, readFileSync, unlinkSync, writeSync } from 'node:fs';
import { mkdtemp, readdir, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { isPaxakosError } from '@paxakos/core/contracts';
import test, { type ExecutionContext } from 'ava';
import { StableStorage } from '../../src/stable-storage.ts';
import { bytesOf, numberOf, openedLog, snapshotOf } from '../model.ts';
import { unsyncedFiles } from '../unsynced-files.ts';

const snapshotRound = 2;
const snapshotLength = 40;
const groups = 24;

function storageIn(directory: string): StableStorage {
  return new StableStorage(unsyncedFiles, { directory, segmentBytes: 4_096, retain: { entries: 1_000, bytes: 1e6 } });
}

/** Writes record groups of one record each, and a snapshot after the second group. They fill one segment and a part of the next. */
async function makeLog(t: ExecutionContext, closes: boolean): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'paxakos-'));
  t.teardown(() => rm(directory, { recursive: true }));
  const storage = storageIn(directory);
  await storage.open();
  for (let number = 1; number <= groups; number += 1) {
    await storage.append([{ parts: [bytesOf(number, 100)], rounds: { from: number, to: number } }]);
    if (number === snapshotRound)
      await storage.saveSnapshot(snapshotOf(snapshotRound, bytesOf(snapshotRound, snapshotLength)));
  }
  if (closes) await storage.close();
  const names = await readdir(directory);
  const kinds = ['log-.seg', 'log-.seg', 'snapshot-.state', ...(closes ? ['synced-'] : [])];
  t.deepEqual(names.map((name) => name.replace(/\d/g, '')).sort(), kinds);
  return directory;
}

/**
 * Returns the number of records after the snapshot, or `'refused'`. Throws if the records differ from those that were appended.
 */
async function given(directory: string): Promise<number | 'refused'> {
  const storage = storageIn(directory);
  try {
    const { snapshot, records } = await openedLog(storage);
    if (snapshot?.bytes.length !== snapshotLength || numberOf(snapshot.bytes) !== snapshot.round)
      throw new Error(`the storage returned snapshot ${snapshot?.round}`);
    let next = snapshotRound + 1;
    for await (const record of records) {
      if (numberOf(record) !== next) throw new Error(`record ${numberOf(record)} was returned, not ${next}`);
      next += 1;
    }
    return next - 1 - snapshotRound;
  } catch (error) {
    if (isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION') || isPaxakosError(error, 'PAXAKOS_STORAGE_CORRUPT'))
      return 'refused';
    throw error;
  } finally {
    await storage.close();
  }
}

interface Tally {
  refused: number;
  whole: number;
  cut: number;
}

/** Damages each file at each offset, opens the log, and restores the files, including those that the open repaired. */
async function atEachByte(
  t: ExecutionContext,
  directory: string,
  damage: (descriptor: number, offset: number, bytes: Uint8Array) => void,
): Promise<Tally> {
  const tally: Tally = { refused: 0, whole: 0, cut: 0 };
  const files = new Map<string, Uint8Array>();
  for (const name of readdirSync(directory)) files.set(name, readFileSync(join(directory, name)));
  for (const [name, bytes] of files) {
    for (let offset = 0; offset < bytes.length; offset += 1) {
      const descriptor = openSync(join(directory, name), 'r+');
      damage(descriptor, offset, bytes);
      closeSync(descriptor);
      const result = await given(directory).catch((error: Error) => {
        throw new Error(`byte ${offset} of ${name}: ${error.message}`, { cause: error });
      });
      if (result === 'refused') tally.refused += 1;
      else if (result === groups - snapshotRound) tally.whole += 1;
      else if (result === groups - snapshotRound - 1) tally.cut += 1;
      else throw new Error(`byte ${offset} of ${name}: ${result} records were returned`);
      // Each assertion restarts the time limit of the test.
      t.pass();
      // If the storage refuses the log, it changes no file. Then only the damaged file must be restored.
      for (const [other, original] of files)
        if (other === name || result !== 'refused') restore(join(directory, other), original);
      // Closing the storage has added a sync mark, if the log had none.
      for (const other of readdirSync(directory)) if (!files.has(other)) unlinkSync(join(directory, other));
    }
  }
  return tally;
}

function restore(path: string, bytes: Uint8Array): void {
  const descriptor = openSync(path, 'r+');
  writeSync(descriptor, bytes, 0, bytes.length, 0);
  closeSync(descriptor);
}

function flip(descriptor: number, offset: number, bytes: Uint8Array): void {
  writeSync(descriptor, Uint8Array.of((bytes[offset] as number) ^ (1 << (offset % 8))), 0, 1, offset);
}

/** The size of a record group: a header of 64 bytes, a table entry of 20 bytes, and the record. */
const groupBytes = 64 + 20 + 100;

test('H43 real files: a closed log with a flipped bit in any byte is refused, or opens with all its data', async (t) => {
  const { refused, cut } = await atEachByte(t, await makeLog(t, true), flip);
  t.is(cut, 0);
  t.true(refused >= (groups - snapshotRound) * groupBytes + snapshotLength, `${refused}`);
});

test('H43 H44 real files: a log that was not closed loses at most its last record group if a bit is flipped in any byte', async (t) => {
  const { refused, cut } = await atEachByte(t, await makeLog(t, false), flip);
  t.is(cut, groupBytes);
  t.true(refused >= (groups - snapshotRound - 1) * groupBytes + snapshotLength, `${refused}`);
});

test('H44 real files: a file that is truncated at any byte is refused', async (t) => {
  for (const closes of [true, false]) {
    const { whole, cut } = await atEachByte(t, await makeLog(t, closes), ftruncateSync);
    t.is(whole + cut, 0, `closed: ${closes}`);
  }
});
