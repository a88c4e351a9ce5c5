// Goal: if a cluster of brokers loses a server, appends continue as long as the other servers carry the messages. If they do not,
// appends resume by themselves once the server is back. Method: three real servers, killed and restarted one after the other
// under load.
import { setTimeout as sleep } from 'node:timers/promises';
import { natsCluster, redisCluster } from '@paxakos/servers';
import test from 'ava';
import { hasJoined, rotations } from './fault-brokers.ts';
import { FaultCluster } from './fault-cluster.ts';

test.serial('NATS cluster: appends continue while any one of three servers is down for 2 s', async (t) => {
  const servers = await natsCluster(3);
  t.teardown(() => Promise.all(servers.map((server) => server[Symbol.asyncDispose]())));
  const cluster = await FaultCluster.start(
    t,
    rotations(servers).map((ports) => `nats://${ports}`),
  );
  for (const [index, server] of servers.entries()) {
    await server.kill();
    await cluster.assertProgress(`server ${index} is lost`);
    await sleep(2_000);
    await server.start();
    await cluster.assertProgress(`server ${index} is back`);
    // The next server is killed only after this one has joined the others.
    await hasJoined(server, servers);
  }
  await cluster.verify();
});

test.serial('Redis Cluster: appends resume once the master that carries all channels is back', async (t) => {
  const servers = await redisCluster(3);
  t.teardown(() => Promise.all(servers.map((server) => server[Symbol.asyncDispose]())));
  const cluster = await FaultCluster.start(
    t,
    rotations(servers).map((ports) => `redis+cluster://${ports}`),
  );
  const carriers = await Promise.all(servers.map((server) => server.command('pubsub', 'shardchannels')));
  const [carrier] = servers.filter((_, index) => carriers[index] !== '');
  t.is(carriers.filter((text) => text !== '').length, 1, 'one master carries all channels of a cluster');
  await carrier?.kill();
  await sleep(3_000);
  await carrier?.start();
  await cluster.assertProgress('the master is back');
  const [other] = servers.filter((server) => server !== carrier);
  await other?.kill();
  await sleep(1_000);
  await cluster.assertProgress('a master without channels is lost');
  await other?.start();
  await cluster.assertProgress('that master is back');
  await cluster.verify();
});
