// Goal: after a restore from a backup, no token and no version of the lost cluster is issued or accepted again.
import { type AnyLogEntry, createNode, type NodeOptions, type Snapshot, type Voter } from '@paxakos/core';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { ClientCluster, collect, entryTypesAt, mapUsers, startedCluster } from './client-cluster.ts';

const step = async (cluster: ClientCluster, { locks, maps } = cluster.node('a')): Promise<readonly number[]> => {
  const token = locks.using('x', (lock) => lock.token);
  return cluster.clock.run(Promise.all([token, maps.stock.set('k', 1).then(({ version }) => version)]));
};

/** Resolves to a backup, and to the last token and version of the cluster that was lost later. */
async function lostCluster(): Promise<{ readonly backup: Snapshot; readonly last: readonly number[] }> {
  const cluster = await startedCluster();
  await step(cluster);
  const backup = await cluster.node('a').takeSnapshot({ consistency: 'stale' });
  await step(cluster);
  return { backup, last: await step(cluster) };
}

/** Starts the founders, without waiting for the founding. `wallMs` is the time of the restore. */
async function restored(
  backup: Snapshot,
  wallMs: number,
  ofB: Partial<NodeOptions<never>> = {},
): Promise<ClientCluster> {
  const cluster = new ClientCluster(wallMs);
  // The raise fails at first, so the changes would overtake it.
  const voter: Voter<AnyLogEntry> = {
    contemplateProposal: (proposal) => ({
      vote: proposal.entry()?.type === 'coordination/raise' && cluster.clock.now < 1_500 ? 'nay' : 'yea',
    }),
  };
  for (const id of cluster.ids) {
    const clock = { ...cluster.clock.view(), wallNow: () => wallMs + cluster.clock.now };
    await cluster.start(id, {
      starting: { as: 'founder', snapshot: backup },
      clock,
      voter,
      ...(id === 'b' && (ofB as object)),
    });
  }
  return cluster;
}

const exceeds = (later: readonly number[], earlier: readonly number[]): boolean =>
  later.every((number, at) => number > (earlier[at] as number));

test('H116 a forced vote: the jump precedes the calls that wait on another member, which would win the election', async (t) => {
  const cluster = new ClientCluster();
  let abstainsUntil = 0;
  const voter: Voter<AnyLogEntry> = {
    contemplateCandidate: ({ candidate }) => ({
      vote: candidate === 'b' && cluster.clock.now < abstainsUntil ? 'abstain' : 'yea',
    }),
  };
  await cluster.startLed({ voter });
  await step(cluster);
  for (const id of ['b', 'c']) await cluster.clock.run(cluster.node(id).stop());
  const empty = await cluster.start('b');
  await cluster.clock.until(() => empty.round > 0 && empty.round === cluster.node('a').round);
  await cluster.clock.pass(15_000);
  abstainsUntil = cluster.clock.now + 2_000;
  const forced = empty.forceActive();
  const first = await step(cluster);
  await forced;
  t.true(exceeds(first, [2 ** 32, 2 ** 32]), first.join());
});

for (const user of ['member', 'client'])
  test(`restore: the first token and version of a ${user} exceed those of the lost cluster, and of an earlier restore`, async (t) => {
    let { backup, last } = await lostCluster();
    for (const wallMs of [1.8e12, 1.8e12 + 60_000]) {
      const cluster = await restored(backup, wallMs);
      const first = await step(
        cluster,
        (user === 'member' ? cluster.node('c') : await cluster.connect('w', 'c')) as never,
      );
      t.true(exceeds(first, last), `${first.join()} after ${last.join()}`);
      last = await step(cluster);
      t.true(
        last.every((number, at) => number - (first[at] as number) < 100),
        'the raise happens once',
      );
      const types = entryTypesAt(cluster, 'a');
      await cluster.clock.pass(3_000);
      t.deepEqual(
        types.filter((type) => type !== 'lease/end'),
        [],
      );
    }
  });

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`restore: on a ${user}, a watch fails after a version of the lost cluster, and continues after one of the backup`, async (t) => {
    const { backup, last } = await lostCluster();
    const cluster = await restored(backup, 1);
    const { stock } = await mapsOf(cluster);
    const { version } = await cluster.clock.run(stock.set('k', 2));
    t.is(version, 1 + 2 ** 32 + 1);
    const lost = collect(stock.watch('k', { after: last[1] as number }));
    t.like(await cluster.clock.run(lost.end), { code: 'PAXAKOS_MAP_COMPACTED', reason: 'unreached' });
    t.like(await cluster.clock.run(stock.watch('k', { after: 1 }).next()), { value: { version } });
  });

test('restore: the tokens and versions rise although one founder is never heard after the founding', async (t) => {
  const { backup, last } = await lostCluster();
  const cluster = new ClientCluster();
  // As with `paxakos restore`, the nodes that found the cluster tell each other no formats.
  const opaque = (frozen: unknown) => ({ apply: (): void => {}, freeze: () => frozen });
  const disks = cluster.ids.map(() => new TestDisk());
  const founders = await Promise.all(
    cluster.ids.map((id, at) =>
      createNode({
        id,
        members: cluster.founders,
        state: { create: () => opaque(null), thaw: opaque },
        transport: cluster.network.transport(id),
        storage: (disks[at] as TestDisk).storage(),
        clock: cluster.clock.view(),
        starting: { as: 'founder', snapshot: backup },
      }).start(),
    ),
  );
  await cluster.clock.until(() => founders.every(({ clusterId }) => clusterId !== undefined));
  await cluster.clock.run(Promise.all(founders.map((node) => node.stop())));
  for (const [at, id] of ['a', 'b'].entries()) await cluster.start(id, { storage: (disks[at] as TestDisk).storage() });
  const first = await step(cluster);
  t.true(exceeds(first, last), `${first.join()} after ${last.join()}`);
});
