// Founders may restart with different options, or with a backup. Neither has an effect if the cluster already exists, or if the
// founders have stored their decision to take part in a certain founding.
import test from 'ava';
import type { Snapshot } from '../../src/index.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

/** Returns a snapshot of another cluster, whose log has five entries. */
async function backup(): Promise<Snapshot> {
  const old = await startedCluster({ disks: true });
  for (let count = 0; count < 5; count += 1) await old.append('a', add(100));
  const snapshot = await old.node('a').takeSnapshot({ consistency: 'stale' });
  await old.stopAll();
  return snapshot;
}

test('founder: if the storage holds a log without a snapshot, the node ignores the backup', async (t) => {
  const snapshot = await backup();
  const cluster = await startedCluster({ disks: true, seed: 9 });
  for (let count = 0; count < 7; count += 1) await cluster.append('a', add());
  await cluster.level();
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of cluster.ids) await cluster.start(id, { starting: { as: 'founder', snapshot } });
  t.is(await cluster.append('a', add()), 8);
  await cluster.stopAll();
});

/**
 * Starts three founders, and kills them once each of them has stored its bond, but before it learns of the bonds of the others.
 */
async function boundCluster(): Promise<TestCluster> {
  const cluster = new TestCluster({ disks: true });
  for (const from of cluster.ids)
    for (const to of cluster.ids) if (from !== to) cluster.network.link(from, to).set({ delayMs: 5 });
  for (const id of cluster.ids) await cluster.start(id);
  await cluster.clock.until(() => [...cluster.disks.values()].every(({ records }) => records.length === 2));
  for (const id of cluster.ids) cluster.kill(id);
  return cluster;
}

test('founder: a node that has a backup, but joins a running cluster, gets the state of that cluster', async (t) => {
  const snapshot = await backup();
  const cluster = await startedCluster({ disks: true, seed: 9 });
  for (let count = 0; count < 7; count += 1) await cluster.append('a', add());
  await cluster.level();
  cluster.kill('c');
  cluster.disks.set('c', new TestDisk());
  const c = await cluster.start('c', { starting: { as: 'founder', snapshot } });
  await cluster.clock.until(() => c.participation.type === 'active');
  await cluster.level();
  t.is(cluster.ledger('c').sum, 7);
  await cluster.stopAll();
});

test('founders that were bound to a founding before a restart ignore a backup', async (t) => {
  const snapshot = await backup();
  const cluster = await boundCluster();
  for (const id of cluster.ids) await cluster.start(id, { starting: { as: 'founder', snapshot } });
  t.is(await cluster.append('a', add()), 1);
  await cluster.stopAll();
});

test('founders that were bound to a founding before a restart complete it, even if their options have changed', async (t) => {
  const cluster = await boundCluster();
  for (const id of cluster.ids) await cluster.start(id, { concurrency: 64 });
  t.is(await cluster.append('a', add()), 1);
  await cluster.stopAll();
});

test('a founder that is bound to a founding does not complete it alone, even if its options list no other founder', async (t) => {
  const cluster = await boundCluster();
  const a = await cluster.start('a', { members: [{ id: 'a' }] });
  await cluster.clock.pass(10_000);
  t.is(a.clusterId, undefined);
  await cluster.stopAll();
});
