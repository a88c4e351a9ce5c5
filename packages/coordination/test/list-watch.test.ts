// Goal: `watchEntries` yields what `entries` would return, never half a transaction, and only the latest list to a slow reader.
import test from 'ava';
import { ClientCluster, collect, mapUsers, startedCluster } from './client-cluster.ts';

type List = readonly { readonly key: string; readonly value: number }[];
const textOf = (list: List): string => list.map(({ key, value }) => `${key}=${value}`).join(' ');

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  async function setUp() {
    const cluster = await startedCluster();
    return { cluster, clock: cluster.clock, maps: await mapsOf(cluster), own: cluster.node('a').maps };
  }

  test(`watchEntries: on a ${user}, a list comes again only if a commit has changed it`, async (t) => {
    const { clock, maps, own } = await setUp();
    const { items } = collect(maps.stock.watchEntries({ prefix: 'u/', reverse: true, limit: 2 }));
    await clock.pass(100);
    for (const change of [
      () => own.stock.set('u/2', 1),
      () => own.stock.set('u/4', 1),
      () => own.stock.set('u/1', 1),
      () => own.stock.set('v', 1),
      () => own.config.set('u/5', 1),
      () => own.stock.set('u/3', 1, { ttlMs: 500 }),
      () => own.stock.increment('u/4'),
      () => clock.pass(3_000),
      () => own.stock.delete({ prefix: 'u/' }),
    ]) {
      await clock.run<unknown>(change());
      await clock.pass(100);
    }
    t.deepEqual(items.map(textOf), ['', 'u/2=1', 'u/4=1 u/2=1', 'u/4=1 u/3=1', 'u/4=2 u/3=1', 'u/4=2 u/2=1', '']);
  });

  test(`watchEntries: on a ${user}, no list has half a transfer, also across a change of the leader`, async (t) => {
    const { cluster, clock, maps } = await setUp();
    const { items } = collect(maps.stock.watchEntries());
    for (let at = 0; at < 60; at += 1) {
      if (at === 30) cluster.kill('a');
      const transfer = cluster.node('b').maps.transaction(({ stock }) => {
        for (const [key, by] of [
          [`${at % 7}`, -at],
          [`${at % 5}x`, at],
        ] as const)
          stock.set(key, (stock.get(key) ?? 0) + by);
      });
      await clock.run(transfer);
    }
    await clock.pass(1_000);
    t.true(items.length > 10);
    t.true(items.every((list) => list.reduce((sum, { value }) => sum + value, 0) === 0));
    t.deepEqual(items.at(-1), await clock.run(maps.stock.entries()));
  });

  test(`watchEntries: on a ${user}, a reader that has missed 10,000 changes gets the latest list`, async (t) => {
    const { clock, maps, own } = await setUp();
    const lists = maps.stock.watchEntries({ reverse: true, limit: 1 });
    t.deepEqual((await clock.run(lists.next())).value, []);
    await clock.run(Promise.all(Array.from({ length: 10_000 }, (_, at) => own.stock.set(`${10_000 + at}`, at))));
    await clock.pass(1_000);
    t.is(textOf((await clock.run(lists.next())).value), '19999=9999');
    const waiting = lists.next();
    await clock.pass(1_000);
    await clock.run(lists.return?.() as Promise<unknown>);
    t.like(await clock.run(waiting), { done: true });
  });

  test(`watchEntries: on a ${user}, the watch outlasts an outage, and ends with its signal`, async (t) => {
    const { cluster, clock, maps, own } = await setUp();
    const abort = new AbortController();
    const early = collect(maps.stock.watchEntries({ signal: abort.signal }));
    await clock.pass(100);
    cluster.network.cut('c');
    const late = collect(maps.stock.watchEntries({ signal: abort.signal }));
    await clock.pass(5_000);
    await clock.run(Promise.all(Array.from({ length: 10_000 }, (_, at) => own.stock.set('k', at))));
    await clock.pass(90_000);
    cluster.network.heal();
    await clock.pass(20_000);
    t.deepEqual(
      [early, late].map(({ items }) => textOf(items.at(-1) ?? [])),
      ['k=9999', 'k=9999'],
    );
    abort.abort();
    t.deepEqual(await clock.run(Promise.all([early.end, late.end])), [undefined, undefined]);
    t.like(await clock.run(maps.stock.watchEntries({ signal: abort.signal }).next()), { done: true });
  });
}

test('watchEntries: a change behind the former end of a list is not lost if it overtakes the answer to a read', async (t) => {
  const cluster = new ClientCluster();
  const { clock } = cluster;
  let isArmed = false;
  // The member asks about each item of a list that it has read, and holds the answer back meanwhile.
  const authorize = async ({ key }: { key?: string }): Promise<boolean> => {
    if (key !== 'b' || !isArmed) return true;
    isArmed = false;
    await own.set('b', 1);
    await new Promise<void>((resolve) => clock.view().after(50, resolve));
    return true;
  };
  cluster.clientsOptions = { authorize };
  await cluster.startLed();
  const own = cluster.node('a').maps.stock;
  await clock.run(Promise.all([own.set('a', 0), own.set('b', 0)]));
  const { items } = collect((await cluster.connect('w')).maps.stock.watchEntries({ limit: 1 }));
  await clock.pass(500);
  isArmed = true;
  await clock.run(own.delete('a'));
  await clock.pass(500);
  t.deepEqual(items.map(textOf), ['a=0', 'b=0', 'b=1']);
});
