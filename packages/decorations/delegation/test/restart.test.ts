// Goal: a node that appends right after its restart does not depose the leader, and still takes over from a dead one. Method: nodes
// with disks, on a virtual clock.
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Returns a cluster that `a` leads, and a function that starts a node on its own disk. */
async function durableCluster() {
  const cluster = new TestCluster();
  const disks = new Map(cluster.ids.map((id) => [id, new TestDisk()]));
  const start = (id: string) => cluster.start(id, { storage: (disks.get(id) as TestDisk).storage() });
  for (const id of cluster.ids) await start(id);
  await cluster.lead('a');
  await cluster.level();
  return { cluster, start };
}

test('H56: the first appends of a restarted follower go to the leader', async (t) => {
  const { cluster, start } = await durableCluster();
  await cluster.stop('c');
  const c = await start('c');
  await cluster.clock.run(Promise.all([c.append(add()), c.append(add())]));
  t.false(cluster.landed.some(({ at }) => at === 'c'));
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('delegation: a restarted node takes over if the leader is gone', async (t) => {
  const { cluster, start } = await durableCluster();
  for (const id of cluster.ids) await cluster.stop(id);
  for (const id of ['b', 'c']) await start(id);
  await cluster.append('c', add());
  t.is(cluster.node('c').status, 'leading');
  await cluster.stopAll();
});
