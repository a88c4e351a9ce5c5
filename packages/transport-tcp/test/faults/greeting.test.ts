// Goal: only a node of the same cluster, with the right key and certificate, can send frames, and a stranger costs little (H96).
import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import { certificateAuthority } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { openPeer, reach, refused, until } from '../open-peer.ts';

const key = 'a secret that all nodes share, of 32 characters or more';

function stranger(t: ExecutionContext, port: number): Socket {
  const socket = connect(port, '127.0.0.1').on('error', () => {});
  t.teardown(() => socket.destroy());
  return socket.resume();
}

const framed = (bytes: Uint8Array): Buffer => Buffer.concat([Buffer.from([0, 0, 0, bytes.length]), bytes]);

test('greeting: refuses a wrong key, a missing key, another cluster and another receiver, and both sides say why', async (t) => {
  const b = await openPeer(t, 'b', { key });
  await refused(await openPeer(t, 'a', { key: `${key}?` }), b.info, /different keys/);
  await refused(await openPeer(t, 'a'), b.info, /different keys/);
  await refused(await openPeer(t, 'a', { key, cluster: 'other' }), b.info, /clusters with different names/);
  await refused(await openPeer(t, 'a', { key }), { ...b.info, id: 'c' }, /belongs to a different node/);
  await reach(await openPeer(t, 'a', { key }), b, 'welcome');
  t.deepEqual([...new Set(b.received.map(({ text, sender }) => `${text} ${sender}`))], ['welcome undefined']);
  t.true(b.troubles.some(({ reason }) => reason === 'a connection was refused: the two nodes have different keys'));
});

test('greeting: a listener without the key gets no frames, and a recorded greeting is useless', async (t) => {
  const heard: Buffer[] = [];
  const impostor = createServer((socket) => {
    socket.on('error', () => {}).write(framed(Buffer.concat([Buffer.from('PXT\x02'), Buffer.alloc(16)])));
    socket.on('data', (bytes: Buffer) => heard.push(bytes)).once('data', () => socket.write(framed(Buffer.alloc(33))));
  }).listen(0, '127.0.0.1');
  t.teardown(() => impostor.close());
  await once(impostor, 'listening');
  const { port } = impostor.address() as { port: number };
  await refused(await openPeer(t, 'a', { key }), { id: 'b', address: `tcp://127.0.0.1:${port}` }, /different keys/);
  t.false(Buffer.concat(heard).includes('refused'));
  const b = await openPeer(t, 'b', { key });
  const replay = stranger(t, b.port);
  replay.write(Buffer.concat([heard[0] as Buffer, framed(Buffer.from('forged'))]));
  await until(() => replay.closed);
  t.deepEqual(b.received, []);
});

test('H96: a stranger that sends garbage, announces a long frame, or drips bytes is disconnected', async (t) => {
  const b = await openPeer(t, 'b', { silenceMs: 600_000 });
  const garbage = [
    Buffer.from('GET / HTTP/1.1\r\n\r\n'),
    Buffer.from([0, 0, 4, 1]),
    Buffer.alloc(4_000),
    framed(Buffer.alloc(200, 0xff)),
  ];
  const sockets = garbage.map((bytes) =>
    stranger(t, b.port).once('connect', function (this: Socket) {
      this.write(bytes);
    }),
  );
  await until(() => sockets.every(({ closed }) => closed));
  const dripping = stranger(t, (await openPeer(t, 'c', { silenceMs: 100 })).port);
  await until(
    () => dripping.closed,
    () => dripping.write(Buffer.alloc(4)),
  );
  await reach(await openPeer(t, 'a'), b, 'still there');
  t.pass();
});

test('H96: silent strangers hold at most 256 connections, and do not keep a node out', async (t) => {
  const b = await openPeer(t, 'b', { silenceMs: 600_000 });
  const sockets = Array.from({ length: 300 }, () => stranger(t, b.port));
  await until(() => sockets.filter(({ closed }) => !closed).length <= 256);
  await reach(await openPeer(t, 'a'), b, 'still there');
  t.pass();
});

test('tls: a node can neither send nor listen under a name that its certificate does not contain', async (t) => {
  const [authority, other] = [await certificateAuthority(), await certificateAuthority()];
  const [ofA, ofB] = [await authority.issue('a'), await authority.issue('b')];
  const b = await openPeer(t, 'b', { tls: ofB });
  await refused(await openPeer(t, 'c', { tls: ofA }), b.info, /certificate of the connecting node/);
  await refused(await openPeer(t, 'a', { tls: { ...(await other.issue('a')), ca: ofA.ca } }), b.info, /./);
  await until(() => b.troubles.some(({ reason }) => reason?.includes('the certificate is not trusted')));
  await refused(await openPeer(t, 'a', { silenceMs: 200 }), b.info, /./);
  const a = await openPeer(t, 'a', { tls: ofA });
  const posing = await openPeer(t, 'c', { tls: ofB });
  await refused(a, posing.info, /certificate of the listening node/);
  const foreign = await openPeer(t, 'd', { tls: { ...(await other.issue('d')), ca: ofA.ca } });
  await refused(a, foreign.info, /unable to verify|signature/);
  await reach(a, b, 'proven');
  t.deepEqual([...new Set(b.received.map(({ text, sender }) => `${text} ${sender}`))], ['proven a']);
  t.deepEqual([posing.received, foreign.received], [[], []]);
});

test('H94: tls: a node uses a new authority without a restart, and keeps its certificates while the new ones are broken', async (t) => {
  const [former, next] = [await certificateAuthority(), await certificateAuthority()];
  let current = await former.issue('b');
  const b = await openPeer(t, 'b', {
    tls: { ca: () => current.ca, cert: () => current.cert, key: async () => current.key },
  });
  const renewed = await next.issue('b');
  current = { ...current, cert: renewed.cert };
  await until(() => b.troubles.some(({ reason }) => reason?.includes('new certificates cannot be used')));
  await reach(await openPeer(t, 'a', { tls: await former.issue('a') }), b, 'before');
  current = renewed;
  const c = await openPeer(t, 'c', { tls: await next.issue('c') });
  await reach(c, b, 'after');
  await reach(b, c, 'back');
  await refused(await openPeer(t, 'd', { tls: await former.issue('d') }), b.info, /./);
  t.false(b.received.some(({ text }) => text === 'refused'));
});
