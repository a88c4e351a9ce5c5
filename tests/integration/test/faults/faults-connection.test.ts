// Goal: if a node's connection to the broker breaks or silently loses everything, the other nodes continue, and the node catches
// up once the connection works again. Method: a proxy between each node and the broker. It cuts the connection of the leader or
// of a follower, or silently holds back all data.
import { setTimeout as sleep } from 'node:timers/promises';
import { casesOf, isVerifying } from '@paxakos/testing';
import test from 'ava';
import { brokers, proxies, urlsOf } from './fault-brokers.ts';
import { FaultCluster } from './fault-cluster.ts';

const downMs = 4_000;

for (const [name, broker] of Object.entries(brokers)) {
  for (const role of ['leader', 'follower'] as const) {
    for (const how of ['cut', 'hold'] as const) {
      if (!isVerifying && `${name} ${role} ${how}` !== 'NATS leader cut') continue;
      const fault = how === 'cut' ? 'is cut' : 'silently loses all data';
      test.serial(
        `${name}: if the ${role}'s connection ${fault}, the other nodes continue, and the ${role} catches up later`,
        async (t) => {
          const ways = await proxies(t, (await broker.start(t)).port);
          const cluster = await FaultCluster.start(t, urlsOf(broker, ways));
          const node = await cluster[role]();
          const way = ways[cluster.nodes.indexOf(node)];
          way?.[how]();
          const from = performance.now();
          await cluster.assertProgress('meanwhile');
          await sleep(Math.max(0, from + downMs - performance.now()));
          t.false(cluster.load.acknowledgersSince(from).has(node), 'only the other nodes acknowledge appends');
          way?.mend();
          await cluster.assertProgress('mended, and appended on the node that was away', node);
          await cluster.verify();
        },
      );
    }
  }
}

for (const [name, broker] of casesOf(brokers)) {
  test.serial(`${name}: appends resume after the leader's connection is cut every 300 ms for 10 s`, async (t) => {
    const ways = await proxies(t, (await broker.start(t)).port);
    const cluster = await FaultCluster.start(t, urlsOf(broker, ways));
    const from = performance.now();
    while (performance.now() < from + 10_000) {
      const way = ways[cluster.nodes.indexOf((await cluster.seenLeader()) ?? cluster.load.target)];
      way?.cut();
      await sleep(150);
      way?.mend();
      await sleep(150);
    }
    t.log(`meanwhile: ${cluster.load.rateSince(from)} appends/s, longest gap ${cluster.load.longestGap(from)} ms`);
    await cluster.assertProgress('mended');
    await cluster.verify();
  });
}
