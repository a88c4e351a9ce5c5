// Goal: a removed node that keeps running holds nothing, gets nothing, and is told why. Method: clusters on a virtual clock.
import test from 'ava';
import { add, collect, durationMs, startedCluster } from './client-cluster.ts';

const exiled = { code: 'PAXAKOS_EXILED' };
const errorOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error);

for (const [role, id] of Object.entries({ leader: 'a', follower: 'c', learner: 'd' }))
  test(`removal: a ${role} loses its locks, terms and presence, and cannot take them again`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const b = cluster.node('b');
    if (id === 'd') {
      await clock.run(b.members.add({ id, votes: false }));
      await cluster.start(id, { starting: { as: 'join' } });
      await cluster.level();
      await clock.pass(1_000);
    }
    const node = cluster.node(id);
    const job = ({ signal }: { signal: AbortSignal }) => new Promise((end) => signal.addEventListener('abort', end));
    const lock = await clock.run(node.locks.take('held'));
    await clock.run(b.locks.take('awaited'));
    await clock.run(node.presence.join('group', 1));
    const calls = [node.locks.take('awaited'), node.elections.run('job', job)].map(errorOf);
    await clock.pass(100);
    void b.elections.run('job', job);
    await clock.run(b.members.remove(id));
    await clock.pass(durationMs);
    t.false(lock.isHeld);
    t.like(lock.signal.reason, { code: 'PAXAKOS_LEASE_LOST', cause: exiled });
    t.regex(JSON.stringify(cluster.events(id, 'trouble')), /was removed from the cluster/);
    t.like(await clock.run(Promise.all(calls)), [exiled, exiled]);
    for (const call of [() => node.locks.take('new'), () => node.presence.join('new', 1), () => node.append(add(1))])
      t.like(await clock.failure(call()), exiled);
    await clock.pass(2 * durationMs);
    t.like(await clock.run(b.elections.leaderOf('job')), { node: 'b' });
    t.deepEqual(await clock.run(b.locks.holdersOf('held')), []);
    t.deepEqual(await clock.run(b.presence.list('group')), []);
  });

test('removal: a node that was cut off meanwhile gets no lock on its return', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  await clock.run(cluster.node('c').locks.take('held'));
  network.cut('c');
  await clock.run(cluster.node('a').members.remove('c'));
  network.heal();
  t.like(await clock.failure(cluster.node('c').locks.take('new')), exiled);
  t.deepEqual(await clock.run(cluster.node('a').locks.holdersOf('new')), []);
});

test('removal: the clients of the node move on with their locks and watches', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [client, idle] = [await cluster.connect('w', 'c'), await cluster.connect('v', 'c')];
  const lock = await clock.run(client.locks.take('held'));
  const { items } = collect(client.maps.stock.watch('k'));
  await clock.run(cluster.node('a').members.remove('c'));
  await clock.pass(3 * durationMs);
  await clock.run(idle.maps.stock.set('k', 7));
  await clock.pass(100);
  t.true(lock.isHeld);
  t.false([client.member, idle.member].includes('c'));
  t.like(items.at(-1), { value: 7 });
});
