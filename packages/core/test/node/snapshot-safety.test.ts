// A node must not mistake a snapshot for a newer or more complete one. Each of these cases once made a node forget its promises,
// or apply an entry twice.
import test from 'ava';
import { defineDecoration, isPaxakosError } from '../../src/index.ts';
import { startedCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add } from './test-state.ts';

test('P10: a failed attempt to resume from a snapshot does not store an incarnation without its promises', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  // Nodes a and c accept an entry in round 2, and node a acknowledges the entry. Node b does not learn of it.
  cluster.network.cut('b');
  t.is(await cluster.append('a', add(50)), 51);
  const snapshot = await cluster.stop('c');
  if (snapshot === undefined) return t.fail();
  cluster.network.heal();
  cluster.network.cut('a');
  const disk = new TestDisk();
  disk.mode = 'failsSnapshots';
  const starting = { as: 'resume', snapshot } as const;
  await t.throwsAsync(cluster.start('c', { starting, storage: disk.storage() }));
  disk.mode = 'works';
  await cluster.start('c', { starting, storage: disk.storage() });
  // Node c knows that round 2 is committed, but has lost the entry. So b must not commit a different entry in this round.
  await t.throwsAsync(cluster.append('b', add(7)));
  cluster.network.heal();
  await cluster.append('b', add(8));
  await cluster.level();
  t.deepEqual(cluster.ledger('b').log, cluster.ledger('a').log);
  await cluster.stopAll();
});

test('P12: installSnapshot: rejects while the node is stopping', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('b');
  for (let count = 0; count < 4; count += 1) await cluster.append('a', add());
  const given = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  const b = cluster.node('b');
  const stopping = b.stop();
  const refused = t.throwsAsync(b.installSnapshot(given), { code: 'PAXAKOS_STOPPED' });
  const final = await cluster.clock.run(stopping);
  await refused;
  t.is(final?.round, 1);
  await cluster.stopAll();
});

test('P12: installSnapshot: rejects before the node has started', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('b');
  for (let count = 0; count < 4; count += 1) await cluster.append('a', add());
  const given = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  cluster.kill('b');
  let refusal: unknown;
  const early = defineDecoration()({
    name: 'early',
    async install({ node }) {
      refusal = await node.installSnapshot(given).catch((error: unknown) => error);
      return {};
    },
  });
  await cluster.start('b', { build: (builder) => builder.with(early) });
  t.true(isPaxakosError(refusal, 'PAXAKOS_SNAPSHOT'));
  cluster.network.heal();
  await cluster.level();
  t.deepEqual(cluster.ledger('b').log, cluster.ledger('a').log);
  await cluster.stopAll();
});

test('P10: resume: accepts only the final snapshot of a stopped node', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  const early = await cluster.clock.run(cluster.node('c').takeSnapshot({ consistency: 'stale' }));
  const { incarnation } = cluster.node('c');
  cluster.kill('c');
  const error = await t.throwsAsync(cluster.start('c', { starting: { as: 'resume', snapshot: early } }));
  t.true(isPaxakosError(error, 'PAXAKOS_SNAPSHOT'));
  t.regex(error?.message ?? '', /recover/);
  await cluster.start('c', { starting: { as: 'recover', snapshot: early } });
  await cluster.clock.until(() => cluster.node('c').participation.type === 'active', 20_000);
  t.not(cluster.node('c').incarnation, incarnation, 'c has lost promises, so it needs a new incarnation');
  await cluster.stopAll();
});

test('if eject() is called right after installSnapshot(), the snapshot is kept, and later entries are applied to it', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  const given = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  const b = cluster.node('b');
  const installing = b.installSnapshot(given);
  const ejecting = b.eject('the state is wrong');
  await cluster.clock.run(Promise.all([installing, ejecting]));
  t.not(b.status, 'disoriented');
  await cluster.append('a', add());
  await cluster.level();
  t.deepEqual(cluster.ledger('b').log, cluster.ledger('a').log);
  await cluster.stopAll();
});
