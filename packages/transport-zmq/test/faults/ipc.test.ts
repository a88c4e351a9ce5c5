// Goal: over IPC, where Node.js accepts the connections, a node treats its peers as ZeroMQ would. Method: real sockets of ZeroMQ, and plain sockets
// that send the bytes of ZMTP 3.1 (ZeroMQ RFC 37).
import { once } from 'node:events';
import { readdirSync, unlinkSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { dirname, join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { Push } from 'zeromq';
import { curveKeyPair, type ZmqTransportOptions, zmqTransport } from '../../src/index.ts';
import { bytes, type OpenNode, openNode, pause, reach, until } from '../open-node.ts';
import { temporaryFolder } from '../zmq-fixture.ts';

const greeting = `\xff${'\0'.repeat(8)}\x7f\x03\x01NULL`.padEnd(64, '\0');
const ready = '\x04\x1a\x05READY\x0bSocket-Type\0\0\0\x04PUSH';

const openIpc = async (t: ExecutionContext, id: string, options: ZmqTransportOptions = {}) =>
  openNode(t, id, { bind: `ipc://${join(await temporaryFolder(), id)}`, ...options });
const pathOf = ({ info }: OpenNode): string => info.address.slice('ipc://'.length);
const hasSaid = ({ troubles }: OpenNode, pattern: RegExp): boolean =>
  troubles.some(({ reason = '' }) => pattern.test(reason));

function plainSocket(t: ExecutionContext, node: OpenNode, text: string): { socket: Socket; heard: () => string } {
  let heard = '';
  const socket = connect(pathOf(node)).on('error', () => {});
  t.teardown(() => socket.destroy());
  socket.on('data', (chunk) => (heard += chunk.toString('latin1'))).write(text, 'latin1');
  return { socket, heard: () => heard };
}

test('IPC: messages arrive whole if their bytes come one by one, and a ping gets its answer', async (t) => {
  const node = await openIpc(t, 'a');
  const { socket, heard } = plainSocket(t, node, '');
  const long = 'l'.repeat(256);
  const batch = '\x01\x08\x01\0\0\0\x02\0\0\0\0\x03xyz';
  for (const byte of `${greeting}${ready}\0\0\x02\0\0\0\0\0\0\x01\0${long}\x04\x09\x04PING\0\0id${batch}`) {
    socket.write(byte, 'latin1');
    await pause(1);
  }
  await until(() => node.frames.length === 4 && heard().includes('\x04\x07\x04PONGid'));
  t.deepEqual(node.frames, ['', long, 'x', 'yz']);
});

test('IPC: a peer hears from the node while its ping waits behind a large message', async (t) => {
  const node = await openIpc(t, 'a');
  const { socket, heard } = plainSocket(t, node, `${greeting}${ready}\x02\0\0\0\0\0\x10\0\0`);
  await until(
    () => heard().split('PONG').length > 3,
    () => socket.write('x'),
  );
  t.deepEqual(node.frames, []);
});

test('IPC: an idle connection stays open for many timeouts of its handshake', async (t) => {
  const node = await openIpc(t, 'a', { heartbeatMsMax: 1_000 });
  const { socket } = plainSocket(t, node, `${greeting}${ready}\0\x01x`);
  const silent = plainSocket(t, node, '');
  await until(() => silent.socket.destroyed && hasSaid(node, /ended during its handshake/));
  socket.write('\0\x01y');
  await until(() => node.frames.length === 2);
  t.deepEqual(node.frames, ['x', 'y']);
});

for (const [what, text] of Object.entries({
  'a request of HTTP': 'GET / HTTP/1.1\r\n\r\n',
  'a socket that is no PUSH': `${greeting}${ready.replace('PUSH', 'PAIR')}\0\x01x`,
  'a message before the handshake': `${greeting}\0\x01x`,
  'a part above the limit': `${greeting}${ready}\x02${'\xff'.repeat(8)}\0\x01x`,
}))
  test(`IPC: ${what} ends only its own connection`, async (t) => {
    const node = await openIpc(t, 'a', { heartbeatMsMax: 600_000 });
    const { socket } = plainSocket(t, node, text);
    await until(() => socket.destroyed);
    t.deepEqual(node.frames, []);
    await reach(await openIpc(t, 'b'), node, 'still there');
  });

test('IPC: a message of very many parts is dropped, and the next one arrives', async (t) => {
  const node = await openIpc(t, 'a');
  const push = new Push({ linger: 0 });
  t.teardown(() => push.close());
  push.connect(node.info.address);
  await push.send(Array.from({ length: 1_000 }, () => 'part'));
  await push.send('next');
  await until(() => node.frames.length > 0 && hasSaid(node, /unknown format/));
  t.deepEqual(node.frames, ['next']);
});

test('IPC: both sides report that only one of them uses CURVE, and CURVE proves the sender', async (t) => {
  const keys = { a: curveKeyPair(), b: curveKeyPair(), plain: curveKeyPair() };
  const peers = Object.fromEntries(Object.entries(keys).map(([id, { publicKey }]) => [id, publicKey]));
  const a = await openIpc(t, 'a', { curve: { ...keys.a, peers } });
  const b = await openIpc(t, 'b', { curve: { ...keys.b, peers } });
  const plain = await openIpc(t, 'plain');
  await until(
    () => hasSaid(plain, /a connection was refused.*set curve/) && hasSaid(a, /curve/),
    () => a.transport.send([plain.info], bytes('secret')),
  );
  await until(
    () => hasSaid(plain, /handshake.*curve/),
    () => plain.transport.send([b.info], bytes('open')),
  );
  await reach(a, b, 'hello');
  t.deepEqual([plain.frames, new Set(b.frames), new Set(b.senders)], [[], new Set(['hello']), new Set(['a'])]);
});

test('IPC: close ends the connections, and frees the path, also during open', async (t) => {
  const node = await openIpc(t, 'a');
  const { socket } = plainSocket(t, node, greeting + ready);
  await once(socket, 'data');
  await node.transport.close();
  await until(() => socket.destroyed);
  const again = zmqTransport({ bind: node.info.address });
  const opening = t.throwsAsync(again.open({ id: 'a' }, () => {}, 'main'));
  await Promise.all([again.close(), opening]);
  t.deepEqual(readdirSync(dirname(pathOf(node))), ['a']);
  await reach(await openIpc(t, 'b'), await openNode(t, 'a', { bind: node.info.address }), 'again');
});

test('IPC: close spares the socket file of a successor', async (t) => {
  const first = await openIpc(t, 'a');
  unlinkSync(pathOf(first));
  const second = await openNode(t, 'a', { bind: first.info.address });
  await first.transport.close();
  await reach(await openIpc(t, 'b'), second, 'hello');
  t.deepEqual(first.frames, []);
});

test('IPC: the last messages of a peer arrive, although it has closed before the node reads them', async (t) => {
  const node = await openIpc(t, 'a');
  const { socket, heard } = plainSocket(t, node, greeting + ready);
  await until(() => heard().includes('READY'));
  await pause(60);
  // More than one read takes, and no more than the kernel holds.
  const count = process.platform === 'linux' ? 400 : 20;
  socket.write(`\x04\x07\x04PING\0\0${`\0\xff${'x'.repeat(255)}`.repeat(count)}`, 'latin1');
  socket.destroy();
  await until(() => node.frames.length === count);
  t.is(new Set(node.frames).size, 1);
});

test('IPC: the last messages of a peer arrive, although it has closed while the node was handling an earlier one', async (t) => {
  const path = join(await temporaryFolder(), 'a');
  const transport = zmqTransport({ bind: `ipc://${path}` });
  t.teardown(() => transport.close());
  const frames: string[] = [];
  const receive = (frame: Uint8Array): void => {
    if (frames.push(Buffer.from(frame).toString()) > 1) return;
    socket.write('\0\x04last');
    socket.destroy();
  };
  await transport.open({ id: 'a' }, receive, 'main');
  const socket = connect(path);
  socket.write(greeting + ready, 'latin1');
  await once(socket, 'data');
  socket.write('\x04\x07\x04PING\0\0\0\x05first');
  await until(() => frames.length === 2);
  t.deepEqual(frames, ['first', 'last']);
});

test('IPC: with CURVE, the node closes a connection that ZeroMQ has ended, although the peer goes on sending', async (t) => {
  const keys = curveKeyPair();
  const node = await openIpc(t, 'a', { curve: { ...keys, peers: { a: keys.publicKey } } });
  const socket = connect({ path: pathOf(node), allowHalfOpen: true }).on('error', () => {});
  t.teardown(() => socket.destroy());
  socket.resume().write(greeting, 'latin1');
  await until(
    () => socket.destroyed,
    () => socket.readableEnded && socket.write('x'),
  );
  t.deepEqual(node.frames, []);
});

test('IPC: a transport that is closed while it opens leaves the path to one that opens with it', async (t) => {
  const bind = `ipc://${join(await temporaryFolder(), 'a')}`;
  const closed = zmqTransport({ bind });
  const [node] = await Promise.all([
    openNode(t, 'a', { bind }),
    t.throwsAsync(closed.open({ id: 'a' }, () => {}, 'main')),
    closed.close(),
  ]);
  await reach(await openIpc(t, 'b'), node, 'hello');
});

test('IPC: a node can listen at a wildcard', async (t) => {
  const node = await openNode(t, 'a', { bind: 'ipc://*' });
  await reach(await openIpc(t, 'b'), node, 'hello');
  t.not(node.info.address, 'ipc://*');
});
