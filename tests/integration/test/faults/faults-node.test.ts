// Goal: over every bus, if one node is killed or suspended, the others continue, and the node catches up afterwards. Method: the
// leader is killed and restarted on its disk, the next leader is suspended, and then all nodes are killed at once.
import { setTimeout as sleep } from 'node:timers/promises';
import { casesOf } from '@paxakos/testing';
import test from 'ava';
import { buses } from './fault-buses.ts';
import { FaultCluster } from './fault-cluster.ts';

for (const [name, { address }] of casesOf(buses, 'ZeroMQ')) {
  test.serial(
    `${name}: appends resume after the leader is killed, the next leader is suspended, and all nodes are killed`,
    async (t) => {
      const bus = await address(t);
      const cluster = await FaultCluster.start(t, [bus]);
      const first = await cluster.leader();
      await first.kill();
      await cluster.assertProgress(`${first.id} is killed`);
      const second = await cluster.leader();
      t.not(second, first);
      await first.start(bus);
      await cluster.assertProgress(`${first.id} is back`);
      second.pause();
      await cluster.assertProgress(`${second.id} is suspended`);
      const from = performance.now();
      await sleep(3_000);
      t.false(cluster.load.acknowledgersSince(from).has(second), 'only the other nodes acknowledge appends');
      second.resume();
      await cluster.assertProgress(`${second.id} is resumed`);
      await Promise.all(cluster.nodes.map((node) => node.kill()));
      await Promise.all(cluster.nodes.map((node) => node.start(bus)));
      await cluster.assertProgress('all were killed, and are back');
      await cluster.verify();
    },
  );
}
