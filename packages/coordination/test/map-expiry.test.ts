// Goal: while the maps have no dates, as on nodes without a wall clock, a time to live survives restarts, and never ends early.
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { ClientCluster, entryTypesAt, startedCluster } from './client-cluster.ts';

/** Starts members that keep their disks. `restart` resolves once the member runs again. */
async function durableCluster() {
  const cluster = new ClientCluster();
  const disks = new Map(cluster.ids.map((id) => [id, new TestDisk()]));
  let expiredAt: number | undefined;
  const start = async (id: string, options: object = {}): Promise<void> => {
    const node = await cluster.start(id, { storage: (disks.get(id) as TestDisk).storage(), ...options });
    node.on('apply', ({ entry }) => {
      if (entry?.type === 'map/expire') expiredAt ??= cluster.clock.now;
    });
  };
  const end = async (id: string, isClean: boolean): Promise<void> => {
    if (isClean) await cluster.stop(id);
    else cluster.kill(id);
    disks.get(id)?.crash();
  };
  await Promise.all(cluster.ids.map((id) => start(id)));
  return { cluster, start, end, expiredAt: () => expiredAt };
}

for (const [how, isClean] of [
  ['stops', true],
  ['is killed', false],
] as const)
  test(`ttlMs: a key expires near its deadline, although each member ${how} every 10 s`, async (t) => {
    const { cluster, start, end, expiredAt } = await durableCluster();
    const { clock } = cluster;
    const { stock } = cluster.node('a').maps;
    // The other key makes the log record time, so that this key is set between two ticks.
    await clock.run(stock.set('other', 0, { ttlMs: 600_000 }));
    await clock.pass(2_150);
    const setAt = clock.now;
    await clock.run(stock.set('k', 1, { ttlMs: 15_000 }));
    for (let turn = 0; turn < 7 && expiredAt() === undefined; turn += 1) {
      const id = cluster.ids[turn % 3] as string;
      await end(id, isClean);
      await start(id, { snapshotEveryBytes: 1_024 });
      await clock.pass(3_333);
    }
    const livedMs = (expiredAt() ?? Number.POSITIVE_INFINITY) - setAt;
    t.true(livedMs >= 15_000 && livedMs < 18_000, `${livedMs} ms`);
  });

test('ttlMs: a restart of all members keeps the time that has elapsed, and adds none', async (t) => {
  const { cluster, start, end, expiredAt } = await durableCluster();
  const { clock } = cluster;
  await clock.run(cluster.node('a').maps.stock.set('k', 1, { ttlMs: 12_000 }));
  await clock.pass(8_000);
  for (const id of cluster.ids) await end(id, false);
  await clock.pass(60_000);
  const restartedAt = clock.now;
  for (const id of cluster.ids) await start(id);
  await clock.until(() => expiredAt() !== undefined);
  const leftMs = clock.now - restartedAt;
  t.true(leftMs >= 4_000 && leftMs < 7_000, `${leftMs} ms`);
});

test('ttlMs: the log records time only while such keys exist', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const types = entryTypesAt(cluster, 'a');
  await clock.run(cluster.node('a').maps.stock.set('k', 1, { ttlMs: 3_000 }));
  await clock.pass(3_500);
  t.deepEqual([...new Set(types)], ['map/batch', 'map/tick', 'map/expire']);
  t.true(types.length <= 5);
  const { round } = cluster.node('a');
  await clock.pass(5_000);
  t.is(cluster.node('a').round, round);
});
