// Goal: over a Redis Cluster, frames go through the server that has the channels, even after the channels have moved to another
// server. Method: a real cluster, in which slots are moved.
import { rm } from 'node:fs/promises';
import { setTimeout as delay } from 'node:timers/promises';
import { certificates, freePort, type RedisServer, redisCluster, redisServer, TcpProxy } from '@paxakos/servers';
import test from 'ava';
import { Cluster, Redis } from 'ioredis';
import { transportFromUrl } from '../../src/index.ts';
import { livenessMs, openNode, reach, until } from '../open-node.ts';

let servers: readonly RedisServer[] = [];
const admins: Redis[] = [];

test.before(async () => {
  servers = await redisCluster(3);
  for (const { url } of servers) admins.push(new Redis(url).on('error', () => {}));
});

test.after.always(async () => {
  for (const admin of admins) admin.disconnect();
  for (const server of servers) await server[Symbol.asyncDispose]();
});

const urlOf = (...some: readonly RedisServer[]) =>
  `redis+cluster://${some.map(({ port }) => `127.0.0.1:${port}`).join(',')}`;

/** Returns the index of the server on which a channel has subscribers. */
async function ownerOf(channel: string): Promise<number> {
  const subscribers = await Promise.all(admins.map((admin) => admin.call('PUBSUB', 'SHARDNUMSUB', channel)));
  return subscribers.findIndex((reply) => Array.isArray(reply) && Number(reply[1]) > 0);
}

test.serial('Redis Cluster: nodes with different urls meet at the server that has the channels', async (t) => {
  const nodes = await Promise.all(
    servers.map((server, index) => openNode(t, `n${index}`, { url: urlOf(server), protocol: index === 0 ? 2 : 3 })),
  );
  for (const from of nodes) for (const to of nodes) if (from !== to) await reach(t, from, to);
  const [a, b, c] = nodes;
  if (a === undefined || b === undefined || c === undefined) return t.fail();
  a.send([b, c], 'to both');
  await until(t, 'both receive the frame', () => [b, c].every(({ frames }) => frames.includes('to both')));
  const counts = async () => {
    const clients = await Promise.all(admins.map((admin) => admin.info('clients')));
    return clients.map((text) => Number(/connected_clients:(\d+)/.exec(text)?.[1]) - 1).sort((x, y) => x - y);
  };
  // A server may still count a connection that was closed a moment ago.
  for (const end = Date.now() + livenessMs; (await counts()).join(' ') !== '0 0 6' && Date.now() < end;)
    await delay(10);
  t.deepEqual(await counts(), [0, 0, 6]);
});

test.serial('client: the transport uses the servers of a Cluster client, but never closes the client', async (t) => {
  const client = new Cluster(servers.map(({ port }) => ({ host: '127.0.0.1', port })));
  t.teardown(() => client.disconnect());
  const a = await openNode(t, 'a', { client });
  const b = await openNode(t, 'b', { url: urlOf(...servers) });
  await reach(t, a, b);
  await reach(t, b, a);
  await a.transport.close();
  t.is(client.status, 'ready');
});

test.serial("Redis Cluster: frames flow again after the channels' slot moves to another server", async (t) => {
  const a = await openNode(t, 'a', { url: urlOf(...servers) });
  const b = await openNode(t, 'b', { url: urlOf(...servers), protocol: 2 });
  await reach(t, a, b);
  const channel = '{paxakos:main}:all';
  const from = await ownerOf(channel);
  const to = (from + 1) % servers.length;
  const slot = String(await admins[0]?.call('CLUSTER', 'KEYSLOT', channel));
  const target = String(await admins[to]?.call('CLUSTER', 'MYID'));
  const order = [to, from, ...servers.keys()];
  for (const index of order) await admins[index]?.call('CLUSTER', 'SETSLOT', slot, 'NODE', target);
  await reach(t, a, b);
  await reach(t, b, a);
  await until(t, 'the recovery is reported', () =>
    [a, b].every(({ troubles }) => troubles.some(({ type }) => type === 'reconnected')),
  );
  t.is(await ownerOf(channel), to);
  t.regex(a.troubles.find(({ type }) => type === 'disconnected')?.reason ?? '', /slot of the channels/);
});

test.serial('Redis Cluster: the loss of a server is reported, and frames flow again after its restart', async (t) => {
  const a = await openNode(t, 'a', { url: urlOf(...servers) });
  const b = await openNode(t, 'b', { url: urlOf(...servers) });
  await reach(t, a, b);
  const owner = servers[await ownerOf('{paxakos:main}:all')];
  await owner?.kill();
  const told = (type: string) => () => [a, b].every(({ troubles }) => troubles.some((each) => each.type === type));
  await until(t, 'the loss is reported', told('disconnected'));
  a.send([b], 'lost');
  await until(t, 'the frame that was sent in the meantime is reported', () => a.dropped() > 0);
  await owner?.start();
  await until(t, 'the recovery is reported', told('reconnected'));
  await reach(t, a, b);
  await reach(t, b, a);
  t.false(b.frames.includes('lost'));
});

test.serial('Redis Cluster: a server listed in the url is skipped if it is down', async (t) => {
  const url = `redis+cluster://127.0.0.1:${await freePort()},127.0.0.1:${servers[0]?.port}`;
  const a = await openNode(t, 'a', { url });
  const b = await openNode(t, 'b', { url: urlOf(...servers) });
  await reach(t, a, b);
  await reach(t, b, a);
});

test.serial("client: a Cluster client's natMap also applies to the transport's connections", async (t) => {
  const proxies = await Promise.all(servers.map(({ port }) => TcpProxy.start(port)));
  for (const proxy of proxies) t.teardown(() => proxy[Symbol.asyncDispose]());
  const ends = proxies.map(({ port }) => ({ host: '127.0.0.1', port }));
  const natMap = Object.fromEntries(ends.map((end, index) => [`127.0.0.1:${servers[index]?.port}`, end]));
  const client = new Cluster(ends, { natMap });
  client.on('error', () => {});
  t.teardown(() => client.disconnect());
  const a = await openNode(t, 'a', { client });
  const b = await openNode(t, 'b', { url: urlOf(...servers) });
  await reach(t, a, b);
  await reach(t, b, a);
  for (const proxy of proxies) proxy.cut();
  await until(t, 'the loss is reported', () => a.troubles.some(({ type }) => type === 'disconnected'));
});

test.serial('Redis Cluster: a node leaves a replica that has begun to follow another primary', async (t) => {
  const b = await openNode(t, 'b', { url: urlOf(...servers) });
  const owner = await ownerOf('{paxakos:main}:all');
  const bus = `${await freePort()}`;
  const replica = await redisServer({ args: ['--cluster-enabled', 'yes', '--cluster-port', bus] });
  t.teardown(() => replica[Symbol.asyncDispose]());
  for (const server of servers) await server.command('CLUSTER', 'MEET', '127.0.0.1', `${replica.port}`, bus);
  const follow = async (index: number): Promise<void> => {
    const id = String(await admins[index]?.call('CLUSTER', 'MYID'));
    while (!(await replica.command('CLUSTER', 'INFO')).includes('state:ok')) await delay(50);
    await replica.command('CLUSTER', 'REPLICATE', id);
  };
  await follow(owner);
  const a = await openNode(t, 'a', { url: urlOf(replica), protocol: 2 });
  await reach(t, b, a);
  t.regex(await replica.command('PUBSUB', 'SHARDCHANNELS'), /:node:a/);
  await follow((owner + 1) % servers.length);
  await until(t, 'the recovery is reported', () => a.troubles.some(({ type }) => type === 'reconnected'));
  await reach(t, b, a);
  await reach(t, a, b);
});

test('Redis Cluster: a redirect to an address that the certificate lacks names that server, and servername helps', async (t) => {
  const tls = await certificates('localhost');
  t.teardown(() => rm(tls.folder, { recursive: true }));
  const start = async () => {
    const bus = `${await freePort()}`;
    const server = await redisServer({
      tls,
      args: ['--cluster-enabled', 'yes', '--tls-cluster', 'yes', '--cluster-port', bus],
    });
    const admin = new Redis(server.port, '127.0.0.1', { tls: { ca: tls.certificate, servername: 'localhost' } });
    t.teardown(() => server[Symbol.asyncDispose]());
    t.teardown(() => admin.disconnect());
    return { admin, bus, port: server.port };
  };
  const [first, owner] = [await start(), await start()];
  await owner.admin.call('cluster', 'addslotsrange', 0, 16_383);
  await first.admin.call('cluster', 'meet', '127.0.0.1', owner.port, owner.bus);
  for (const { admin } of [first, owner]) while (!(await admin.cluster('INFO')).includes('state:ok')) await delay(50);
  const open = async (more: string): Promise<void> => {
    await using transport = transportFromUrl(
      `rediss+cluster://localhost:${first.port}?ca=${tls.certificateFile}${more}`,
    );
    await transport.open({ id: 'a' }, () => {}, 'main');
  };
  await t.throwsAsync(open(''), {
    message: new RegExp(`at 127.0.0.1:${owner.port}, to which .* redirects.*servername`),
  });
  await open('&servername=localhost');
  await t.throwsAsync(open('&servername=other.test'), { message: /certificate for another name/ });
});
