// Goal: a node starts although old entries are damaged, if a snapshot covers them (H43). It never starts without a record that it
// needs. Method: damage a log in every way, open it, and read what it retains.
import { isPaxakosError } from '@paxakos/core/contracts';
import test, { type ExecutionContext } from 'ava';
import { segmentHeaderBytes } from '../../src/log/format.ts';
import { segmentPath } from '../../src/log/segment.ts';
import type { StableStorage } from '../../src/stable-storage.ts';
import { bytesOf, directory, numberOf, snapshotOf, storageOver } from '../model.ts';
import { SimulatedDisk } from '../simulated-disk.ts';

const groups = 20;
/** The last record that the snapshot covers. It is in the third and last segment. */
const covered = 17;
/** The size of a record group: a header of 64 bytes, a table entry of 20 bytes, and the record. */
const groupBytes = 64 + 20 + 400;

const segment = (number: number): string => segmentPath(directory, number);

const recordOf = (number: number) => ({ parts: [bytesOf(number, 400)], rounds: { from: number, to: number } });

function opened(disk: SimulatedDisk): StableStorage {
  return storageOver(disk, { entries: 1_000, bytes: 1_000_000 });
}

/** Makes a log of 20 record groups with one record each, in three segments. */
async function makeLog(): Promise<SimulatedDisk> {
  const disk = new SimulatedDisk();
  const storage = opened(disk);
  await storage.open();
  for (let number = 1; number <= groups; number += 1) {
    await storage.append([recordOf(number)]);
    if (number === covered) await storage.saveSnapshot(snapshotOf(covered, bytesOf(covered, 50)));
  }
  await storage.close();
  return disk.copy();
}

async function numbersOf(records: AsyncIterable<Uint8Array>): Promise<number[]> {
  const numbers: number[] = [];
  for await (const record of records) numbers.push(numberOf(record));
  return numbers;
}

async function roundOf(storage: StableStorage): Promise<number | undefined> {
  const snapshot = await storage.openSnapshot();
  await snapshot?.close();
  return snapshot?.round;
}

const range = (from: number, to: number): number[] => Array.from({ length: to - from + 1 }, (_, index) => from + index);

/**
 * Opens a log and checks that it has every record after the snapshot, and every record from `retainedFrom` onwards. Returns
 * `retainedFrom`, or `undefined` if the log is refused.
 */
async function check(
  t: ExecutionContext,
  disk: SimulatedDisk,
  what: string,
  last = groups,
): Promise<number | undefined> {
  const storage = opened(disk);
  try {
    const { records } = await storage.open();
    t.is(await roundOf(storage), covered, what);
    t.deepEqual(await numbersOf(records), range(covered + 1, last), what);
    const { retainedFrom } = storage;
    t.deepEqual(await numbersOf(storage.read({ from: retainedFrom, to: last })), range(retainedFrom, last), what);
    await storage.close();
    return retainedFrom;
  } catch (error) {
    if (isPaxakosError(error, 'PAXAKOS_STORAGE_CORRUPT') || isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION'))
      return undefined;
    throw error;
  }
}

test('H43 a log opens despite a corrupt byte in a record covered by a snapshot, but is refused if a later record has one', async (t) => {
  const disk = await makeLog();
  for (let number = 1; number <= 3; number += 1) {
    const bytes = disk.bytes(segment(number));
    for (let offset = 0; offset < bytes.length; offset += 3) {
      const damaged = disk.copy();
      const byte = bytes[offset] as number;
      damaged.bytes(segment(number))[offset] = byte ^ (1 << (offset % 8));
      const retainedFrom = await check(t, damaged, `byte ${offset} of segment ${number}`);
      // The third segment has groups 15 to 20. The first three of them are covered.
      const isCovered = number < 3 || (offset >= segmentHeaderBytes && offset < segmentHeaderBytes + 3 * groupBytes);
      // The last group is followed only by the mark of a closed log, and by unused space. Damage to the mark looks like an
      // incomplete write.
      const isAfterLast = offset >= segmentHeaderBytes + 6 * groupBytes;
      if (isCovered) t.not(retainedFrom, undefined, `byte ${offset} of segment ${number}`);
      else if (!isAfterLast) t.is(retainedFrom, undefined, `byte ${offset} of segment ${number}`);
    }
  }
});

test('H43 if a record group covered by a snapshot is damaged, the log retains all rounds after the next frame', async (t) => {
  const disk = await makeLog();
  for (let group = 1; group <= covered; group += 1) {
    const number = Math.ceil(group / 7);
    const offset = segmentHeaderBytes + ((group - 1) % 7) * groupBytes;
    const damaged = disk.copy();
    damaged.bytes(segment(number)).fill(0, offset, offset + groupBytes);
    // The rounds of a damaged group are unknown. The next frame states only the highest round up to its own end, so the storage
    // retains only the rounds after that frame. If the damaged group is the last one in its segment, the next frame is the mark at
    // the end of the segment. This mark has no round, so no further round is lost.
    const isLast = group % 7 === 0;
    t.is(await check(t, damaged, `group ${group}`), group + (isLast ? 1 : 2), `group ${group}`);
  }
});

test('H43 a log opens even if segments covered by a snapshot are missing, truncated, or from another log', async (t) => {
  const disk = await makeLog();
  const foreign = new SimulatedDisk();
  foreign.uniqueId();
  await opened(foreign).open();
  const damages: Record<string, (damaged: SimulatedDisk, path: string) => unknown> = {
    missing: (damaged, path) => damaged.remove(path),
    'cut off': (damaged, path) => damaged.replace(path, damaged.bytes(path).slice(0, 1_000)),
    empty: (damaged, path) => damaged.replace(path, new Uint8Array()),
    blank: (damaged, path) => damaged.bytes(path).fill(0),
    foreign: (damaged, path) => damaged.replace(path, foreign.bytes(segment(1)).slice()),
  };
  for (const [what, damage] of Object.entries(damages)) {
    for (const numbers of [[1], [2], [1, 2]]) {
      const damaged = disk.copy();
      for (const number of numbers) await damage(damaged, segment(number));
      // Segments 1 and 2 have rounds 1 to 7 and 8 to 14.
      const title = `${what}: ${numbers.join()}`;
      t.is(await check(t, damaged, title), numbers.includes(2) ? 16 : 9, title);
    }
    const lacking = disk.copy();
    await damage(lacking, segment(3));
    t.is(await check(t, lacking, what), undefined, `${what}: 3`);
  }
});

/** Makes the disk fail to read some bytes of a file, as it does if a sector is bad. */
function makeUnreadable(disk: SimulatedDisk, path: string, from: number, to: number): void {
  const open = disk.open.bind(disk);
  disk.open = async (opening, how) => {
    const file = await open(opening, how);
    if (opening !== path) return file;
    const read: typeof file.read = async (target, position) => {
      if (position < to && position + target.length > from) throw Object.assign(new Error('EIO'), { code: 'EIO' });
      return await file.read(target, position);
    };
    return { ...file, read };
  };
}

test('H43 a log opens if records covered by a snapshot are unreadable, but not if later ones are', async (t) => {
  const disk = await makeLog();
  for (const number of [1, 2]) {
    for (const [from, to] of [
      [0, 1],
      [1_000, 1_001],
      [0, 4_096],
    ] as const) {
      const damaged = disk.copy();
      makeUnreadable(damaged, segment(number), from, to);
      t.is(await check(t, damaged, `${from} of segment ${number}`), number === 2 ? 16 : 9);
    }
  }
  const damaged = disk.copy();
  makeUnreadable(damaged, segment(3), 3_000, 3_001);
  await t.throwsAsync(opened(damaged).open(), { code: 'PAXAKOS_STORAGE_FAILED' });
});

test('H43 a log whose damaged records are covered by a snapshot accepts appends and a new snapshot, and opens again', async (t) => {
  const disk = await makeLog();
  for (const group of [3, 10, 16]) {
    const damaged = disk.copy();
    const offset = segmentHeaderBytes + ((group - 1) % 7) * groupBytes + 70;
    damaged.bytes(segment(Math.ceil(group / 7))).fill(1, offset, offset + 9);
    const first = opened(damaged);
    await first.open();
    for (let number = groups + 1; number <= 30; number += 1) await first.append([recordOf(number)]);
    await first.close();
    t.is(await check(t, damaged, `group ${group}`, 30), group + 2);
    const second = opened(damaged);
    await second.open();
    await second.saveSnapshot(snapshotOf(30, bytesOf(30, 50)));
    await second.append([recordOf(31)]);
    await second.close();
    const third = opened(damaged);
    const { records } = await third.open();
    t.is(await roundOf(third), 30);
    t.deepEqual(await numbersOf(records), [31]);
    t.is(third.retainedFrom, group + 2);
    t.deepEqual(await numbersOf(third.read({ from: group + 2, to: 31 })), range(group + 2, 31));
    await third.close();
  }
});
