// Goal: a storage with `wait` gets its directory once the holder has ended, and never earlier. Method: real directories and processes.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import test from 'ava';
import { type DirectoryWait, fsStorage } from '../src/index.ts';
import { holderOf } from '../src/shared-directory.ts';
import { temporaryDirectory } from './temporary-directory.ts';

const storageIn = (directory: string, wait?: DirectoryWait) =>
  fsStorage({ directory, segmentBytes: 4_096, ...(wait && { wait }) });

/** Begins to open a storage, and resolves once it waits. */
async function waiter(directory: string, wait: DirectoryWait = {}) {
  let onWait: (refusal: Error) => void = () => {};
  const refused = new Promise<Error>((resolve) => (onWait = resolve));
  const storage = storageIn(directory, { ...wait, onWait });
  const opening = storage.open();
  return { storage, opening, refusal: await refused };
}

test('H49 storages that wait get the directory one at a time, however long its path is', async (t) => {
  const directory = join(await temporaryDirectory(t), 'long'.repeat(50));
  let holders = 0;
  const hold = async () => {
    const storage = storageIn(directory, { onLock: () => t.is(++holders, 1) });
    await storage.open();
    await storage.append([{ parts: [Uint8Array.of(1)] }]);
    holders -= 1;
    await storage.close();
  };
  t.plan(6);
  await Promise.all(Array.from({ length: 6 }, hold));
});

for (const [volume, ...args] of [['with sockets'], ['without sockets', 'ENOTSUP']])
  test(`wait: outlasts a paused holder, and ends with a killed one, on a volume ${volume}`, async (t) => {
    const directory = await temporaryDirectory(t);
    const program = fileURLToPath(new URL('./holder-child.js', import.meta.url));
    const child = spawn(process.execPath, [program, directory, ...args]);
    t.teardown(() => child.kill('SIGKILL'));
    await once(child.stdout, 'data');
    child.kill('SIGSTOP');
    const { storage, opening, refusal } = await waiter(directory);
    t.regex(refusal.message, new RegExp(`in use by process ${child.pid} `));
    t.notRegex(refusal.message, /this very process/);
    t.like(await holderOf(directory), { pid: child.pid });
    await t.throwsAsync(storageIn(directory, { msMax: 50 }).open(), { code: 'PAXAKOS_STORAGE_LOCKED' });
    child.kill('SIGKILL');
    await opening;
    await storage.close();
    t.is(await holderOf(directory), undefined);
  });

test('wait: ends with its signal, and with close', async (t) => {
  const directory = await temporaryDirectory(t);
  const holder = storageIn(directory);
  await holder.open();
  const abort = new AbortController();
  const aborted = await waiter(directory, { signal: abort.signal });
  t.regex(aborted.refusal.message, /which is this very process/);
  abort.abort();
  await t.throwsAsync(aborted.opening, { code: 'PAXAKOS_ABORTED' });
  const closed = await waiter(directory);
  await Promise.all([t.throwsAsync(closed.opening, { code: 'PAXAKOS_STORAGE_CLOSED' }), closed.storage.close()]);
  await holder.close();
});

test('wait: a failure of onLock releases the directory', async (t) => {
  const directory = await temporaryDirectory(t);
  const onLock = () => Promise.reject(new Error('no port'));
  await t.throwsAsync(storageIn(directory, { onLock }).open(), { message: /no port/ });
  t.is(await holderOf(directory), undefined);
});

test('wait: refuses a bad field', (t) => {
  for (const wait of [true, { ms: 1 }, { msMax: -1 }, { msMax: '1' }, { signal: 1 }, { onLock: 1 }])
    t.throws(() => storageIn('data', wait as never), { code: 'PAXAKOS_INVALID', message: /^wait/ });
});
