// Goal: a client survives the loss of any member. Method: keep a lock, a watch and appends going while the client's member fails.
import test from 'ava';
import { add, type ClientCluster, collect, durationMs, startedCluster, type TestClient } from '../client-cluster.ts';

const faults: Readonly<Record<string, (cluster: ClientCluster, id: string) => unknown>> = {
  killed: (cluster, id) => cluster.kill(id),
  paused: (cluster, id) => cluster.pause(id),
  stopped: (cluster, id) => cluster.stop(id),
  'cut off from the client': (cluster, id) => cluster.network.link(id, 'w').set({ isCut: true }),
  'cut off from the other members': (cluster, id) => {
    for (const other of cluster.ids) cluster.network.cut(id, other);
  },
  'without its state': (cluster, id) => cluster.clock.run(cluster.node(id).eject(new Error('test'))),
};

/** Appends and changes a key, `count` times in a row. Resolves to the outcomes. */
async function work(client: TestClient, count: number): Promise<readonly number[]> {
  const outcomes: number[] = [];
  for (let step = 1; step <= count; step += 1) {
    const [commit] = await Promise.all([client.append(add(1)), client.maps.stock.set(client.id, step)]);
    outcomes.push(await commit.applied());
  }
  return outcomes;
}

const upTo = (count: number): number[] => Array.from({ length: count }, (_, at) => at + 1);

for (const [what, fail] of Object.entries(faults))
  for (const [role, id] of Object.entries({ leader: 'a', follower: 'b' }))
    test(`failover: a client keeps its lock, its watch and its appends if its member, a ${role}, is ${what}`, async (t) => {
      const cluster = await startedCluster();
      const { clock, network } = cluster;
      const client = await cluster.connect('w', id);
      network.setAll({ delayMs: 5 });
      const changes = collect(client.maps.stock.watch('w'));
      const lock = await clock.run(client.locks.take('x'));
      // The fault comes just before a renewal, and in the middle of the appends.
      await clock.pass(durationMs / 3 - 100);
      const working = work(client, 8);
      await clock.pass(62);
      await fail(cluster, id);
      t.deepEqual(await clock.run(working), upTo(8));
      await clock.pass(durationMs + 1_000);
      t.true(lock.isHeld);
      t.not(client.member, id);
      t.deepEqual(
        changes.items.map(({ value }) => value),
        upTo(8),
      );
      t.is(await cluster.sumAt('c'), 8);
    });

test('failover: a client that only watches leaves a member that is cut off without noticing it', async (t) => {
  const cluster = await startedCluster(7, { flags: { heartbeats: false, ensureLeadership: false } });
  const changes = collect((await cluster.connect('w', 'c')).maps.stock.watch());
  cluster.network.cut('c', 'a');
  cluster.network.cut('c', 'b');
  await cluster.clock.run(cluster.node('a').maps.stock.set('k', 1));
  await cluster.clock.until(() => changes.items.length > 0, 5_000);
  t.deepEqual(changes.items, [{ key: 'k', value: 1, version: 1 }]);
});

test('failover: if no member answers, a client sends each member one message a second', async (t) => {
  const cluster = await startedCluster();
  const { clock, ids, network } = cluster;
  const client = await cluster.connect('w');
  const queued = (): number[] => ids.map((id) => network.queuedFrames(id));
  for (const id of ids) cluster.pause(id);
  const appending = client.append(add(1));
  const connecting = cluster.connecting('x', { members: ids.map((id) => ({ id })) });
  await clock.pass(2_100);
  const before = queued();
  await clock.pass(10_000);
  t.deepEqual(
    queued().map((count, at) => count - (before[at] as number)),
    [20, 20, 20],
    'ten messages from each of the two clients',
  );
  for (const id of ids) cluster.resume(id);
  await clock.run(Promise.all([appending, connecting]));
  t.is(await cluster.sumAt('c'), 1);
});

for (const seed of [1, 2, 3])
  test(`P11: with lost, repeated and reordered frames, each append takes effect once and no locks overlap (seed ${seed})`, async (t) => {
    const cluster = await startedCluster(seed);
    const { clock, network } = cluster;
    const all: TestClient[] = [];
    for (const id of cluster.ids) all.push(await cluster.connect(`w${id}`, id));
    const changes = all.map(({ maps }) => collect(maps.stock.watch({ prefix: '' }, { after: 0 })));
    network.setAll({ delayMs: 2, jitterMs: 30, loss: 0.1, duplication: 0.2 });
    const held: { readonly isHeld: boolean }[] = [];
    const takeTurns = async ({ locks }: TestClient): Promise<void> => {
      for (let count = 0; count < 4; count += 1) {
        const lock = await locks.take('x');
        t.false(held.some(({ isHeld }) => isHeld));
        held.push(lock);
        await new Promise<void>((resolve) => clock.view().after(300, resolve));
        await lock.release();
      }
    };
    const working = Promise.all([Promise.all(all.map((client) => work(client, 10))), ...all.map(takeTurns)]);
    await clock.pass(1_000);
    cluster.pause('a');
    await clock.pass(3_000);
    cluster.resume('a');
    const [outcomes] = await clock.run(working);
    t.deepEqual(
      outcomes.flat().sort((x, y) => x - y),
      upTo(30),
    );
    await clock.until(() => changes.every(({ items }) => items.length >= 30));
    for (const { items } of changes)
      t.deepEqual(
        items.map(({ version }) => version),
        upTo(30),
      );
    t.is(await cluster.sumAt('c'), 30);
    t.deepEqual(
      cluster.ids.flatMap((id) => cluster.events(id, 'hookError')),
      [],
    );
  });
