// Goal: the calls of one process for one key take effect in their order, also if the program does not await them.
import { promisify } from 'node:util';
import test from 'ava';
import session from 'express-session';
import { keyvStore, rateLimitStore, sessionStore } from '../src/index.ts';
import { patient, startMaps } from './store-cluster.ts';

test('keyvStore: no call overtakes an earlier change', async (t) => {
  const store = keyvStore((await startMaps(t)).map, patient);
  const calls = {
    one: () => store.set('k', 1),
    two: () => store.set('k', 2),
    delete: () => store.delete('k'),
    clear: () => store.clear(),
  };
  const names = Object.keys(calls) as (keyof typeof calls)[];
  const values = { one: 1, two: 2, delete: undefined, clear: undefined };
  for (const first of names)
    for (const second of names)
      for (const third of names) {
        const running = [first, second, third].map((name) => calls[name]());
        t.is(await store.get('k'), values[third], `${first}, ${second}, ${third}`);
        await Promise.all(running);
        t.is(await store.get('k'), values[third]);
      }
});

test('keyvStore: many writes of one key do not queue up', async (t) => {
  const { map } = await startMaps(t);
  const store = keyvStore(map, patient);
  await Promise.all(Array.from({ length: 1_000 }, (_, at) => store.set('k', at)));
  t.like(await map.entries(), [{ value: { value: 999 }, version: 1 }]);
});

test('sessionStore: a destroy ends the session of an earlier set, and a second set follows the first', async (t) => {
  const store = sessionStore((await startMaps(t)).map, { session, ...patient });
  const [get, destroy] = [promisify(store.get), promisify(store.destroy)];
  const set = promisify<string, object, unknown>(store.set);
  await Promise.all([set('a', { user: 'ada' }), destroy('a')]);
  t.is(await get('a'), null);
  await set('a', { user: 'ada' });
  const read = await get('a');
  await Promise.all(['bob', 'ada'].map((user) => set('a', Object.assign(read, { user }))));
  t.like(await get('a'), { user: 'ada' });
});

test('rateLimitStore: a hit after a reset opens a new window', async (t) => {
  const store = rateLimitStore((await startMaps(t)).map, patient);
  store.init({ windowMs: 3_600_000 });
  await store.increment('k');
  t.like(await Promise.all([store.resetKey('k'), store.increment('k')]), [undefined, { totalHits: 1 }]);
});

test('length and iterator see the earlier changes of their store', async (t) => {
  const { map, other } = await startMaps(t);
  const sessions = sessionStore(map, patient);
  sessions.set('a', {});
  t.is(await promisify(sessions.length.bind(sessions))(), 1);
  sessions.clear();
  t.is(await promisify(sessions.length.bind(sessions))(), 0);
  const cache = keyvStore(other, patient);
  const [, first] = await Promise.all([cache.set('k', 1), cache.iterator().next()]);
  t.deepEqual(first.value, ['k', 1]);
});
