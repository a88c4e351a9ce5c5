// Goal: a map with limits of its own cannot take the room of the others, by any call.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { furtherMap } from '../src/maps/maps.ts';
import { combinedState } from '../src/state/combined/coordinated.ts';
import { MapTable } from '../src/state/table/map-table.ts';
import { mapUsers, startedCluster } from './client-cluster.ts';

const full = { code: 'PAXAKOS_MAP_FULL', map: 'stock' };

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`setLimits: on a ${user}, a full map refuses growth, and nothing else`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const { stock, config } = maps;
    t.is(await clock.run(stock.getLimits()), undefined);
    t.like(await clock.run(maps.setLimits({ map: 'stock', keysMax: 2 })), {
      keysMax: 1_048_576,
      maps: { stock: { keysMax: 2, bytesMax: 2 ** 26, keyCount: 0 } },
    });
    await clock.run(Promise.all([stock.set('a', 1), stock.set('b', 1), config.set('c', 1)]));
    for (const call of [
      () => stock.set('c', 1),
      () => stock.increment('c'),
      () => maps.transaction((all) => ['d', 'e'].map((key) => [all.config.set(key, 1), all.stock.set(key, 1)])),
    ])
      t.like(await clock.failure(call()), full);
    t.is(await clock.run(config.get('d')), undefined);
    await clock.run(maps.transaction((all) => [all.stock.set('c', 1), all.stock.delete('a')]));
    t.is(await clock.run(stock.increment('b')), 2);
    await clock.run(stock.setLimits({ bytesMax: 1 }));
    t.like(await clock.run(stock.getLimits()), { keysMax: 2, bytesMax: 1, keyCount: 2 });
    t.like(await clock.failure(stock.set('b', 10)), full);
    await clock.run(Promise.all([stock.set('b', 3), stock.delete('c')]));
    await clock.run(stock.setLimits({ keysMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY }));
    t.false('maps' in (await clock.run(maps.getLimits())));
    await clock.run(Promise.all(['x', 'y', 'z'].map((key) => stock.set(key, 1))));
  });

  test(`setLimits: on a ${user}, bad input changes nothing`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    for (const map of [undefined, '', 1, 'paxakos/jobs', '__proto__', 'x'.repeat(256)])
      await t.throwsAsync(maps.setLimits({ map, keysMax: 70_000 } as never), { code: 'PAXAKOS_INVALID' });
    for (const limits of [{}, { keysMax: 0 }, { bytesMax: '1' }, { keysMax: 5e6 }, { map: 'config', keysMax: 1 }])
      await t.throwsAsync(maps.stock.setLimits(limits as never), { code: 'PAXAKOS_INVALID' });
    await clock.run(
      Promise.all(Array.from({ length: 1_024 }, (_, at) => maps.setLimits({ map: `${at}`, keysMax: 1 }))),
    );
    t.like(await clock.failure(maps.stock.setLimits({ keysMax: 1 })), { code: 'PAXAKOS_INVALID' });
    t.like(await clock.run(maps.getLimits()), { keysMax: 1_048_576 });
  });
}

test('setLimits: the limit of a map is part of a snapshot, and each nearly full map gets its warning', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  for (const map of [maps.stock, maps.config]) {
    await clock.run(Promise.all([map.setLimits({ keysMax: 1 }), map.set('a', 1)]));
    await clock.pass(2_000);
  }
  t.deepEqual(
    cluster
      .events('a', 'trouble')
      .flatMap(({ trouble }) => (trouble.type === 'warning' ? trouble.reason?.split(':', 1) : [])),
    ['stock', 'config'].map((name) => `the map "${name}" uses 100 % of its own limit of 1 keys`),
  );
  await cluster.level();
  const frozen = await clock.run(
    cluster.node('a').read((state) => combinedState(state).maps.freeze(), { consistency: 'stale' }),
  );
  t.like(new MapTable(jsonCodec.decode(jsonCodec.encode(frozen)) as never).usage.maps, {
    stock: { keysMax: 1, keyCount: 1 },
  });
});

const none = { keysMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY };

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`setDefaultLimits: on a ${user}, yields to a limit that was set or removed`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    for (const keysMax of [5, 6]) await clock.run(maps.stock.setDefaultLimits({ keysMax, evicts: true }));
    t.deepEqual(Object.keys((await clock.run(maps.getLimits())).maps ?? {}), ['stock']);
    t.like(await clock.run(maps.stock.getLimits()), { keysMax: 5 });
    for (const map of ['stock', 'config', 'x'.repeat(255)]) await clock.run(maps.setLimits({ map, ...none }));
    for (const map of [maps.stock, maps.config]) await clock.run(map.setDefaultLimits({ keysMax: 5 }));
    t.false('maps' in (await clock.run(maps.getLimits())));
    for (const limits of [{}, { keysMax: 0 }, { keysMax: 1, evicts: 1 }, { keysMax: 1, map: 'config' }])
      await t.throwsAsync(maps.stock.setDefaultLimits(limits as never), { code: 'PAXAKOS_INVALID' });
  });

  test(`getOldest: on a ${user}, lists keys by their last change, up to a count or a page`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { stock, config } = await mapsOf(cluster);
    await clock.run(Promise.all(['c', 'a', 'd', 'b', 'c'].map((key) => stock.set(key, 1))));
    const keysOf = async (list: Promise<readonly { key: string }[]>) =>
      (await clock.run(list)).map(({ key }) => key).join('');
    t.deepEqual(
      [await keysOf(stock.getOldest(3)), await keysOf(stock.getOldest(9)), await keysOf(config.getOldest(1))],
      ['adb', 'adbc', ''],
    );
    for (const key of 'xyz') await clock.run(config.set(key, 'v'.repeat(600_000)));
    t.is(await keysOf(config.getOldest(3)), 'xy');
    for (const count of [0, 4_097, '1'])
      await t.throwsAsync(stock.getOldest(count as never), { code: 'PAXAKOS_INVALID' });
  });
}

test('setLimits: warns if one map may use all that the maps share, whichever limit has changed', async (t) => {
  const cluster = await startedCluster();
  const { maps } = cluster.node('a');
  const mebibytes = (count: number) => ({ bytesMax: count * 2 ** 20 });
  for (const call of [
    () => maps.stock.setLimits(mebibytes(63)),
    () => maps.setLimits({ map: 'stock', ...mebibytes(256) }),
    () => maps.stock.setLimits({ keysMax: 10 }),
    () => maps.setLimits(mebibytes(512)),
    () => maps.stock.setLimits(mebibytes(256)),
    () => maps.setLimits(mebibytes(128)),
    () => maps.stock.setLimits(none),
    () => maps.config.setDefaultLimits({ keysMax: 1_048_576 }),
    () => maps.config.setDefaultLimits({ keysMax: 1_048_576 }),
  ])
    await cluster.clock.run<unknown>(call());
  t.deepEqual(
    cluster
      .events('a', 'trouble')
      .flatMap(({ trouble }) => (trouble.type === 'warning' ? trouble.reason?.split(', so', 1) : [])),
    [
      'the map "stock" may have 256.0 MiB, but all maps together may have 64.0 MiB',
      'the map "stock" may have 256.0 MiB, but all maps together may have 128.0 MiB',
      'the map "config" may have 1,048,576 keys, but all maps together may have 1,048,576 keys',
    ],
  );
});

test('setLimits: a removed limit frees its place, and only an unknown, empty map gets a warning', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  await clock.run(furtherMap(maps, 'further').set('k', 1));
  for (const map of ['stock', 'further', 'stokc']) await clock.run(maps.setLimits({ map, keysMax: 9 }));
  await clock.run(maps.setLimits({ map: 'confgi', ...none }));
  t.deepEqual(
    cluster
      .events('a', 'trouble')
      .flatMap(({ trouble }) => (trouble.type === 'warning' ? trouble.reason?.split(',', 1) : [])),
    ['setLimits.map is "stokc"', 'setLimits.map is "confgi"'],
  );
  await clock.run(
    Promise.all(Array.from({ length: 1_021 }, (_, at) => furtherMap(maps, `${at}`).setLimits({ keysMax: 1 }))),
  );
  await clock.run(maps.stock.setLimits(none));
  await clock.run(maps.config.setLimits({ keysMax: 1 }));
  t.is(Object.keys((await clock.run(maps.getLimits())).maps ?? {}).length, 1_024);
});

test('limits: the metrics have the fullest map with limits of its own, unless that map evicts', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const node = cluster.node('a');
  const { stock, config } = node.maps;
  const limits = () =>
    clock.run(node.read((state) => combinedState(state).maps.limits, { consistency: 'linearizable' }));
  await clock.run(
    Promise.all([
      stock.setDefaultLimits({ keysMax: 1, evicts: true }),
      config.setLimits({ keysMax: 10, bytesMax: 999 }),
    ]),
  );
  await clock.run(Promise.all([stock.set('a', 1), config.set('a', 1), config.set('b', 1)]));
  await clock.pass(2_000);
  t.like(await limits(), { own_map_keys: { used: 2, max: 10 }, own_map_bytes: { max: 999 } });
  t.like(await clock.run(node.health()), { details: { length: 0 } });
  await clock.run(stock.setDefaultLimits({ keysMax: 1 }));
  t.like(await limits(), { own_map_keys: { used: 1, max: 1 } });
  t.like(await clock.run(node.health()), { details: [{ code: 'mapsNearlyFull' }] });
});
