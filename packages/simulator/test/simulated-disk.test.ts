// Goal: the simulated disk can lose as much data as a real one, and the log of storage-fs copes with that. Method: power cuts before,
// during and after a sync of files or names, and a log whose snapshot is damaged.
import type { Snapshot, Storage } from '@paxakos/core';
import { fsStorageOver } from '@paxakos/storage-fs/internal/file-system';
import test from 'ava';
import { Life } from '../src/engine/life.ts';
import { Scheduler } from '../src/engine/scheduler.ts';
import { SeededRandom } from '../src/engine/seeded-random.ts';
import { type DiskEffect, SimulatedDisk, simulatedDirectory } from '../src/engine/simulated-disk.ts';

const path = `${simulatedDirectory}/a`;

/** A disk, and the process that currently uses it. */
class DiskHarness {
  readonly scheduler = new Scheduler();
  readonly disk: SimulatedDisk;
  readonly effects: DiskEffect[] = [];
  #lives = 0;
  life: Life;

  constructor(seed: number) {
    this.disk = new SimulatedDisk(this.scheduler, new SeededRandom(seed, 'disk'));
    this.disk.faults.onEffect = (effect) => this.effects.push(effect);
    this.life = this.restart();
  }

  get files() {
    return this.disk.files(this.life);
  }

  restart(): Life {
    this.#lives += 1;
    this.life = new Life(this.scheduler, 'a', this.#lives, { rate: 1, base: 0 });
    return this.life;
  }

  cut(): void {
    this.life.end();
    this.disk.crash(true);
    this.restart();
  }

  /** Lets time pass until the work has ended. Returns its result. */
  async settled<T>(work: Promise<T>): Promise<T> {
    const ended = work.catch(() => {});
    await this.scheduler.runUntil(this.scheduler.now + 1_000);
    await ended;
    return work;
  }

  async made(bytesLength: number) {
    const file = await this.settled(this.files.open(path, 'create'));
    await this.settled(file.write([new Uint8Array(bytesLength).fill(1)], 0));
    await this.settled(file.sync());
    await this.settled(this.files.syncDirectory(simulatedDirectory));
    return file;
  }

  async lengthAfterCut(): Promise<number> {
    this.cut();
    const file = await this.settled(this.files.open(path, 'read'));
    return this.settled(file.length());
  }
}

test('a power cut can lose a write that was made during a sync (H48)', async (t) => {
  const lengths = new Set<number>();
  for (let seed = 0; seed < 20; seed += 1) {
    const harness = new DiskHarness(seed);
    const file = await harness.made(100);
    harness.disk.faults.slowness = 1_000;
    const sync = file.sync();
    harness.disk.faults.slowness = 1;
    await Promise.all([harness.settled(file.write([new Uint8Array(7).fill(2)], 100)), sync]);
    lengths.add(await harness.lengthAfterCut());
  }
  t.deepEqual(lengths, new Set([100, 107]));
});

test('a power cut can undo a rename that was made during a directory sync (H48)', async (t) => {
  let lost = 0;
  for (let seed = 0; seed < 20; seed += 1) {
    const harness = new DiskHarness(seed);
    await harness.made(10);
    harness.disk.faults.slowness = 1_000;
    const sync = harness.files.syncDirectory(simulatedDirectory);
    harness.disk.faults.slowness = 1;
    await Promise.all([harness.settled(harness.files.rename(path, `${path}2`)), sync]);
    harness.cut();
    const names = await harness.settled(harness.files.list(simulatedDirectory));
    if (names.includes('a')) lost += 1;
  }
  t.true(lost > 0 && lost < 20, `${lost} of 20`);
});

test('a rename stays uncertain after a failed directory sync, until a later sync succeeds', async (t) => {
  let lost = 0;
  for (let seed = 0; seed < 20; seed += 1) {
    for (const isTriedAgain of [false, true]) {
      const harness = new DiskHarness(seed);
      await harness.made(10);
      await harness.settled(harness.files.rename(path, `${path}2`));
      harness.disk.faults.fails = 'sync';
      await t.throwsAsync(harness.settled(harness.files.syncDirectory(simulatedDirectory)), { code: 'EIO' });
      if (isTriedAgain) await harness.settled(harness.files.syncDirectory(simulatedDirectory));
      harness.cut();
      const names = await harness.settled(harness.files.list(simulatedDirectory));
      if (isTriedAgain) t.deepEqual(names, ['a2']);
      else if (names.includes('a')) lost += 1;
    }
  }
  t.true(lost > 0 && lost < 20, `${lost} of 20`);
});

test('a full disk and a failing write also affect changes to file names (H46)', async (t) => {
  const harness = new DiskHarness(1);
  await harness.made(10);
  const changes = [
    () => harness.files.open(`${path}2`, 'create'),
    () => harness.files.rename(path, `${path}2`),
    () => harness.files.makeDirectory(`${simulatedDirectory}2`),
    () => harness.files.syncDirectory(simulatedDirectory),
  ];
  harness.disk.faults.isFull = true;
  for (const change of changes) await t.throwsAsync(harness.settled<unknown>(change()), { code: 'ENOSPC' });
  harness.disk.faults.isFull = false;
  for (const change of changes.slice(0, 3)) {
    harness.disk.faults.fails = 'write';
    await t.throwsAsync(harness.settled<unknown>(change()), { code: 'EIO' });
  }
  t.deepEqual(await harness.settled(harness.files.list(simulatedDirectory)), ['a']);
  t.deepEqual(harness.effects, [...Array(4).fill('diskFull'), ...Array(3).fill('failWrite')]);
});

test('a disk fault is reported once it affects a call, not before', async (t) => {
  const harness = new DiskHarness(1);
  const file = await harness.made(10);
  Object.assign(harness.disk.faults, { isHung: true, fails: 'sync', slowness: 10 });
  t.deepEqual(harness.effects, []);
  const sync = file.sync();
  sync.catch(() => {});
  await harness.scheduler.runUntil(harness.scheduler.now + 100);
  t.deepEqual(harness.effects, ['diskSlow', 'diskHung']);
  harness.disk.unhang();
  await t.throwsAsync(harness.settled(sync), { code: 'EIO' });
  t.deepEqual(harness.effects, ['diskSlow', 'diskHung', 'failSync']);
});

test('a disk with limited throughput handles one call at a time, and is fast again once the limit is removed', async (t) => {
  const harness = new DiskHarness(1);
  const file = await harness.made(10);
  const { disk, scheduler } = harness;
  disk.faults.bytesPerMs = 10;
  const start = scheduler.now;
  const ended: number[] = [];
  const write = (bytesLength: number): Promise<void> =>
    file.write([new Uint8Array(bytesLength).fill(1)], 0).then(() => void ended.push(Math.floor(scheduler.now - start)));
  const calls = [write(1_000), write(500), write(10_000)];
  await scheduler.runUntil(start + 200);
  t.deepEqual(ended, [100, 150]);
  disk.heal();
  await scheduler.runUntil(start + 201);
  t.is(ended.length, 3);
  await Promise.all(calls);
  t.deepEqual(harness.effects, ['diskLimited', 'diskLimited', 'diskLimited']);
});

const options = { directory: simulatedDirectory, segmentBytes: 4_096, retain: { entries: 0, bytes: 0 } };

const snapshot: Snapshot = {
  round: 1,
  async *[Symbol.asyncIterator]() {
    yield new Uint8Array(3_000).fill(9);
  },
};

/** Opens a storage, and reads its snapshot. */
async function readSnapshot(storage: Storage): Promise<void> {
  await storage.open();
  const stored = await storage.openSnapshot();
  for await (const chunk of stored?.read() ?? []) if (chunk.some((byte) => byte !== 9)) throw new Error('damage');
}

/** Creates a disk that holds a log with a snapshot and a record after it. */
async function logOf(seed: number): Promise<DiskHarness> {
  const harness = new DiskHarness(seed);
  const storage = fsStorageOver(harness.files, options);
  await harness.settled(storage.open());
  const record = { parts: [new Uint8Array(30).fill(5)], rounds: { from: 1, to: 1 } };
  await harness.settled(storage.append([record]));
  await harness.settled(storage.saveSnapshot(snapshot));
  await harness.settled(storage.append([record]));
  await harness.settled(storage.close());
  harness.life.end();
  harness.disk.crash(false);
  harness.restart();
  return harness;
}

test('a snapshot with a flipped bit is refused, wherever the bit is (H43)', async (t) => {
  let refused = 0;
  for (let seed = 0; seed < 60; seed += 1) {
    const harness = await logOf(seed);
    t.true(harness.disk.flip());
    const storage = fsStorageOver(harness.files, options);
    const error = await harness.settled(readSnapshot(storage)).catch((thrown: unknown) => thrown as Error);
    t.not(error?.message, 'damage', `seed ${seed}`);
    if (error !== undefined && /snapshot/.test(error.message)) refused += 1;
  }
  t.true(refused > 15, `${refused} of 60`);
});

test('a flipped bit is reported once a call reads it', async (t) => {
  const harness = await logOf(1);
  await harness.settled(fsStorageOver(harness.files, options).open());
  t.deepEqual(harness.effects, [], 'no bit is flipped yet');
  harness.life.end();
  harness.disk.crash(false);
  harness.restart();
  t.true(harness.disk.flip());
  t.deepEqual(harness.effects, [], 'no call has read the flipped bit yet');
  await harness.settled(readSnapshot(fsStorageOver(harness.files, options))).catch(() => {});
  t.true(harness.effects.includes('flip'));
});

test('a torn tail is reported once the storage clears it (H44)', async (t) => {
  let cleared = 0;
  for (let seed = 0; seed < 40; seed += 1) {
    const harness = await logOf(seed);
    const storage = fsStorageOver(harness.files, options);
    await harness.settled(storage.open());
    // This record is longer than a sector, so a power cut can lose only a part of it.
    const parts = [new Uint8Array(2_000).fill(5)];
    storage.append([{ parts, rounds: { from: 2, to: 2 } }]).catch(() => {});
    await harness.scheduler.runUntil(harness.scheduler.now + 0.5);
    harness.cut();
    t.deepEqual(harness.effects, []);
    await harness.settled(fsStorageOver(harness.files, options).open());
    if (harness.effects.length > 0) cleared += 1;
    t.deepEqual(new Set(harness.effects), new Set(harness.effects.length > 0 ? ['tornTail'] : []));
  }
  t.true(cleared > 5 && cleared < 40, `${cleared} of 40 torn tails were cleared`);
});

test('syncMs: delays the syncs of files and names, but no write, until the disk heals', async (t) => {
  const scheduler = new Scheduler();
  const disk = new SimulatedDisk(scheduler, new SeededRandom(1, 'disk'));
  const files = disk.files(new Life(scheduler, 'a', 1, { rate: 1, base: 0 }));
  const seconds: number[] = [];
  const work = async (): Promise<void> => {
    const file = await files.open(path, 'create');
    const sync = () => file.sync();
    for (const step of [
      () => file.write([Uint8Array.of(1)], 0),
      sync,
      () => files.syncDirectory(simulatedDirectory),
      async () => disk.heal(),
      sync,
    ]) {
      await step();
      seconds.push(Math.round(scheduler.now / 1_000));
    }
  };
  disk.faults.syncMs = 3_000;
  await Promise.all([work(), scheduler.runUntil(60_000)]);
  t.deepEqual(seconds, [0, 3, 6, 6, 6]);
});
