// Goal: a map with limits of its own cannot take the room of the others, by any call.
import { jsonCodec } from '@paxakos/core';
import test from 'ava';
import { combinedState } from '../src/state/coordinated.ts';
import { MapTable } from '../src/state/map-table.ts';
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
      keysMax: 65_536,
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
    t.like(await clock.run(maps.getLimits()), { keysMax: 65_536 });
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
