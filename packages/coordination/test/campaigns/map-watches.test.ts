// Goal: a watch begins at its call, ends only because of changes that it selects, and can feed a cache, on a member and on a client.

import test from 'ava';
import type { KeyValue } from '../../src/index.ts';
import { type ClientCluster, collect, mapUsers, startedCluster } from '../client-cluster.ts';

/** Overflows the history with five changes to keys that no watch selects. */
async function overflow(cluster: ClientCluster): Promise<void> {
  const { config } = cluster.node('a').maps;
  const bytes = 'x'.repeat(850_000);
  for (let count = 0; count < 5; count += 1) await cluster.clock.run(config.set(`big/${count % 2}`, bytes));
}

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`watch: on a ${user}, begins at the call, and not at the first read`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { stock } = await mapsOf(cluster);
    await clock.run(stock.set('k', 0));
    const changes = stock.watch();
    await clock.run(stock.set('k', 1));
    await clock.run(stock.delete('k'));
    const { items } = collect(changes);
    await clock.pass(10);
    t.deepEqual(
      items.map(({ value }) => value),
      [0, 1, undefined],
    );
  });

  test(`watch: on a ${user}, changes to other keys end no watch, even if it is read slowly or its member misses them`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const { config } = await mapsOf(cluster);
    const a = cluster.node('a');
    await clock.run(a.maps.config.set('k/1', 1));
    await cluster.level();
    const slow = config.watch({ prefix: 'k/' });
    const quiet = collect(config.watch({ prefix: 'q/' }));
    t.like(await clock.run(slow.next()), { value: { value: 1 } });
    await clock.run(a.maps.config.set('k/2', 2));
    await clock.pass(10);
    network.partition(['a', 'b'], ['c', 'w']);
    await overflow(cluster);
    await clock.run(
      Promise.all([a.maps.config.delete('big/0'), a.maps.config.set('k/3', 3), a.maps.config.set('q/1', 4)]),
    );
    await clock.run(cluster.node('c').installSnapshot(await a.takeSnapshot()));
    network.heal();
    for (const value of [2, 3]) t.like(await clock.run(slow.next()), { value: { value } });
    await clock.until(() => quiet.items.length === 1);
    const forgotten = collect(config.watch({ prefix: 'k/' }, { after: 1 }));
    t.like(await clock.run(forgotten.end), { code: 'PAXAKOS_MAP_COMPACTED', reason: 'forgotten' });
  });

  test(`watch: on a ${user}, a version that the cluster has not reached is an error, but a member that lags catches up`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const { stock } = await mapsOf(cluster);
    const { maps } = cluster.node('a');
    network.link('a', 'c').set({ delayMs: 200 });
    const { version } = await clock.run(maps.stock.set('k', 1));
    const [lagging, ahead] = [version, version + 5].map((after) => collect(stock.watch('k', { after })));
    await clock.run(maps.stock.set('k', 2));
    t.like(await clock.run(ahead?.end as Promise<unknown>), { code: 'PAXAKOS_MAP_COMPACTED', reason: 'unreached' });
    await clock.pass(1_000);
    t.deepEqual(lagging?.items, [{ key: 'k', value: 2, version: 2 }]);
  });

  test(`watch: on a ${user}, onReset keeps a cache right, although its reader misses a deletion`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const { stock } = await mapsOf(cluster);
    const { maps } = cluster.node('a');
    network.link('a', 'c').set({ delayMs: 50 });
    await clock.run(Promise.all([maps.stock.set('gone', 1), maps.stock.set('kept', 2)]));
    const resets: (readonly string[])[] = [];
    const onReset = (items: readonly KeyValue<number>[]): void =>
      void resets.push(items.map(({ key, value }) => `${key}=${value}`));
    const changes = stock.watch({ prefix: '' }, { onReset });
    const first = changes.next();
    await clock.until(() => resets.length > 0);
    await clock.run(maps.stock.set('busy', -1));
    t.like(await clock.run(first), { value: { key: 'busy' } });
    await clock.run(maps.stock.delete('gone'));
    await clock.run(Promise.all(Array.from({ length: 4_096 }, (_, count) => maps.stock.set('busy', count))));
    await clock.pass(1_000);
    const { items } = collect(changes);
    await clock.until(() => resets.length > 1);
    await clock.run(maps.stock.set('kept', 3));
    await clock.pass(1_000);
    t.deepEqual(resets, [
      ['gone=1', 'kept=2'],
      ['kept=2', 'busy=4095'],
    ]);
    t.like(items, [{ key: 'kept', value: 3 }]);
  });
}

test('watch: a quiet watch of a client outlasts its member, although the members are too old to remember forgotten keys', async (t) => {
  const cluster = await startedCluster(7, { formatVersionMax: 1 });
  const { clock } = cluster;
  const { items } = collect((await cluster.connect('w', 'c')).maps.config.watch({ prefix: 'q/' }));
  await clock.pass(10);
  await overflow(cluster);
  await clock.pass(10);
  cluster.kill('c');
  await clock.run(cluster.node('a').maps.config.set('q/1', 1));
  await t.notThrowsAsync(clock.until(() => items.length === 1, 10_000));
});

test('watch: fails if a snapshot skips a selected change that the cluster has forgotten', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const ends: Promise<unknown>[] = [];
  for (const mapsOf of Object.values(mapUsers)) ends.push(collect((await mapsOf(cluster)).config.watch('k')).end);
  await clock.pass(10);
  network.partition(['a', 'b'], ['c', 'w']);
  await clock.run(cluster.node('a').maps.config.set('k', 1));
  await overflow(cluster);
  await clock.run(cluster.node('c').installSnapshot(await cluster.node('a').takeSnapshot()));
  for (const error of await clock.run(Promise.all(ends), 100)) t.like(error, { code: 'PAXAKOS_MAP_COMPACTED' });
});
