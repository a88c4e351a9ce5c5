// Goal: a running cluster can change its bus, one node after another, without losing an acknowledged operation. Method: follow
// the steps of docs/guides/choose-a-bus.md under load: stop each node with SIGTERM, and start it on the same disk with the new
// address.
import test from 'ava';
import { brokers } from './fault-brokers.ts';
import { buses, directBuses } from './fault-buses.ts';
import { FaultCluster } from './fault-cluster.ts';

test.serial(
  'a running cluster migrates from TCP to ZeroMQ to NATS to Redis and back, one node at a time, on the same disks',
  async (t) => {
    const [tcp, zmq] = [await buses.TCP.address(t), await buses.ZeroMQ.address(t)];
    const [nats, redis] = [await brokers.NATS.start(t), await brokers.Redis.start(t)];
    const cluster = await FaultCluster.start(t, [tcp]);
    for (const [name, bus] of [
      ['ZeroMQ', zmq],
      ['NATS', nats.url],
      ['Redis', redis.url],
      ['TCP', tcp],
    ] as const) {
      for (const node of cluster.nodes) {
        const from = performance.now();
        t.is(await node.stop(), 0);
        await node.start(bus);
        const startedMs = Math.round(performance.now() - from);
        await cluster.assertProgress(`${node.id} is on ${name} (started again in ${startedMs} ms)`);
      }
    }
    await cluster.verify();
  },
);

for (const [name, { address }] of Object.entries(directBuses)) {
  test.serial(
    `${name}: a cluster acknowledges appends only while a majority of its nodes are on the same bus`,
    async (t) => {
      const [nats, redis] = [await brokers.NATS.start(t), await brokers.Redis.start(t)];
      const cluster = await FaultCluster.start(t, [await address(t)]);
      const [first, second] = cluster.nodes;
      await first.stop();
      await first.start(nats.url);
      await cluster.assertProgress('two of three share a bus');
      await second.stop();
      await second.start(redis.url);
      // Operations that are sent now can never be acknowledged, however long the test waits.
      await t.throwsAsync(cluster.load.progress({ count: 1, msMax: 4_500 }), { message: /^0 of 1 new operations/ });
      await second.stop();
      await second.start(nats.url);
      await cluster.assertProgress('two of three share a bus again');
      await cluster.nodes[2].stop();
      await cluster.nodes[2].start(nats.url);
      await cluster.verify();
    },
  );
}
