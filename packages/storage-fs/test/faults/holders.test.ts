// Goal: a storage names the previous holder only if its end is proven, and a killed holder blocks no volume without sockets. Method: kill
// or close holders, and copy their directories with `cp -a`.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import test, { type ExecutionContext } from 'ava';
import { fsStorage } from '../../src/index.ts';
import { refuseLinksAndSockets } from '../plain-volume.ts';
import { temporaryDirectory } from '../temporary-directory.ts';

const program = fileURLToPath(new URL('../holder-child.js', import.meta.url));
const copy = (from: string, to: string) => execFileSync('cp', ['-a', `${from}/.`, to]);

async function paths(t: ExecutionContext) {
  const parent = await temporaryDirectory(t);
  return { directory: join(parent, 'a'), backup: join(parent, 'backup') };
}

async function startHolder(t: ExecutionContext, ...given: string[]) {
  const child = spawn(process.execPath, [program, ...given], { stdio: ['ignore', 'pipe', 'inherit'] });
  const closed = once(child, 'close');
  const kill = async () => {
    child.kill('SIGKILL');
    await closed;
  };
  t.teardown(kill);
  return { id: String((await once(child.stdout, 'data'))[0]).trim(), kill };
}

/** Opens and closes a storage. */
async function holdersOf(directory: string, defersChanges = false) {
  const storage = fsStorage({ directory, segmentBytes: 4_096 });
  if (defersChanges) storage.deferChanges?.();
  const { holders } = await storage.open();
  await storage.close();
  if (holders === undefined) throw new Error('the storage names no holders');
  return holders;
}

async function editClaim(directory: string, fields: object): Promise<void> {
  const path = join(directory, (await readdir(directory)).find((name) => /^claim-\d+$/.test(name)) ?? '');
  await writeFile(path, JSON.stringify({ ...JSON.parse(await readFile(path, 'utf8')), ...fields }));
}

test.serial('holders: names a holder that was killed or has closed, and none in a new directory', async (t) => {
  const { directory } = await paths(t);
  const first = await holdersOf(directory);
  t.is(first.ended, undefined);
  const second = await holdersOf(directory);
  t.is(second.ended, first.current);
  t.not(second.current, first.current);
  const killed = await startHolder(t, directory);
  await killed.kill();
  t.is((await holdersOf(directory, true)).ended, killed.id);
  t.is((await holdersOf(directory)).ended, killed.id, 'a refused start keeps the proof');
});

const restores: Record<string, (directory: string, backup: string) => Promise<void>> = {
  'in place of the directory': async (directory, backup) => {
    await rm(directory, { recursive: true });
    copy(backup, directory);
  },
  'by a rename': async (directory, backup) => {
    await rename(directory, `${directory}.old`);
    await rename(backup, directory);
  },
  'into the emptied directory': async (directory, backup) => {
    for (const name of await readdir(directory)) await rm(join(directory, name));
    copy(backup, directory);
  },
  'over the files': async (directory, backup) => void copy(backup, directory),
};

for (const [how, restore] of Object.entries(restores)) {
  test.serial(`holders: a copy of a running holder's directory proves nothing if it is put back ${how}`, async (t) => {
    const { directory, backup } = await paths(t);
    await startHolder(t, directory);
    copy(directory, backup);
    await restore(directory, backup);
    t.is((await holdersOf(directory)).ended, undefined);
  });

  for (const later of [0, 1]) {
    test.serial(
      `holders: a copy of a closed directory proves nothing if it is put back ${how} after ${later} runs`,
      async (t) => {
        const { directory, backup } = await paths(t);
        await holdersOf(directory);
        copy(directory, backup);
        if (later > 0) await holdersOf(directory);
        // The times of files advance in steps of up to 10 ms.
        await pause(20);
        await restore(directory, backup);
        t.is((await holdersOf(directory)).ended, undefined);
      },
    );
  }
}

test.serial(
  'holders: a copy proves nothing while the original runs, and later names only its own holder',
  async (t) => {
    const { directory, backup } = await paths(t);
    await startHolder(t, directory);
    copy(directory, backup);
    const first = await holdersOf(backup);
    t.is(first.ended, undefined);
    t.is((await holdersOf(backup)).ended, first.current);
  },
);

test.serial('holders: a deleted claim and a claim of another boot prove nothing', async (t) => {
  for (const spoil of [(path: string) => rm(join(path, 'claim-1')), (path: string) => editClaim(path, { boot: 'b' })]) {
    const { directory } = await paths(t);
    await (await startHolder(t, directory)).kill();
    await spoil(directory);
    t.is((await holdersOf(directory)).ended, undefined);
  }
});

test.serial('open: without hard links and sockets, refuses a running holder, and replaces a killed one', async (t) => {
  const { directory } = await paths(t);
  const holder = await startHolder(t, directory, 'EPERM');
  t.teardown(refuseLinksAndSockets('EPERM'));
  const message = /may be in use by process \d+ .*the volume cannot contain the socket/;
  await t.throwsAsync(holdersOf(directory), { code: 'PAXAKOS_STORAGE_LOCKED', message });
  await holder.kill();
  t.is((await holdersOf(directory)).ended, undefined);
});
