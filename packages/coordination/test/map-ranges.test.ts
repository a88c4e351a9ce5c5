// Goal: ranges are in order and from one moment, and a delete by prefix reaches each key and each watch, on a member and on a client.
import test from 'ava';
import { ClientCluster, collect, entryTypesAt, mapUsers, startedCluster } from './client-cluster.ts';

const keysOf = (items: readonly { readonly key: string }[]): string => items.map(({ key }) => key).join(' ');

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`entries: on a ${user}, a range is in the order of its keys, and a plain call in the order of changes`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { stock, config } = await mapsOf(cluster);
    const keys = 'b/2 c b/10 b a b/ü B b/ b0';
    await clock.run(Promise.all([...keys.split(' ').map((key) => stock.set(key, 1)), config.set('b/3', 1)]));
    for (const [options, expected] of [
      [undefined, keys],
      [{ consistency: 'stale' }, keys],
      [{ after: undefined }, 'B a b b/ b/10 b/2 b/ü b0 c'],
      [{ prefix: 'b/' }, 'b/ b/10 b/2 b/ü'],
      [{ prefix: 'b/', after: 'a', limit: 2 }, 'b/ b/10'],
      [{ prefix: 'b/', after: 'b/', limit: 2 }, 'b/10 b/2'],
      [{ prefix: 'b/', after: 'b/3', limit: 2 }, 'b/ü'],
      [{ prefix: 'b/', after: 'b0' }, ''],
      [{ limit: 1 }, 'B'],
    ] as const)
      t.is(keysOf(await clock.run(stock.entries(options))), expected, JSON.stringify(options));
    t.deepEqual(await clock.run(stock.entries({ prefix: 'c' })), [{ key: 'c', value: 1, version: 2 }]);
    for (const options of [{ limit: 0 }, { limit: 1.5 }, { after: 1 }, { prefix: null }, { prefx: 'b' }])
      await t.throwsAsync(stock.entries(options as never), { code: 'PAXAKOS_INVALID' });
    for (const keys of [{}, { prefix: undefined }, { prefix: 'b', limit: 1 }, undefined, []])
      await t.throwsAsync(stock.delete(keys as never), { code: 'PAXAKOS_INVALID' });
    await t.throwsAsync(stock.delete({ prefix: 'b' }, { if: 1 } as never), { code: 'PAXAKOS_INVALID' });
  });

  test(`delete: a prefix on a ${user} takes one entry for 1,024 keys, and a watch sees each key`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const { stock } = maps;
    const keys = Array.from({ length: 1_030 }, (_, at) => `p/${1_000 + at}`);
    for (const part of [keys.slice(0, 1_000), [...keys.slice(1_000), 'p', 'q']])
      await clock.run(maps.transaction((all) => part.map((key) => all.stock.set(key, 0))));
    const { items } = collect(stock.watch({ prefix: '' }, { after: 1_032 }));
    const types = entryTypesAt(cluster, 'c');
    t.is(await clock.run(stock.delete({ prefix: 'p/' })), 1_030);
    await clock.pass(10);
    t.is(types.length, 2);
    t.is(keysOf(items.filter(({ value }) => value === undefined)), keys.join(' '));
    t.is(keysOf(await clock.run(stock.entries())), 'p q');
    t.is(await clock.run(stock.delete({ prefix: 'p/' })), 0);
  });
}

for (const watcher of ['nobody', 'the member', 'a client', 'another member'] as const)
  test(`delete: a long prefix pauses only for watches, if ${watcher} watches the map`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    for (const id of watcher === 'another member' ? [] : ['c', 'b']) {
      await clock.run(cluster.node('a').members.remove(id));
      await clock.run(cluster.node(id).stop());
    }
    const { stock, config } = (await cluster.connect('x', 'a')).maps;
    await clock.run(Promise.all(Array.from({ length: 5_200 }, (_, at) => stock.set(`p${at}`, 0))));
    const watched = {
      nobody: () => config,
      'the member': () => cluster.node('a').maps.stock,
      'a client': () => stock,
      'another member': () => cluster.node('b').maps.stock,
    }[watcher]();
    const { items } = collect(watched.watch({ prefix: 'p' }, { after: 5_200 }));
    await clock.pass(100);
    const began = clock.now;
    t.is(await clock.run(stock.delete({ prefix: 'p' })), 5_200);
    t.is(clock.now - began >= 100, watcher !== 'nobody');
    await clock.pass(100);
    t.is(items.length, watcher === 'nobody' ? 0 : 5_200);
  });

test('delete: a prefix with many keys admits that an abort came too late', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { stock } = cluster.node('a').maps;
  const fill = (): Promise<unknown> =>
    clock.run(Promise.all(Array.from({ length: 1_025 }, (_, at) => stock.set(`p${at}`, 0))));
  await fill();
  const abort = new AbortController();
  const deleting = stock.delete({ prefix: 'p' }, { signal: abort.signal });
  await clock.pass(10);
  abort.abort();
  t.like(await clock.failure(deleting), { code: 'PAXAKOS_ABORTED', effect: 'unknown' });
});

test('entries: a range of several pages is from one moment, although its keys change between the pages', async (t) => {
  const cluster = new ClientCluster();
  let pages = 0;
  // The member asks before each page.
  const authorize = async (): Promise<boolean> => {
    if (++pages === 2)
      await cluster.node('a').maps.transaction(({ config }) => {
        for (const key of ['1', '25', '4']) config.set(key, 'new');
        for (const key of ['2', '3']) config.delete(key);
      });
    return true;
  };
  cluster.clientsOptions = { authorize };
  await cluster.startAll();
  const { config } = cluster.node('a').maps;
  const sets = ['2', '3', '4', '5', '6'].map((key) => config.set(key, key < '4' ? 'x'.repeat(530_000) : 'old'));
  await cluster.clock.run(Promise.all(sets));
  const client = await cluster.connect('w');
  const items = await cluster.clock.run(client.maps.config.entries({ after: '1', limit: 3 }));
  t.deepEqual(
    items.map(({ key, value }) => `${key} ${String(value).slice(0, 3)}`),
    ['25 new', '4 new', '5 old'],
  );
});

test('authorize: an increment needs set and read, and a prefix needs delete with isPrefix', async (t) => {
  const cluster = new ClientCluster();
  const asked: string[] = [];
  cluster.clientsOptions = {
    authorize: ({ operation, key = '', isPrefix }) => {
      asked.push(`${operation} ${key}${isPrefix ? '*' : ''}`);
      return key.startsWith('own');
    },
  };
  await cluster.startAll();
  await cluster.clock.run(cluster.node('a').maps.stock.set('other', 1));
  const { stock } = (await cluster.connect('w')).maps;
  const calls = ['own', 'o'].flatMap((key) => [stock.increment(key), stock.delete({ prefix: key })]);
  const results = await cluster.clock.run(Promise.all(calls.map((call) => call.catch(({ code }) => code))));
  t.deepEqual(results, [1, 1, 'PAXAKOS_FORBIDDEN', 'PAXAKOS_FORBIDDEN']);
  t.like(await cluster.clock.failure(stock.entries({ prefix: 'o', limit: 1 })), { code: 'PAXAKOS_FORBIDDEN' });
  t.deepEqual(asked, ['set own', 'read own', 'delete own*', 'set o', 'read o', 'delete o*', 'read o*']);
  t.is(keysOf(await cluster.clock.run(cluster.node('a').maps.stock.entries())), 'other');
});

test('transaction: a range works before the member has declared its formats to the client', async (t) => {
  const cluster = new ClientCluster();
  await cluster.startAll();
  await cluster.clock.run(cluster.node('a').maps.stock.set('k', 1));
  cluster.network.setAll({ loss: 0.3 });
  for (const id of 'stuvwxyz') {
    const { maps } = await cluster.connect(id);
    t.is(await cluster.clock.run(maps.transaction(({ stock }) => stock.entries({ prefix: 'k' }).length)), 1);
  }
});

const floods: Record<string, (at: number) => string> = {
  ascending: (at) => `c/m${1_000_000 + at}`,
  descending: (at) => `c/m${9_000_000 - at}`,
};

for (const [user, mapsOf] of Object.entries(mapUsers))
  for (const [order, keyOf] of Object.entries(floods))
    test(`delete: a prefix on a ${user} leaves no old count, and ends, while users count on and ${order} keys flood it`, async (t) => {
      const cluster = await startedCluster();
      const { clock } = cluster;
      const { stock } = await mapsOf(cluster);
      const others = cluster.node('a').maps.stock;
      const keys = Array.from({ length: 4_000 }, (_, at) => `c/${at % 2 === 0 ? 'a' : 'z'}${at}`);
      await clock.run(Promise.all(keys.map((key) => others.set(key, 1_000))));
      const busy = keys.filter((_, at) => at % 81 === 0);
      let isOver = false;
      const deleting = stock.delete({ prefix: 'c/' }).finally(() => (isOver = true));
      for (let turn = 0; !isOver && turn < 40; turn += 1) {
        for (const key of busy) void others.increment(key);
        for (let at = 0; at < 600; at += 1) void others.set(keyOf(turn * 600 + at), 0);
        await clock.pass(10);
      }
      t.true(isOver);
      t.true((await deleting) >= keys.length);
      t.deepEqual(
        (await clock.run(stock.getMany(busy))).filter((item) => item && item.value >= 1_000),
        [],
      );
    });
