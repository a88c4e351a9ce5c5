// Goal: once a command has shown a value, no replica returns an older one from its read cache (H125). Method: a real host dies between the sync
// of an entry and its invalidation. Another process keeps the host's connections open, as the kernel does for a moment while it closes them.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { dataFolder, inTime } from '@paxakos/testing';
import test from 'ava';
import { startReplica } from 'paxakos';
import { ran } from '../run-command.ts';
import { moduleWith } from './stopped-service.ts';

/** Each message is a value to set. The decoration keeps the member on the main thread, where this program can reach its sockets. */
const hostSource = `import { spawn } from 'node:child_process';
import fs from 'node:fs';
import { subscribe } from 'node:diagnostics_channel';
import { syncBuiltinESMExports } from 'node:module';
import { defineDecoration, defineMember, startReplica } from 'paxakos';

const sockets = [];
subscribe('net.server.socket', ({ socket }) => sockets.push(socket));
const member = defineMember({ decorations: [defineDecoration()({ name: 'local', install: () => ({}) })] });
const { maps } = await startReplica({ storage: process.argv[2], member, maps: { m: true }, logger: false });
const { writeSync } = fs;
fs.writeSync = (descriptor, bytes, ...more) => {
  const open = sockets.flatMap((socket) => socket._handle?.fd ?? []);
  if (!open.includes(descriptor) || String(bytes).startsWith('{"id"')) return writeSync(descriptor, bytes, ...more);
  // This is an invalidation. The program cat inherits the connections, and ends when the test closes its input.
  spawn('cat', { stdio: [4, 'ignore', 'ignore', ...open] });
  process.kill(process.pid, 'SIGKILL');
};
syncBuiltinESMExports();
process.on('disconnect', () => process.exit());
process.on('message', (value) => maps.m.set('k', value).then(() => process.send('set')));
await maps.m.set('k', 0);
process.send('ready');`;

test('H125: no cached read is older than what a command has shown, although the feed of the dead host is open', async (t) => {
  const storage = dataFolder(t);
  const host = spawn(process.execPath, [moduleWith(t, hostSource), storage], {
    stdio: ['ignore', 'ignore', 'inherit', 'ipc', 'pipe'],
  });
  t.teardown(() => host.kill('SIGKILL'));
  await inTime('the host starts', once(host, 'message'));
  const reader = await startReplica({ storage, canHost: false, maps: { m: true }, logger: false });
  t.teardown(() => reader.stop());
  t.teardown(() => host.stdio[4]?.destroy());

  /** A hit needs at most one further turn of the event loop. */
  const valueAtOnce = async (): Promise<unknown> => {
    const ending = new AbortController();
    const read = reader.maps.m.get('k', { signal: ending.signal }).catch(() => ({ value: 'waits' }));
    for (let turn = 0; turn < 3; turn += 1) await nextTurn();
    ending.abort();
    return (await read)?.value;
  };

  // The host survives each change of a key that the reader has not cached, because the feed was still connecting.
  const exited = once(host, 'exit');
  let value = 0;
  while (host.signalCode === null) {
    await reader.maps.m.get('k');
    value += 1;
    host.send(value);
    await inTime('the host sets the key, or dies', Promise.race([once(host, 'message'), exited]));
  }
  t.is(await valueAtOnce(), value - 1, 'nobody has seen the last change, so the cache may still answer');
  t.like(await ran(t, ['map', 'get', 'm', 'k', '--data', storage]), { code: 0, out: `${value}\n` });
  t.is(await valueAtOnce(), 'waits');
});
