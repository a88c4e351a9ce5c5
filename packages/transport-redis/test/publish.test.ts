// Goal: each frame goes to the server once, and each message from the server is checked. Method: the counters of the server, and
// a client that publishes messages that no peer would send.
import { setTimeout as delay } from 'node:timers/promises';
import { type RedisServer, redisServer } from '@paxakos/servers';
import test, { type ExecutionContext } from 'ava';
import { Redis } from 'ioredis';
import { redisTransport } from '../src/index.ts';
import { livenessMs, openNode, reach, until } from './open-node.ts';

let server: RedisServer;
let admin: Redis;

test.before(async () => {
  server = await redisServer();
  admin = new Redis(server.url);
});

test.after.always(async () => {
  admin?.disconnect();
  await server?.[Symbol.asyncDispose]();
});

/** Records the channel of each frame that the server carries. */
async function observe(t: ExecutionContext, ...patterns: string[]) {
  // One test kills all subscribers. ioredis would subscribe again, and leave the promise of that command unhandled if the test ends first.
  const observer = new Redis(server.url, { retryStrategy: null });
  t.teardown(() => observer.disconnect());
  const channels: string[] = [];
  observer.on('pmessage', (_, channel: string, { length }: string) => length > 1_000 && channels.push(channel));
  await observer.psubscribe(...patterns);
  return channels;
}

test.serial('send: publishes a frame for several nodes once, on a channel to which only they subscribe', async (t) => {
  const [a, b, c, d] = await Promise.all(['a', 'b', 'c', 'd'].map((id) => openNode(t, id, { url: server.url })));
  if (a === undefined || b === undefined || c === undefined || d === undefined) return t.fail();
  const channels = await observe(t, 'paxakos:main:*');
  let count = 0;
  const send = () => a.send([a, b, c], `${count++}`.padEnd(20_000));
  await until(t, 'a frame is published once', () => channels.some((channel) => channel.includes(':group:')), send);
  await until(t, 'both receive all frames', () => b.frames.length === count && c.frames.length === count);
  t.deepEqual(b.frames.map(Number), [...Array(count).keys()]);
  const [group = '', ...others] = [...new Set(channels)].sort();
  t.deepEqual(others, ['paxakos:main:node:b', 'paxakos:main:node:c']);
  t.deepEqual(await admin.pubsub('NUMSUB', group), [group, 2]);
  t.deepEqual([a.frames, d.frames], [[], []]);
  // A subscriber that reconnects is still in the group.
  await admin.call('CLIENT', 'KILL', 'TYPE', 'pubsub');
  await until(t, 'b and c are back', () => [b, c].every(({ troubles }) => troubles.at(-1)?.type === 'reconnected'));
  t.deepEqual(await admin.pubsub('NUMSUB', group), [group, 2]);
});

test.serial('a node of version 1 gets its own copies, and its frames for several nodes arrive', async (t) => {
  const [a, b, c] = await Promise.all(['a', 'b', 'c'].map((id) => openNode(t, id, { url: server.url })));
  if (a === undefined || b === undefined || c === undefined) return t.fail();
  const [copies, shared] = [await observe(t, 'paxakos:main:node:old'), await observe(t, 'paxakos:main:group:*')];
  let count = 0;
  const send = () => a.send([b, { id: 'old' }, c], `${count++}`.padEnd(20_000));
  await until(t, 'b and c share a message', () => shared.length > 0, send);
  await until(t, 'all frames arrive once', () => copies.length === count && b.frames.length === count);
  await admin.publish('paxakos:main:all', '\x01\x02\x01a\x01cfrom old');
  await until(t, 'the frame arrives', () => a.frames.includes('from old'));
});

test.serial('send: publishes a frame to each node separately if the receiver list would be too long', async (t) => {
  const a = await openNode(t, 'a', { url: server.url });
  const b = await openNode(t, 'b', { url: server.url });
  const many = Array.from({ length: 300 }, (_, index) => ({ id: `n${index}` }));
  a.send([...many, b], 'to many');
  await until(t, 'it arrives', () => b.frames.includes('to many'));
  await until(t, 'a drop is reported for each absent node', () => a.dropped() === 300);
});

test.serial('send: frames sent in one turn of the event loop are batched into a few writes', async (t) => {
  const a = await openNode(t, 'a', { url: server.url });
  const b = await openNode(t, 'b', { url: server.url });
  await reach(t, a, b);
  const reads = async () => Number(/total_reads_processed:(\d+)/.exec(await admin.info('stats'))?.[1]);
  const before = await reads();
  for (let index = 0; index < 1_000; index += 1) a.send([b], `turn ${index}`);
  await until(t, 'all arrive', () => b.frames.filter((text) => text.startsWith('turn')).length === 1_000);
  // The server reads 16 KiB at a time. Probes and the queries above add some reads.
  t.true((await reads()) - before < 30);
});

test.serial('send: a frame to a node that is not listening is reported as dropped, with its receiver', async (t) => {
  const a = await openNode(t, 'a', { url: server.url });
  a.send([{ id: 'nobody' }], 'x');
  await until(t, 'it is reported', () => a.dropped() === 1);
  const reason = 'no node with this id is listening: start it, or give it the same cluster, prefix and server';
  t.deepEqual(a.troubles, [{ type: 'dropped', count: 1, reason, peer: 'nobody' }]);
});

test.serial('malformed messages are dropped and reported, and later frames arrive', async (t) => {
  const a = await openNode(t, 'a', { url: server.url });
  const b = await openNode(t, 'b', { url: server.url });
  const malformed = ['', '\x01', '\x02\x01\x01b', '\x00', '\x01\x01', '\x01\x02\x01b', '\x01\x01\x09b', '\x01\xff'];
  for (const text of malformed) await admin.publish('paxakos:main:all', Buffer.from(text, 'latin1'));
  await until(t, 'each is reported', () => b.dropped() === malformed.length);
  t.deepEqual(
    new Set(b.troubles.map(({ type, peer, reason }) => `${type} ${peer}: ${reason}`)),
    new Set([
      'dropped undefined: a message has an unknown format',
      'dropped undefined: a message has version 2, and this node reads up to version 1: upgrade this node',
    ]),
  );
  t.deepEqual(b.frames, []);
  await reach(t, a, b);
});

test.serial('channels: special characters in the names of nodes and clusters are escaped', async (t) => {
  const odd = ['a:all', 'a{b}', 'a*', 'ä ?[x]', 'a%20', 'a '];
  const nodes = await Promise.all(odd.map((id) => openNode(t, id, { url: server.url }, id)));
  const channels = await admin.pubsub('CHANNELS', 'paxakos:*');
  t.true(channels.includes('paxakos:a%3aall:node:a%3aall'));
  t.true(
    channels.every(
      (channel) => typeof channel === 'string' && /^paxakos:[\w%-]+:(all|(node|control):[\w%-]+)$/.test(channel),
    ),
  );
  t.is(channels.length, 3 * odd.length);
  t.is(nodes.length, odd.length);
});

test.serial('prefix: separates clusters with the same name', async (t) => {
  const a = await openNode(t, 'a', { url: server.url, prefix: 'one' });
  const b = await openNode(t, 'b', { url: server.url, prefix: 'one' });
  const other = await openNode(t, 'b', { url: server.url, prefix: 'two:more' });
  await reach(t, a, b);
  a.send([b, { id: 'c' }], 'all');
  await until(t, 'it arrives', () => b.frames.includes('all'));
  t.deepEqual(other.frames, []);
});

test.serial('client: a client that the application passes stays open and unchanged', async (t) => {
  const client = new Redis(server.url, { keyPrefix: 'app:', connectionName: 'app', db: 3, enableAutoPipelining: true });
  t.teardown(() => client.disconnect());
  await client.ping();
  const listeners = () => client.eventNames().map((name) => client.listenerCount(name));
  const before = [listeners(), { ...client.options }];
  const a = await openNode(t, 'a', { client, prefix: 'paxakos' });
  const b = await openNode(t, 'b', { url: server.url });
  await reach(t, a, b);
  await reach(t, b, a);
  await a.transport.close();
  t.is(await client.ping(), 'PONG');
  t.deepEqual([listeners(), { ...client.options }], before);
});

test.serial('a transport has two connections, and none after close', async (t) => {
  await using own = await redisServer();
  const observer = new Redis(own.url);
  t.teardown(() => observer.disconnect());
  const count = async () => Number(/connected_clients:(\d+)/.exec(await observer.info('clients'))?.[1]);
  const transport = redisTransport({ url: own.url, openMsMax: livenessMs });
  t.teardown(() => transport.close());
  await transport.open({ id: 'a' }, () => {}, 'main');
  t.is(await count(), 1 + 2);
  await transport.close();
  for (const end = Date.now() + livenessMs; (await count()) > 1 && Date.now() < end;) await delay(10);
  t.is(await count(), 1);
});

test.serial('a deliver callback that throws is reported, and gets the next frame', async (t) => {
  const a = await openNode(t, 'a', { url: server.url });
  const frames: string[] = [];
  const reasons: unknown[] = [];
  const transport = redisTransport({ url: server.url, openMsMax: livenessMs });
  t.teardown(() => transport.close());
  transport.onTrouble?.(({ reason }) => reasons.push(reason));
  const deliver = (frame: Uint8Array) => {
    frames.push(Buffer.from(frame).toString());
    if (frames.length === 1) throw new Error('from the receiver');
  };
  await transport.open({ id: 'b' }, deliver, 'main');
  for (const text of ['1', '2']) a.send([{ id: 'b' }], text);
  await until(t, 'both arrive', () => frames.length === 2);
  t.deepEqual(reasons, ['the function that receives frames threw: Error: from the receiver']);
});
