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
    await clock.run(cluster.node('c').installSnapshot(await a.takeSnapshot({ consistency: 'stale' })));
    network.heal();
    for (const value of [2, 3]) t.like(await clock.run(slow.next()), { value: { value } });
    await clock.until(() => quiet.items.length === 1);
    const forgotten = collect(config.watch({ prefix: 'k/' }, { after: 0 }));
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

test('watch: fails if a snapshot skips a selected change that the cluster has forgotten', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const ends: Promise<unknown>[] = [];
  for (const mapsOf of Object.values(mapUsers)) ends.push(collect((await mapsOf(cluster)).config.watch('k')).end);
  await clock.pass(10);
  network.partition(['a', 'b'], ['c', 'w']);
  await clock.run(cluster.node('a').maps.config.set('k', 1));
  await overflow(cluster);
  await clock.run(cluster.node('c').installSnapshot(await cluster.node('a').takeSnapshot({ consistency: 'stale' })));
  for (const error of await clock.run(Promise.all(ends), 100)) t.like(error, { code: 'PAXAKOS_MAP_COMPACTED' });
});

/** Starts a watch on a client of c, and returns the means to pause that client and to write meanwhile. */
async function busyWatch(keys: string | { prefix: string }) {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('a').maps;
  await clock.run(config.set('k', 0));
  await cluster.level();
  const client = await cluster.connect('w', 'c');
  const block = (): void => {
    cluster.clockOf(client).freeze();
    cluster.network.pause('w');
  };
  const changes = client.maps.config.watch(keys);
  const setMany = (name: string, length: number): Promise<unknown> =>
    clock.run(Promise.all(Array.from({ length }, (_, at) => config.set(name.replace('#', `${at}`), at))));
  const resume = async (): Promise<{ values: unknown[]; end: Promise<unknown> }> => {
    const { items, end } = collect(changes);
    cluster.network.resume('w');
    cluster.clockOf(client).thaw();
    await clock.pass(1_000);
    return { values: items.map(({ value }) => value), end };
  };
  return { cluster, clock, config, setMany, block, resume };
}

for (const keys of ['k', { prefix: 'k' }]) {
  const what = typeof keys === 'string' ? 'key' : 'prefix';

  test(`watch: a busy client gets each change of its ${what}, however many other changes follow`, async (t) => {
    const { cluster, clock, config, setMany, block, resume } = await busyWatch(keys);
    await clock.pass(100_000);
    block();
    await setMany('before/#', 500);
    await clock.run(Promise.all([config.set('k', 1), config.set('k', 2), config.delete('k'), config.set('k', 3)]));
    await overflow(cluster);
    await clock.pass(25_000);
    await clock.run(config.set('k', 4));
    t.deepEqual((await resume()).values, [0, 1, 2, undefined, 3, 4]);
  });

  test(`watch: a client that is busy before it has read the first value of its ${what} misses no change`, async (t) => {
    const { cluster, clock, config, block, resume } = await busyWatch(keys);
    cluster.network.link('c', 'w').set({ delayMs: 50 });
    await clock.pass(20);
    block();
    await clock.run(config.set('k', 1));
    await overflow(cluster);
    t.deepEqual((await resume()).values, [0, 1]);
  });
}

test('watch: a busy client fails, and skips nothing, if it is behind by more than 4,096 changes of its keys', async (t) => {
  const { clock, setMany, block, resume } = await busyWatch('k');
  await clock.pass(10);
  block();
  await setMany('before/#', 500);
  await setMany('k', 4_200);
  const { values, end } = await resume();
  t.deepEqual(values, [0]);
  t.like(await end, { code: 'PAXAKOS_MAP_COMPACTED' });
});

test('watch: a busy client fails, and skips nothing, if a snapshot takes its member past a change', async (t) => {
  const { cluster, clock, config, setMany, block, resume } = await busyWatch('k');
  await clock.pass(10);
  block();
  await setMany('before/#', 500);
  await clock.pass(10);
  cluster.network.partition(['a', 'b'], ['c', 'w']);
  await clock.run(config.set('k', 1));
  await overflow(cluster);
  await clock.run(cluster.node('c').installSnapshot(await cluster.node('a').takeSnapshot({ consistency: 'stale' })));
  cluster.network.heal();
  const { end } = await resume();
  t.like(await clock.run(end), { code: 'PAXAKOS_MAP_COMPACTED' });
});

test('watch: a member forgets the changes for a client that stays busy for minutes', async (t) => {
  const { cluster, clock, config, setMany, block, resume } = await busyWatch('k');
  await clock.pass(10);
  block();
  await setMany('before/#', 500);
  await clock.run(config.set('k', 1));
  await clock.pass(120_000);
  await overflow(cluster);
  t.like(await clock.run((await resume()).end), { code: 'PAXAKOS_MAP_COMPACTED' });
});

test('watch: large changes that other clients watch do not end the watch of a busy client', async (t) => {
  const { cluster, clock, config, setMany, block, resume } = await busyWatch('k');
  const key = 'large/0123456789';
  const { maps } = await cluster.connect('v', 'c');
  const others = Array.from({ length: 10 }, (_, at) => maps.config.watch({ prefix: key.slice(0, 6 + at) }));
  await clock.pass(10);
  block();
  cluster.network.pause('v');
  await setMany('before/#', 500);
  await clock.run(config.set('k', 1));
  for (let count = 0; count < 4; count += 1) await clock.run(config.set(key, 'x'.repeat(900_000)));
  await overflow(cluster);
  t.deepEqual((await resume()).values, [0, 1]);
  cluster.network.resume('v');
  t.like(await clock.run(collect(others[0] as AsyncIterable<unknown>).end), { code: 'PAXAKOS_MAP_COMPACTED' });
});

test('watch: a member counts the memory of small changes too, and drops them from the largest backlogs', async (t) => {
  const { cluster, clock, config, setMany, block, resume } = await busyWatch('k');
  const key = 'small/'.padEnd(32, 'x');
  const { maps } = await cluster.connect('v', 'c');
  // 26 backlogs with 4,000 changes each have only 8 MB of keys and values, but need about 40 MB of memory.
  const others = Array.from({ length: 26 }, (_, at) => maps.config.watch({ prefix: key.slice(0, 6 + at) }));
  await clock.pass(10);
  block();
  cluster.network.pause('v');
  await setMany('before/#', 500);
  await clock.run(config.set('k', 1));
  await setMany(key, 4_000);
  await overflow(cluster);
  t.deepEqual((await resume()).values, [0, 1]);
  cluster.network.resume('v');
  t.like(await clock.run(collect(others[0] as AsyncIterable<unknown>).end), { code: 'PAXAKOS_MAP_COMPACTED' });
});
