// Goal: the maps of a client behave like those of a member, although the client has no copy of them.

import test from 'ava';
import { MapCompactedError, MapConflictError } from '../src/index.ts';
import { collect, startedCluster, type TestClient } from './client-cluster.ts';

// This test comes first, because `collect` would never rest on a watch that repeats a change.
test('maps: the watch of a client yields a change once', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = (await cluster.connect('v', 'b')).maps;
  const watch = config.watch({ prefix: 'a/' });
  for (const version of [1, 2, 3]) {
    await clock.run(config.set(`a/${version}`, 0));
    t.like((await clock.run(watch.next())).value, { key: `a/${version}`, version });
  }
});

test('maps: a client sets, reads and deletes keys, and a watch sees each change without a delay', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = (await cluster.connect('v', 'b')).maps;
  const other = (await cluster.connect('w', 'c')).maps.config;
  await clock.run(config.set('a/1', new Uint8Array([1])));
  const before = clock.now;
  t.deepEqual(await clock.run(other.get('a/1')), { key: 'a/1', value: new Uint8Array([1]), version: 1 });
  const changes = collect(other.watch({ prefix: 'a/' }));
  await clock.until(() => changes.items.length === 1);
  await clock.run(Promise.all([config.set('a/2', 2), config.set('b', 3), config.delete('a/1')]));
  await clock.until(() => changes.items.length === 3);
  t.true(clock.now - before < 10);
  t.deepEqual(
    changes.items.map(({ key, version }) => `${key}@${version}`),
    ['a/1@1', 'a/2@2', 'a/1@4'],
  );
  const conflict = await clock.failure(other.set('b', 4, { if: 'absent' }));
  t.true(conflict instanceof MapConflictError && conflict.current === 3);
  t.deepEqual(await clock.run(other.entries()), await clock.run(cluster.node('a').maps.config.entries()));
});

test('maps: a stale read never goes back, even after a move to a member that lags', async (t) => {
  const cluster = await startedCluster(7, { flags: { heartbeats: false, ensureLeadership: false } });
  const { clock, network } = cluster;
  const client = await cluster.connect('w');
  network.partition(['c']);
  await clock.run(client.maps.config.set('k', 1));
  network.partition(['c', 'w']);
  const reading = client.maps.config.get('k', { consistency: 'stale' });
  await clock.pass(2_000);
  t.is(client.member, 'c');
  network.heal();
  t.is((await clock.run(reading))?.value, 1);
});

test('maps: a linearizable read at a member that lags sees the change of another process', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w', 'c');
  cluster.network.link('a', 'c').set({ delayMs: 100 });
  await cluster.clock.run(cluster.node('a').maps.config.set('k', 1));
  t.is((await cluster.clock.run(client.maps.config.get('k')))?.value, 1);
});

test('maps: the transactions of several clients are atomic, even if one key names the next', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const all: TestClient[] = [];
  for (const id of cluster.ids) all.push(await cluster.connect(`w${id}`, id));
  const { maps } = cluster.node('a');
  await clock.run(Promise.all([maps.config.set('name', 'sum'), maps.stock.set('sum', 0)]));
  const increase = (client: TestClient): Promise<number> =>
    client.maps.transaction(({ config, stock }) => {
      const key = (config.get('name') as string).toLowerCase();
      stock.set(key, (stock.get(key) as number) + 1);
      return stock.get(key) as number;
    });
  const sums = await clock.run(Promise.all([...all, ...all, ...all].map(increase)));
  t.deepEqual(
    sums.sort((x, y) => x - y),
    [1, 2, 3, 4, 5, 6, 7, 8, 9],
  );
  const endless = all[0]?.maps.transaction(({ stock }) => {
    for (let key = 0; stock.get(`${key}`) === undefined;) key += 1;
  });
  await t.throwsAsync(clock.run(endless as Promise<void>), { message: /reads too many keys/ });
});

test('maps: entries returns the content of one moment, even if the map changes between its pages', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const client = await cluster.connect('w');
  const { config } = cluster.node('a').maps;
  for (const key of ['gone', 'moved', 'kept', 'tail'])
    await clock.run(config.set(key, 'x'.repeat(key.length * 85_000)));
  network.link('w', 'a').set({ delayMs: 100 });
  const reading = client.maps.config.entries();
  await clock.pass(150);
  await clock.run(Promise.all([config.delete('gone'), config.set('moved', 1)]));
  t.deepEqual(
    (await clock.run(reading)).map(({ key }) => key),
    ['kept', 'tail', 'moved'],
  );
});

test('maps: a watch keeps up with changes to other keys, and fails if its version is too old', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = (await cluster.connect('w')).maps;
  const changes = collect(config.watch({ prefix: 'k' }));
  const { maps } = cluster.node('a');
  for (let count = 0; count < 5; count += 1) {
    await clock.pass(1);
    await clock.run(
      maps.transaction(({ stock }) => {
        for (let key = 0; key < 1_000; key += 1) stock.set(`${key}`, count);
      }),
    );
  }
  await clock.run(maps.config.set('k', 1));
  await clock.pass(1);
  t.deepEqual(changes.items, [{ key: 'k', value: 1, version: 5_001 }]);
  t.like(await clock.run(config.watch('k', { after: 1 }).next()), { value: { version: 5_001 } });
  const { stock } = (await cluster.connect('v')).maps;
  t.true((await clock.run(collect(stock.watch('5', { after: 1 })).end)) instanceof MapCompactedError);
});
