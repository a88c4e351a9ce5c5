// Goal: a node keeps running while its storage rejects with transient errors, and makes up for the failed work afterwards (H126). Method: a
// disk that refuses snapshots and reads for a while, on a virtual clock.
import test from 'ava';
import type { Snapshot } from '../../src/index.ts';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

const diskOf = (cluster: TestCluster, id: string): TestDisk => cluster.disks.get(id) as TestDisk;

async function append(cluster: TestCluster, count: number): Promise<void> {
  for (let left = count; left > 0; left -= 1) await cluster.append('a', add());
}

test('H126: a node repeats a refused snapshot once a second, and stores it without a further entry', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], disks: true }, { snapshotEveryBytes: 500 });
  const disk = diskOf(cluster, 'a');
  disk.mode = 'isShort';
  await append(cluster, 50);
  await cluster.clock.pass(10_500);
  t.is(disk.refusals, 11);
  t.deepEqual([...cluster.events('a', 'failure'), ...cluster.events('a', 'hookError')], []);
  disk.mode = 'works';
  await cluster.clock.pass(1_000);
  t.is(disk.snapshot?.round, 50);
  await cluster.stopAll();
});

test('H126: stop: resolves to the final snapshot during a shortage, and the node starts again from its log', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], disks: true }, { snapshotEveryBytes: 500 });
  const disk = diskOf(cluster, 'a');
  disk.mode = 'isShort';
  await append(cluster, 50);
  t.is((await cluster.clock.run(cluster.node('a').stop()))?.round, 50);
  t.is(cluster.pending('a'), 0);
  cluster.kill('a');
  // The snapshot is long overdue, so the start tries to store one.
  disk.mode = 'isShort';
  const refusals = disk.refusals;
  await cluster.start('a', { snapshotEveryBytes: 500 });
  t.true(disk.refusals > refusals);
  t.is(await cluster.append('a', add()), 51);
  await cluster.stopAll();
});

/** Returns a cluster whose node c has installed a snapshot that its storage has refused. */
async function withUnstoredSnapshot(): Promise<{ readonly cluster: TestCluster; readonly error: unknown }> {
  const cluster = await startedCluster({ disks: true });
  await append(cluster, 1);
  await cluster.level();
  cluster.network.cut('c');
  await append(cluster, 20);
  diskOf(cluster, 'c').mode = 'isShort';
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  return { cluster, error: await cluster.clock.failure(cluster.node('c').installSnapshot(snapshot)) };
}

test('H126: installSnapshot: rejects if the snapshot cannot be stored yet, and the node stores it later', async (t) => {
  const { cluster, error } = await withUnstoredSnapshot();
  t.like(error, { code: 'PAXAKOS_STORAGE_FAILED', isTransient: true });
  t.is(cluster.node('c').round, 21);
  diskOf(cluster, 'c').mode = 'works';
  await cluster.clock.pass(1_500);
  t.is((await cluster.restart('c')).round, 21);
  await cluster.stopAll();
});

test('H126: stop: rejects if the storage has neither a snapshot nor the whole log', async (t) => {
  const { cluster } = await withUnstoredSnapshot();
  t.like(await cluster.clock.failure(cluster.node('c').stop()), { isTransient: true });
  t.is(cluster.pending('c'), 0);
  cluster.kill('c');
  await cluster.stopAll();
});

test('H126: a start that cannot store its given snapshot rejects, and leaves no timer', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], disks: true });
  await append(cluster, 1);
  const snapshot = await cluster.clock.run(cluster.node('a').stop());
  cluster.kill('a');
  const disk = Object.assign(new TestDisk(), { mode: 'isShort' });
  const clock = cluster.clock.view();
  const starting = { as: 'resume', snapshot: snapshot as Snapshot } as const;
  t.like(await t.throwsAsync(cluster.start('a', { clock, storage: disk.storage(), starting })), { isTransient: true });
  t.is(clock.pending, 0);
});

test('H126: entries that cannot be read for a while do not count as damaged, and the peer gets them afterwards', async (t) => {
  const cluster = await startedCluster({ disks: true, tuning: { recentBytesMax: 1 } });
  await append(cluster, 1);
  await cluster.level();
  cluster.network.cut('c');
  await append(cluster, 20);
  for (const id of ['a', 'b']) diskOf(cluster, id).mode = 'isShort';
  cluster.network.heal();
  await append(cluster, 1);
  await cluster.clock.pass(20_000);
  t.true(diskOf(cluster, 'a').refusals > 0);
  for (const id of ['a', 'b']) diskOf(cluster, id).mode = 'works';
  await cluster.clock.until(() => cluster.node('c').round === 22);
  t.deepEqual([...cluster.events('c', 'stranded'), ...cluster.events('a', 'trouble')], []);
  await cluster.stopAll();
});
