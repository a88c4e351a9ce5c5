// Goal: a slow connection to the broker slows the nodes down, but causes no other harm. If a node stops reading for a while, and the
// broker therefore disconnects it, the node catches up afterwards. Method: proxies with a delay and a low bandwidth, servers with
// small buffers, and a node that is suspended.
import { setTimeout as sleep } from 'node:timers/promises';
import { livenessMs } from '@paxakos/testing';
import test from 'ava';
import { brokers, proxies, urlsOf } from './fault-brokers.ts';
import { FaultCluster } from './fault-cluster.ts';

/** More appends than fit into all buffers between the broker and a suspended node. */
const cutOffAppendsMax = 100_000;

for (const [name, broker] of Object.entries(brokers)) {
  test.serial(
    `${name}: appends continue over a slow connection to the broker, and speed up once it is fast again`,
    async (t) => {
      const ways = await proxies(t, (await broker.start(t)).port);
      const cluster = await FaultCluster.start(t, urlsOf(broker, ways));
      const { load } = cluster;
      // On a slow machine, only a longer delay stands out from the usual time of an append.
      const delayMs = Math.max(50, load.fastestSince(0));
      // The messages of an append cross four connections: from the leader to the broker, on to a follower, and back.
      const farMsMin = 4 * delayMs;
      for (const way of ways) {
        way.delay(delayMs);
        way.limitRate(64 * 1_024);
      }
      await cluster.assertProgress('slow connection');
      const farFrom = performance.now();
      await sleep(6_000);
      await cluster.assertProgress('connection still slow');
      const [far, farMs, gapMs] = [load.rateSince(farFrom), load.fastestSince(farFrom), load.longestGap(farFrom)];
      for (const way of ways) {
        way.delay(0);
        way.limitRate(Number.POSITIVE_INFINITY);
      }
      await cluster.assertProgress('fast connection again');
      const nearFrom = performance.now();
      while (load.fastestSince(nearFrom) >= farMsMin && performance.now() < nearFrom + livenessMs) await sleep(20);
      const nearMs = load.fastestSince(nearFrom);
      t.log(`slow: ${far} appends/s, fastest ${farMs} ms, longest gap ${gapMs} ms; fast: fastest ${nearMs} ms`);
      t.true(farMs >= farMsMin, `${farMs} ms`);
      t.true(nearMs < farMsMin, `${nearMs} ms`);
      await cluster.verify();
    },
  );
}

for (const [name, broker] of Object.entries(brokers)) {
  test.serial(`${name}: a suspended node that the broker disconnects catches up after it resumes`, async (t) => {
    const server = await broker.start(t, { isHarsh: true });
    const cluster = await FaultCluster.start(t, [server.url], { openMax: 64, pauseMs: 0, idLength: 200 });
    const node = await cluster.follower();
    const from = performance.now();
    node.pause();
    // The broker disconnects the node once too many bytes wait for it, however long that takes.
    while (!broker.cutOff.test(server.output)) {
      await cluster.load.progress();
      await broker.fill?.(server);
      t.true(cluster.load.acknowledged.size < cutOffAppendsMax, `not cut off:\n${server.output}`);
    }
    const ms = Math.round(performance.now() - from);
    t.log(
      `disconnected after ${ms} ms and ${cluster.load.acknowledged.size} appends, longest gap ${cluster.load.longestGap(from)} ms`,
    );
    await cluster.assertProgress('cut off');
    node.resume();
    await cluster.assertProgress('resumed, and appended on that node', node);
    await cluster.verify();
  });
}
