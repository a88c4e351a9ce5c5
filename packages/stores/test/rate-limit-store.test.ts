// Goal: limiters keep one exact count in a window that ends at its date. Method: the real library, and stores that share a map.
import test from 'ava';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import { rateLimitStore, type StoreMap } from '../src/index.ts';
import { patient, startMaps, visit, wallClock } from './store-cluster.ts';

function storeOf(map: StoreMap, options = {}) {
  const store = rateLimitStore(map, { ...patient, ...options });
  store.init({ windowMs: 60_000, limit: 5 });
  return store;
}

test.serial('rateLimitStore: each hit gets its own number and the same resetTime, in each window', async (t) => {
  const [{ map }, clock] = [await startMaps(t), wallClock(t)];
  const stores = [storeOf(map), storeOf(map), storeOf(map)];
  for (const _ of [1, 2]) {
    const hits = await Promise.all(
      stores.flatMap((store) => Array.from({ length: 100 }, () => store.increment('ada'))),
    );
    t.deepEqual(
      hits.sort((one, other) => one.totalHits - other.totalHits),
      Array.from({ length: 300 }, (_, at) => ({ totalHits: at + 1, resetTime: new Date(clock.ms + 60_000) })),
    );
    clock.ms += 59_999;
    t.like(await stores[0]?.get('ada'), { totalHits: 300 });
    clock.ms += 1;
    t.is(await stores[0]?.get('ada'), undefined);
  }
});

test.serial(
  'rateLimitStore: decrement stops at 0, a reset stays within its prefix, and the stored form stays',
  async (t) => {
    const [{ map }] = [await startMaps(t), wallClock(t)];
    const [store, other] = [storeOf(map, { prefix: 'a' }), storeOf(map, { prefix: 'a"' })];
    await store.decrement('k');
    for (const _ of [1, 2]) await store.increment('k');
    t.like(await map.entries(), [
      { key: 'rate "a":k', value: { expiresAt: 1_800_000_060_000 } },
      { key: 'rate "a"#1', value: 1 },
    ]);
    for (const _ of [1, 2, 3, 4]) await store.decrement('k');
    t.like(await store.get('k'), { totalHits: 0 });
    t.like([await store.increment('k'), await store.increment('k')], [{ totalHits: 1 }, { totalHits: 2 }]);
    await store.resetKey('k');
    for (const key of ['k', '', undefined, 7, 'x'.repeat(9_000), `${'x'.repeat(8_999)}y`] as string[])
      for (const each of [store, other]) t.like(await each.increment(key), { totalHits: 1 });
    await store.resetAll();
    t.like([await store.get('k'), await other.get('k')], [undefined, { totalHits: 1 }]);
  },
);

test.serial(
  'rateLimitStore: several limiters count one request, each for itself and without a complaint',
  async (t) => {
    const { map, other } = await startMaps(t);
    const complaints: unknown[] = [];
    const logger = {
      error: (error: unknown) => void complaints.push(error),
      warn: (error: unknown) => void complaints.push(error),
    };
    const limiter = (limit: number, of: StoreMap) =>
      rateLimit({
        windowMs: 3_600_000,
        limit,
        logger,
        message: 'no',
        standardHeaders: 'draft-8',
        store: rateLimitStore(of, patient),
      });
    const app = express().use(limiter(5, map), limiter(5, other)).use('/login', limiter(1, map));
    const browser = await visit(t, app.use((_, response) => response.send('yes')).listen(0, '127.0.0.1'));
    const answers = [];
    for (const path of ['/', '/', '/login', '/login', '/', '/']) answers.push(await browser.get(path));
    t.deepEqual(answers, ['200 yes', '200 yes', '200 yes', '429 no', '200 yes', '429 no']);
    t.deepEqual(complaints, []);
  },
);
