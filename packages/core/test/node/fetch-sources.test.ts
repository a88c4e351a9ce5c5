// A node that lacks an entry can get this entry from any member that has it, not only from the leader.
import test from 'ava';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Returns a cluster led by node a. Node b knows that it lacks an entry, but its requests do not reach node a. */
async function clusterWithGap(): Promise<TestCluster> {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('b');
  await cluster.append('a', add());
  cluster.network.heal();
  cluster.network.link('b', 'a').set({ isCut: true });
  await cluster.append('a', add());
  await cluster.level('a', 'c');
  await cluster.clock.until(() => cluster.node('b').status === 'lagging');
  return cluster;
}

test('a node fetches a missing entry from another member if its requests do not reach the leader', async (t) => {
  const cluster = await clusterWithGap();
  await cluster.clock.pass(10_000);
  t.true(cluster.node('b').round >= 3);
  await cluster.stopAll();
});

test('a node fetches a missing entry from another member if the leader is dead and nothing is appended', async (t) => {
  const cluster = await clusterWithGap();
  cluster.kill('a');
  await cluster.clock.pass(10_000);
  t.true(cluster.node('b').round >= 3);
  await cluster.stopAll();
});
