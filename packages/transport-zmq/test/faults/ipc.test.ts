// Goal: over IPC, a node has CURVE, and shares its path safely with its predecessors and successors. Method: real sockets in a temporary folder.
import { unlinkSync } from 'node:fs';
import { join } from 'node:path';
import test, { type ExecutionContext } from 'ava';
import { curveKeyPair, type ZmqTransportOptions, zmqTransport } from '../../src/index.ts';
import { bytes, type OpenNode, openNode, reach, until } from '../open-node.ts';
import { temporaryFolder } from '../zmq-fixture.ts';

const openIpc = async (t: ExecutionContext, id: string, options: ZmqTransportOptions = {}) =>
  openNode(t, id, { bind: `ipc://${join(await temporaryFolder(), id)}`, ...options });
const pathOf = ({ info }: OpenNode): string => info.address.slice('ipc://'.length);
const hasSaid = ({ troubles }: OpenNode, pattern: RegExp): boolean =>
  troubles.some(({ reason = '' }) => pattern.test(reason));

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

test('IPC: close spares the socket file of a successor', async (t) => {
  const first = await openIpc(t, 'a');
  unlinkSync(pathOf(first));
  const second = await openNode(t, 'a', { bind: first.info.address });
  await first.transport.close();
  await reach(await openIpc(t, 'b'), second, 'hello');
  t.deepEqual(first.frames, []);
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
