// Goal: with CURVE, only nodes with a listed key can connect, and each of them can send only under its own id.
import { randomBytes } from 'node:crypto';
import { type CommunicatorTrouble, overTransport } from '@paxakos/core';
import type { Transport } from '@paxakos/core/contracts';
import test, { type ExecutionContext } from 'ava';
import { Push } from 'zeromq';
import { fromZ85, toZ85 } from '../../src/curve-key-pair.ts';
import { curveKeyPair, zmqTransport } from '../../src/index.ts';
import { proveSender } from '../../src/sender-check.ts';
import { anyPort, bytes, openNode, pause, reach, until } from '../open-node.ts';

function secured(ids: string[]) {
  const pairs = Object.fromEntries(ids.map((id) => [id, curveKeyPair()]));
  const peers = Object.fromEntries(ids.map((id) => [id, pairs[id]?.publicKey ?? '']));
  const curveOf = (id: string) => ({ ...(pairs[id] ?? curveKeyPair()), peers });
  return { peers, curveOf };
}

test.serial(
  'CURVE: a connection fails if the client key is not listed, the server key is wrong, or the client has no key',
  async (t) => {
    const { peers, curveOf } = secured(['a', 'b']);
    const b = await openNode(t, 'b', { curve: curveOf('b') });
    const stranger = await openNode(t, 's', { curve: { ...curveKeyPair(), peers } });
    const plain = await openNode(t, 'p');
    const mistaken = await openNode(t, 'm', { curve: { ...curveOf('a'), peers: { b: curveKeyPair().publicKey } } });
    for (const from of [stranger, plain, mistaken]) {
      b.troubles.length = 0;
      const send = () => from.transport.send([b.info], bytes(from.info.id));
      await until(() => from.troubles.some(({ type, peer }) => type === 'disconnected' && peer === 'b'), send);
      await until(
        () => b.troubles.some(({ type, reason }) => type === 'disconnected' && /refused/.test(reason ?? '')),
        send,
      );
    }
    await reach(await openNode(t, 'a', { curve: curveOf('a') }), b, 'known');
    t.deepEqual(new Set(b.frames), new Set(['known']));
    t.regex(stranger.troubles[0]?.reason ?? '', /does not know the key/);
    t.regex(plain.troubles[0]?.reason ?? '', /encryption handshake failed/);
  },
);

test.serial('CURVE: a node sends nothing to a peer that has no key, or whose key is not listed', async (t) => {
  const { curveOf } = secured(['a', 'b']);
  const [a, plain] = [await openNode(t, 'a', { curve: curveOf('a') }), await openNode(t, 'b')];
  a.transport.send([plain.info], bytes('x'));
  await until(() => a.troubles.some(({ reason }) => /encryption handshake failed/.test(reason ?? '')));
  a.transport.send([{ ...plain.info, id: 'constructor' }], bytes('x'));
  t.true(a.troubles.some(({ peer, reason }) => peer === 'constructor' && /no key for node/.test(reason ?? '')));
  await pause(50);
  t.is(plain.frames.length, 0);
});

test.serial('CURVE: a key that is added at run time admits its node', async (t) => {
  const { peers, curveOf } = secured(['a', 'b']);
  const [b, late] = [await openNode(t, 'b', { curve: curveOf('b') }), curveKeyPair()];
  const c = await openNode(t, 'c', { curve: { ...late, peers } });
  c.transport.send([b.info], bytes('too early'));
  await until(() => c.troubles.some(({ type }) => type === 'disconnected'));
  peers.c = late.publicKey;
  await reach(c, b, 'welcome');
  t.true(c.troubles.some(({ type, peer }) => type === 'reconnected' && peer === 'b'));
});

test.serial('CURVE: two clusters with different keys in one process stay apart', async (t) => {
  const [one, two] = [secured(['a', 'b']), secured(['a', 'b'])];
  const [a1, b1] = [
    await openNode(t, 'a', { curve: one.curveOf('a') }),
    await openNode(t, 'b', { curve: one.curveOf('b') }),
  ];
  const [a2, b2] = [
    await openNode(t, 'a', { curve: two.curveOf('a') }),
    await openNode(t, 'b', { curve: two.curveOf('b') }),
  ];
  await reach(a1, b1, 'one');
  await a1.transport.close();
  await reach(a2, b2, 'two');
  // The intruder has a client key of cluster two, and the correct server key of cluster one.
  const intruder = await openNode(t, 'i', { curve: { ...two.curveOf('a'), peers: one.peers } });
  intruder.transport.send([b1.info], bytes('intruder'));
  await until(() => intruder.troubles.some(({ reason }) => /does not know the key/.test(reason ?? '')));
  t.false(b1.frames.includes('intruder'));
});

test.serial('CURVE: a transport that cannot listen leaves nothing open, even if it is never closed', async (t) => {
  const taken = await openNode(t, 'a');
  const resources = () => process.getActiveResourcesInfo().sort();
  const before = resources();
  const { curveOf } = secured(['b']);
  const transport = zmqTransport({ bind: taken.info.address, curve: curveOf('b') });
  await t.throwsAsync(
    transport.open({ id: 'b' }, () => {}, 'main'),
    { message: /EADDRINUSE/ },
  );
  await pause(50);
  t.deepEqual(resources(), before);
});

test.serial('CURVE: transports can open and close concurrently', async (t) => {
  const { curveOf } = secured(['a', 'b']);
  for (let turn = 0; turn < 20; turn += 1) {
    const some = ['a', 'b', 'a'].map((id) => zmqTransport({ bind: anyPort, curve: curveOf(id) }));
    const opening = some.map((transport, index) =>
      transport.open({ id: String(index) }, () => {}, 'main').catch(() => {}),
    );
    if (turn % 2 === 0) await Promise.all(opening);
    await Promise.all(some.map((transport) => transport.close()));
  }
  const [a, b] = [await openNode(t, 'a', { curve: curveOf('a') }), await openNode(t, 'b', { curve: curveOf('b') })];
  await reach(a, b, 'still working');
  t.pass();
});

/**
 * Returns the options of an impostor that connects with the key of node `id`. They list no key for the impostor's own id, because
 * `open` would reject a key that does not match.
 */
function impostorOf(id: string, { peers, curveOf }: ReturnType<typeof secured>) {
  return { curve: { ...curveOf(id), peers: { c: peers.c ?? '' } } };
}

test.serial('CURVE: a frame that node b sends as node a is dropped, and frames from node a still arrive', async (t) => {
  const keys = secured(['a', 'b', 'c']);
  const c = await openNode(t, 'c', { curve: keys.curveOf('c') });
  const impostor = await openNode(t, 'a', impostorOf('b', keys));
  const isRefused = () =>
    c.troubles.some(({ type, reason }) => type === 'dropped' && /the key of the/.test(reason ?? ''));
  await until(isRefused, () => impostor.transport.send([c.info], bytes('lie')));
  await reach(await openNode(t, 'a', { curve: keys.curveOf('a') }), c, 'truth');
  await reach(await openNode(t, 'b', { curve: keys.curveOf('b') }), c, 'of b');
  t.deepEqual(new Set(c.frames), new Set(['truth', 'of b']));
  t.true(c.senders.every((sender, at) => sender === (c.frames[at] === 'truth' ? 'a' : 'b')));
});

test.serial(
  'CURVE: the owner of a listed key can send only under its own id, whatever its messages contain',
  async (t) => {
    const { peers, curveOf } = secured(['a', 'b', 'c']);
    const c = await openNode(t, 'c', { curve: curveOf('c') });
    const { publicKey: curvePublicKey, secretKey: curveSecretKey } = curveOf('b');
    const socket = new Push({ curveServerKey: peers.c ?? '', curvePublicKey, curveSecretKey, linger: 0 });
    t.teardown(() => socket.close());
    socket.connect(c.info.address);
    const own = proveSender('b', curveSecretKey, peers.c ?? '');
    const proof = own.subarray(0, 32);
    const heads = [
      Buffer.concat([proof, bytes('a')]),
      proveSender('a', curveSecretKey, peers.a ?? ''),
      proveSender('b', curveSecretKey, peers.a ?? ''),
      Buffer.concat([Buffer.alloc(32), bytes('a')]),
      Buffer.concat([proof, bytes('constructor')]),
      proof,
      proof.subarray(0, 7),
      Buffer.alloc(0),
      bytes('a'),
    ];
    for (const head of heads) {
      await socket.send([head, bytes('lie')]);
      await socket.send([head]);
    }
    await socket.send([own]);
    await socket.send([own, bytes('truth')]);
    await until(() => c.frames.length > 0);
    t.deepEqual([c.frames, c.senders], [['truth'], ['b']]);
  },
);

/** Opens a communicator that claims to be node `id`. */
async function openCommunicator(t: ExecutionContext, id: string, transport: Transport) {
  const communicator = overTransport(transport, { cluster: 'main' });
  t.teardown(() => communicator.close());
  const senders: string[] = [];
  const troubles: CommunicatorTrouble[] = [];
  communicator.onTrouble((trouble) => troubles.push(trouble));
  await communicator.open({ id }, randomBytes(16).toString('hex'), (sender) => senders.push(sender.id));
  const sendMessage = (to: { readonly id: string; readonly address: string }) =>
    communicator.send([to], { type: 'channel', channel: 'x', bytes: Uint8Array.of(1) });
  return { senders, troubles, sendMessage };
}

test.serial('CURVE: a node drops a message from node b that names node a as its sender', async (t) => {
  const { curveOf } = secured(['a', 'b', 'c']);
  const transportOf = (id: string) => zmqTransport({ bind: anyPort, curve: curveOf(id) });
  const transport = transportOf('c');
  const c = await openCommunicator(t, 'c', transport);
  const info = { id: 'c', address: transport.endpoint ?? '' };
  const ofB = transportOf('b');
  const disguised: Transport = {
    frameBytesMax: ofB.frameBytesMax,
    open: (_self, deliver, cluster) => ofB.open({ id: 'b' }, deliver, cluster),
    send: (receivers, frame) => ofB.send(receivers, frame),
    close: () => ofB.close(),
  };
  const impostor = await openCommunicator(t, 'a', disguised);
  const isRefused = () =>
    c.troubles.some(
      ({ type, peer, reason = '' }) => type === 'refused' && peer === 'a' && /owner of the key/.test(reason),
    );
  await until(isRefused, () => impostor.sendMessage(info));
  t.deepEqual(c.senders, []);
  const a = await openCommunicator(t, 'a', transportOf('a'));
  await until(
    () => c.senders.length > 0,
    () => a.sendMessage(info),
  );
  t.is(c.senders[0], 'a');
});

test.serial('CURVE: frames from a node whose key was removed are dropped, even if it stays connected', async (t) => {
  const { peers, curveOf } = secured(['a', 'b', 'c']);
  const [a, c] = [await openNode(t, 'a', { curve: curveOf('a') }), await openNode(t, 'c', { curve: curveOf('c') })];
  await reach(a, c, 'before');
  const keyOfA = peers.a ?? '';
  delete peers.a;
  const isOfKey = ({ reason = '' }) => /the key of the sender/.test(reason);
  const refused = () => c.troubles.filter(isOfKey).reduce((sum, { count = 0 }) => sum + count, 0);
  // Waits until each frame is refused. A frame that is still on its way when the key is listed again would be accepted.
  const sendRefused = async () => {
    const before = refused();
    a.transport.send([c.info], bytes('after'));
    await until(() => refused() > before);
  };
  await sendRefused();
  peers.a = 'no key';
  await sendRefused();
  peers.a = keyOfA;
  await reach(a, c, 'back');
  t.false(c.frames.includes('after'));
});

test.serial('CURVE: open rejects if a node has the key pair of another node', async (t) => {
  const { curveOf } = secured(['a', 'b']);
  const transport = zmqTransport({ bind: anyPort, curve: curveOf('b') });
  t.teardown(() => transport.close());
  await t.throwsAsync(
    transport.open({ id: 'a' }, () => {}, 'main'),
    { code: 'PAXAKOS_INVALID', message: /^curve\.peers\["a"\] does not match curve\.publicKey: start/ },
  );
});

test('fromZ85: reverses toZ85, and decodes the example in ZeroMQ RFC 32', (t) => {
  const { publicKey } = curveKeyPair();
  t.is(toZ85(fromZ85(publicKey)), publicKey);
  t.deepEqual(fromZ85('HelloWorld'), Buffer.from('864fd26fb559f75b', 'hex'));
});
