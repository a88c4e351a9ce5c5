// Goal: a store limits its map, and a request gets a quick 503 if that map is full or the majority is gone.
import { once } from 'node:events';
import { isPaxakosError } from '@paxakos/core';
import test from 'ava';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { Keyv } from 'keyv';
import { keyvStore, rateLimitStore, sessionStore } from '../src/index.ts';
import { patient, startMaps, visit, wallClock } from './store-cluster.ts';

test.serial('a store gives its map a limit before its first write, unless the map has one', async (t) => {
  const { map, other } = await startMaps(t);
  const [store, limited] = [keyvStore(map, patient), keyvStore(other, patient)];
  await other.setLimits({ keysMax: 1 });
  await Promise.all([store.set('k', 1), limited.set('k', 1)]);
  t.like(
    [await map.getLimits(), await other.getLimits()],
    [
      { keysMax: 16_384, bytesMax: 2 ** 24 },
      { keysMax: 1, bytesMax: 2 ** 26 },
    ],
  );
  await t.throwsAsync(limited.set('more', 1), { code: 'PAXAKOS_MAP_FULL' });
  const app = express()
    .set('env', 'test')
    .use(rateLimit({ store: rateLimitStore(other, patient) }));
  t.regex(await (await visit(t, app.listen(0, '127.0.0.1'))).get('/'), /^503 .*has reached a limit of its own/s);
});

test.serial('after a downtime, values that have ended make room, and the others stay', async (t) => {
  const [{ map }, clock] = [await startMaps(t), wallClock(t)];
  await map.setLimits({ keysMax: 600 });
  const store = keyvStore(map, patient);
  const fill = (name: string, ttl?: number) =>
    Promise.all(Array.from({ length: 300 }, (_, at) => store.set(`${name}${at}`, at, ttl)));
  await Promise.all([fill('a'), fill('b', 3_600_000)]);
  clock.ms += 3_600_000;
  await fill('c');
  t.deepEqual(await store.getMany(['a0', 'a299', 'c0', 'c299']), [0, 299, 0, 299]);
  await t.throwsAsync(store.set('d', 1), { code: 'PAXAKOS_MAP_FULL' });
});

test.serial('a store works beside a member that is too old for a limit, and warns', async (t) => {
  const store = keyvStore((await startMaps(t, ['a'], { formatVersionMax: 7 })).map, patient);
  const warned = once(process, 'warning');
  await store.set('k', 1);
  t.is(await store.get('k'), 1);
  t.regex(String((await warned)[0]), /keyvStore cannot limit its map.*too old/);
});

test.serial('without a majority, each store fails after its timeoutMs, and works again afterwards', async (t) => {
  const { map, network } = await startMaps(t, ['a', 'b']);
  const options = { timeoutMs: 300 };
  const store = sessionStore(map, { session, ...options });
  const app = express().set('env', 'test');
  app.use('/limited', rateLimit({ store: rateLimitStore(map, options) }));
  app.use(session({ secret: 's', store, resave: false, saveUninitialized: false }));
  app.use((request, response, next) => request.session.save((error) => (error ? next(error) : response.send('saved'))));
  const browser = await visit(t, app.listen(0, '127.0.0.1'));
  const keyv = new Keyv({ store: keyvStore(map, options) });
  const errors: unknown[] = [];
  keyv.on('error', (error) => errors.push(error));
  network.cut('a');
  for (const path of ['/', '/limited']) t.regex(await browser.get(path), /^503 .*Store has no answer after 300 ms/s);
  t.deepEqual([await keyv.get('k'), await keyv.set('k', 1)], [undefined, false]);
  await keyv.getMany(['k', 'l', 'm']).catch(() => {});
  t.deepEqual(
    errors.map((error) => isPaxakosError(error, 'PAXAKOS_ABORTED')),
    [true, true, true],
  );
  network.heal();
  while (!(await keyv.set('k', 1)));
  t.like(await map.getLimits(), { keysMax: 16_384 });
});
