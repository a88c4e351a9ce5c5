// Goal: full maps stop no schedule of a replica, and raised limits outlast its restart. Method: a real replica on a real directory.
import { dataFolder } from '@paxakos/testing';
import test from 'ava';
import { isPaxakosError, startReplica } from '../../src/index.ts';

test('replica: schedules start beside full maps, health() says why they are full, and setLimits makes room', async (t) => {
  const options = { storage: dataFolder(t), maps: { m: true }, schedules: true, logger: false } as const;
  const value = 'x'.repeat(2 ** 20 - 37);
  {
    await using replica = await startReplica(options);
    // Each key counts as exactly 1 MiB.
    for (let key = 10; key < 74; key += 1) await replica.maps.m.set(`${key}`, value);
    t.true(await replica.maps.m.set('k', 1).catch((error: unknown) => isPaxakosError(error, 'PAXAKOS_MAP_FULL')));
    t.like(await replica.health(), { isHealthy: true, details: [{ code: 'mapsNearlyFull' }] });
    await new Promise<void>((resolve, reject) => {
      replica.schedules.run('report', '* * * * * *', () => resolve()).catch(reject);
    });
    await replica.schedules.trigger('report');
    await replica.maps.setLimits({ bytesMax: 2 ** 30 });
  }
  await using restarted = await startReplica(options);
  t.is(await restarted.maps.m.increment('k', 1, { ttlMs: 400 * 86_400_000, keepTtl: true }), 1);
  t.like(await restarted.maps.getLimits(), { keyCount: 65, bytesMax: 2 ** 30 });
});
