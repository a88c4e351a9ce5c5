// Goal: each call that takes several steps ends, and keeps its word, while other processes write. Method: a map that lets another store write
// between the steps.
import { promisify } from 'node:util';
import test, { type ExecutionContext } from 'ava';
import { keyvStore, rateLimitStore, type StoreMap, sessionStore } from '../src/index.ts';
import { patient, replacing, startMaps } from './store-cluster.ts';

const idsOf = (name: string, length: number): string[] => Array.from({ length }, (_, at) => `${name}${1_000 + at}`);

/** Makes a call of a new session store. */
function called(map: StoreMap, call: 'clear' | 'length'): Promise<unknown> {
  const store = sessionStore(map, patient);
  return promisify((callback: (error: unknown, result?: unknown) => void) => store[call](callback))();
}

/** Returns a map that starts `traffic` right behind the first batch of each deletion of a prefix. */
function withTraffic(map: StoreMap, traffic: () => Promise<unknown>, calls: object = {}): StoreMap {
  const remove = async (keys: never, options: never): Promise<unknown> =>
    (await Promise.all([map.delete(keys, options), typeof keys === 'object' && traffic()]))[0];
  return replacing(map, { delete: remove, ...calls });
}

/** Stores old sessions, and returns a step of traffic: the last of them is touched, and `logins` new users log in. */
async function oldSessions(t: ExecutionContext, count: number) {
  const { map } = await startMaps(t);
  const store = sessionStore(map, patient);
  const [set, touch] = [
    promisify<string, object, unknown>(store.set.bind(store)),
    promisify<string, object, unknown>(store.touch.bind(store)),
  ];
  const old = idsOf('old', count);
  await Promise.all(old.map((id) => set(id, {})));
  let steps = 0;
  const traffic = async (logins: number): Promise<void> => {
    const visit = { cookie: { maxAge: 1e9 + 2_000 * ++steps } };
    // These writes must not wait for a timer, or they could come after the last batch.
    await Promise.all([
      touch(old.at(-1) as string, visit),
      ...idsOf(`new${steps}/`, logins).map((id) => set(id, visit)),
    ]);
  };
  const left = async (): Promise<string[]> => (await map.entries({ prefix: 'session:old' })).map(({ key }) => key);
  return { map, traffic, left };
}

test('sessionStore: clear ends a session that is touched meanwhile, and needs no right to read', async (t) => {
  const { map, traffic, left } = await oldSessions(t, 2_100);
  const entries = (): never => t.fail('it has listed the keys');
  await called(
    withTraffic(map, () => traffic(1), { entries }),
    'clear',
  );
  t.deepEqual(await left(), []);
});

test('sessionStore: length counts each session once, although sessions are touched between its pages', async (t) => {
  const { map, traffic } = await oldSessions(t, 600);
  const entries: StoreMap['entries'] = (options) => traffic(0).then(() => map.entries(options));
  t.is(await called(replacing(map, { entries }), 'length'), 600);
});

test('rateLimitStore: resetAll forgets the hits of a visitor who goes on meanwhile', async (t) => {
  const { map } = await startMaps(t);
  const limiter = (on: StoreMap) => {
    const store = rateLimitStore(on, { ...patient, prefix: 'p' });
    store.init({ windowMs: 3_600_000 });
    return store;
  };
  const busy = limiter(map);
  const visitors = idsOf('v', 1_100);
  for (const _ of [1, 2, 3]) await Promise.all(visitors.map((visitor) => busy.increment(visitor)));
  const active = [visitors[0], visitors.at(-1)] as string[];
  await limiter(withTraffic(map, () => Promise.all(active.map((visitor) => busy.increment(visitor))))).resetAll();
  for (const visitor of active) t.true((await busy.increment(visitor)).totalHits <= 2);
});

test('keyvStore: clear deletes each former value, although another process writes meanwhile', async (t) => {
  const { map } = await startMaps(t);
  const busy = keyvStore(map, patient);
  const keys = idsOf('k', 2_100);
  await Promise.all(keys.map((key) => busy.set(key, 'old')));
  await keyvStore(
    withTraffic(map, () => busy.set(keys.at(-1) as string, 'new')),
    patient,
  ).clear();
  t.deepEqual(
    (await busy.getMany(keys)).filter((value) => value === 'old'),
    [],
  );
});

test('keyvStore: of several deletions that a write overtakes, exactly one resolves to true', async (t) => {
  const { map } = await startMaps(t);
  const busy = keyvStore(map, patient);
  await busy.set('k', 1);
  let overwritten: Promise<unknown> | undefined;
  const get: StoreMap['get'] = async (key, options) => {
    const item = await map.get(key, options);
    overwritten ??= busy.set('k', 2);
    await overwritten;
    return item;
  };
  const results = await Promise.all([1, 2, 3].map(() => keyvStore(replacing(map, { get }), patient).delete('k')));
  t.deepEqual([results.filter(Boolean).length, await busy.get('k')], [1, undefined]);
});
