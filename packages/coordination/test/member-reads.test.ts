// Goal: the reads of a member outlast a lost state, never go back, return copies, and need neither `clients` nor a right. Method: a cluster
// on a virtual clock.
import test from 'ava';
import { ClientCluster, collect, startedCluster } from './client-cluster.ts';

test('H26 the watches of a member wait after an ejection, and show no earlier state', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const [a, c] = [cluster.node('a'), cluster.node('c')];
  const take = (value: number) => clock.run(a.locks.take('election/x', { value }));
  const first = await take(1);
  await cluster.level();
  const early = await clock.run(c.takeSnapshot({ consistency: 'stale' }));
  await clock.run(first.release());
  const second = await take(2);
  await cluster.level();
  const [lock, leader, group] = [
    collect(c.locks.watch('election/x')),
    collect(c.elections.watch('x')),
    collect(c.presence.watch('g')),
  ];
  await clock.pass(100);
  network.cut('c');
  await clock.run(c.eject('a test'));
  const late = collect(c.elections.watch('x'));
  await clock.pass(100);
  await clock.run(c.installSnapshot(early));
  await clock.pass(100);
  network.heal();
  await clock.run(second.release());
  await take(3);
  await clock.run(a.presence.join('g', 4));
  await clock.pass(5_000);
  t.deepEqual(
    lock.items.flatMap(({ holders }) => holders.map(({ value }) => value)),
    [2, 3],
  );
  t.deepEqual(
    leader.items.flatMap((holder) => holder?.value ?? []),
    [2, 3],
  );
  t.like([late.items.at(-1), group.items.at(-1)], [{ value: 3 }, [{ value: 4 }]]);
  await clock.run(c.stop());
  t.deepEqual(await Promise.all([lock.end, leader.end, group.end]), [undefined, undefined, undefined]);
});

for (const clients of [true, false])
  test(`the reads of a member return copies, ${clients ? 'although authorize refuses all' : 'without clients'}`, async (t) => {
    const cluster = new ClientCluster();
    cluster.clientsOptions = { authorize: () => false };
    await cluster.startAll({ flags: { clients } });
    const { locks, elections, presence } = cluster.node('a');
    await cluster.clock.run(Promise.all([locks.take('election/x', { value: [1] }), presence.join('g', [1])]));
    const read = async (): Promise<{ value: number[] }[]> => [
      (await locks.holdersOf('election/x'))[0],
      (await locks.list())[0]?.holders[0],
      (await locks.watch('election/x').next()).value.holders[0],
      (await elections.watch('x').next()).value,
      (await presence.watch('g').next()).value[0],
    ];
    for (const { value } of await cluster.clock.run(read())) value.push(2);
    for (const { value } of await cluster.clock.run(read())) t.deepEqual(value, [1]);
  });
