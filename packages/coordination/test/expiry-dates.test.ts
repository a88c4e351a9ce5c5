// Goal: keys expire by the wall clocks of a majority, also across a downtime, and one wrong clock expires nothing early. Method: three members with
// disks and wall clocks, and a client, on a virtual clock.
import test from 'ava';
import type { ClusterMaps } from '../src/index.ts';
import { MapTable } from '../src/state/table/map-table.ts';
import { add, collect, entryTypesAt, mapUsers } from './client-cluster.ts';
import { datedCluster, epochMs } from './dated-cluster.ts';

const hourMs = 3_600_000;

type Maps = ClusterMaps<{ readonly config: unknown; readonly stock: number }>;

/** Each call, with its result if the key `code` is absent. */
const firstCalls: Record<string, [(maps: Maps) => Promise<unknown>, unknown]> = {
  get: [({ stock }) => stock.get('code'), undefined],
  getMany: [({ stock }) => stock.getMany(['code']), [undefined]],
  getExpiry: [({ stock }) => stock.getExpiry('code'), undefined],
  entries: [({ stock }) => stock.entries({ prefix: 'c' }), []],
  watch: [async ({ stock }) => (await stock.watch().next()).value.key, 'lasting'],
  transaction: [(maps) => maps.transaction(({ stock }) => stock.get('code')), undefined],
  increment: [({ stock }) => stock.increment('code', 1, { keepTtl: true }), 1],
  'set if absent': [({ stock }) => stock.set('code', 1, { if: 'absent' }).then(() => 'set'), 'set'],
};

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  for (const [name, [call, expected]] of Object.entries(firstCalls))
    test(`H24: the first ${name} of a ${user} after a downtime sees no expired key`, async (t) => {
      const { cluster, clock, goDown } = await datedCluster();
      const before = await mapsOf(cluster);
      await clock.run(before.stock.set('code', 7, { ttlMs: 4_000 }));
      await clock.run(before.stock.set('lasting', 1, { ttlMs: 60_000 }));
      await goDown(12_000);
      const maps = user === 'client' ? before : cluster.node('c').maps;
      t.deepEqual(await clock.run(call(maps)), expected);
      const leftMs = (await clock.run(maps.stock.getExpiry('lasting')))?.expiresInMs as number;
      t.true(leftMs > 40_000 && leftMs <= 48_100, `${leftMs} ms`);
    });

  for (const wrongMs of [120_000, -120_000, 2 * hourMs, -2 * hourMs])
    for (const wrong of ['a', 'c'])
      test(`H24: a key of a ${user} of c lives its time, although the clock of ${wrong} is ${wrongMs} ms off`, async (t) => {
        const { cluster, clock, goDown } = await datedCluster({ [wrong]: wrongMs });
        const { stock } = await mapsOf(cluster);
        const setAt = clock.now;
        await clock.run(stock.set('k', 1, { ttlMs: 10_000 }));
        await goDown(3_000);
        const { items } = collect(cluster.node('b').maps.stock.watch('k'));
        await clock.until(() => items.length === 2, 20_000);
        const livedMs = clock.now - setAt;
        t.true(livedMs >= 10_000 && livedMs < 10_600, `${livedMs} ms`);
      });
}

for (const stepMs of [hourMs, -hourMs])
  test(`H24: a step of ${stepMs} ms of one clock expires nothing early, even while another member is down`, async (t) => {
    const wrongMs = { a: 0 };
    const { cluster, clock, goDown } = await datedCluster(wrongMs);
    await clock.run(cluster.node('a').maps.stock.set('before', 1, { ttlMs: 20_000 }));
    wrongMs.a = stepMs;
    await goDown(1_000, ['a', 'b']);
    const { stock } = cluster.node('a').maps;
    await clock.run(stock.set('meanwhile', 1, { ttlMs: 20_000 }));
    wrongMs.a = 0;
    await clock.run(stock.set('after', 1, { ttlMs: 20_000 }));
    await clock.pass(12_000);
    t.is((await clock.run(stock.entries())).length, 3);
    await clock.pass(9_000);
    t.deepEqual(await clock.run(stock.entries()), []);
  });

test('H24: a key ages while its cluster has no majority', async (t) => {
  const { cluster, clock } = await datedCluster();
  const { stock } = cluster.node('c').maps;
  await clock.run(stock.set('code', 7, { ttlMs: 4_000 }));
  for (const id of ['a', 'b']) cluster.pause(id);
  await clock.pass(6_000);
  const reading = stock.get('code');
  t.is((await clock.run(stock.get('code', { consistency: 'stale' })))?.value, 7, 'a stale read needs no majority');
  for (const id of ['a', 'b']) cluster.resume(id);
  t.is(await clock.run(reading), undefined);
});

test('H41: keys that were stored without dates keep their remaining time once the maps get dates', async (t) => {
  const undated = { hasDates: false };
  const { cluster, clock, start, kill, goDown, frozen } = await datedCluster(
    {},
    { a: undated, b: undated, c: undated },
  );
  const { stock } = (await cluster.connect('w', 'c')).maps;
  await clock.run(stock.set('k', 1, { ttlMs: 60_000 }));
  t.is(await clock.run(stock.getClusterTime()), undefined);
  await clock.pass(20_000);
  t.is((await frozen()).epochMs, undefined);
  for (const id of cluster.ids) kill(id);
  await clock.pass(600_000);
  await Promise.all(cluster.ids.map((id) => start(id)));
  await clock.pass(3_000);
  t.not((await frozen()).epochMs, undefined);
  await goDown(10_000);
  const leftMs = (await clock.run(stock.getExpiry('k')))?.expiresInMs as number;
  t.true(leftMs > 22_000 && leftMs < 32_000, `${leftMs} ms`);
  const time = await clock.run(stock.getClusterTime());
  t.true(Math.abs((time?.reached as number) - epochMs - clock.now) < 50);
});

test('dates: a key costs no entry between its change and its deletion', async (t) => {
  const { cluster, clock } = await datedCluster();
  const { stock } = cluster.node('a').maps;
  await clock.run(stock.set('k', 1));
  const types = entryTypesAt(cluster, 'a');
  await clock.run(stock.set('k', 1, { ttlMs: 8_000 }));
  await clock.pass(10_000);
  t.deepEqual(types, ['map/batch', 'map/expire']);
});

test('dates: a key whose entry has no time gets its date from a tick', async (t) => {
  const { cluster, clock, goDown } = await datedCluster();
  await clock.run(cluster.node('a').maps.stock.set('other', 1, { ttlMs: hourMs }));
  const operations = [{ map: 'stock', key: 'k', value: Uint8Array.of(49), ttlMs: 4_000 }];
  await clock.run(cluster.node('a').append({ id: 'x', type: 'map/transact', conditions: [], operations }));
  await clock.pass(500);
  await goDown(12_000);
  t.is(await clock.run(cluster.node('a').maps.stock.get('k')), undefined);
});

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`ttlMs: a ${user} refuses a date at each call, and takes 20 to 25 days without a warning`, async (t) => {
    const { cluster, clock } = await datedCluster();
    const maps = await mapsOf(cluster);
    const calls = (ttlMs: number): (() => Promise<unknown>)[] => [
      () => maps.stock.set('k', 1, { ttlMs }),
      () => maps.stock.increment('k', 1, { ttlMs }),
      () => maps.transaction(({ stock }) => stock.set('k', 1, { ttlMs })),
    ];
    const message =
      /ttlMs is 1798761660000, which counts as 57 years, and not as the date 2027-01-01T00:01:00.000Z: .*subtract Date/;
    for (const call of calls(epochMs + 60_000))
      await t.throwsAsync(clock.run(call()), { code: 'PAXAKOS_INVALID', message });
    t.is(await clock.run(maps.stock.get('k')), undefined);
    for (const call of calls(21.5 * 24 * hourMs)) await clock.run(call());
    t.deepEqual(cluster.events('c', 'trouble'), []);
  });

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`H19: the first value of a watch of a ${user} has the change that its member has missed while it was down`, async (t) => {
    const { cluster, clock, start, kill } = await datedCluster();
    const before = await mapsOf(cluster);
    await clock.run(before.config.set('switch', 'on'));
    await clock.pass(1_000);
    kill('c');
    await clock.run(cluster.node('a').maps.config.set('switch', 'off'));
    for (const id of ['a', 'b']) cluster.network.link(id, 'c').set({ delayMs: 100 });
    await start('c');
    const { config } = user === 'client' ? before : cluster.node('c').maps;
    t.is((await clock.run(config.watch('switch').next())).value?.value, 'off');
  });

for (const delayMs of [5, 150, 300])
  for (const [user, mapsOf] of Object.entries(mapUsers))
    test(`dates: a ${user} is answered after a restart while keys keep expiring, with members ${delayMs} ms apart`, async (t) => {
      const { cluster, clock, start, kill } = await datedCluster();
      const { stock } = cluster.node('a').maps;
      const ttls = Array.from({ length: 4_000 }, (_, at) => 10 * (at + 1));
      await clock.run(Promise.all(ttls.map((ttlMs) => stock.set(`k${ttlMs}`, 1, { ttlMs }))));
      for (const from of cluster.ids)
        for (const to of cluster.ids) if (from !== to) cluster.network.link(from, to).set({ delayMs });
      kill('c');
      await clock.pass(2_000);
      await start('c');
      const { config } = await mapsOf(cluster);
      const durationOf = async (call: () => Promise<unknown>): Promise<number> => {
        const calledAt = clock.now;
        await clock.run(call());
        return clock.now - calledAt;
      };
      const firstMs = await durationOf(() => config.get('x'));
      t.true(firstMs < 1_000 + 20 * delayMs, `the first read takes ${firstMs} ms`);
      await clock.pass(2_000);
      await clock.run(config.get('x'));
      for (let turn = 0; turn < 10; turn += 1) {
        await clock.pass(330);
        const ms = await durationOf(() => config.get('x'));
        t.true(ms < 50 + 4 * delayMs, `a later read takes ${ms} ms`);
      }
    });

test('dates: a member without a majority tells the remaining time of a key after its restart', async (t) => {
  const { cluster, clock, goDown } = await datedCluster();
  await clock.run(cluster.node('a').maps.stock.set('k', 1, { ttlMs: 60_000 }));
  await clock.pass(5_000);
  await clock.run(cluster.node('a').takeSnapshot());
  await goDown(35_000, ['a']);
  const expiry = await clock.run(cluster.node('a').maps.stock.getExpiry('k', { consistency: 'stale' }));
  const leftMs = expiry?.expiresInMs as number;
  t.true(leftMs > 19_000 && leftMs < 20_100, `${leftMs} ms`);
});

test('H41: the maps report format 10 once the deletion of a long prefix has used it', async (t) => {
  const { cluster, clock, frozen } = await datedCluster();
  const { stock } = cluster.node('a').maps;
  await clock.run(Promise.all(Array.from({ length: 1_100 }, (_, at) => stock.set(`k${at}`, 1))));
  await clock.run(stock.delete({ prefix: 'k' }));
  const maps = await frozen();
  t.is(maps.format, 10);
  t.is(new MapTable(maps).format, 10);
});

test('dates: reads do not wait for the deletions if the leader runs without maps', async (t) => {
  const { cluster, clock } = await datedCluster({}, { a: { flags: { maps: false } }, b: { flags: { maps: false } } });
  await clock.run(cluster.node('a').append(add(1), { leadership: 'acquire' }));
  const { stock } = cluster.node('c').maps;
  const ttls = Array.from({ length: 600 }, (_, at) => 100 * (at + 1));
  await clock.run(Promise.all(ttls.map((ttlMs) => stock.set(`k${ttlMs}`, 1, { ttlMs }))));
  await clock.pass(10_000);
  // The first read after a start waits for each key that has expired, however recently.
  await clock.run(stock.get('x'));
  for (let turn = 0; turn < 20; turn += 1) {
    await clock.pass(700);
    const calledAt = clock.now;
    await clock.run(stock.get('x'));
    t.true(clock.now - calledAt < 100, `${clock.now - calledAt} ms`);
  }
  t.is(cluster.node('c').status, 'following');
});
