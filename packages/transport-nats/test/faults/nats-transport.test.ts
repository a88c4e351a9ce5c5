// Goal: the wire format is as described in the README, and malformed messages do no harm.
import { connect, type NatsConnection } from '@nats-io/transport-node';
import type { TransportTrouble } from '@paxakos/core/contracts';
import { type NatsServer, natsServer } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { natsTransport } from '../../src/index.ts';
import { openNode, reach, until } from '../open-node.ts';

let server: NatsServer;

test.before(async () => {
  server = await natsServer();
});

test.after.always(() => server?.[Symbol.asyncDispose]());

/** A client that records all messages below a prefix, as `subject: bytes`. */
async function bystander(t: ExecutionContext, prefix: string) {
  const connection: NatsConnection = await connect({ servers: server.url, timeout: 60_000 });
  t.teardown(() => connection.close());
  const heard: string[] = [];
  connection.subscribe(`${prefix}.>`, {
    callback: (_, { subject, data }) => void heard.push(`${subject}: ${Buffer.from(data).toString('latin1')}`),
  });
  await connection.flush();
  return { connection, heard };
}

test('send: a small frame is one message on the subject of each receiver', async (t) => {
  const options = { servers: server.url, prefix: 'wire.one' };
  const a = await openNode(t, 'a', options, 'or ders');
  const b = await openNode(t, 'b.ö', options, 'or ders');
  const c = await openNode(t, 'c', options, 'or ders');
  const { heard } = await bystander(t, 'wire');
  a.send([a, b, c, b], 'all');
  a.send([b], 'one');
  a.send([a, c], 'also one');
  a.send([a], 'none');
  await until(t, 'all arrive', () => b.frames.length === 2 && c.frames.length === 2 && heard.length === 4);
  t.deepEqual(b.frames, ['all', 'one']);
  t.deepEqual([...c.frames].sort(), ['all', 'also one']);
  t.deepEqual(a.frames, []);
  t.deepEqual([...heard].sort(), [
    'wire.one.or=20ders.node.b=2e=c3=b6: all',
    'wire.one.or=20ders.node.b=2e=c3=b6: one',
    'wire.one.or=20ders.node.c: all',
    'wire.one.or=20ders.node.c: also one',
  ]);
});

test('send: publishes one message for each receiver if the receiver list would be too long', async (t) => {
  const options = { servers: server.url, prefix: 'long' };
  const a = await openNode(t, 'a', options);
  const ids = Array.from({ length: 5 }, (_, index) => String(index).repeat(255));
  const nodes = await Promise.all(ids.map((id) => openNode(t, id, options)));
  const { heard } = await bystander(t, 'long');
  a.send(nodes, 'x'.repeat(a.transport.frameBytesMax));
  await until(
    t,
    'every node receives its frames',
    () => heard.length === 5 && nodes.every(({ frames }) => frames.length === 1),
  );
  t.is(heard.filter((text) => text.startsWith('long.main.node.')).length, 5);
});

test('a malformed message is dropped and reported', async (t) => {
  const options = { servers: server.url, prefix: 'foreign' };
  const a = await openNode(t, 'a', options);
  const { connection } = await bystander(t, 'foreign');
  const malformed = [[], [1], [2, 1, 1, 97, 7], [1, 1], [1, 1, 1], [1, 2, 1, 97, 9], [1, 1, 255, 97, 7], [0, 0, 0]];
  for (const bytes of malformed) connection.publish('foreign.main.all', Uint8Array.from(bytes));
  await until(t, 'each message is reported', () => a.dropped() === malformed.length);
  t.deepEqual(
    new Set(a.troubles.map(({ reason, peer }) => `${peer}: ${reason}`)),
    new Set([
      'undefined: a message has an unknown format',
      'undefined: a message has version 2, and this node reads up to version 1: upgrade this node',
    ]),
  );
  connection.publish('foreign.main.all', Uint8Array.from([1, 0, 7])); // a frame without receivers
  connection.publish('foreign.main.all', Uint8Array.from([1, 1, 1, 98, 7])); // a frame for b
  connection.publish('foreign.main.all', Uint8Array.from([1, 1, 1, 97, 120]));
  await until(t, 'the valid message arrives', () => a.frames.length > 0);
  t.deepEqual(a.frames, ['x']);
  t.is(a.dropped(), malformed.length);
});

test('a deliver callback that throws is reported, and later frames arrive', async (t) => {
  const options = { servers: server.url, prefix: 'throws' };
  const a = await openNode(t, 'a', options);
  const b = await openNode(t, 'b', options);
  b.frames.push = () => {
    throw new Error('no room');
  };
  a.send([b], 'x');
  await until(t, 'the error is reported', () =>
    b.troubles.some(({ reason = '' }) => /the function that receives frames threw: Error: no room/.test(reason)),
  );
  b.frames.push = Array.prototype.push.bind(b.frames);
  await reach(t, a, b);
});

test('the first drop is reported immediately, and later ones as totals', async (t) => {
  const a = await openNode(t, 'a', { servers: server.url, prefix: 'sums', frameBytesMax: 10 });
  for (let times = 0; times < 1_000; times += 1) a.send([{ id: 'b' }], 'x'.repeat(11));
  t.deepEqual(
    a.troubles.map(({ count }) => count),
    [1],
  );
  await until(t, 'all drops are reported', () => a.dropped() === 1_000);
  t.true(a.troubles.length <= 3);
});

test('a receiver that blocks for longer than the ping timeout keeps its connection and gets all frames', async (t) => {
  const options = { servers: server.url, prefix: 'busy', pingInterval: 50, maxPingOut: 2 };
  const a = await openNode(t, 'a', options);
  const b = natsTransport({ ...options, openMsMax: 60_000 });
  t.teardown(() => b.close());
  const troubles: TransportTrouble[] = [];
  b.onTrouble?.((trouble) => troubles.push(trouble));
  let received = 0;
  const work = (): void => {
    received += 1;
    for (const end = performance.now() + 0.2; performance.now() < end;);
  };
  await b.open({ id: 'b' }, work, 'main');
  for (let sent = 0; sent < 8_000; sent += 1) a.send([{ id: 'b' }], 'x'.repeat(100));
  await until(t, 'all frames arrive, or the connection breaks', () => received === 8_000 || troubles.length > 0);
  t.deepEqual(troubles, []);
});
