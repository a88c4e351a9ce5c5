// Goal: if a peer requests old entries that a node cannot read from its damaged disk, the node continues, and the peer gets the
// entries from another node. Method: overwrite records on the disks of running nodes.
import test from 'ava';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Returns a cluster whose node c lacks entries that the other nodes have only on disk. */
async function clusterWithLateNode(): Promise<TestCluster> {
  const cluster = await startedCluster({ disks: true, tuning: { recentBytesMax: 1 } });
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  for (let count = 0; count < 20; count += 1) await cluster.append('a', add());
  return cluster;
}

/** Overwrites all records that belong to rounds, such as acceptances and commits, on the disk of a node. */
function damage(cluster: TestCluster, id: string): void {
  for (const { bytes, rounds } of cluster.disks.get(id)?.records ?? []) if (rounds !== undefined) bytes.fill(0);
}

const damagesOf = (cluster: TestCluster, id: string): readonly (string | undefined)[] =>
  cluster
    .events(id, 'trouble')
    .filter(({ trouble }) => trouble.type === 'damaged')
    .map(({ trouble }) => trouble.reason);

test('a node keeps running if the entries that a peer requests are damaged, and the peer gets them from another node', async (t) => {
  for (const damaged of ['a', 'b']) {
    const cluster = await clusterWithLateNode();
    damage(cluster, damaged);
    cluster.network.heal();
    await cluster.level();
    t.deepEqual(cluster.logs('c'), cluster.logs('a'));
    t.deepEqual(
      cluster.nodes.map(({ status }) => status),
      ['leading', 'following', 'following'],
    );
    t.is(await cluster.append(damaged, add()), 22);
    await cluster.stopAll();
  }
});

test('a node reports damaged entries once, and the peer is stranded if no other node has them', async (t) => {
  const cluster = await clusterWithLateNode();
  damage(cluster, 'a');
  damage(cluster, 'b');
  cluster.network.heal();
  await cluster.clock.until(() => cluster.events('c', 'stranded').length > 0);
  await cluster.clock.pass(20_000);
  for (const id of ['a', 'b']) {
    t.deepEqual(cluster.events(id, 'failure'), []);
    const reasons = damagesOf(cluster, id);
    t.is(reasons.length, 1, id);
    t.regex(reasons[0] ?? '', /^the entries of rounds 2 to 21 cannot be read from the storage/);
  }
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('c').installSnapshot(snapshot));
  await cluster.level();
  t.deepEqual(cluster.logs('c'), cluster.logs('a'));
  await cluster.stopAll();
});

test('a node that found damage replaces the damaged records with a snapshot, so that it can restart', async (t) => {
  const cluster = await clusterWithLateNode();
  damage(cluster, 'a');
  cluster.network.heal();
  await cluster.level();
  t.is(damagesOf(cluster, 'a').length, 1);
  t.is(cluster.disks.get('a')?.snapshot?.round, 21);
  const { incarnation } = cluster.node('a');
  const a = await cluster.restart('a');
  t.is(a.incarnation, incarnation);
  t.is(a.round, 21);
  cluster.kill('b');
  t.is(await cluster.append('a', add()), 22);
  await cluster.stopAll();
});
