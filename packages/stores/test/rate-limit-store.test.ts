// Goal: limiters keep one exact count in a window that ends at its date. Method: the real library, and stores that share a map.
import { until } from '@paxakos/testing';
import test from 'ava';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import { rateLimitStore, type StoreMap } from '../src/index.ts';
import { libraries } from './libraries.ts';
import { patient, replacing, startMaps, visit, wallClock, warningsOf } from './store-cluster.ts';

function storeOf(map: StoreMap, options = {}) {
  const store = rateLimitStore(map, { ...patient, ...options });
  store.init({ windowMs: 60_000, limit: 5 });
  return store;
}

test.serial('rateLimitStore: 20,000 returning visitors leave room for a new one', async (t) => {
  const [{ map }] = [await startMaps(t), wallClock(t)];
  const store = storeOf(map);
  for (let from = 0; from < 20_000; from += 1_000) {
    const visitors = Array.from({ length: 1_000 }, (_, at) => `visitor ${from + at}`);
    for (const _ of [1, 2]) await Promise.all(visitors.map((visitor) => store.increment(visitor)));
  }
  t.like(await store.increment('new'), { totalHits: 1 });
});

test.serial('rateLimitStore: each hit gets its own number and the same resetTime, in each window', async (t) => {
  const [{ map }, clock] = [await startMaps(t), wallClock(t)];
  const stores = [1, 2, 3].map(() => storeOf(map, { prefix: 'shared' }));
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

test.serial('rateLimitStore: a known window ends with a reset or a deletion by another process', async (t) => {
  const { map } = await startMaps(t);
  const [one, other] = [storeOf(map, { prefix: 'p' }), storeOf(map, { prefix: 'p' })];
  for (const reset of [() => other.resetKey('k'), () => other.resetAll(), () => map.delete('rate "p":k')]) {
    for (const store of [one, other, one]) await store.increment('k');
    await reset();
    const hits = await Promise.all([one, other, one, other].map((store) => store.increment('k')));
    const counts = hits.map(({ totalHits }) => totalHits).sort((a, b) => a - b);
    t.deepEqual(counts, [1, 2, 3, 4]);
    t.like(await one.get('k'), { totalHits: 4 });
  }
});

for (const [version, load] of Object.entries({ newest: () => libraries.newest, oldest: libraries.oldest }))
  test.serial(`${version} express-rate-limit: a second limiter with equal settings needs a prefix`, async (t) => {
    const [{ map }, { rateLimit }] = [await startMaps(t), load()];
    warningsOf(t);
    const complaints: unknown[] = [];
    const complain = (error: unknown) => void complaints.push(error);
    function limiterOf(of: StoreMap, options = {}) {
      const store = rateLimitStore(of, { ...patient, ...options });
      try {
        // The newest version logs the error of a store, and the oldest throws it.
        rateLimit({ windowMs: 900_000, limit: 5, store, logger: { error: complain, warn: complain } });
      } catch (error) {
        complain(error);
      }
      return store;
    }
    const [login, search] = [limiterOf(map), limiterOf(map)];
    const refusal = { code: 'PAXAKOS_INVALID', message: /^rateLimitStore.prefix is undefined: .*5\/900000/ };
    t.like(complaints, [{ option: 'rateLimitStore.prefix' }]);
    for (const call of ['increment', 'get', 'resetKey', 'resetAll'] as const)
      await t.throwsAsync(search[call]('k'), refusal);
    // Another process creates the two in the other order, with a prefix for the search.
    const other = replacing(map, {});
    const [otherSearch, otherLogin] = [limiterOf(other, { prefix: '5/900000 #2' }), limiterOf(other)];
    for (const store of [login, otherSearch, otherLogin]) await store.increment('k');
    t.like(await login.increment('k'), { totalHits: 3 });
    t.is(complaints.length, 1);
    const keys = (await map.entries()).map(({ key }) => key).filter((key) => key.endsWith(':k'));
    t.deepEqual(keys, ['rate "5/900000":k', 'rate "5/900000 #2":k'], 'the keys of 0.11.0');
  });

for (const [version, load] of Object.entries({ newest: () => libraries.newest, oldest: libraries.oldest }))
  test.serial(
    `${version} express-rate-limit: a decrement that fails does not end the server, and is logged`,
    async (t) => {
      const [{ map }, warnings, { express, rateLimit }] = [await startMaps(t), warningsOf(t), load()];
      await map.setLimits({ keysMax: 1 });
      const app = express().use(
        rateLimit({ limit: 2, skipSuccessfulRequests: true, store: rateLimitStore(map, patient) }),
      );
      const browser = await visit(t, app.use((_, response) => response.send('yes')).listen(0, '127.0.0.1'));
      t.is(await browser.get('/'), '200 yes');
      await until('the warning', () => warnings.some((text) => /rateLimitStore: .*has reached a limit/.test(text)));
      await map.setLimits({ keysMax: 2 });
      t.is(await browser.get('/'), '200 yes');
    },
  );

test.serial('rateLimitStore: a reset that fails does not end a program that does not await it', async (t) => {
  const [{ map, node }, warnings] = [await startMaps(t), warningsOf(t)];
  const store = storeOf(map);
  await node.stop();
  void store.resetKey('k');
  void store.resetAll();
  await t.throwsAsync(store.resetKey('k'), { code: 'PAXAKOS_STOPPED' });
  t.regex(warnings.join(), /rateLimitStore: .*stopped/);
});

test.serial('rateLimitStore: decrements that arrive after their window give the next one no credit', async (t) => {
  const [{ map }, clock] = [await startMaps(t), wallClock(t)];
  const store = storeOf(map);
  await Promise.all([1, 2, 3].map(() => store.increment('k')));
  clock.ms += 60_000;
  await Promise.all([1, 2, 3].map(() => store.decrement('k')));
  t.like([await store.increment('k'), await store.increment('k')], [{ totalHits: 1 }, { totalHits: 2 }]);
});
