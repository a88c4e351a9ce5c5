// Goal: whatever happens to the broker, no acknowledged operation is lost, none is applied twice, and appends resume by
// themselves once the broker is back. Method: three node processes append constantly over a real server, which is killed,
// restarted and suspended.
import { setTimeout as sleep } from 'node:timers/promises';
import { casesOf } from '@paxakos/testing';
import test from 'ava';
import { brokers } from './fault-brokers.ts';
import { FaultCluster } from './fault-cluster.ts';
import { noBroker } from './fault-node.ts';

for (const [name, broker] of Object.entries(brokers)) {
  test.serial(`H66: ${name}: appends resume by themselves after the broker is killed twice under load`, async (t) => {
    const server = await broker.start(t);
    const cluster = await FaultCluster.start(t, [server.url]);
    for (const downMs of [2_000, 500]) {
      await server.kill();
      await sleep(downMs);
      await server.start();
      if (downMs === 2_000) await cluster.assertProgress('killed, back after 2 s');
    }
    await cluster.assertProgress('killed again, back after 0.5 s');
    await cluster.verify();
  });
}

for (const [name, broker] of casesOf(brokers)) {
  test.serial(`${name}: appends resume by themselves after the broker is suspended for 5 s`, async (t) => {
    const server = await broker.start(t);
    const cluster = await FaultCluster.start(t, [server.url]);
    server.pause();
    await sleep(5_000);
    server.resume();
    await cluster.assertProgress('resumed after 5 s');
    await cluster.verify();
  });
}

for (const [name, broker] of casesOf(brokers)) {
  test.serial(`${name}: a node that restarts while the broker is down is ready once the broker is back`, async (t) => {
    const server = await broker.start(t);
    const cluster = await FaultCluster.start(t, [server.url]);
    const node = await cluster.leader();
    await server.kill();
    await node.kill();
    const started = node.startSupervised(server.url);
    started.catch(() => {});
    await sleep(3_000);
    await server.start();
    await cluster.assertProgress('back after 3 s');
    await started;
    await cluster.verify();
  });
}

for (const [name, broker] of casesOf(brokers)) {
  test.serial(
    `${name}: a node that finds no broker exits and reports why, and can be started again once the broker is back`,
    async (t) => {
      const server = await broker.start(t);
      const cluster = await FaultCluster.start(t, [server.url]);
      const node = await cluster.follower();
      await server.kill();
      await node.kill();
      await t.throwsAsync(node.start(server.url), { message: noBroker });
      await server.start();
      await cluster.assertProgress('back after the node gave up');
      await node.start(server.url);
      await cluster.verify();
    },
  );
}
