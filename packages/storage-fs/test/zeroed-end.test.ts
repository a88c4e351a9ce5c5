// Goal: zeros at the end of a log never hide records that the log had when it was closed, or a second before it crashed (H43). Method: zero
// random logs from a random byte onwards, and open them. PAXAKOS_LOGS=<n> sets the number of logs.
import { isPaxakosError } from '@paxakos/core/contracts';
import test from 'ava';
import { segmentHeaderBytes } from '../src/log/format.ts';
import { segmentPath } from '../src/log/segment.ts';
import { bytesOf, directory, randomOf, storageOver } from './model.ts';
import { SimulatedDisk } from './simulated-disk.ts';

const logs = Number(process.env.PAXAKOS_LOGS ?? 300);
const corrupt = { code: 'PAXAKOS_STORAGE_CORRUPT' };

/** Appends `count` records, one at a time. Returns the disk as a power cut leaves it afterwards. */
async function appended(disk: SimulatedDisk, count: number, closes: boolean): Promise<SimulatedDisk> {
  const storage = storageOver(disk);
  await storage.open();
  for (let number = 1; number <= count; number += 1) await storage.append([{ parts: [bytesOf(number, 200)] }]);
  if (closes) await storage.close();
  return disk.cut(() => false);
}

/** Returns the number of records in the log, or `'refused'`. */
async function countOf(disk: SimulatedDisk): Promise<number | 'refused'> {
  try {
    let count = 0;
    for await (const _ of (await storageOver(disk).open()).records) count += 1;
    return count;
  } catch (error) {
    if (isPaxakosError(error, 'PAXAKOS_STORAGE_CORRUPT') || isPaxakosError(error, 'PAXAKOS_STORAGE_VERSION'))
      return 'refused';
    throw error;
  }
}

/** A disk after a power cut, and the number of records that its log must not fall below. */
type Left = readonly [disk: SimulatedDisk, records: number];

/** Appends `count` records at random times, and cuts the power. Only the records of the last second may be lost. */
async function crashed(count: number, random: (below: number) => number): Promise<Left> {
  const disk = new SimulatedDisk();
  const storage = storageOver(disk);
  await storage.open();
  const durableAt: number[] = [];
  let now = 0;
  for (let number = 1; number <= count; number += 1) {
    await storage.append([{ parts: [bytesOf(number, 200)] }]);
    durableAt.push(now);
    for (let steps = random(number === count ? 8 : 3); steps > 0; steps -= 1, now += 250) await disk.pass(250);
  }
  return [disk.cut(() => false), durableAt.filter((at) => at <= now - 1_000).length];
}

/** Zeroes one segment of each log from a random byte onwards. Returns the seeds of the logs that then open with too few records. */
async function shortenedSeeds(closes: boolean): Promise<number[]> {
  const seeds: number[] = [];
  for (let seed = 0; seed < logs; seed += 1) {
    const random = randomOf(seed);
    const total = 1 + random(40);
    const [disk, least]: Left = closes
      ? [await appended(new SimulatedDisk(), total, true), total]
      : await crashed(total, random);
    if ((await countOf(disk.copy())) !== total) seeds.push(seed);
    const segments = (await disk.list(directory)).filter((name) => name.endsWith('.seg'));
    const bytes = disk.bytes(segmentPath(directory, 1 + random(segments.length)));
    bytes.fill(0, random(bytes.length));
    const count = await countOf(disk);
    if (count !== 'refused' && (count < least || count > total)) seeds.push(seed);
  }
  return seeds;
}

test('H43 a closed log that is zeroed from any byte onwards is refused, or opens with all its records', async (t) => {
  t.deepEqual(await shortenedSeeds(true), []);
});

test('H43 a crashed log that is zeroed from any byte onwards is refused, or has all records but those of its last second', async (t) => {
  t.deepEqual(await shortenedSeeds(false), []);
});

test('H43 a log that crashed after a restart is refused if zeros replace a record from before its last close', async (t) => {
  const twice = await appended(await appended(new SimulatedDisk(), 2, true), 2, true);
  const disk = await appended(twice, 2, false);
  t.is(await countOf(disk.copy()), 6);
  const counts = new Set<number | 'refused'>();
  for (let offset = segmentHeaderBytes; offset < 4_096; offset += 16) {
    const zeroed = disk.copy();
    zeroed.bytes(segmentPath(directory, 1)).fill(0, offset);
    counts.add(await countOf(zeroed));
  }
  // The disk has no trace of the last two records. Only the peers that counted their votes can report the loss (H9).
  t.deepEqual([...counts], ['refused', 4, 5, 6]);
});

test('H43 a closed log whose segments were all deleted is refused', async (t) => {
  const disk = await appended(new SimulatedDisk(), 2, true);
  await disk.remove(segmentPath(directory, 1));
  await t.throwsAsync(storageOver(disk).open(), corrupt);
});

test('open: the error for a zeroed end states how many records the log had, and no file is changed', async (t) => {
  const disk = await appended(new SimulatedDisk(), 3, true);
  disk.bytes(segmentPath(directory, 1)).fill(0, segmentHeaderBytes + 400);
  const message = /the log ends after record 1, but 3 records had been synced/;
  await t.throwsAsync(storageOver(disk).open(), { ...corrupt, message });
  t.deepEqual(disk.calls, ['makeDirectory log']);
});
