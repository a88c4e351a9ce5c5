// Goal: a life socket proves the death of its process, and nothing else passes for that proof. Method: real processes and sockets.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdir, rename } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import test, { type ExecutionContext } from 'ava';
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
