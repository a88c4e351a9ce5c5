// Goal: full maps are no dead end: a member warns, the library keeps its room, and a member or a client raises the limits. Method: members
// on a virtual clock begin with a table that is nearly full.
import { isPaxakosError } from '@paxakos/core';
import test from 'ava';
import { coordinated } from '../../src/index.ts';
import { pluginMap } from '../../src/maps/plugin-map.ts';
import { ClientCluster, mapUsers, startedCluster } from '../client-cluster.ts';
import { batchOf } from '../stored-batch.ts';

/** Starts a cluster whose maps `visitors` and `few` have this many keys together. */
async function clusterWith(keys: number, ids: string[], options: object = {}) {
  const factory = coordinated();
  const create = () => {
    const state = factory.create();
    for (let from = 0; from < keys; from += 1_024) {
      const operations = Array.from({ length: Math.min(1_024, keys - from) }, (_, at) => ({
        map: from === 0 ? 'few' : 'visitors',
        key: `${from + at}`.padStart(5),
        value: Uint8Array.of(49),
      }));
      state.apply(
        { id: 'x', type: 'map/batch', bytes: batchOf(9, [{ conditions: [], operations }]) } as never,
        {} as never,
      );
    }
    return state;
  };
  const cluster = new ClientCluster(7, ids);
  const state = { ...factory, create };
  await Promise.all(ids.map((id) => cluster.start(id, { state, ...options } as never)));
  return cluster;
}

const warningsOf = (cluster: ClientCluster): string[] =>
  cluster.events('c', 'trouble').flatMap(({ trouble }) => (trouble.type === 'warning' ? [trouble.reason ?? ''] : []));

test('limits: at 80 %, a member warns once and names the largest maps, and health() says so until the limit rises', async (t) => {
  const cluster = await clusterWith(52_428, ['c']);
  const { clock } = cluster;
  const users = [cluster.node('c'), await cluster.connect('w', 'c')];
  const healths = () => clock.run(Promise.all(users.map(async (user) => user.health())));
  await clock.run(cluster.node('c').maps.setLimits({ keysMax: 65_536 }));
  await clock.pass(2_000);
  t.deepEqual(warningsOf(cluster), []);
  await clock.run(cluster.node('c').maps.stock.set('k', 1));
  await clock.pass(3_000);
  t.is(warningsOf(cluster).length, 1);
  t.regex(warningsOf(cluster)[0] ?? '', /80 % .* 65,536 keys; .* "visitors" \(51,404 keys\), "few" .*setLimits/);
  for (const health of await healths()) t.like(health, { isHealthy: true, details: [{ code: 'mapsNearlyFull' }] });
  await clock.run(cluster.node('c').maps.setLimits({ keysMax: 100_000 }));
  for (const { details } of await healths()) t.deepEqual(details, []);
});

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`limits: full maps leave room for the library, until a ${user} raises the limit`, async (t) => {
    const cluster = await clusterWith(65_536, ['c']);
    const { clock } = cluster;
    const all = await mapsOf(cluster);
    const isFull = async (call: Promise<unknown>) => isPaxakosError(await clock.failure(call), 'PAXAKOS_MAP_FULL');
    await clock.run(all.setLimits({ keysMax: 65_536 }));
    const library = pluginMap(all, 'paxakos/schedules');
    await clock.run(Promise.all([library.map.set('a', 1), library.transaction((map) => map.set('b', 1))]));
    t.true(await isFull(all.stock.set('k', 1)));
    t.true(await isFull(pluginMap(all, 'acme/data').map.set('k', 1)));
    const usage = await clock.run(all.setLimits({ keysMax: 65_537 }));
    t.like(usage, { keysMax: 65_537, bytesMax: 64 * 2 ** 20, keyCount: 65_536 });
    await clock.run(all.stock.set('k', 1));
    t.true(await isFull(all.stock.set('l', 1)));
    t.like(await clock.run(all.getLimits()), { keyCount: 65_537 });
  });

  test(`limits: the stored maps of format 9 grow beyond their former limit for a ${user}`, async (t) => {
    const upgraded = await clusterWith(65_536, ['c']);
    const all = await mapsOf(upgraded);
    t.like(await upgraded.clock.run(all.getLimits()), { keysMax: 1_048_576 });
    await upgraded.clock.run(Promise.all([all.stock.set('k', 1), all.stock.set('k', 2)]));
    t.like(await upgraded.clock.run(all.stock.get('k')), { value: 2 });
    t.like(await upgraded.clock.run(all.setLimits({ bytesMax: 2 ** 27 })), { keysMax: 1_048_576, keyCount: 65_537 });
  });

  test(`limits: a ${user} refuses a limit that is out of range, and lists only its maps`, async (t) => {
    const all = await mapsOf(await startedCluster());
    for (const limits of [undefined, {}, { keys: 1 }, { bytesMax: 1_024 }, { keysMax: 4_000_001 }, { keysMax: '1e6' }])
      await t.throwsAsync(all.setLimits(limits as never), { code: 'PAXAKOS_INVALID', message: /^setLimits/ });
    t.deepEqual(Object.keys(all), ['config', 'stock', 'transaction']);
  });
}

test('limits: authorize decides whether a client may read or set them', async (t) => {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize: ({ name }) => name !== 'paxakos/limits' };
  await cluster.startAll();
  const { maps } = await cluster.connect('w');
  t.like(await cluster.clock.failure(maps.setLimits({ keysMax: 100_000 })), { code: 'PAXAKOS_FORBIDDEN' });
  t.like(await cluster.clock.failure(maps.getLimits()), { code: 'PAXAKOS_FORBIDDEN' });
  t.like(await cluster.clock.run(cluster.node('b').maps.getLimits()), { keysMax: 1_048_576 });
});
