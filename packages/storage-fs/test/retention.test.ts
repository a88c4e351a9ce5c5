import test from 'ava';
import { countDropped } from '../src/log/retention.ts';
import { bytesOf, openedLog, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const segment = (highestRound: number, endSequence: number, isSealed = true) => ({
  highestRound,
  endSequence,
  isSealed,
  endOffset: 1_000,
});
const log = [segment(10, 11), segment(20, 21), segment(30, 31), segment(35, 36, false)];
const all = { entries: 1_000, bytes: 1_000_000 };

test('countDropped: drops nothing while the log is within the limits', (t) => {
  t.is(countDropped(log, 35, 36, all), 0);
});

test('countDropped: drops a segment once all its rounds are below the retained ones', (t) => {
  t.is(countDropped(log, 35, 36, { ...all, entries: 26 }), 0); // retains rounds 10 to 35
  t.is(countDropped(log, 35, 36, { ...all, entries: 25 }), 1); // retains rounds 11 to 35
  t.is(countDropped(log, 35, 36, { ...all, entries: 5 }), 3);
});

test('countDropped: drops the oldest segments until the rest are within the byte limit', (t) => {
  t.is(countDropped(log, 35, 36, { ...all, bytes: 3_000 }), 0);
  t.is(countDropped(log, 35, 36, { ...all, bytes: 2_999 }), 1);
  t.is(countDropped(log, 35, 36, { ...all, bytes: 0 }), 3);
});

test('countDropped: keeps a segment that has a record after the snapshot, or is still being written', (t) => {
  t.is(countDropped(log, 35, 21, { entries: 0, bytes: 0 }), 2);
  t.is(countDropped(log, 35, 20, { entries: 0, bytes: 0 }), 1);
  t.is(countDropped([segment(1, 2, false)], 35, 36, { entries: 0, bytes: 0 }), 0);
});

test('countDropped: never drops a segment that follows a kept one, whatever rounds it contains', (t) => {
  const goneBack = [segment(50, 11), segment(5, 21), segment(60, 31, false)];
  t.is(countDropped(goneBack, 60, 31, { ...all, entries: 20 }), 0);
  t.is(countDropped(goneBack, 60, 31, { ...all, entries: 10 }), 2);
});

test('H37 a snapshot that ends while the log moves to its next segment keeps the sealed one', async (t) => {
  const disk = new SimulatedDisk();
  const open = disk.open.bind(disk);
  let onClose = async (): Promise<void> => {};
  disk.open = async (path, how) => {
    const file = await open(path, how);
    return path.includes('1.seg') ? { ...file, close: () => onClose().then(() => file.close()) } : file;
  };
  const storage = storageOver(disk, { entries: 0, bytes: 0 });
  await storage.open();
  await storage.append([{ parts: [bytesOf(1, 1_000)] }]);
  let appended: Promise<void> | undefined;
  const saved: Promise<void> = storage.saveSnapshot({
    round: 1,
    async *[Symbol.asyncIterator]() {
      await new Promise<void>((isSealed) => {
        onClose = () => {
          isSealed();
          return saved.catch(() => {});
        };
        appended = storage.append([{ parts: [bytesOf(2, 3_500)] }]);
      });
      yield bytesOf(3, 10);
    },
  });
  await saved;
  await appended;
  await storage.close();

  const reopened = storageOver(disk);
  const { snapshot, records } = await openedLog(reopened);
  const read: Uint8Array[] = [];
  for await (const record of records) read.push(Buffer.from(record));
  t.is(snapshot?.round, 1);
  t.deepEqual(read, [bytesOf(2, 3_500)]);
  await reopened.close();
});
