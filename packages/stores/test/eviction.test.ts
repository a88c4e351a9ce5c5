// Goal: with `whenFull: 'evict'`, a write deletes the oldest keys of its own map, and a refused value is never silent.
import { setImmediate as turn } from 'node:timers/promises';
import { promisify } from 'node:util';
import test from 'ava';
import { createCache } from 'cache-manager';
import session from 'express-session';
import { Keyv } from 'keyv';
import { keyvStore, rateLimitStore, sessionStore } from '../src/index.ts';
import { MapQuota } from '../src/map-quota.ts';
import { StoreLog } from '../src/store-log.ts';
import { gate, patient, replacing, startMaps, wallClock, warningsOf } from './store-cluster.ts';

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

const unlimited = { keysMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY };

test.serial(
  'keyvStore: evicts nothing for a value that does not fit into the bytes that other maps leave',
  async (t) => {
    const { map, other } = await startMaps(t);
    const store = keyvStore(map, evicting);
    // The other map leaves about 546,000 bytes.
    for (let at = 0; at < 64; at += 1) await other.set(`${at}`, 'v'.repeat(1_040_000));
    for (const limits of [{ bytesMax: 2 ** 24 }, { bytesMax: 650_000 }, unlimited]) {
      await map.setLimits(limits);
      await Promise.all(numbered('small', 400).map((key) => store.set(key, 'v'.repeat(1_000))));
      await t.throwsAsync(store.set('large', 'v'.repeat(600_000)), { code: 'PAXAKOS_MAP_FULL' });
      t.is((await map.entries()).length, 400);
      t.true(await store.set('medium', 'v'.repeat(500_000)));
      await store.clear();
    }
  },
);

test.serial('keyvStore: evicts nothing if other maps alone have all the keys of a lowered shared limit', async (t) => {
  const { map, node, other } = await startMaps(t);
  const store = keyvStore(map, evicting);
  await node.maps.setLimits({ keysMax: 70_000 });
  for (let at = 0; at < 64; at += 1) await Promise.all(numbered(`${at} `, 1_024).map((key) => other.set(key, 1)));
  for (const key of 'abc') await store.set(key, 1);
  await node.maps.setLimits({ keysMax: 65_536 });
  for (const limits of [{ keysMax: 100 }, { keysMax: 3 }, unlimited]) {
    await map.setLimits(limits);
    await t.throwsAsync(store.set('d', 1), { code: 'PAXAKOS_MAP_FULL' });
    t.is(await keysOf(map), 'abc');
  }
  await other.delete('0 0');
  await store.set('d', 1);
  t.is(await keysOf(map), 'd');
});

for (const [call, evicts, aborted] of [
  ['setDefaultLimits', false, 0],
  ['getOldest', true, 1],
] as const)
  test.serial(`a write survives the timeout of another write with which it shares a call of ${call}`, async (t) => {
    const [{ map }, pause] = [await startMaps(t), gate()];
    await map.setLimits({ keysMax: 1 });
    if (evicts) await map.set('old', {});
    async function paused(...args: unknown[]): Promise<unknown> {
      await pause.wait();
      return Reflect.apply(map[call], map, args);
    }
    const quota = new MapQuota({
      store: 'store',
      map: replacing(map, { [call]: paused }),
      log: new StoreLog('store'),
      evicts,
      isLive: () => true,
    });
    const aborts = [new AbortController(), new AbortController()];
    const writes = aborts.map(({ signal }) =>
      quota.write({ key: 'k', value: 1 }, () => map.set('k', 1, { signal }), signal),
    );
    await pause.arrived;
    aborts[aborted]?.abort();
    pause.open();
    const results = await Promise.allSettled(writes);
    t.like(results[aborted], { reason: { code: 'PAXAKOS_ABORTED' } });
    t.like(results[1 - aborted], { status: 'fulfilled' });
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

const numbered = (name: string, length: number): string[] => Array.from({ length }, (_, at) => `${name}${at}`);
const hourMs = 3_600_000;

/** Returns a map that counts the pages which a store reads, and the evictions that it reports. */
function watched(map: Awaited<ReturnType<typeof startMaps>>['map']) {
  const counts = { pages: 0, evictions: 0 };
  const calls = {
    entries(options: object) {
      counts.pages += 1;
      return map.entries(options);
    },
    countEvictions(count: number) {
      counts.evictions += count;
    },
  };
  return { counts, map: replacing(map, calls) };
}

for (const [kind, liveMs] of Object.entries({ permanent: undefined, 'long-lived': 24 * hourMs }))
  test.serial(`keyvStore: after a downtime, expired values go before older ${kind} ones`, async (t) => {
    const [{ map }, clock] = [await startMaps(t), wallClock(t)];
    await map.setLimits({ keysMax: 700 });
    const { counts, map: seen } = watched(map);
    const store = keyvStore(seen, evicting);
    const fill = (keys: string[], ttl?: number) => Promise.all(keys.map((key) => store.set(key, 1, ttl)));
    const live = numbered('a', 500);
    await fill(live, liveMs);
    await Promise.all([fill(numbered('b', 100), hourMs), fill(numbered('z', 100), 3 * hourMs)]);
    clock.ms += 2 * hourMs;
    await fill(numbered('c', 100));
    t.is((await store.getMany(numbered('z', 100))).filter(Boolean).length, 100);
    clock.ms += 2 * hourMs;
    await fill(numbered('d', 100));
    t.is((await store.getMany(live)).filter(Boolean).length, 500);
    t.is(counts.evictions, 0);
    await store.set('e', 1);
    t.deepEqual(counts, { pages: 0, evictions: 7 });
  });

test.serial('evictions of live sessions and windows are counted, and get one warning in an hour', async (t) => {
  const [{ map, other }, clock, warnings] = [await startMaps(t), wallClock(t), warningsOf(t)];
  await Promise.all([map, other].map((each) => each.setLimits({ keysMax: 10 })));
  const { counts, map: seen } = watched(map);
  const set = promisify<string, object, unknown>(sessionStore(seen, { session, ...evicting }).set);
  for (const id of numbered('robot', 40)) await set(id, { user: id });
  t.is(counts.evictions, 30);
  clock.ms += hourMs;
  await set('late', { user: 'late' });
  const cache = keyvStore(other, evicting);
  for (const key of numbered('key', 12)) await cache.set(key, 1);
  await cache.clear();
  const limiter = rateLimitStore(other, evicting);
  limiter.init({ windowMs: hourMs });
  for (const key of numbered('visitor', 12)) await limiter.increment(key);
  await turn();
  t.deepEqual(
    warnings.map((warning) => warning.split(': raise')[0]),
    [
      'sessionStore: its map is full, so it has evicted 1 live session, which logs users out',
      'sessionStore: its map is full, so it has evicted 30 live sessions since the last such warning, which logs users out',
      'rateLimitStore: its map is full, so it has evicted 1 live window, which resets the counts of visitors',
    ],
  );
});

test.serial('whenFull: each store names a bad value', async (t) => {
  const { map } = await startMaps(t);
  for (const create of [keyvStore, rateLimitStore, sessionStore])
    t.throws(() => create(map, { whenFull: 'lru' as never }), {
      code: 'PAXAKOS_INVALID',
      message: /whenFull is 'lru': pass 'evict'/,
    });
});
