// Goal: a life socket proves the death of its process, and nothing else passes for that proof. Method: real processes and sockets.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import fs, { mkdir, readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import test, { type ExecutionContext } from 'ava';
import { fileThreads } from '../src/files/file-threads.ts';
import { lifeStateOf, openLifeSocket } from '../src/lock/life-socket.ts';
import { temporaryDirectory } from './temporary-directory.ts';

async function living(t: ExecutionContext, directory: string, place = 'main') {
  const child = spawn(process.execPath, [
    fileURLToPath(new URL('./life-socket-process.js', import.meta.url)),
    directory,
    place,
  ]);
  t.teardown(() => child.kill('SIGKILL'));
  const name = String((await once(child.stdout, 'data'))[0]).trim();
  const kill = (): Promise<unknown> => {
    child.kill('SIGKILL');
    return once(child, 'exit');
  };
  return { child, name, kill };
}

test('H26 a life socket proves no death during a pause, and neither does a dead socket in its place', async (t) => {
  const directory = await temporaryDirectory(t);
  const [paused, dead] = await Promise.all([living(t, directory), living(t, directory)]);
  paused.child.kill('SIGSTOP');
  // These connections fill the queue of the socket.
  const states = await Promise.all(Array.from({ length: 600 }, () => lifeStateOf(directory, paused.name)));
  t.false(states.includes('dead'));
  await dead.kill();
  t.is(await lifeStateOf(directory, dead.name), 'dead');
  // A copy or a restore of the directory has such a file.
  await rename(join(directory, dead.name), join(directory, paused.name));
  t.is(await lifeStateOf(directory, paused.name), 'void');
});

test('H26 the life socket of a worker proves the end of the process, and not that of the thread', async (t) => {
  const directory = await temporaryDirectory(t);
  const { name, kill } = await living(t, directory, 'worker');
  t.is(await lifeStateOf(directory, name), 'closed');
  await kill();
  t.is(await lifeStateOf(directory, name), 'dead');
});

test('H26 a life socket that its process closes leaves no proof', async (t) => {
  const directory = await temporaryDirectory(t);
  const socket = await openLifeSocket(directory);
  t.deepEqual(await readdir(directory), [socket?.name]);
  await socket?.close();
  t.deepEqual(await readdir(directory), []);
});

/** Returns a directory in which the draft of a life socket has a short path, but not the socket. Like macOS, the system then has no `/proc`. */
async function withoutProc(t: ExecutionContext, more: Partial<typeof fs> = {}): Promise<string> {
  const directory = join(await temporaryDirectory(t), 'd').padEnd(75, 'd');
  await mkdir(directory);
  const [{ stat, symlink }, { env }, { usesPool }] = [fs, process, fileThreads];
  Object.assign(fs, more, {
    stat: (path: string, options: object) => stat(path.replace(/^\/proc\/self\/fd/, '/none'), options),
  });
  fileThreads.usesPool = true;
  const former = env['TMPDIR'];
  env['TMPDIR'] = directory;
  t.teardown(() => {
    Object.assign(fs, { stat, symlink });
    fileThreads.usesPool = usesPool;
    if (former === undefined) delete env['TMPDIR'];
    else env['TMPDIR'] = former;
  });
  return directory;
}

test.serial(
  'H107 a life socket proves a death without /proc, although the paths of its directory and of TMPDIR are long',
  async (t) => {
    const directory = await withoutProc(t);
    const { name, kill } = await living(t, directory);
    await kill();
    t.is(await lifeStateOf(directory, name), 'dead');
  },
);

test.serial('H107 a life socket that nobody could reach is refused at the start, and leaves no proof', async (t) => {
  const directory = await withoutProc(t, { symlink: () => Promise.reject(new Error('no links')) });
  await t.throwsAsync(openLifeSocket(directory), { message: 'no links' });
  t.deepEqual(await readdir(directory), []);
});
