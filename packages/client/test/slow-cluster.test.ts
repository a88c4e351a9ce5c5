// Goal: the default time limits of a client follow a slow cluster, and recover. Method: slow links and disks on a virtual clock. No member
// watches the leader, so that only the limits of the client act.
import { volatileStorage } from '@paxakos/core/memory';
import test from 'ava';
import { add, ClientCluster, collect } from './client-cluster.ts';

async function slowCluster(syncMs: number, tripMs: number) {
  const cluster = new ClientCluster();
  const { clock, network } = cluster;
  const timers = clock.view();
  let diskMs = 0;
  const setPace = (sync: number, trip: number): void => {
    diskMs = sync;
    network.setAll({ delayMs: trip / 2 });
  };
  for (const id of cluster.ids) {
    const storage = volatileStorage();
    const append = storage.append.bind(storage);
    storage.append = (records) => append(records).then(() => new Promise((resolve) => timers.after(diskMs, resolve)));
    await cluster.start(id, { storage, flags: { heartbeats: false, ensureLeadership: false } });
  }
  await clock.run(cluster.node('a').append(add(0)));
  setPace(syncMs, tripMs);
  const client = await cluster.connect('w', 'a');
  const appendSome = async (count: number): Promise<void> => {
    for (let made = 0; made < count; made += 1) await clock.run(client.append(add(1)));
  };
  return { cluster, clock, client, setPace, appendSome };
}

for (const [syncMs, tripMs] of [
  [3_000, 2],
  [0, 1_500],
  [3_000, 1_500],
] as const)
  test(`pace: a client keeps its member with syncs of ${syncMs} ms and round trips of ${tripMs} ms, and recovers`, async (t) => {
    const { cluster, clock, client, setPace, appendSome } = await slowCluster(syncMs, tripMs);
    const events: unknown[] = [];
    client.on('statusChange', (event) => events.push(event));
    t.like(await clock.run(client.health()), { isHealthy: true });
    await appendSome(2);
    client.on('memberChange', (event) => events.push(event));
    await appendSome(4);
    collect(client.maps.stock.watch('k'));
    await clock.pass(15_000);
    t.deepEqual(events, []);
    t.is(await cluster.sumAt('a'), 6);
    t.false((await clock.run(client.health({ waitMs: 1 }))).hasQuorum, 'a given limit stays');

    setPace(0, 2);
    await clock.pass(5_000);
    await appendSome(3);
    cluster.network.cut('w', client.member);
    const cutAt = clock.now;
    await appendSome(1);
    t.true(clock.now - cutAt < 1_500);
  });

test('pace: a client gets a free lock without waiting, although a round trip takes 1.5 s', async (t) => {
  const { cluster, clock } = await slowCluster(0, 1_500);
  const client = await cluster.connect('v', 'a', { locks: { durationMs: 30_000 } });
  t.true((await clock.run(client.locks.take('free', { waitMs: 0 }))).isHeld);
});

for (const [syncMs, tripMs] of [
  [1_900, 2],
  [0, 630],
] as const)
  test(`pace: a client keeps a lock of the default duration with syncs of ${syncMs} ms and round trips of ${tripMs} ms`, async (t) => {
    const { cluster, clock } = await slowCluster(syncMs, tripMs);
    const client = await cluster.connect('v', 'c', { locks: {} });
    const lock = await clock.run(client.locks.take('held'));
    await clock.pass(40_000);
    t.true(lock.isHeld);
  });
