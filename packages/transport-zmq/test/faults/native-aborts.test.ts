// Goal: the known ways in which ZeroMQ aborts a process do not affect a node that follows the README. Method: the transport runs in a
// child process, which must survive.
import { fork } from 'node:child_process';
import { once } from 'node:events';
import { connect } from 'node:net';
import { fileURLToPath } from 'node:url';
import { freePort } from '@paxakos/servers';
import test from 'ava';
import { bytes, openNode, pause, until } from '../open-node.ts';

const peerScript = fileURLToPath(new URL('../peer-process.js', import.meta.url));
const workerScript = fileURLToPath(new URL('../worker-process.js', import.meta.url));

// The bytes of ZMTP 3.1 (ZeroMQ RFC 37).
const greeting = `\xff${'\0'.repeat(8)}\x7f\x03\x01NULL`.padEnd(64, '\0');
const ready = '\x04\x1a\x05READY\x0bSocket-Type\0\0\0\x04PUSH';
const ping = '\x04\x07\x04PING\0\0';
const messages = (count: number) => '\0\x01x'.repeat(count);

/** Connects like a peer, sends the text, and resets the connection. */
async function sendAndReset(port: number, text: string): Promise<void> {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  socket.resume().write(greeting + ready, 'latin1');
  await until(() => socket.bytesRead > greeting.length || socket.destroyed);
  socket.write(text, 'latin1');
  await pause(50);
  if (!socket.destroyed) socket.resetAndDestroy();
}

test('H96 a busy process survives a stranger that sends many messages and a probe, and resets the connection', async (t) => {
  const port = await freePort();
  const address = `tcp://127.0.0.1:${port}`;
  const child = fork(peerScript, [address, 'echo']);
  t.teardown(() => child.kill('SIGKILL'));
  await once(child, 'message');
  const a = await openNode(t, 'parent');
  for (const count of [1_100, 1_100, 30_000]) {
    const blocked = once(child, 'message');
    child.send('block');
    await blocked;
    await sendAndReset(port, messages(count) + ping + messages(40));
    a.frames.length = 0;
    const send = () => a.transport.send([{ id: 'peer', address }], bytes(`${a.info.address} ${count}`));
    await until(() => a.frames.length > 0 || child.signalCode !== null, send);
    t.is(child.signalCode, null);
  }
});

for (const end of ['return', 'exit', 'terminate']) {
  test(`a process survives worker threads that close their transports before they end (${end})`, async (t) => {
    const child = fork(workerScript, [end]);
    t.teardown(() => child.kill('SIGKILL'));
    t.deepEqual(await once(child, 'exit'), [0, null]);
  });
}
