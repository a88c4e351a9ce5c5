// Goal: a cluster recovers from a power failure even if no storage contains the first rounds of the log. This is the case for
// members that joined later, and after a restore from a backup. Method: kill all nodes, and restart them without the founder or
// the backup.
import test from 'ava';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { TestDisk, withoutSnapshots } from './test-disk.ts';
import { add } from './test-state.ts';

test('members that joined later can restart without the founder', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], window: 4, disks: true });
  for (const id of ['b', 'c']) {
    await cluster.clock.run(cluster.node('a').members.add({ id }));
    cluster.disks.set(id, new TestDisk());
    const node = await cluster.start(id);
    await cluster.clock.until(() => node.participation.type === 'active');
    await cluster.append(id, add());
  }
  await cluster.clock.run(cluster.node('b').members.remove('a'));
  t.is(await cluster.append('b', add()), 3);
  await cluster.level();
  for (const id of ['a', 'b', 'c']) cluster.kill(id);
  await Promise.all([cluster.start('b'), cluster.start('c')]);
  t.is(await cluster.append('b', add()), 4);
  t.is(cluster.node('b').participation.type, 'active');
});

test('a cluster that was restored from a backup can restart without the backup', async (t) => {
  const old = await startedCluster({ disks: true });
  for (let count = 0; count < 5; count += 1) await old.append('a', add());
  const snapshot = await old.node('a').takeSnapshot({ consistency: 'stale' });
  await old.stopAll();
  const cluster = new TestCluster({ disks: true, seed: 9 });
  await cluster.startAll({ starting: { as: 'founder', snapshot } });
  t.is(await cluster.append('a', add()), 6);
  await cluster.level();
  for (const id of cluster.ids) cluster.kill(id);
  await Promise.all(cluster.ids.map((id) => cluster.start(id)));
  t.is(await cluster.append('a', add()), 7);
  await cluster.stopAll();
});

test('P12: a member that stored a snapshot while it was applying entries can restart without the founder', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], window: 256, disks: true });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'b' }));
  cluster.disks.set('b', new TestDisk());
  const b = await cluster.start('b', { snapshotEveryBytes: 40_000 });
  await cluster.clock.until(() => b.participation.type === 'active');
  // Node b needs a millisecond for each entry. It therefore applies the entries in several slices, and can store a snapshot
  // between two of them.
  const stop = b.on('apply', () => cluster.clock.stall(1));
  for (let count = 0; count < 4; count += 1)
    await cluster.clock.run(Promise.all(Array.from({ length: 250 }, () => cluster.node('a').append(add()))));
  await cluster.level();
  stop();
  await cluster.clock.run(b.members.remove('a'));
  t.is(await cluster.append('b', add()), 1_001);
  cluster.kill('a');
  cluster.kill('b');
  await cluster.start('b');
  t.is(await cluster.append('b', add()), 1_002);
});

for (const at of ['a', 'b'])
  test(`members.remove() on node ${at}: once it resolves, the cluster does not need the removed node, even after a crash`, async (t) => {
    const cluster = await startedCluster({ ids: ['a', 'b'], disks: true });
    await cluster.append('a', add());
    await cluster.level();
    await cluster.clock.run(cluster.node(at).members.remove('a'));
    cluster.kill('a');
    cluster.kill('b');
    await cluster.start('b');
    t.is(await cluster.append('b', add()), 2);
  });

test('a node in a restored cluster has no state if it has lost the backup, even after a restart', async (t) => {
  const old = await startedCluster({ disks: true });
  await old.append('a', add());
  const snapshot = await old.node('a').takeSnapshot({ consistency: 'stale' });
  await old.stopAll();
  const cluster = new TestCluster({ disks: true, seed: 9 });
  await cluster.startAll({ starting: { as: 'founder', snapshot } });
  cluster.kill('c');
  cluster.disks.set('c', new TestDisk());
  for (const start of ['first', 'second']) {
    const c = await cluster.start('c');
    await cluster.clock.pass(20_000);
    const reading = cluster.clock.run(c.read((_state, round) => round, { consistency: 'stale' }));
    await t.throwsAsync(reading, { code: 'PAXAKOS_DISORIENTED' }, start);
    cluster.kill('c');
  }
});

/** Removes a member. Returns true if the call resolves within 20 s. */
async function isRemoved(cluster: TestCluster, by: string, id: string): Promise<boolean> {
  let isDone = false;
  const done = (): void => {
    isDone = true;
  };
  cluster
    .node(by)
    .members.remove(id)
    .then(done, () => {});
  await cluster.clock.pass(20_000);
  return isDone;
}

for (const at of ['a', 'b'])
  test(`members.remove() on node ${at}: waits until the remaining member stores a snapshot of the first rounds`, async (t) => {
    const cluster = await startedCluster({ ids: ['a'], window: 4, disks: true });
    for (let count = 0; count < 10; count += 1) await cluster.append('a', add());
    await cluster.clock.run(cluster.node('a').members.add({ id: 'b' }));
    const b = await cluster.start('b', { storage: withoutSnapshots(new TestDisk()) });
    await cluster.clock.until(() => b.participation.type === 'active');
    t.false(await isRemoved(cluster, at, 'a'));
  });

test('members.remove(): waits for a remaining member that has installed a snapshot, but has not stored it yet', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 4 });
  await cluster.append('a', add());
  await cluster.level();
  cluster.kill('c');
  for (let count = 0; count < 10; count += 1) await cluster.append('a', add());
  const snapshot = await cluster.node('a').takeSnapshot({ consistency: 'stale' });
  cluster.network.cut('c');
  const c = await cluster.start('c', { storage: withoutSnapshots(cluster.disks.get('c') as TestDisk) });
  c.installSnapshot(snapshot).catch(() => {});
  await cluster.clock.until(() => c.round === 11);
  cluster.network.heal();
  t.false(await isRemoved(cluster, 'a', 'b'));
});

test('P8: a leader accepts and stores an entry that it must propose again, even if its own voter hook rejects the entry', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 4 });
  cluster.kill('b');
  const b = await cluster.start('b', {
    voter: { contemplateProposal: (proposal) => ({ vote: proposal.entry()?.id === 'x' ? 'nay' : 'yea' }) },
  });
  t.is(await cluster.append('a', add()), 1);
  await cluster.level();
  // Node c accepts x, but its answer to node a is lost. When b bids for leadership, c reports x to b, and b must then propose x
  // again.
  cluster.network.link('c', 'a').set({ isCut: true });
  cluster
    .node('a')
    .append(add(50, 'x'))
    .catch(() => {});
  await cluster.clock.pass(50);
  t.is(await cluster.append('b', add()), 52);
  cluster.network.heal();
  await cluster.level();
  await cluster.clock.run(b.members.remove('a'));
  await cluster.clock.run(b.members.remove('c'));
  for (const id of cluster.ids) cluster.kill(id);
  await cluster.start('b');
  t.is(await cluster.append('b', add()), 53);
});

test('if a restored cluster crashes before it has stored the backup, it stores the backup after the restart', async (t) => {
  const old = await startedCluster({ disks: true });
  for (let count = 0; count < 5; count += 1) await old.append('a', add());
  const snapshot = await old.node('a').takeSnapshot({ consistency: 'stale' });
  await old.stopAll();
  const cluster = new TestCluster({ disks: true, seed: 9 });
  const starting = { as: 'founder', snapshot } as const;
  for (const [id, disk] of cluster.disks) await cluster.start(id, { starting, storage: withoutSnapshots(disk) });
  t.is(await cluster.append('a', add()), 6);
  await cluster.level();
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of cluster.ids) await cluster.start(id, { starting });
  t.is(await cluster.append('a', add()), 7);
  await cluster.level();
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of cluster.ids) await cluster.start(id);
  t.is(await cluster.append('a', add()), 8);
});
