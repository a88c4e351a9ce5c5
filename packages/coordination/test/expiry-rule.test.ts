// Goal: no key goes early, no linearizable read or condition sees a key that is half a second overdue, and a call waits only for the keys that it
// touches (H24). Method: three members with disks and wall clocks, and a client, on a virtual clock.
import test from 'ava';
import type { ClusterMaps } from '../src/index.ts';
import { add, type ClientCluster, collect, entryTypesAt, mapUsers } from './client-cluster.ts';
import { datedCluster } from './dated-cluster.ts';

type Maps = ClusterMaps<{ readonly config: unknown; readonly stock: number }>;

const floodKeys = 20_480;

/** Lets a lead, and fill the map `config` with keys that expire together. */
async function flood(cluster: ClientCluster, ttlMs: number): Promise<void> {
  const { config } = cluster.node('a').maps;
  await cluster.clock.run(cluster.node('a').append(add(1), { leadership: 'acquire' }));
  await cluster.clock.run(
    Promise.all(Array.from({ length: floodKeys }, (_, at) => config.set(`k${at}`, 1, { ttlMs }))),
  );
}

function setDelay(cluster: ClientCluster, delayMs: number): void {
  for (const from of cluster.ids)
    for (const to of cluster.ids) if (from !== to) cluster.network.link(from, to).set({ delayMs });
}

const deletionsIn = (types: readonly string[]): number => types.filter((type) => type === 'map/expire').length;

for (const order of ['bca', 'cba', 'abc', 'bac'])
  test(`H24: no key goes early if fast clocks are corrected in the order ${order}, and a leads`, async (t) => {
    const wrongMs: Record<string, number> = { a: 600_000, b: 600_000, c: 600_000 };
    const { cluster, clock } = await datedCluster(wrongMs);
    await clock.run(cluster.node('a').append(add(1), { leadership: 'acquire' }));
    let count = 0;
    for (const id of ['none', ...order.split('')]) {
      wrongMs[id] = 0;
      for (let turn = 0; turn < 20; turn += 1) {
        for (const writer of cluster.ids)
          await clock.run(cluster.node(writer).maps.stock.set(`k${count++}`, 1, { ttlMs: 300_000 }));
        await clock.pass(130);
        t.is((await clock.run(cluster.node('a').maps.stock.entries())).length, count);
      }
    }
  });

/** Each call, with its result if the key `code` is absent. `version` is the version that the key had. */
const calls: Record<string, [(maps: Maps, version: number) => Promise<unknown>, unknown]> = {
  get: [({ stock }) => stock.get('code'), undefined],
  getMany: [({ stock }) => stock.getMany(['code']), [undefined]],
  getExpiry: [({ stock }) => stock.getExpiry('code'), undefined],
  entries: [({ stock }) => stock.entries(), []],
  'entries with a limit': [({ stock }) => stock.entries({ prefix: 'c', limit: 1, reverse: true }), []],
  getOldest: [({ stock }) => stock.getOldest(1), []],
  transaction: [(maps) => maps.transaction(({ stock }) => stock.get('code')), undefined],
  'a range in a transaction': [(maps) => maps.transaction(({ stock }) => stock.entries({ prefix: 'c' })), []],
  increment: [({ stock }) => stock.increment('code'), 1],
  'set if absent': [({ stock }) => stock.set('code', 1, { if: 'absent' }).then(() => 'set'), 'set'],
  'set if unchanged': [
    ({ stock }, version) => stock.set('code', 1, { if: version }).catch(({ code }) => code),
    'PAXAKOS_MAP_CONFLICT',
  ],
  'set with keepTtl': [
    ({ stock }) => stock.set('code', 2, { keepTtl: true }).then(async () => (await stock.get('code'))?.value),
    2,
  ],
};

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  for (const [name, [call, expected]] of Object.entries(calls))
    test(`H24: ${name} of a ${user} sees no overdue key while a flood of other keys expires`, async (t) => {
      const { cluster, clock } = await datedCluster();
      const maps = await mapsOf(cluster);
      await flood(cluster, 10_000);
      const { version } = await clock.run(maps.stock.set('code', 7, { ttlMs: 10_200 }));
      const dueAt = clock.now + 10_200;
      setDelay(cluster, 40);
      const types = entryTypesAt(cluster, 'c');
      await clock.pass(9_000);
      for (; clock.now < dueAt + 300; await clock.pass(50)) void maps.stock.get('other');
      await clock.pass(dueAt + 501 - clock.now);
      t.deepEqual(await clock.run(call(maps, version)), expected);
      t.true(deletionsIn(types) < floodKeys / 1_024, 'the call has not waited for the flood');
    });

  test(`H24: after a downtime, a ${user} waits only for the keys that it touches`, async (t) => {
    const { cluster, clock, goDown } = await datedCluster();
    const before = await mapsOf(cluster);
    await flood(cluster, 10_000);
    await clock.run(before.stock.set('lasting', 1, { ttlMs: 600_000 }));
    setDelay(cluster, 100);
    await goDown(20_000);
    const { config, stock } = user === 'client' ? before : cluster.node('c').maps;
    const types = entryTypesAt(cluster, 'c');
    const results = Promise.all([
      stock.get('lasting').then((item) => item?.value),
      stock.increment('visits', 1, { ttlMs: 60_000, keepTtl: true }),
      config.increment(`k${floodKeys - 1}`, 1, { ttlMs: 60_000, keepTtl: true }),
    ]);
    t.deepEqual(await clock.run(results), [1, 1, 1]);
    t.true(deletionsIn(types) < floodKeys / 1_024 / 2, `${deletionsIn(types)} entries`);
    t.is((await clock.run(config.entries())).length, 1);
  });

  test(`H24: a ${user} finds room in a map that is full of keys which have expired during a downtime`, async (t) => {
    const { cluster, clock, goDown } = await datedCluster();
    const before = await mapsOf(cluster);
    await clock.run(before.stock.setLimits({ keysMax: 2 }));
    for (const key of ['one', 'two']) await clock.run(before.stock.set(key, 1, { ttlMs: 5_000 }));
    await goDown(20_000);
    const { stock } = user === 'client' ? before : cluster.node('c').maps;
    await t.notThrowsAsync(clock.run(stock.set('three', 1)));
  });

  test(`H24: a transaction of a ${user} does not commit on a range in which a key has become overdue`, async (t) => {
    const { cluster, clock } = await datedCluster();
    const maps = await mapsOf(cluster);
    await flood(cluster, 10_000);
    await clock.run(maps.stock.set('code', 7, { ttlMs: 10_200 }));
    const dueAt = clock.now + 10_200;
    setDelay(cluster, 40);
    await clock.pass(dueAt - 400 - clock.now);
    let isFirst = true;
    const counting = maps.transaction(({ stock }) => {
      const { length } = stock.entries({ prefix: 'c' });
      // The process stalls between its read and its commit.
      if (isFirst) cluster.network.link('w', 'c').set({ delayMs: 1_000 });
      isFirst = false;
      stock.set('number', length);
      return length;
    });
    t.is(await clock.run(counting), user === 'client' ? 0 : 1);
  });
}

test('H24: no function of a transaction on a member sees an overdue key', async (t) => {
  const { cluster, clock, goDown } = await datedCluster();
  await clock.run(cluster.node('a').maps.stock.set('code', 7, { ttlMs: 4_000 }));
  await goDown(12_000);
  const seen = new Set<unknown>();
  const failsWithout = cluster.node('c').maps.transaction(({ stock }) => {
    seen.add(stock.get('code'));
    throw new Error(`run ${seen.size}`);
  });
  await t.throwsAsync(clock.run(failsWithout), { message: 'run 1' });
  t.deepEqual([...seen], [undefined]);
});

for (const [watcher, isPaced] of [
  ['nobody', false],
  ['another map', false],
  ['a', true],
  ['c', true],
  ['a client', true],
] as const)
  test(`expiry: the deletion of a flood ${isPaced ? 'pauses' : 'does not pause'} with a watch of ${watcher}`, async (t) => {
    const { cluster, clock } = await datedCluster();
    await flood(cluster, 10_000);
    const { maps } =
      watcher === 'a client' ? await cluster.connect('w', 'c') : cluster.node(watcher === 'a' ? 'a' : 'c');
    const map = watcher === 'another map' ? maps.stock : maps.config;
    const items = watcher === 'nobody' ? [] : collect(map.watch()).items;
    setDelay(cluster, 1);
    const types = entryTypesAt(cluster, 'a');
    await clock.until(() => deletionsIn(types) === 1, 20_000);
    const firstAt = clock.now;
    await clock.until(() => deletionsIn(types) === floodKeys / 1_024);
    t.is(clock.now - firstAt >= 19 * 20, isPaced, `${clock.now - firstAt} ms`);
    await clock.pass(1_000);
    t.is(items.length, isPaced ? 2 * floodKeys : 0);
  });

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`H24: a range of a ${user} does not wait for the expired keys beyond its limit`, async (t) => {
    const { cluster, clock, goDown } = await datedCluster();
    const before = await mapsOf(cluster);
    await flood(cluster, 10_000);
    await clock.run(before.config.set('first', 1));
    setDelay(cluster, 100);
    await goDown(20_000);
    const { config } = user === 'client' ? before : cluster.node('c').maps;
    const types = entryTypesAt(cluster, 'c');
    t.like(await clock.run(config.entries({ limit: 1 })), [{ key: 'first' }]);
    t.true(deletionsIn(types) < floodKeys / 1_024 / 2, `${deletionsIn(types)} entries`);
  });

  for (const [keys, expected] of [
    [{ ttlMs: 15_000 }, 'set'],
    [{}, 'PAXAKOS_MAP_FULL'],
  ] as const)
    test(`H24: a ${user} waits for no other map in a map at its own limit, and gets ${expected}`, async (t) => {
      const { cluster, clock, goDown } = await datedCluster();
      const before = await mapsOf(cluster);
      await flood(cluster, 10_000);
      await clock.run(before.stock.setLimits({ keysMax: 2 }));
      for (const key of ['one', 'two']) await clock.run(before.stock.set(key, 1, keys));
      setDelay(cluster, 100);
      await goDown(20_000);
      const { stock } = user === 'client' ? before : cluster.node('c').maps;
      const types = entryTypesAt(cluster, 'c');
      const setting = stock.set('three', 1).then(() => 'set');
      t.is(await clock.run(setting.catch(({ code }) => code)), expected);
      t.true(deletionsIn(types) < floodKeys / 1_024 / 2, `${deletionsIn(types)} entries`);
    });
}
