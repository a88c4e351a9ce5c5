// Goal: if two nodes cannot work together, they learn the cause and the remedy, and a healthy connection stays open.
import { once } from 'node:events';
import { createServer as createHttpServer } from 'node:http';
import { type AddressInfo, connect, createServer } from 'node:net';
import { authenticated, newKey } from '@paxakos/authenticated';
import type { Transport } from '@paxakos/core/contracts';
import { freePort } from '@paxakos/servers';
import test from 'ava';
import { Pull, Push } from 'zeromq';
import { curveKeyPair, transportFromUrl, zmqTransport } from '../../src/index.ts';
import { bytes, type OpenNode, openNode, reach, until } from '../open-node.ts';

async function refusalOf({ troubles }: OpenNode, peer: string | undefined, act?: () => void): Promise<string> {
  const find = () => troubles.find((each) => each.isRefusal === true && each.peer === peer);
  await until(() => find() !== undefined, act);
  return find()?.reason ?? '';
}

const isBack = ({ troubles }: OpenNode) => troubles.at(-1)?.type === 'reconnected';

test('trouble: both sides name both clusters, and report the end', async (t) => {
  const [a, c] = [await openNode(t, 'a'), await openNode(t, 'c', {}, 'main\n')];
  await Promise.all([reach(a, c, 'x'), reach(c, a, 'x')]);
  t.regex(await refusalOf(a, 'c'), /\("c" has "main\\n", and this node has "main"\): give all nodes the same cluster/);
  t.regex(await refusalOf(c, 'a'), /"a" has "main", and this node has "main\\n"/);
  t.false(isBack(a) || isBack(c));
  await c.transport.close();
  await reach(a, await openNode(t, 'c', { bind: c.info.address }), 'corrected');
  await until(() => isBack(a));
});

test('trouble: both sides name the node that answers at the address of another', async (t) => {
  const [a, b] = [await openNode(t, 'a'), await openNode(t, 'b')];
  a.transport.send([{ ...b.info, id: 'c' }], bytes('x'));
  await reach(b, a, 'x');
  t.regex(await refusalOf(b, 'a'), /^"a" expects "c" at the address of this node: give each node its own address/);
  t.regex(await refusalOf(a, 'c'), /^its address belongs to "b"/);
});

test('trouble: a node learns that a peer listens at another port, but not that a restart is a refusal', async (t) => {
  const [a, b, c] = [await openNode(t, 'a'), await openNode(t, 'b'), await openNode(t, 'c')];
  await Promise.all([reach(a, b, 'x'), reach(b, a, 'x')]);
  await b.transport.close();
  const wrong = `tcp://127.0.0.1:${await freePort()}`;
  a.transport.send([{ id: 'c', address: wrong }], bytes('x'));
  await reach(c, a, 'from c');
  t.true(
    (await refusalOf(a, 'c')).startsWith(`"c" listens at "${c.info.address}", but this node expects it at "${wrong}"`),
  );
  t.deepEqual(
    [...new Set(a.troubles.filter(({ peer }) => peer === 'b').map(({ isRefusal }) => isRefusal))],
    [undefined],
  );
});

test('trouble: names the address at which a program that is not a node answers', async (t) => {
  const server = createHttpServer().listen(0, '127.0.0.1');
  t.teardown(() => void server.close());
  await once(server, 'listening');
  const a = await openNode(t, 'a');
  a.transport.send([{ id: 'b', address: `tcp://127.0.0.1:${(server.address() as AddressInfo).port}` }], bytes('x'));
  await until(() => a.troubles.some(({ reason }) => /check that a paxakos node listens there/.test(reason ?? '')));
  t.pass();
});

test('hello: announces the newest version, and a message of an unknown version is reported with both numbers', async (t) => {
  const [a, pull, push] = [await openNode(t, 'a'), new Pull({ linger: 0 }), new Push({ linger: 0 })];
  t.teardown(() => [pull.close(), push.close()]);
  await pull.bind('tcp://127.0.0.1:*');
  a.transport.send([{ id: 'b', address: pull.lastEndpoint ?? '' }], bytes('data'));
  const messages = [await pull.receive(), await pull.receive()].map((parts) => parts.slice(0, 2).join());
  t.deepEqual(messages.sort(), ['PXZ\x01,\x01', 'data']);
  push.connect(a.info.address);
  await push.send(['PXZ\x04', '', '']);
  t.is(
    await refusalOf(a, undefined),
    'a message has version 4, and this node reads up to version 1: upgrade this node',
  );
});

test('an idle connection stays open if heartbeatMs is longer than heartbeatMsMax', async (t) => {
  const b = await openNode(t, 'b');
  const seen = { probes: 0, ends: 0 };
  const proxy = createServer((near) => {
    const far = connect(Number(b.info.address.split(':').at(-1)), '127.0.0.1');
    for (const socket of [near, far]) socket.on('error', () => {});
    near.pipe(far).pipe(near);
    near.on('data', (chunk) => chunk.includes('PING') && seen.probes++);
    far.on('end', () => seen.ends++);
  }).listen(0, '127.0.0.1');
  t.teardown(() => void proxy.close());
  await once(proxy, 'listening');
  const a = await openNode(t, 'a', { heartbeatMs: 1_500, heartbeatMsMax: 1_000 });
  a.transport.send([{ id: 'b', address: `tcp://127.0.0.1:${(proxy.address() as AddressInfo).port}` }], bytes('x'));
  await until(() => seen.probes >= 2 || seen.ends > 0);
  t.is(seen.ends, 0);
});

test('H127 open: listens beyond loopback only with curve, authenticated or insecure', async (t) => {
  const bind = 'tcp://0.0.0.0:*';
  const open = (transport: Transport): Promise<void> => {
    t.teardown(() => transport.close());
    return transport.open({ id: 'a', address: bind }, () => {}, 'main');
  };
  const expected = { code: 'PAXAKOS_INVALID', message: /without keys.*keyFile.*options curve and insecure/ };
  await t.throwsAsync(open(zmqTransport()), expected);
  for (const address of ['*:*', '[::]:*', 'a@*:7000'])
    await t.throwsAsync(open(transportFromUrl(`zmq+tcp://${address}`)), expected);
  // ZeroMQ could also listen for WebSockets.
  await t.throwsAsync(open(zmqTransport({ addressOf: () => 'ws://127.0.0.1:*' })), { message: /^address of "a" is / });
  const curve = { ...curveKeyPair(), peers: {} };
  await open(zmqTransport({ bind, curve }));
  await open(zmqTransport({ bind: `tcp://${process.platform === 'linux' ? 'lo' : 'lo0'}:*` }));
  await open(authenticated(zmqTransport(), { key: newKey() }));
  await open(transportFromUrl(`zmq+tcp://a@*:${await freePort()}?insecure`));
  t.throws(() => zmqTransport({ curve, insecure: true }), { message: /^insecure has no effect with curve/ });
  t.throws(() => zmqTransport({ bind: 'tcp://127.0.0.1:7000?keyFile=bus.key' }), { message: /^bind is / });
});

test('curve: keys and endpoints may have the line ends and quotes of their files', async (t) => {
  const pairs = { a: curveKeyPair(), b: curveKeyPair() };
  const peers = { a: `${pairs.a.publicKey}\n`, b: `"${pairs.b.publicKey}"` };
  const open = (id: 'a' | 'b') =>
    openNode(t, id, {
      bind: ' tcp://127.0.0.1:*\r',
      curve: { ...pairs[id], secretKey: `${pairs[id].secretKey}\r\n`, peers },
    });
  const [a, b] = [await open('a'), await open('b')];
  await reach(a, { ...b, info: { id: 'b', address: `${b.info.address}\n` } }, 'x');
  t.is(b.senders[0], 'a');
});

test('checkedAddress: returns the clean address, and refuses one without a scheme or of another bus', (t) => {
  const check = (address: string) => zmqTransport().checkedAddress?.({ id: 'd', address });
  for (const typed of ['tcp://h:1', ' "ZMQ+TCP://h:1/"\r\n']) t.is(check(typed), 'tcp://h:1');
  t.is(check('ipc:///run/d.sock\n'), 'ipc:///run/d.sock');
  for (const wrong of ['h:1', 'tcp://h', 'tcp://h :1', 'unix:///d', 'nats://u:s3cret@h:1'])
    t.notRegex(
      t.throws(() => check(wrong), { code: 'PAXAKOS_INVALID', message: /^address of "d" is / }).message,
      /s3cret/,
    );
});
