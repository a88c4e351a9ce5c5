// Goal: an error while a directory is locked or released never blocks later holders (H49). Method: make functions of `node:fs` fail, and
// then lock the directory again. The tests are serial, because they replace these functions for the whole thread.
import fs from 'node:fs';
import test from 'ava';
import { lockDirectory } from '../src/lock/directory-lock.ts';
import { lock } from './kept-lock.ts';
import { temporaryDirectory } from './temporary-directory.ts';
import { withFaults } from './with-faults.ts';

const failure = Object.assign(new Error('EIO'), { code: 'EIO' });
const callsBack = (...given: unknown[]): void => (given.at(-1) as (error: Error) => void)(failure);
const rejects = (): Promise<never> => Promise.reject(failure);

const { readdir, rename } = fs.promises;

async function readdirUntilClaimed(path: string): Promise<string[]> {
  const names = await readdir(path);
  return names.includes('claim-1') ? rejects() : names;
}

const renameExceptToHolder = (from: string, to: string) => (to.endsWith('holder.sock') ? rejects() : rename(from, to));

const faults: readonly (readonly [string, object, object, string])[] = [
  ['open its claim', { open: callsBack }, {}, 'claim-2'],
  ['list the directory after its claim', {}, { readdir: readdirUntilClaimed }, 'claim-1'],
  ['list the directory or withdraw its claim', {}, { readdir: readdirUntilClaimed, unlink: rejects }, 'claim-2'],
  ['rename its socket or empty its claim', { ftruncate: callsBack }, { rename: renameExceptToHolder }, 'claim-2'],
];

for (const [what, callbacks, promises, next] of faults) {
  test.serial(`H49 a directory can be locked after an attempt that could not ${what}`, async (t) => {
    const directory = await temporaryDirectory(t);
    await t.throwsAsync(
      withFaults(callbacks, promises, () => lock(directory)),
      { is: failure },
    );
    // A claim that could not be taken back names this process, which still runs.
    if (next === 'claim-2') t.not(fs.statSync(`${directory}/claim-1`).size, 0);
    await (await lock(directory)).release();
    t.deepEqual(await readdir(directory), [next]);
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

test.serial('H49 a slow attempt loses if the claim that it found void has since been made again', async (t) => {
  const directory = await temporaryDirectory(t);
  const { link, unlink, writeFile } = fs.promises;
  await writeFile(`${directory}/claim-1`, '');
  let other: Awaited<ReturnType<typeof lockDirectory>> | undefined;
  const slowLink = async (from: string, to: string): Promise<void> => {
    if (to.endsWith('claim-2') && other === undefined) {
      await unlink(`${directory}/claim-1`);
      other = await lockDirectory(directory, () => {});
    }
    await link(from, to);
  };
  await t.throwsAsync(
    withFaults({}, { link: slowLink }, () => lock(directory)),
    { code: 'PAXAKOS_STORAGE_LOCKED' },
  );
  await t.notThrowsAsync(async () => other?.keep());
  await other?.release();
});

test.serial('lockDirectory: leaves no socket if it fails before it has made a claim', async (t) => {
  const directory = await temporaryDirectory(t);
  await t.throwsAsync(
    withFaults({}, { link: rejects }, () => lock(directory)),
    { is: failure },
  );
  t.deepEqual(await readdir(directory), []);
});
