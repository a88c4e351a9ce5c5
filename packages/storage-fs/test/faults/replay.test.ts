// Goal: the storage returns everything that it acknowledged, and nothing that was not appended, whenever a crash happens and
// whichever unsynced sectors and file names survive it (H2, H3, H8, H44, H48). Method: record a run on real files. For each prefix
// of the run and each subset of its unsynced changes (a sample if there are many), write the directory that the crash would leave,
// and open it.

import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import type { FileSystem } from '../../src/files/file-system.ts';
import { StableStorage } from '../../src/stable-storage.ts';
import { Model, randomOf } from '../model.ts';
import { leftAfter, RecordedFiles } from '../recorded-files.ts';
import { temporaryDirectory } from '../temporary-directory.ts';
import { unsyncedFiles } from '../unsynced-files.ts';

/** Up to this number of pending changes, the test tries every subset. If there are more, it tries a sample. */
const wholeUpTo = 7;

function storageIn(files: FileSystem, directory: string): StableStorage {
  return new StableStorage(files, { directory, segmentBytes: 4_096, retain: { entries: 4, bytes: 8_000 } });
}

/** Yields subsets of `count` changes. Each is a function that returns true if a change is kept. */
function* subsetsOf(count: number, seed: number): Generator<(index: number) => boolean> {
  if (count <= wholeUpTo) {
    for (let mask = 0; mask < 2 ** count; mask += 1) yield (index) => (mask & (1 << index)) !== 0;
    return;
  }
  yield () => false;
  yield () => true;
  for (let only = 0; only < count; only += 1) {
    yield (index) => index === only;
    yield (index) => index !== only;
  }
  for (let turn = 0; turn < 20; turn += 1) {
    const random = randomOf(seed * 100 + turn);
    yield () => random(2) === 0;
  }
}

function pendingAfter(steps: RecordedFiles['steps']): number {
  let count = 0;
  leftAfter(steps, () => {
    count += 1;
    return true;
  });
  return count;
}

async function fill(directory: string, left: Map<string, Uint8Array>): Promise<void> {
  await mkdir(directory);
  for (const [name, bytes] of left) await writeFile(join(directory, name), bytes);
}

/**
 * Opens the log that a crash left, and compares it with the model. If `isLong` is true, also continues the log, and opens it
 * again.
 */
async function check(directory: string, left: Map<string, Uint8Array>, model: Model, isLong: boolean): Promise<void> {
  await fill(directory, left);
  const storage = storageIn(unsyncedFiles, directory);
  await model.check(storage);
  if (isLong) await model.work(storage, 3);
  await storage.close();
  if (isLong) {
    const again = storageIn(unsyncedFiles, directory);
    await model.check(again);
    await again.close();
  }
  await rm(directory, { recursive: true });
}

interface Recording {
  readonly steps: RecordedFiles['steps'];
  /** The state of the model before each step, and at the end. */
  readonly moments: readonly Model[];
}

async function record(directory: string, seed: number, steps: number): Promise<Recording> {
  const files = new RecordedFiles();
  const model = new Model(seed);
  const moments: Model[] = [];
  files.onStep = () => void moments.push(model.copy());
  const storage = storageIn(files, directory);
  await storage.open();
  await model.work(storage, steps);
  await storage.close();
  return { steps: files.steps, moments: [...moments, model.copy()] };
}

test('H2 H3 H8 H48 real files: a crash after any step loses no acknowledged data', async (t) => {
  t.timeout(600_000);
  const parent = await temporaryDirectory(t);
  const { steps, moments } = await record(join(parent, 'origin'), 7, 22);
  let wholly = 0;
  let count = 0;
  for (let end = 0; end <= steps.length; end += 1) {
    const prefix = steps.slice(0, end);
    const pending = pendingAfter(prefix);
    if (pending <= wholeUpTo) wholly += 1;
    for (const isKept of subsetsOf(pending, end)) {
      let index = 0;
      const left = leftAfter(prefix, () => isKept(index++));
      count += 1;
      const checked = check(join(parent, `${count}`), left, (moments[end] as Model).copy(), count % 8 === 0);
      await t.notThrowsAsync(checked, `after ${end} steps, ${pending} of them pending`);
    }
  }
  t.log(`${steps.length} steps, ${wholly} moments with every subset, ${count} directories`);
  t.true(wholly > steps.length / 2);
});

if (isVerifying)
  test('H44 real files: a process that is killed during a write loses no acknowledged data', async (t) => {
    t.timeout(600_000);
    const parent = await temporaryDirectory(t);
    const { steps, moments } = await record(join(parent, 'origin'), 11, 12);
    let count = 0;
    for (const [end, step] of steps.entries()) {
      if (step.type !== 'write') continue;
      const { bytes } = step;
      for (let length = 1; length < bytes.length; length += bytes.length < 256 ? 3 : 61) {
        const cut = [...steps.slice(0, end), { ...step, bytes: bytes.subarray(0, length) }];
        count += 1;
        const left = leftAfter(cut, () => true);
        const checked = check(join(parent, `${count}`), left, (moments[end] as Model).copy(), false);
        await t.notThrowsAsync(checked, `${length} of ${bytes.length} bytes of step ${end}`);
      }
    }
    t.true(count > 500, `${count}`);
  });
