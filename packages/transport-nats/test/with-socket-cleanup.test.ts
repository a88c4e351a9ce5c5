// Goal: an aborted `open` leaves nothing behind, and a later abort does not affect an established connection. Method: fake work
// that succeeds or fails when the test decides.

import { AsyncLocalStorage } from 'node:async_hooks';
import { EventEmitter, once } from 'node:events';
import { type AddressInfo, connect, createServer, Socket } from 'node:net';
import test from 'ava';
import { withSocketCleanup } from '../src/with-socket-cleanup.ts';

function connection() {
  let closes = 0;
  return {
    closes: () => closes,
    async close() {
      closes += 1;
    },
  };
}

test('withSocketCleanup: rejects immediately after an abort, and closes a connection that is made later', async (t) => {
  const aborting = new AbortController();
  const one = connection();
  const late = new EventEmitter();
  const opening = withSocketCleanup(() => once(late, 'connect').then(() => one), aborting.signal);
  aborting.abort();
  await t.throwsAsync(opening, { any: true, name: 'AbortError' });
  t.is(one.closes(), 0);
  late.emit('connect');
  await new Promise(setImmediate);
  t.is(one.closes(), 1);
});

test('withSocketCleanup: the signal getter returns undefined after success, and throws after a failure', async (t) => {
  const aborting = new AbortController();
  const seen: (() => AbortSignal | undefined)[] = [];
  const work = async (current: () => AbortSignal | undefined) => {
    seen.push(current);
    t.false(current()?.aborted);
    return connection();
  };
  const one = await withSocketCleanup(work, aborting.signal);
  await new Promise(setImmediate);
  t.is(seen[0]?.(), undefined);
  aborting.abort();
  t.is(seen[0]?.(), undefined);
  t.is(one.closes(), 0);
  await t.throwsAsync(withSocketCleanup(work, aborting.signal), { any: true, name: 'AbortError' });
  t.is(seen.length, 1);

  const failing = (current: () => AbortSignal | undefined): Promise<never> => {
    seen.push(current);
    return Promise.reject(new Error('refused'));
  };
  await t.throwsAsync(withSocketCleanup(failing, new AbortController().signal), { message: 'refused' });
  t.throws(() => seen[1]?.(), { any: true, name: 'AbortError' });
});

test('withSocketCleanup: destroys the sockets opened by a failed operation, and no others', async (t) => {
  const listener = createServer((socket) => socket.on('error', () => {}).resume());
  t.teardown(() => listener[Symbol.asyncDispose]());
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const dial = async (): Promise<Socket> => {
    const socket = connect((listener.address() as AddressInfo).port, '127.0.0.1');
    t.teardown(() => socket.destroy());
    await once(socket, 'connect');
    return socket;
  };
  const { signal } = new AbortController();
  const other = dial();
  const sockets: Socket[] = [];
  const work = async () => {
    sockets.push(await dial());
    return connection();
  };
  await withSocketCleanup(work, signal);
  const failing = async () => {
    await work();
    throw new Error('refused');
  };
  await t.throwsAsync(withSocketCleanup(failing, signal), { message: 'refused' });
  t.deepEqual(
    [...sockets, await other].map(({ destroyed }) => destroyed),
    [false, true, false],
  );
});

test('withSocketCleanup: an abort while the client has no error listener raises no uncaught error', async (t) => {
  const listener = createServer((socket) => socket.on('error', () => {}).resume());
  t.teardown(() => listener[Symbol.asyncDispose]());
  await once(listener.listen(0, '127.0.0.1'), 'listening');
  const aborting = new AbortController();
  const failures: unknown[] = [];
  // Only the signal must end this socket. Node.js would announce it to the cleanup if it connected in the context of the work.
  const outside = AsyncLocalStorage.snapshot();
  const work = async (current: () => AbortSignal | undefined) => {
    const signal = current();
    const socket = new Socket(signal && { signal });
    t.teardown(() => socket.destroy());
    await new Promise<void>((resolve) => {
      outside(() => socket.connect((listener.address() as AddressInfo).port, '127.0.0.1')).once('connect', () => {
        socket.removeAllListeners();
        resolve();
        aborting.abort();
      });
    });
    socket.on('error', (error) => failures.push(error));
    await once(socket, 'close');
    return connection();
  };
  await t.throwsAsync(withSocketCleanup(work, aborting.signal), { any: true, name: 'AbortError' });
  for (let turns = 0; turns < 10; turns += 1) await new Promise(setImmediate);
  t.like(failures, [{ name: 'AbortError' }]);
});
