// Goal: no caller takes an entry whose outcome the members have dropped for a refused one. Method: the caller misses the first answer, and a large
// outcome displaces the kept one.
import test from 'ava';
import { coordinated } from '../src/index.ts';
import { add, type ClientCluster, durationMs, startedCluster } from './client-cluster.ts';

const lost = { code: 'PAXAKOS_DISORIENTED', effect: 'unknown' };

async function setUp() {
  const create = () => ({ apply: ({ amount }: { amount: number }) => 'x'.repeat(amount), freeze: () => 0 });
  const cluster = await startedCluster(7, { state: coordinated({ create, thaw: create } as never) as never });
  const client = await cluster.connect('w', 'c');
  const { clock } = cluster;
  await clock.pass(1_000);
  for (const { maps } of [client, cluster.node('c')]) await clock.run(maps.stock.increment('k'));
  await clock.run(client.append(add(1)));
  await clock.run(client.locks.using('first', () => {}));
  await clock.pass(1_000);
  const stored = async () => (await clock.run(cluster.node('a').maps.stock.get('k')))?.value;
  return { cluster, client, clock, stored };
}

/** Appends an entry whose outcome displaces all others from the session table. */
async function dropOutcomes(cluster: ClientCluster): Promise<void> {
  const a = cluster.node('a');
  const session = { ...(await cluster.clock.run(a.session())).next(), keepsOutcome: true };
  await cluster.clock.run(a.append(add(16 * 1024 * 1024 - 2), { session }));
}

/** Makes a call on the client, which gets no answer from its member, and repeats its entry at another one after the outcome is dropped. */
async function withoutOutcome<Result>(cluster: ClientCluster, call: () => Promise<Result>): Promise<Result> {
  const { clock, network } = cluster;
  const unlisten = cluster.node('a').on('apply', () => {
    unlisten();
    for (const id of ['a', 'b', 'c']) network.link(id, 'w').set({ delayMs: 600_000 });
  });
  network.setAll({ delayMs: 1 });
  const result = call();
  await clock.pass(50);
  await dropOutcomes(cluster);
  await clock.pass(50);
  network.link('b', 'w').set({ delayMs: 1 });
  return await clock.run(result);
}

const errorOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error);

test('H110: the transactions of a client take effect once, and have the effect unknown', async (t) => {
  const { cluster, client, stored } = await setUp();
  const addOne = () => errorOf(client.maps.transaction(({ stock }) => stock.set('k', (stock.get('k') ?? 0) + 1)));
  t.like(await withoutOutcome(cluster, () => Promise.all([addOne(), addOne()])), [lost, lost]);
  t.is(await stored(), 4);
});

test('H110: the changes of a member take effect once if it gets them in a snapshot that lacks their outcome', async (t) => {
  const { cluster, clock, stored } = await setUp();
  const a = cluster.node('a');
  const c = cluster.node('c');
  const setLoss = (loss: number): void => {
    for (const id of ['a', 'b']) cluster.network.link(id, 'c').set({ loss });
  };
  setLoss(1);
  const calls = [1, 2].map(() => errorOf(c.maps.stock.increment('k')));
  await clock.pass(50);
  await dropOutcomes(cluster);
  await clock.run(c.installSnapshot(await clock.run(a.takeSnapshot({ consistency: 'stale' }))));
  setLoss(0);
  const healedAt = clock.now;
  t.like(await clock.run(Promise.all(calls)), [lost, lost]);
  t.true(clock.now - healedAt < 5_000, 'no further copy can get the outcome');
  t.is(await stored(), 4);
});

test('the append of a client commits, and applied rejects with the effect unknown', async (t) => {
  const { cluster, client } = await setUp();
  const commit = await withoutOutcome(cluster, () => client.append(add(1)));
  t.like(await errorOf(commit.applied()), lost);
});

for (const options of [{}, { waitMs: 0 }])
  test(`a client gets the lock that its entry has claimed, with the options ${JSON.stringify(options)}`, async (t) => {
    const { cluster, client, clock } = await setUp();
    const lock = await withoutOutcome(cluster, () => client.locks.take('report', options));
    await clock.pass(2 * durationMs);
    t.true(lock.isHeld);
  });

test('a client stays a candidate, and leads', async (t) => {
  const { cluster, client } = await setUp();
  const leading = Promise.withResolvers<string>();
  const job = (): Promise<never> => {
    leading.resolve('leads');
    return new Promise(() => {});
  };
  const run = () => Promise.race([leading.promise, errorOf(client.elections.run('boss', job))]);
  t.is(await withoutOutcome(cluster, run), 'leads');
});
