// Tests of the `starting` option: a node can start as a founder, from a final snapshot, after it has lost its data, or as a new
// member.
import test from 'ava';
import { SnapshotError } from '../../src/index.ts';
import { memoryNetwork } from '../../src/memory/index.ts';
import { bytesOf } from './snapshot-bytes.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add, setMembers } from './test-state.ts';

test('resume: a stopped node continues from its final snapshot with its vote and its incarnation', async (t) => {
  const cluster = await startedCluster();
  for (let count = 0; count < 5; count += 1) await cluster.append('a', add());
  await cluster.level();
  const { incarnation } = cluster.node('c');
  const snapshot = await cluster.stop('c');
  if (snapshot === undefined) return t.fail();
  t.is(snapshot.round, 5);
  await cluster.append('a', add());
  const c = await cluster.start('c', { starting: { as: 'resume', snapshot } });
  t.is(c.incarnation, incarnation);
  t.deepEqual(c.participation, { type: 'active' });
  await cluster.level();
  t.deepEqual(cluster.logs('c'), cluster.logs('a'));
  cluster.kill('b');
  t.is(await cluster.append('c', add()), 7);
  return cluster.stopAll();
});

test('H62: resume: a whole cluster continues from the bytes of its final snapshots', async (t) => {
  const cluster = await startedCluster();
  for (let count = 0; count < 5; count += 1) await cluster.append('a', add());
  await cluster.level();
  const kept = new Map<string, Uint8Array>();
  for (const id of cluster.ids) kept.set(id, await bytesOf((await cluster.stop(id)) ?? []));
  for (const [id, bytes] of kept) {
    await cluster.start(id, { starting: { as: 'resume', snapshot: bytes } });
    bytes.fill(0xff);
  }
  t.is(await cluster.append('b', add()), 6);
  await cluster.level();
  t.deepEqual(cluster.logs('a'), cluster.logs('c'));
  await cluster.stopAll();
});

test('P3, H62: a final snapshot contains the accepted proposals, so that the next leader learns of them', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  // Node c accepts the next entry, but no other node learns of that.
  cluster.network.cut('b');
  cluster.network.link('c', 'a').set({ isCut: true });
  const entry = add(50);
  cluster
    .node('a')
    .append(entry)
    .catch(() => {});
  await cluster.clock.pass(50);
  const snapshot = await cluster.stop('c');
  if (snapshot === undefined) return t.fail();
  cluster.kill('a');
  const bytes = await bytesOf(snapshot);
  await cluster.start('c', { starting: { as: 'resume', snapshot: bytes } });
  bytes.fill(0xff);
  cluster.network.heal();
  t.is(await cluster.append('b', add()), 52);
  await cluster.level();
  t.is(cluster.ledger('b').log[1], entry.id);
  t.deepEqual(cluster.logs('b'), cluster.logs('c'));
  return cluster.stopAll();
});

test('resume: refuses damaged snapshots, and snapshots from other nodes and clusters', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const snapshot = await cluster.stop('a');
  if (snapshot === undefined) return t.fail();
  const starting = { as: 'resume', snapshot } as const;
  const other = await t.throwsAsync(cluster.start('b', { starting }), { instanceOf: SnapshotError });
  t.regex(String(other), /belongs to node "a", not to "b": .*as: 'recover'/);
  const foreign = await t.throwsAsync(cluster.start('a', { starting, cluster: 'other' }), {
    instanceOf: SnapshotError,
  });
  t.regex(String(foreign), /belongs to the cluster "paxakos", and this node to "other"/);
  for (const wrong of [undefined, { round: 1 }, 'text']) {
    const error = await t.throwsAsync(cluster.start('a', { starting: { as: 'resume', snapshot: wrong as never } }));
    t.regex(String(error), /starting\.snapshot is .*: pass a snapshot from takeSnapshot\(\) or stop\(\)/);
  }
  const broken = (await bytesOf(snapshot)).map((byte, at) => (at === 40 ? byte ^ 1 : byte));
  await t.throwsAsync(cluster.start('a', { starting: { as: 'resume', snapshot: broken } }), {
    instanceOf: SnapshotError,
  });
  await cluster.start('a', { starting });
  t.is(await cluster.append('a', add()), 2);
  return cluster.stopAll();
});

for (const withSnapshot of [false, true]) {
  const what = withSnapshot ? 'with the snapshot of a peer' : 'without a snapshot';
  test(`P10: recover ${what}: the node is passive until its new incarnation is in the log`, async (t) => {
    const cluster = await startedCluster({ window: 8 });
    for (let count = 0; count < 5; count += 1) await cluster.append('a', add());
    await cluster.level();
    const { incarnation } = cluster.node('c');
    const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
    cluster.kill('c');
    await cluster.append('a', add());
    cluster.network.cut('c');
    const starting = withSnapshot ? ({ as: 'recover', snapshot } as const) : ({ as: 'recover' } as const);
    const c = await cluster.start('c', { starting });
    await cluster.clock.pass(1_000);
    t.deepEqual(c.participation, { type: 'passive' });
    t.is(c.round, withSnapshot ? 5 : 0);
    t.not(c.incarnation, incarnation);
    cluster.network.heal();
    await cluster.clock.until(() => c.participation.type === 'active');
    const kinds = cluster.events('c', 'activate').map(({ participation }) => participation.type);
    t.is(kinds.at(-1), 'active');
    await cluster.level();
    t.deepEqual(cluster.logs('c'), cluster.logs('a'));
    cluster.kill('b');
    t.is(await cluster.append('a', add()), 7);
    await cluster.stopAll();
  });
}

test('P10, H6: a founder that lost its data finds the running cluster and recovers', async (t) => {
  const cluster = await startedCluster({ window: 8 });
  await cluster.append('a', add());
  await cluster.level();
  cluster.kill('c');
  // Node b is cut off. If c voted, nodes a and c would be a majority, although c has forgotten its promises.
  cluster.network.cut('b');
  const c = await cluster.start('c');
  await cluster.clock.pass(5_000);
  t.deepEqual(c.participation, { type: 'passive' });
  const appended = cluster.node('a').append(add());
  appended.catch(() => {});
  await cluster.clock.pass(3_000);
  t.is(cluster.node('a').committed, 1);
  cluster.network.heal();
  await cluster.clock.until(() => c.participation.type === 'active');
  await cluster.clock.run(appended);
  await cluster.level();
  t.deepEqual(cluster.logs('c'), cluster.logs('a'));
  await cluster.stopAll();
});

test('join: a new node follows the log, and votes once the log lists it as a member', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  for (let count = 0; count < 5; count += 1) await cluster.append('a', add());
  const d = await cluster.start('d', { starting: { as: 'join' } });
  await cluster.level();
  t.deepEqual(cluster.logs('d'), cluster.logs('a'));
  t.deepEqual(d.participation, { type: 'passive' });
  t.like(await cluster.clock.failure(d.append(add(), { retry: () => undefined })), { effect: 'none' });
  await cluster.append('a', setMembers('a', 'b', 'c', 'd'));
  await cluster.clock.until(() => d.participation.type === 'active');
  t.is(await cluster.append('d', add()), 6);
  // Of four members, three are a majority and two are not.
  cluster.kill('b');
  t.is(await cluster.append('a', add()), 7);
  cluster.kill('c');
  t.like(await cluster.clock.failure(cluster.node('a').append(add(), { retry: () => undefined })), {
    code: 'PAXAKOS_NO_QUORUM',
  });
  await cluster.stopAll();
});

test('H75: options that differ from the log change nothing, and are reported once', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 4 });
  await cluster.append('a', add());
  await cluster.level();
  const members = ['a', 'b', 'c', 'd', 'e'].map((id) => ({ id }));
  cluster.kill('a');
  await cluster.start('a', { members, concurrency: 64 });
  for (const id of ['d', 'e']) await cluster.start(id, { members, concurrency: 64 });
  // Nodes b and c are a majority of the three members in the log, but not of the five in the options.
  cluster.network.partition(['b', 'c'], ['a', 'd', 'e']);
  const apart = cluster.node('a').append(add(), { retry: () => undefined });
  t.like(await cluster.clock.failure(apart), { code: 'PAXAKOS_NO_QUORUM' });
  t.is(await cluster.append('b', add()), 2);
  cluster.network.heal();
  await cluster.level('a', 'b', 'c');
  t.deepEqual(cluster.logs('a'), cluster.logs('b'));
  await cluster.clock.pass(5_000);
  const reports = cluster.events('a', 'trouble').filter(({ trouble }) => trouble.type === 'differs');
  t.deepEqual(
    reports.map(({ trouble }) => trouble.reason),
    ['the members option lists a, b, c, d, e; the log lists a, b, c', 'the concurrency option is 64; the log sets 4'],
  );
  t.deepEqual(cluster.node('d').participation, { type: 'passive' });
  await cluster.stopAll();
});

test('starting: has no effect if the storage holds a log', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  await cluster.level();
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of cluster.ids) await cluster.start(id, { starting: { as: id === 'a' ? 'founder' : 'recover' } });
  t.is(await cluster.append('b', add()), 2);
  t.deepEqual(cluster.node('b').participation, { type: 'active' });
  await cluster.stopAll();
});

test('clusters with different names on one bus do not affect one another', async (t) => {
  const network = memoryNetwork();
  const first = new TestCluster({ ids: ['a'] });
  await first.start('a', { transport: network.transport('a'), cluster: 'one' });
  const second = new TestCluster({ ids: ['b'] });
  await second.start('b', { transport: network.transport('b'), cluster: 'two' });
  await first.clock.until(() => first.node('a').participation.type === 'active');
  await second.clock.until(() => second.node('b').participation.type === 'active');
  t.is(await first.append('a', add(1)), 1);
  t.is(await second.append('b', add(2)), 2);
  await Promise.all([first.stopAll(), second.stopAll()]);
});

test("founder: a new cluster starts from a backup's state and continues its round numbering", async (t) => {
  const cluster = await startedCluster({ disks: true, window: 8 });
  for (let count = 0; count < 5; count += 1) await cluster.append('a', add());
  const { clusterId } = cluster.node('a');
  const backup = await bytesOf(await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' })));
  await cluster.append('a', add(100));
  for (const id of cluster.ids) {
    cluster.kill(id);
    cluster.disks.set(id, new TestDisk());
  }
  const starting = { as: 'founder', snapshot: backup } as const;
  await cluster.startAll({ starting });
  t.is(await cluster.append('c', add()), 6, 'the entry after the backup is lost');
  t.is(cluster.node('c').round, 6);
  t.not(cluster.node('c').clusterId, clusterId);
  // After a restart, the log decides, and `starting` has no effect. If a node loses its disk again, it needs a snapshot from a
  // peer.
  cluster.kill('a');
  await cluster.start('a', { starting });
  t.is(await cluster.append('a', add()), 7);
  cluster.kill('b');
  cluster.disks.set('b', new TestDisk());
  const b = await cluster.start('b');
  await cluster.clock.until(() => b.status === 'disoriented');
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(b.installSnapshot(snapshot));
  await cluster.clock.until(() => b.participation.type === 'active');
  t.is(await cluster.append('b', add()), 8);
  await cluster.stopAll();
});

test('founders with different backups report the difference, and do not form a cluster', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const early = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.append('a', add());
  const late = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  for (const id of cluster.ids) cluster.kill(id);
  for (const id of cluster.ids)
    await cluster.start(id, { starting: { as: 'founder', snapshot: id === 'c' ? late : early } });
  await cluster.clock.pass(10_000);
  t.is(cluster.node('a').clusterId, undefined);
  t.true(
    cluster
      .events('a', 'trouble')
      .some(({ trouble }) => /give all founders the same members, concurrency and snapshot/.test(trouble.reason ?? '')),
  );
  await cluster.stopAll();
});

test('unfounded: an append waits for a slow founding, but not for a missing founder', async (t) => {
  const cluster = new TestCluster({ disks: true });
  const a = await cluster.start('a');
  await cluster.start('b');
  t.like(await cluster.clock.failure(a.append(add())), { code: 'PAXAKOS_UNFOUNDED', isRetryable: false });
  const disk = cluster.disks.get('b') as TestDisk;
  disk.mode = 'hangs';
  await cluster.start('c');
  const append = a.append(add());
  append.catch(() => {});
  await cluster.clock.pass(10_000);
  t.deepEqual([a.waitingFor, a.participation.type], [[], 'passive']);
  disk.resume();
  t.is((await cluster.clock.run(append)).round, 1);
  await cluster.stopAll();
});

test('unfounded: the append error, node.waitingFor and the founding event all name the missing founders', async (t) => {
  const cluster = new TestCluster();
  const a = await cluster.start('a');
  await cluster.start('b');
  await cluster.clock.pass(1_000);
  t.deepEqual(a.waitingFor, ['c']);
  const error = await cluster.clock.failure(a.append(add(), { retry: () => undefined }));
  t.like(error, { code: 'PAXAKOS_UNFOUNDED', effect: 'none', waitingFor: ['c'] });
  t.regex(String(error), /the cluster has not formed yet: no message from the founders "c"/);
  await cluster.start('c');
  await cluster.clock.until(() => a.participation.type === 'active');
  t.deepEqual(a.waitingFor, []);
  const founding = cluster.events('a', 'founding').map(({ cluster: id, waitingFor }) => [waitingFor.join(), id]);
  t.deepEqual(founding, [
    ['b,c', undefined],
    ['c', undefined],
    ['', undefined],
    ['', a.clusterId],
  ]);
  await cluster.stopAll();
});

test('H71: clusterId: a node refuses the storage of a cluster with a different id', async (t) => {
  const first = await startedCluster({ disks: true });
  const second = await startedCluster({ disks: true, seed: 2 });
  const ids = [first.node('a').clusterId, second.node('a').clusterId];
  t.not(ids[0], ids[1]);
  first.kill('a');
  const foreign = { clusterId: ids[1] as string };
  t.like(await first.clock.failure(first.start('a', foreign)), { code: 'PAXAKOS_STORAGE_FOREIGN' });
  await first.start('a', { clusterId: ids[0] as string });
  t.is(await first.append('a', add()), 1);
  await Promise.all([first.stopAll(), second.stopAll()]);
});

test('H71: clusterId: a node refuses the snapshot of a cluster with a different id', async (t) => {
  const first = await startedCluster();
  const second = await startedCluster({ seed: 2 });
  const snapshot = await second.node('a').takeSnapshot({ consistency: 'stale' });
  const clusterId = first.node('a').clusterId as string;
  first.kill('a');
  const starting = { as: 'recover', snapshot } as const;
  t.like(await first.clock.failure(first.start('a', { clusterId, starting })), { code: 'PAXAKOS_SNAPSHOT' });
  first.network.cut('a');
  const a = await first.start('a', { clusterId });
  t.like(await first.clock.failure(a.installSnapshot(snapshot)), { code: 'PAXAKOS_SNAPSHOT' });
  await Promise.all([first.stopAll(), second.stopAll()]);
});

test('founders do not form a new cluster if their clusterId option identifies an existing one', async (t) => {
  const first = await startedCluster({ disks: true });
  const { clusterId } = first.node('a');
  if (clusterId === undefined) return t.fail();
  // All disks are lost, but the options still name the old cluster.
  const second = new TestCluster({ disks: true, seed: 2 });
  for (const id of second.ids) await second.start(id, { clusterId });
  await second.clock.pass(10_000);
  t.is(second.node('b').clusterId, undefined);
  await second.clock.pass(5_000);
  t.regex(JSON.stringify(second.events('b', 'trouble')), /is waiting for the cluster .*remove the clusterId option/);
  await Promise.all([first.stopAll(), second.stopAll()]);
});
