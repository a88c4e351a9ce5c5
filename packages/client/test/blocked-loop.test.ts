// Goal: after a block of its event loop, a client blames no member whose answer is waiting. Method: a virtual clock jumps, and the overdue
// timers run before the answers arrive.
import test from 'ava';
import { add, ClientCluster, type TestClient } from './client-cluster.ts';

async function connected() {
  const cluster = await new ClientCluster().startLed();
  const client = await cluster.connect('w');
  cluster.network.setAll({ delayMs: 2 });
  return { cluster, client };
}

/** Resolves to the result of a call whose answers wait during a block. */
async function acrossBlock<Result>(ms: number, call: (client: TestClient) => Promise<Result>): Promise<Result> {
  const { cluster, client } = await connected();
  const result = call(client);
  result.catch(() => {});
  await cluster.block('w', ms);
  return await cluster.clock.run(result);
}

test('append: succeeds after a block of 31 s', async (t) => {
  t.is(await acrossBlock(31_000, async (client) => (await client.append(add(3))).applied()), 3);
});

test('set: a change that waits behind another one succeeds after a block of 31 s', async (t) => {
  const { cluster, client } = await connected();
  await cluster.clock.run(client.maps.stock.set('k', 0));
  const first = client.maps.stock.set('k', 1);
  await cluster.clock.pass(1);
  const both = Promise.all([first, client.maps.stock.set('k', 2)]);
  both.catch(() => {});
  await cluster.block('w', 31_000);
  await t.notThrowsAsync(cluster.clock.run(both));
});

test('health: counts the answers that have arrived during two blocks', async (t) => {
  const { cluster, client } = await connected();
  const health = client.health();
  cluster.network.pause('w');
  await cluster.clock.jump(2_000);
  await cluster.block('w', 2_000);
  t.like(await cluster.clock.run(health), { hasQuorum: true, member: 'a' });
});

test('take: gets a free lock although a block outlasts waitMs', async (t) => {
  t.true((await acrossBlock(1_500, (client) => client.locks.take('x', { waitMs: 500 }))).isHeld);
});

test('stop: frees a finished lock after a block, even if its first request was lost', async (t) => {
  const cluster = await new ClientCluster().startLed();
  const client = await cluster.connect('w', 'a', { locks: { durationMs: 60_000 } });
  const lease = await cluster.clock.run(client.locks.take('x'));
  lease.signal.addEventListener('abort', () => void lease.release());
  cluster.network.cut('w');
  const stopped = client.stop();
  await cluster.block('w', 6_000);
  cluster.network.heal();
  await cluster.clock.run(stopped);
  t.deepEqual(await cluster.clock.run(cluster.node('a').locks.holdersOf('x')), []);
});
