// Goal: the stores follow the cluster's time, so one wrong clock changes no limit and ends no session. Method: three members with clocks of their
// own, and a store for each process. `Date.now` shows the clock of the process whose call is running.
import { promisify } from 'node:util';
import { systemClock } from '@paxakos/core';
import test, { type ExecutionContext } from 'ava';
import session from 'express-session';
import { keyvStore, rateLimitStore, sessionStore } from '../src/index.ts';
import { patient, startMaps, wallClock } from './store-cluster.ts';

const hourMs = 3_600_000;

/** Starts the members a, b and c, of which c has a wrong clock. */
async function processes(t: ExecutionContext, wrongMs: number) {
  const own = wallClock(t);
  const real = { ms: own.ms };
  const timeOf = (id: string): number => real.ms + (id === 'c' ? wrongMs : 0);
  const { nodes } = await startMaps(t, ['a', 'b', 'c'], (id) => ({
    clock: { ...systemClock, wallNow: () => timeOf(id) },
  }));
  function as<Result>(id: string, call: () => Promise<Result>): Promise<Result> {
    own.ms = timeOf(id);
    return call();
  }
  return { real, as, timeOf, all: nodes.map(({ id, maps }) => ({ id, map: maps.one })) };
}

for (const wrongMs of [120_000, -120_000, 2 * hourMs, -2 * hourMs]) {
  test.serial(
    `rateLimitStore: 5 of 12 requests pass, and the wait is the window, with a clock ${wrongMs} ms off`,
    async (t) => {
      const { real, as, timeOf, all } = await processes(t, wrongMs);
      const stores = all.map(({ id, map }) => ({ id, store: rateLimitStore(map, patient) }));
      for (const { store } of stores) store.init({ windowMs: 60_000, limit: 5 });
      for (const order of [stores, stores.toReversed()]) {
        const counts: number[] = [];
        for (const { id, store } of [...order, ...order, ...order, ...order]) {
          const { totalHits, resetTime } = await as(id, () => store.increment('ada'));
          counts.push(totalHits);
          const waitMs = resetTime.getTime() - timeOf(id);
          t.true(Math.abs(waitMs - 60_000) < 10_000, `${id} waits ${waitMs} ms`);
        }
        t.deepEqual(counts, [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]);
        real.ms += 70_000;
      }
    },
  );

  test.serial(`sessionStore: a session lasts its hour in each process, with a clock ${wrongMs} ms off`, async (t) => {
    const { real, as, timeOf, all } = await processes(t, wrongMs);
    const stores = all.map(({ id, map }) => ({ id, store: sessionStore(map, { session, ...patient }) }));
    for (const { id, store } of stores) {
      const cookie = { expires: new Date(timeOf(id) + hourMs), originalMaxAge: hourMs };
      await as(id, () => promisify<string, object, unknown>(store.set)(id, { user: id, cookie }));
    }
    real.ms += hourMs - 60_000;
    for (const { id, store } of stores)
      for (const writer of ['a', 'c']) {
        const found = await as(id, () => promisify(store.get)(writer));
        // `@fastify/session` compares this date with its own clock.
        const leftMs = Date.parse(found?.cookie.expires) - timeOf(id);
        t.true(Math.abs(leftMs - 60_000) < 10_000, `${id} gives the session of ${writer} ${leftMs} ms`);
      }
    real.ms += 70_000;
    for (const { id, store } of stores)
      for (const writer of ['a', 'c']) t.is(await as(id, () => promisify(store.get)(writer)), null);
  });
}

test.serial(
  'sessionStore: a session that 0.10 has stored ends at its date, although its ttlMs lags behind',
  async (t) => {
    const [{ map }, clock] = [await startMaps(t), wallClock(t)];
    await map.set(
      'session:a',
      { expiresAt: clock.ms + hourMs, cookie: {}, data: '{"user":"ada"}' },
      { ttlMs: 9 * hourMs },
    );
    const get = promisify(sessionStore(map, { session, ...patient }).get);
    t.like(await get('a'), { user: 'ada' });
    clock.ms += hourMs;
    t.is(await get('a'), null);
  },
);

test.serial('keyvStore: refuses a date as a ttl, and keeps 20 to 25 days exactly', async (t) => {
  const { map } = await startMaps(t);
  const store = keyvStore(map, patient);
  await t.throwsAsync(store.set('k', 1, 1_800_000_060_000), {
    code: 'PAXAKOS_INVALID',
    message: /57 years.*subtract Date.now/,
  });
  t.deepEqual(await map.entries(), []);
  await store.set('k', 1, 21.5 * 24 * hourMs);
  const leftMs = (await map.getExpiry('keyv "":\nk'))?.expiresInMs as number;
  t.true(leftMs <= 21.5 * 24 * hourMs && leftMs > 21 * 24 * hourMs);
});
