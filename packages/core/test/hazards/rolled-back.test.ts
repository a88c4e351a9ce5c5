// Goal: if the disk of a node was rolled back to an earlier state, the node learns this from the nodes that have seen its later
// votes, and stops voting (H9). Method: a node restarts with an old copy of its disk. If this node voted, the cluster would
// lose an entry.
import test from 'ava';
import { never } from '../../src/index.ts';
import { startedCluster, type TestCluster } from '../node/test-cluster.ts';
import { add } from '../node/test-state.ts';

/**
 * Returns a cluster in which the disk of c was rolled back while c was down. First, node `first` appended one entry. Then, node a
 * appended two more. The disk of c is as it was after the first entry, and b has not learned of the last entry.
 */
async function rolledBack(first: string): Promise<TestCluster> {
  const cluster = await startedCluster({ disks: true });
  await cluster.append(first, add());
  await cluster.level();
  const disk = cluster.disks.get('c');
  if (disk === undefined) throw new Error('c has no disk');
  const early = { records: [...disk.records] };
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('b');
  await cluster.append('a', add(1_000));
  await cluster.level('a', 'c');
  cluster.kill('c');
  Object.assign(disk, early);
  return cluster;
}

for (const [first, leaders] of [
  ['b', 'two leaders'],
  ['a', 'one leader'],
] as const)
  test(`H9: a node fails and stops voting if its disk is rolled back after it voted for ${leaders}`, async (t) => {
    const cluster = await rolledBack(first);
    const c = await cluster.start('c');
    await cluster.clock.until(() => c.status === 'failed');
    t.regex(String(c.failure), /restored from an older copy .*start the node with empty storage/);
    t.like(cluster.events('c', 'failure')[0], { error: c.failure });
    const { committed } = cluster.node('a');
    t.like(await cluster.clock.failure(cluster.node('a').append(add(), { retry: never })), {
      code: 'PAXAKOS_NO_QUORUM',
    });
    t.is(cluster.node('a').committed, committed);
    // Nodes b and c must not form a majority either, because b has not learned of the last entry.
    cluster.network.heal();
    cluster.network.cut('a');
    t.like(await cluster.clock.failure(cluster.node('b').append(add(), { retry: never })), {
      code: 'PAXAKOS_NO_QUORUM',
    });
    cluster.network.heal();
    t.true(((await cluster.append('b', add())) as number) >= 1_003, 'nothing that was acknowledged is lost');
    await cluster.stop('c').catch(() => {});
    await cluster.stopAll();
  });

const hardships: Readonly<Record<string, (cluster: TestCluster) => void>> = {
  'its link loses frames': ({ network }) => network.setAll({ loss: 0.3 }),
  'its disk hangs': ({ disks }) => Object.assign(disks.get('b') ?? {}, { mode: 'hangs' }),
};

for (const [name, impose] of Object.entries(hardships))
  for (const leader of ['b', 'c'])
    test(`H9: the only running peer stops a node with a rolled-back disk, although ${name} and ${leader} has led`, async (t) => {
      for (let seed = 1; seed <= 25; seed += 1) {
        const cluster = await startedCluster({ disks: true, seed });
        await cluster.append(leader, add());
        await cluster.level();
        const disk = cluster.disks.get('c') ?? { records: [] };
        const early = { records: [...disk.records] };
        cluster.kill('a');
        await cluster.append(leader, add());
        await cluster.level();
        cluster.kill('c');
        Object.assign(disk, early);
        impose(cluster);
        const c = await cluster.start('c');
        c.append(add()).catch(() => {});
        await cluster.clock.pass(60_000);
        t.like(c.failure, { code: 'PAXAKOS_ROLLED_BACK' }, `seed ${seed}`);
      }
    });

test('H9: a node whose disk was rolled back rejoins if it starts with an empty disk instead', async (t) => {
  const cluster = await rolledBack('b');
  Object.assign(cluster.disks.get('c') ?? {}, { records: [], recordsSince: 0 });
  const c = await cluster.start('c', { starting: { as: 'recover' } });
  await cluster.clock.pass(5_000);
  t.deepEqual(c.participation, { type: 'passive' });
  cluster.network.heal();
  await cluster.clock.until(() => c.participation.type === 'active');
  t.is(await cluster.append('c', add()), 1_003);
  await cluster.stopAll();
});

test('H9: a node that restarts with its current disk does not fail', async (t) => {
  const cluster = await startedCluster({ disks: true });
  for (const id of ['a', 'b', 'c', 'a']) await cluster.append(id, add());
  for (const id of ['c', 'b', 'a', 'c']) {
    cluster.kill(id);
    await cluster.start(id);
    await cluster.append('a', add());
  }
  await cluster.level();
  await cluster.clock.pass(10_000);
  t.true(cluster.nodes.every(({ status }) => status !== 'failed'));
  await cluster.stopAll();
});

test('H9: a node that was forced active after losing its data does not fail after restarts', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add());
  await cluster.level();
  cluster.kill('b');
  cluster.kill('c');
  Object.assign(cluster.disks.get('c') ?? {}, { records: [], recordsSince: 0 });
  const c = await cluster.start('c', { starting: { as: 'recover' } });
  await cluster.clock.pass(5_000);
  await cluster.clock.run(c.forceActive());
  for (const end of ['killed', 'stopped', 'killed']) {
    if (end === 'killed') cluster.kill('c');
    else await cluster.stop('c');
    await cluster.start('c');
    await cluster.clock.pass(5_000);
    t.is(cluster.node('c').status, 'following', String(cluster.node('c').failure));
  }
  t.is(await cluster.append('a', add()), 2);
  await cluster.stopAll();
});
