// Goal: an error while a directory is locked or released never blocks later holders (H49). Method: make functions of `node:fs` fail, and
// then lock the directory again. The tests are serial, because they replace these functions for the whole thread.
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import test from 'ava';
import { lockDirectory } from '../src/directory-lock.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const lock = (directory: string) => lockDirectory(directory, () => {});
const failure = Object.assign(new Error('EIO'), { code: 'EIO' });
const callsBack = (...given: unknown[]): void => (given.at(-1) as (error: Error) => void)(failure);
const rejects = (): Promise<never> => Promise.reject(failure);

/** Runs `action` while the given functions replace those of `node:fs` and `node:fs/promises`. */
async function withFaults(callbacks: object, promises: object, action: () => Promise<unknown>): Promise<void> {
  const originals = (from: object, names: object): object =>
    Object.fromEntries(Object.keys(names).map((name) => [name, Reflect.get(from, name)]));
  const before = [originals(fs, callbacks), originals(fs.promises, promises)];
  Object.assign(fs, callbacks);
  Object.assign(fs.promises, promises);
  syncBuiltinESMExports();
  try {
    await action();
  } finally {
    Object.assign(fs, before[0]);
    Object.assign(fs.promises, before[1]);
    syncBuiltinESMExports();
  }
}

const { readdir, rename } = fs.promises;

async function readdirUntilClaimed(path: string): Promise<string[]> {
  const names = await readdir(path);
  return names.includes('claim-1') ? rejects() : names;
}

const renameExceptToHolder = (from: string, to: string) => (to.endsWith('holder.sock') ? rejects() : rename(from, to));

const faults: readonly (readonly [string, object, object])[] = [
  ['open its claim', { open: callsBack }, {}],
  ['list the directory after its claim', {}, { readdir: readdirUntilClaimed }],
  ['rename its socket or empty its claim', { ftruncate: callsBack }, { rename: renameExceptToHolder }],
];

for (const [what, callbacks, promises] of faults) {
  test.serial(`H49 a directory can be locked after an attempt that could not ${what}`, async (t) => {
    const directory = await temporaryDirectory(t);
    await t.throwsAsync(
      withFaults(callbacks, promises, () => lock(directory)),
      { is: failure },
    );
    t.not(fs.statSync(`${directory}/claim-1`).size, 0);
    await (await lock(directory)).release();
    t.deepEqual(await readdir(directory), ['claim-2']);
  });
}

test.serial('H49 a directory can be locked after a release that could not empty the claim', async (t) => {
  const directory = await temporaryDirectory(t);
  const held = await lock(directory);
  await t.throwsAsync(
    withFaults({ ftruncate: callsBack }, {}, () => held.release()),
    { is: failure },
  );
  await (await lock(directory)).release();
  t.deepEqual(await readdir(directory), ['claim-2']);
});

test.serial('lockDirectory: leaves no socket if it fails before it has made a claim', async (t) => {
  const directory = await temporaryDirectory(t);
  await t.throwsAsync(
    withFaults({}, { link: rejects }, () => lock(directory)),
    { is: failure },
  );
  t.deepEqual(await readdir(directory), []);
});
