// Goal: a store limits its map, and a request gets a quick 503 if that map is full or the majority is gone.
import { setTimeout as sleep, setImmediate as turn } from 'node:timers/promises';
import { isPaxakosError } from '@paxakos/core';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import express from 'express';
import { rateLimit } from 'express-rate-limit';
import session from 'express-session';
import { Keyv } from 'keyv';
import { keyvStore, rateLimitStore, type StoreMap, sessionStore } from '../src/index.ts';
import { patient, replacing, startMaps, visit, wallClock, warningsOf } from './store-cluster.ts';

test.serial('a store gives its map a limit before its first write, unless the map has one', async (t) => {
  const { map, other } = await startMaps(t);
  const [store, limited] = [keyvStore(map, patient), keyvStore(other, patient)];
  await other.setLimits({ keysMax: 1 });
  await Promise.all([store.set('k', 1), limited.set('k', 1)]);
  t.like(
    [await map.getLimits(), await other.getLimits()],
    [
      { keysMax: 262_144, bytesMax: 2 ** 24 },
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
  clock.ms += 7_200_000;
  await fill('c');
  t.deepEqual(await store.getMany(['a0', 'a299', 'c0', 'c299']), [0, 299, 0, 299]);
  await t.throwsAsync(store.set('d', 1), { code: 'PAXAKOS_MAP_FULL' });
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
  t.like(await map.getLimits(), { keysMax: 262_144 });
});

test.serial('a limit that the program has removed stays removed, also before the first write', async (t) => {
  const { map, other } = await startMaps(t);
  await keyvStore(map, patient).set('k', 1);
  for (const each of [map, other]) {
    await each.setLimits({ keysMax: Number.POSITIVE_INFINITY, bytesMax: Number.POSITIVE_INFINITY });
    await keyvStore(each, patient).set('k', 2);
    t.is(await each.getLimits(), undefined);
  }
});

test.serial('a flood of failures gets five warnings a minute', async (t) => {
  const [{ map }, warnings] = [await startMaps(t), warningsOf(t)];
  await map.setLimits({ bytesMax: 1 });
  const store = keyvStore(map, patient);
  await Promise.allSettled(Array.from({ length: 100 }, (_, at) => store.set(`${at}`, at)));
  await turn();
  t.is(warnings.length, 5);
});

test.serial('a block of the event loop does not count towards timeoutMs', async (t) => {
  const { map } = await startMaps(t);
  // The answer needs a further turn of the event loop, as one from a socket does.
  const get: StoreMap['get'] = async (key, options) => {
    await sleep(1);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1_200);
    await sleep(1);
    return map.get(key, options);
  };
  t.is(await keyvStore(replacing(map, { get }), { timeoutMs: 1_000 }).get('k'), undefined);
});

test.serial('a clear that takes longer than timeoutMs succeeds, and so does a call behind it', async (t) => {
  const { map, network } = await startMaps(t, ['a', 'b']);
  await keyvStore(map, patient).set('k', 1);
  const slowly = async (keys: { prefix: string }, options: object): Promise<number> =>
    sleep(1_500).then(() => map.delete(keys, options));
  const store = keyvStore(replacing(map, { delete: slowly }), { timeoutMs: 1_000 });
  t.deepEqual(await Promise.all([store.clear(), store.get('k')]), [undefined, undefined]);
  network.cut('a');
  await t.throwsAsync(keyvStore(map, { timeoutMs: 100 }).clear(), { code: 'PAXAKOS_ABORTED' });
  network.heal();
});

if (isVerifying)
  test.serial('clear deletes 160,000 keys with the default timeoutMs', async (t) => {
    const { map, node } = await startMaps(t);
    await node.maps.setLimits({ keysMax: 200_000 });
    for (let from = 0; from < 160_000; from += 1_000)
      await Promise.all(Array.from({ length: 1_000 }, (_, at) => map.set(`keyv "":${from + at}`, { value: 1 })));
    await keyvStore(map).clear();
    t.deepEqual(await map.entries(), []);
  });
