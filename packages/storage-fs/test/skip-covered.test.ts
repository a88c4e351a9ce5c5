// Goal: a start reads hardly any of the records that a snapshot covers, and peers still get them. A sole member retains none. Method: a
// log with segments that are large enough to be skipped, on a disk that counts the bytes that are read.
import test from 'ava';
import { fsStorageOver } from '../src/fs-storage-over.ts';
import { segmentPath } from '../src/log/segment.ts';
import type { FsStorageOptions } from '../src/storage-options.ts';
import { bytesOf, directory, numberOf, snapshotOf } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const segmentBytes = 131_072;
/** A segment holds 16 records. So the snapshot covers seven segments, and most of the eighth. */
const recordBytes = 8_000;
const covered = 124;
const last = 126;

const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, index) => from + index);
const storageOn = (disk: SimulatedDisk, retain?: FsStorageOptions['retain']) =>
  fsStorageOver(disk, { directory, segmentBytes, ...(retain && { retain }) });

async function numbersOf(records: AsyncIterable<Uint8Array>): Promise<number[]> {
  const numbers: number[] = [];
  for await (const record of records) numbers.push(numberOf(record));
  return numbers;
}

async function makeLog(hasPeers = true, retain?: FsStorageOptions['retain']): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  const storage = storageOn(disk, retain);
  await storage.open();
  for (const number of range(1, last)) {
    await storage.append([{ parts: [bytesOf(number, recordBytes)], rounds: { from: number, to: number } }]);
    if (number === covered) await storage.saveSnapshot(snapshotOf(covered, bytesOf(1, 50)), { hasPeers });
  }
  await storage.close();
  return disk.copy();
}

const log = makeLog();

/** Opens a log, and checks the records that the snapshot does not cover. */
async function started(disk: SimulatedDisk) {
  const storage = storageOn(disk);
  const replayed = await numbersOf((await storage.open()).records);
  if (replayed.join() !== range(covered + 1, last).join()) throw new Error(`the start has replayed ${replayed.join()}`);
  return storage;
}

test('H103 a start does not read the segments that the snapshot covers, and a peer still gets their records', async (t) => {
  const disk = (await log).copy();
  const open = disk.open.bind(disk);
  let bytesRead = 0;
  disk.open = async (path, how) => {
    const file = await open(path, how);
    const read: typeof file.read = (target, position) => {
      if (path < segmentPath(directory, 8)) bytesRead += target.length;
      return file.read(target, position);
    };
    return { ...file, read };
  };
  const storage = await started(disk);
  t.true(bytesRead < recordBytes, `${bytesRead} bytes`);
  t.is(storage.retainedFrom, 1);
  for (const [from, to] of [
    [120, last],
    [16, 17],
    [1, last],
  ] as const) {
    const reads = await Promise.all([1, 2].map(() => numbersOf(storage.read({ from, to }))));
    t.deepEqual(reads, [range(from, to), range(from, to)]);
  }
  await storage.close();
  t.is(disk.openFiles, 0);
});

test('H43 if a record that the start has skipped is damaged, a read rejects, and later rounds stay available', async (t) => {
  for (const [segment, offset] of [1, 3, 7, 8].flatMap((number) =>
    [20, 520, 600, 8_600, 50_000, 92_000].map((at) => [number, at] as const),
  )) {
    // The header of the last segment is needed.
    if (segment === 8 && offset === 20) continue;
    const what = `byte ${offset} of segment ${segment}`;
    const disk = (await log).copy();
    const bytes = disk.bytes(segmentPath(directory, segment));
    bytes[offset] = (bytes[offset] as number) ^ 16;
    const storage = await started(disk);
    if (storage.retainedFrom === 1)
      await t.throwsAsync(numbersOf(storage.read({ from: 1, to: last })), { code: 'PAXAKOS_STORAGE_CORRUPT' }, what);
    const from = storage.retainedFrom;
    t.true(from > 1 && from <= segment * 16 + 2, `${what}: ${from}`);
    t.deepEqual(await numbersOf(storage.read({ from, to: last })), range(from, last), what);
    await storage.close();
  }
});

test('H43 a start that skips records still refuses damage to a record that it needs', async (t) => {
  const disk = (await log).copy();
  disk.bytes(segmentPath(directory, 8)).fill(0, 100_000, 100_010);
  await t.throwsAsync(storageOn(disk).open(), { code: 'PAXAKOS_STORAGE_CORRUPT' });
});

test('H103 a snapshot drops skipped segments, and the log opens at the first one that it keeps', async (t) => {
  const disk = (await log).copy();
  const storage = storageOn(disk, { entries: 50 });
  await numbersOf((await storage.open()).records);
  await storage.saveSnapshot(snapshotOf(last, bytesOf(1, 50)));
  await storage.close();
  const again = storageOn(disk);
  await again.open();
  const from = again.retainedFrom;
  t.true(from > 60 && from <= last - 49, `${from}`);
  t.deepEqual(await numbersOf(again.read({ from, to: last })), range(from, last));
  await again.close();
});

test('H103 the only member of a cluster retains no old segment, unless the option retain says so', async (t) => {
  const segmentsOf = async (disk: SimulatedDisk) =>
    (await disk.list(directory)).filter(
      (name) => name.endsWith('.seg') && disk.bytes(`${directory}/${name}`).length > 512,
    );
  const alone = await makeLog(false);
  t.true((await segmentsOf(alone)).length <= 2);
  await (await started(alone)).close();
  t.true((await segmentsOf(await makeLog(false, { entries: 1_000 }))).length >= 8);
});
