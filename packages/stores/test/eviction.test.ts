// Goal: with `whenFull: 'evict'`, a write deletes the oldest keys of its own map, and a refused value is never silent.
import { setImmediate as turn } from 'node:timers/promises';
import { promisify } from 'node:util';
import test from 'ava';
import { createCache } from 'cache-manager';
import session from 'express-session';
import { Keyv } from 'keyv';
import { keyvStore, rateLimitStore, sessionStore } from '../src/index.ts';
import { patient, startMaps, warningsOf } from './store-cluster.ts';

const evicting = { ...patient, whenFull: 'evict' } as const;
const keysOf = async (map: { entries(): Promise<readonly { key: string }[]> }): Promise<string> =>
  (await map.entries()).map(({ key }) => key.at(-1)).join('');

test.serial(
  'keyvStore: evicts the keys that were changed longest ago, by their number and by their size',
  async (t) => {
    const { map, other } = await startMaps(t);
    await Promise.all([map.setLimits({ keysMax: 4, bytesMax: 10_000 }), other.set('z', 1)]);
    const store = keyvStore(map, evicting);
    for (const key of 'dcbadef') await store.set(key, 'v'.repeat(1_000));
    t.is(await keysOf(map), 'adef');
    await store.set('a', 'v'.repeat(7_500));
    t.is(await keysOf(map), 'fa');
    await t.throwsAsync(store.set('g', 'v'.repeat(10_000)), { code: 'PAXAKOS_MAP_FULL' });
    t.deepEqual([await keysOf(map), await keysOf(other)], ['fa', 'z']);
  },
);

test.serial('keyvStore: all writes of several stores succeed, and the map stays nearly full', async (t) => {
  const { map } = await startMaps(t);
  await map.setLimits({ keysMax: 300 });
  const stores = [keyvStore(map, evicting), keyvStore(map, evicting), keyvStore(map, evicting)];
  await Promise.all(
    stores.flatMap((store, one) => Array.from({ length: 400 }, (_, at) => store.set(`${one} ${at}`, at))),
  );
  for (let at = 0; at < 100; at += 1)
    await Promise.all(stores.map((store, one) => store.set(`later ${one} ${at}`, at)));
  const { length } = await map.entries({ prefix: 'keyv "":\nlater' });
  t.true(length >= 290, `${length} keys`);
});

test.serial('keyvStore: if all maps together are full, evicts only its own keys, and fails without any', async (t) => {
  const { map, other } = await startMaps(t);
  const store = keyvStore(map, evicting);
  const value = 'v'.repeat(1_040_000);
  await store.set('a', value);
  for (let at = 0; at < 63; at += 1) await other.set(`${at}`, value);
  await store.set('b', value);
  t.is(await keysOf(map), 'b');
  await store.delete('b');
  await other.set('last', value);
  await t.throwsAsync(store.set('c', value), { code: 'PAXAKOS_MAP_FULL' });
  t.like(await other.getOldest(1), [{ key: '0' }]);
});

test.serial('sessionStore: evicts the idlest session, which a slow request does not revive', async (t) => {
  const { map } = await startMaps(t);
  await map.setLimits({ keysMax: 2 });
  const store = sessionStore(map, { session, ...evicting });
  const [get, set] = [promisify(store.get), promisify<string, object, unknown>(store.set)];
  for (const id of 'ab') await set(id, { user: id });
  const [a, b] = [await get('a'), await get('b')];
  await set('a', Object.assign(a, { cart: 1 }));
  await set('c', { user: 'c' });
  await set('b', Object.assign(b, { cart: 1 }));
  t.is(await keysOf(map), 'ac');
});

test.serial('rateLimitStore: a new visitor evicts the oldest window, and a counter never its own one', async (t) => {
  const { map } = await startMaps(t);
  await map.setLimits({ keysMax: 3 });
  const store = rateLimitStore(map, evicting);
  store.init({ windowMs: 3_600_000 });
  const hits = [];
  for (const key of 'abcaadea') hits.push((await store.increment(key)).totalHits);
  t.deepEqual(hits, [1, 1, 1, 2, 3, 1, 1, 1]);
});

for (const whenFull of ['evict', 'reject'] as const)
  test.serial(
    `cache-manager with '${whenFull}': a refused value is logged, and only an evicting cache forgets the old one`,
    async (t) => {
      const [{ map }, warnings] = [await startMaps(t), warningsOf(t)];
      const cache = createCache({ stores: [new Keyv({ store: keyvStore(map, { ...patient, whenFull }) })] });
      for (const [bytesMax, before, after, cause] of [
        [2 ** 24, 900_000, 1_100_000, /keyvStore: .*has too many bytes/],
        [1_000, 500, 1_000, /keyvStore: .*has reached a limit/],
      ] as const) {
        await map.setLimits({ bytesMax });
        await cache.set('k', 'a'.repeat(before));
        await cache.set('k', 'b'.repeat(after));
        t.is((await cache.get<string>('k'))?.length, whenFull === 'evict' ? undefined : before);
        await turn();
        t.regex(warnings.at(-1) ?? '', cause);
      }
    },
  );

test.serial('whenFull: each store names a bad value', async (t) => {
  const { map } = await startMaps(t);
  for (const create of [keyvStore, rateLimitStore, sessionStore])
    t.throws(() => create(map, { whenFull: 'lru' as never }), {
      code: 'PAXAKOS_INVALID',
      message: /whenFull is 'lru': pass 'evict'/,
    });
});
