// Goal: increments never conflict and take effect once, and contended transactions take turns, on members and on clients.

import { type Codec, jsonCodec } from '@paxakos/core';
import test from 'ava';
import type { ClusterMaps, ValueSchema } from '../src/index.ts';
import { type ClientCluster, entryTypesAt, mapUsers, startedCluster } from './client-cluster.ts';

type Stock = Pick<ClusterMaps<{ readonly stock: number }>, 'stock' | 'transaction'>;

const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at + 1);
const addOne = (maps: Stock): Promise<void> =>
  maps.transaction(({ stock }) => stock.set('k', (stock.get('k') ?? 0) + 1));

/** Returns the maps of the leader, a follower and a client of the other follower. */
async function contenders(cluster: ClientCluster, options: object = {}): Promise<readonly Stock[]> {
  return [cluster.node('a').maps, cluster.node('b').maps, (await cluster.connect('w', 'c', options)).maps];
}

for (const [user, mapsOf] of Object.entries(mapUsers))
  test(`increment: on a ${user}, counts from 0, keeps a ttlMs, and refuses what has no sum`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { config } = await mapsOf(cluster);
    const types = entryTypesAt(cluster, 'c');
    const sums: number[] = [];
    for (const by of [undefined, 4, -7.5]) sums.push(await clock.run(config.increment('k', by)));
    t.deepEqual(sums, [1, 5, -2.5]);
    t.deepEqual(types, Array(3).fill('map/batch'));
    t.deepEqual(await clock.run(config.get('k')), { key: 'k', value: -2.5, version: 3 });
    const max = Number.MAX_SAFE_INTEGER;
    for (const [value, by, message] of [
      ['1', 1, /"k" in map config is not a number/],
      [null, 1, /is not a number/],
      [max, 1, /would leave the range/],
      [-max, -1, /would leave the range/],
      [1, Number.NaN, /by is NaN/],
      [1, '1', /by is "1"/],
    ] as const) {
      await clock.run(config.set('k', value));
      await t.throwsAsync(clock.run(config.increment('k', by as number)), { code: 'PAXAKOS_INVALID', message });
      t.is((await clock.run(config.get('k')))?.value, value);
    }
    await clock.run(config.increment('short', 1, { ttlMs: 1_000 }));
    await clock.pass(700);
    t.is(await clock.run(config.increment('short')), 2);
    await clock.pass(700);
    t.is((await clock.run(config.get('short')))?.value, 2);
    await clock.pass(1_000);
    t.is(await clock.run(config.increment('short')), 1);
  });

test('increment: concurrent calls need one entry each, and get each sum once, even if the leader fails', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const all = await contenders(cluster);
  await clock.run(Promise.all(all.map(({ stock }) => stock.set('other', 0))));
  const types = entryTypesAt(cluster, 'a');
  const sums = await clock.run(Promise.all(all.map(({ stock }) => stock.increment('k'))));
  t.is(types.length, 3);
  network.setAll({ delayMs: 2, jitterMs: 10, loss: 0.1, duplication: 0.2 });
  const loops = all.slice(1).map(async ({ stock }) => {
    for (const _ of numbers(10)) sums.push(await stock.increment('k'));
  });
  await clock.until(() => sums.length > 8, 30_000);
  cluster.pause('a');
  await clock.run(Promise.all(loops));
  t.deepEqual(
    sums.sort((one, other) => one - other),
    numbers(23),
  );
});

test('increment: the schema checks each sum, also an asynchronous one', async (t) => {
  const cluster = await startedCluster();
  const check = (value: unknown) =>
    Number(value) <= 5 ? { value: Number(value) } : { issues: [{ message: 'over 5' }] };
  const schemaOf = (validate: ValueSchema['~standard']['validate']) => ({ '~standard': { version: 1, validate } });
  const maps = {
    stock: schemaOf(async (value) => check(value)),
    config: schemaOf((value) => ({ value: String(value) })),
  };
  const { stock, config } = (await cluster.connect('w', 'c', { maps: maps as never })).maps;
  const calls = numbers(7).map(() => stock.increment('k').catch(({ message }) => /over 5/.exec(message)?.[0]));
  t.deepEqual(await cluster.clock.run(Promise.all(calls)), [...numbers(5), 'over 5', 'over 5']);
  await t.throwsAsync(cluster.clock.run(config.increment('k')), { message: /changes the sum 1/ });
});

test('increment: works with a codec whose numbers the state cannot read', async (t) => {
  const flipped = (bytes: Uint8Array): Uint8Array => bytes.map((byte) => byte ^ 1);
  const codec: Codec = {
    encode: (value) => flipped(jsonCodec.encode(value)),
    decode: (bytes) => jsonCodec.decode(flipped(bytes)),
  };
  const cluster = await startedCluster(7, { codec });
  const all = await contenders(cluster, { codec });
  await cluster.clock.run(Promise.all(all.map(({ stock }) => stock.increment('k', 2))));
  t.is((await cluster.clock.run(cluster.node('c').maps.stock.get('k')))?.value, 6);
});

test('transaction: the leader, a follower and a distant client get equal shares of a contended key', async (t) => {
  const cluster = await startedCluster();
  const { clock, network } = cluster;
  const all = await contenders(cluster);
  network.setAll({ delayMs: 1 });
  network.link('w', 'c').set({ delayMs: 10 });
  const counts = [0, 0, 0];
  const total = (): number => counts.reduce((sum, count) => sum + count);
  const loop = async (maps: Stock, at: number): Promise<void> => {
    for (; total() < 60; counts[at] = (counts[at] as number) + 1) await addOne(maps);
  };
  await clock.run(Promise.all(all.map(loop)));
  t.true(Math.min(...counts) >= 10, counts.join());
  t.is((await clock.run(cluster.node('a').maps.stock.get('k')))?.value, total());
  // Nobody has left a place behind.
  await clock.pass(100);
  await t.notThrowsAsync(clock.run(addOne(cluster.node('c').maps), 100));
});

for (const [end, waitMsMax] of [
  ['throws', 200],
  ['is cut off', 1_500],
] as const)
  test(`transaction: if the process that is first in the queue ${end}, the others go on within ${waitMsMax} ms`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const [leader, follower] = [cluster.node('a').maps, cluster.node('b').maps];
    network.setAll({ delayMs: 5 });
    let runs = 0;
    const losing = follower.transaction(({ stock }) => {
      runs += 1;
      if (runs < 3) queueMicrotask(() => void leader.stock.increment('k'));
      else if (end === 'throws') throw new Error('sold out');
      else network.partition(['b']);
      stock.set('k', stock.get('k') ?? 0);
    });
    losing.catch(() => {});
    await clock.until(() => runs === 3, 5_000);
    const since = clock.now;
    await clock.run(addOne(leader), waitMsMax);
    t.is(clock.now - since >= 1_000, end === 'is cut off');
  });
