// Tests of `forceActive`, the operator's way out if a majority has lost its data.
import test from 'ava';
import { indefinitely } from '../../src/index.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add, setMembers } from './test-state.ts';

test('forceActive: makes a passive node vote under the incarnation that the log lists for it', async (t) => {
  const cluster = await startedCluster({ window: 8 });
  await cluster.append('a', add());
  await cluster.level();
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  cluster.kill('b');
  cluster.kill('c');
  // Node b is down, and node c has lost its data. Nothing can be committed until an operator intervenes.
  const c = await cluster.start('c', { starting: { as: 'recover', snapshot } });
  await cluster.clock.pass(10_000);
  t.deepEqual(c.participation, { type: 'passive' });
  await cluster.clock.run(c.forceActive());
  t.deepEqual(c.participation, { type: 'active' });
  t.is(await cluster.append('a', add()), 2);
  await cluster.clock.run(c.forceActive());
  t.is(await cluster.append('c', add()), 3);
  await cluster.stopAll();
});

async function startEmpty(cluster: TestCluster, id: string): Promise<void> {
  cluster.disks.set(id, new TestDisk(undefined, `new-disk-${id}`));
  await cluster.start(id);
}

/** Returns a cluster in which b and c have lost their disks. Node a has proposed the `rejoin` entry of b, but cannot commit it. */
async function withPendingRejoin(): Promise<TestCluster> {
  const cluster = await startedCluster({ window: 8, disks: true });
  await cluster.append('a', add());
  await cluster.level();
  for (const id of ['b', 'c']) cluster.kill(id);
  for (const id of ['b', 'c']) {
    await startEmpty(cluster, id);
    await cluster.clock.pass(1_000);
  }
  await cluster.clock.pass(10_000);
  return cluster;
}

async function untilAllVote(cluster: TestCluster): Promise<void> {
  await cluster.clock.until(() => cluster.nodes.every(({ participation }) => participation.type === 'active'));
}

for (const forced of ['b', 'c']) {
  test(`forceActive: the log continues if ${forced} is forced while the rejoin entry of b is open`, async (t) => {
    const cluster = await withPendingRejoin();
    await cluster.clock.run(cluster.node(forced).forceActive());
    await untilAllVote(cluster);
    cluster.kill('a');
    t.is(await cluster.append('c', add()), 2);
    await cluster.stopAll();
  });
}

test('forceActive: a forced node that has restarted still recognises the incarnation in its open rejoin entry', async (t) => {
  const cluster = await withPendingRejoin();
  await cluster.clock.run(cluster.node('b').forceActive());
  await cluster.stop('b');
  await cluster.start('b');
  await untilAllVote(cluster);
  // The nodes store their last commits with a delay.
  await cluster.clock.pass(5_000);
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of ['b', 'c']) await cluster.start(id);
  t.deepEqual(cluster.node('b').participation, { type: 'active' });
  t.is(await cluster.append('c', add()), 2);
  await cluster.stopAll();
});

test('forceActive: a node whose rejoin entry is committed, but does not govern yet, can be forced', async (t) => {
  const cluster = await startedCluster({ window: 8, disks: true });
  await cluster.append('a', add());
  await cluster.level();
  cluster.kill('b');
  await startEmpty(cluster, 'b');
  // Node c dies as soon as the rejoin entry is committed, so the rounds before the change have no majority.
  cluster.node('a').on('commit', () => cluster.kill('c'));
  await cluster.clock.pass(60_000);
  t.like(cluster.node('b').participation, { type: 'partiallyActive' });
  await cluster.clock.run(cluster.node('b').forceActive());
  for (let count = 2; count < 20; count += 1) t.is(await cluster.append('a', add()), count);
  await cluster.stopAll();
});

test('forceActive: a forced node does not take over the incarnation of another disk', async (t) => {
  const cluster = await withPendingRejoin();
  cluster.kill('b');
  await startEmpty(cluster, 'b');
  const b = cluster.node('b');
  await cluster.clock.pass(5_000);
  await cluster.clock.run(b.forceActive());
  await cluster.clock.pass(60_000);
  // The log now names the incarnation of the second lost disk. Only the operator may decide to vote under it.
  t.deepEqual(b.participation, { type: 'passive' });
  await cluster.clock.run(b.forceActive());
  await untilAllVote(cluster);
  t.is(await cluster.append('c', add()), 2);
  await cluster.stopAll();
});

test('forceActive: a forced node returns to its own incarnation even if it is outdated', async (t) => {
  const cluster = await withPendingRejoin();
  const b = await cluster.restart('b', { entryTypes: ['add'] });
  const unknown = cluster.node('a').append(setMembers('a', 'b', 'c'), { retry: indefinitely() });
  await cluster.clock.run(Promise.all([b.forceActive(), unknown]));
  await untilAllVote(cluster);
  t.is(b.status, 'outdated');
  await cluster.stopAll();
});

test('H9: a forced node stops before it votes if its disk is rolled back to before its return', async (t) => {
  const cluster = await withPendingRejoin();
  await cluster.clock.run(cluster.node('b').forceActive());
  const disk = cluster.disks.get('b') as TestDisk;
  const early = { records: [...disk.records] };
  await untilAllVote(cluster);
  // Both peers now remember a vote of the incarnation to which b has returned.
  for (const id of ['c', 'a']) await cluster.append(id, add());
  await cluster.level();
  cluster.kill('b');
  Object.assign(disk, early);
  const b = await cluster.start('b');
  await cluster.clock.until(() => b.status === 'failed');
  t.like(b.failure, { code: 'PAXAKOS_ROLLED_BACK' });
  t.true(b.round <= 1, 'the node must not fetch the log, which would hide the loss');
  await cluster.stop('b').catch(() => {});
  await cluster.stopAll();
});

test('forceActive: rejects if the node is not a member according to the log, or has stopped', async (t) => {
  const cluster = new TestCluster({ window: 4 });
  const a = await cluster.start('a');
  t.like(await cluster.clock.failure(a.forceActive()), { code: 'PAXAKOS_PASSIVE' });
  await cluster.start('b');
  await cluster.start('c');
  await cluster.clock.until(() => cluster.nodes.every(({ participation }) => participation.type === 'active'));
  await cluster.append('a', setMembers('a', 'b'));
  await cluster.clock.until(() => cluster.node('c').participation.type === 'passive');
  t.like(await cluster.clock.failure(cluster.node('c').forceActive()), { code: 'PAXAKOS_EXILED' });
  await cluster.stop('a');
  t.like(await cluster.clock.failure(a.forceActive()), { code: 'PAXAKOS_STOPPED' });
  await cluster.stopAll();
});
