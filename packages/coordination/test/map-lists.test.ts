// Goal: ranges in both directions and `getMany` agree with a sorted array, also inside a transaction, and no phantom gets past a commit.
import type { ClientRequest } from '@paxakos/link';
import test from 'ava';
import * as fc from 'fast-check';
import type { KeyBounds } from '../src/index.ts';
import { ClientCluster, entryTypesAt, mapUsers, startedCluster } from './client-cluster.ts';

const keysOf = (items: readonly { readonly key: string }[]): string[] => items.map(({ key }) => key);
const text = (minLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b', '/', '\0', '\uffff', '\ud83d'), minLength, maxLength: 4 });
const bounds = fc.record(
  {
    after: text(0),
    before: text(0),
    reverse: fc.boolean(),
    limit: fc.integer({ min: 1, max: 300 }),
    prefix: text(0).map((each) => each.slice(0, 2)),
  },
  { requiredKeys: ['prefix'] },
);

function select(keys: Iterable<string>, { prefix = '', after = '', before, reverse, limit }: KeyBounds): string[] {
  const all = [...keys].filter(
    (key) => key.startsWith(prefix) && key > after && (before === undefined || key < before),
  );
  return (reverse ? all.sort().reverse() : all.sort()).slice(0, limit);
}

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`entries: on a ${user}, each range agrees with a sorted array, also with the own changes of a transaction`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const keys = new Set(await fc.sample(text(1), { numRuns: 1_500, seed: 1 }));
    // These values spread the keys over many pages.
    await clock.run(Promise.all([...keys].map((key) => maps.config.set(key, key.padEnd(300)))));
    const changes = fc.array(fc.tuple(text(1), fc.boolean()), { maxLength: 12 });
    for (const [range, own] of await fc.sample(fc.tuple(bounds, changes), { numRuns: 150, seed: 2 })) {
      t.deepEqual(keysOf(await clock.run(maps.config.entries(range))), select(keys, range), JSON.stringify(range));
      const first = select(keys, range).slice(0, own.length % 3);
      const all = [...own, ...first.map((key) => [key, false] as const)];
      const seen = maps.transaction(({ config }) => {
        for (const [key, isSet] of all)
          if (isSet) config.set(key, key.padEnd(300));
          else config.delete(key);
        return config.entries(range);
      });
      for (const [key, isSet] of all) keys[isSet ? 'add' : 'delete'](key);
      t.deepEqual(
        await clock.run(seen),
        select(keys, range).map((key) => ({ key, value: key.padEnd(300) })),
      );
    }
  });

  test(`getMany: on a ${user}, each key has its place, and bad input is refused`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const { stock } = maps;
    await clock.run(Promise.all([stock.set('a', 1), stock.set('b', 0)]));
    const [a, b] = [
      { key: 'a', value: 1, version: 1 },
      { key: 'b', value: 0, version: 2 },
    ];
    t.deepEqual(await clock.run(stock.getMany(['b', 'x', 'a', 'b'])), [b, undefined, a, b]);
    t.deepEqual(await clock.run(stock.getMany([])), []);
    const many = Array.from({ length: 4_096 }, (_, at) => `${at}`);
    t.is((await clock.run(stock.getMany(many))).length, 4_096);
    const inside = maps.transaction((all) => {
      all.stock.delete('a');
      return all.stock.getMany(['a', 'b', 'x']);
    });
    t.deepEqual(await clock.run(inside), [undefined, 0, undefined]);
    for (const keys of ['ab', [''], [1], Object.assign([], { length: 2 }), new Set(['a']), [...many, 'a']])
      await t.throwsAsync(stock.getMany(keys as never), { code: 'PAXAKOS_INVALID' });
    for (const options of [{ reverse: 'yes' }, { before: 1 }, { limit: 0 }, { end: 'a' }]) {
      await t.throwsAsync(stock.entries(options as never), { code: 'PAXAKOS_INVALID' });
      t.throws(() => stock.watchEntries(options as never), { code: 'PAXAKOS_INVALID' });
      const running = maps.transaction((all) => all.stock.entries(options as never));
      t.like(await clock.failure(running), { code: 'PAXAKOS_INVALID' });
    }
  });

  test(`getMany: on a ${user}, a key that is named twice counts once towards the limit of bytes`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { config } = await mapsOf(cluster);
    const keys = Array.from({ length: 9 }, (_, at) => `${at}`);
    for (const key of keys) await clock.run(config.set(key, key.padEnd(1_000_000)));
    const repeated = ['1', 'x', ...Array.from(keys, () => '0'), '2'];
    const found = await clock.run(config.getMany(repeated));
    t.deepEqual(
      found.map((item) => (item === undefined ? 'x' : String(item.value).trim())),
      repeated,
    );
    if (user === 'client')
      t.like(await clock.failure(config.getMany([...keys, '0'])), { code: 'PAXAKOS_INVALID', option: 'getMany' });
  });

  for (const [change, range, keys, result] of [
    ['a key appears', {}, { 'u/3': 1 }, 'u/2 u/3 u/4 u/6'],
    ['a key changes', {}, { 'u/2': 2 }, 'u/2 u/4 u/6'],
    ['a key disappears', {}, { 'u/2': undefined }, 'u/4 u/6'],
    ['one key replaces another', {}, { 'u/2': undefined, 'u/3': 1 }, 'u/3 u/4 u/6'],
    ['a key appears in an empty range', { after: 'u/6' }, { 'u/7': 1 }, 'u/7'],
    ['a key appears before the last one', { limit: 2 }, { 'u/3': 1 }, 'u/2 u/3'],
    ['the last key changes', { limit: 2 }, { 'u/4': 2 }, 'u/2 u/4'],
    ['the last key changes, in reverse', { limit: 2, reverse: true }, { 'u/4': 2 }, 'u/6 u/4'],
    ['a newer key appears, in reverse', { limit: 2, reverse: true }, { 'u/7': 1 }, 'u/7 u/6'],
    ['a key appears behind the limit', { limit: 2 }, { 'u/5': 1 }, undefined],
    ['a key appears behind the limit, in reverse', { limit: 2, reverse: true }, { 'u/3': 1 }, undefined],
    ['the bounds change', { after: 'u/2', before: 'u/6' }, { 'u/2': 2, 'u/6': 2, u0: 1, u: 1 }, undefined],
  ] as const)
    test(`H122: on a ${user}, a transaction ${result ? 'runs again' : 'commits'} if ${change}`, async (t) => {
      const cluster = await startedCluster();
      const { clock } = cluster;
      const [maps, other] = [await mapsOf(cluster), cluster.node('a').maps];
      await clock.run(Promise.all(['real', 'u/2', 'u/4', 'u/6'].map((key) => other.stock.set(key, 1))));
      await cluster.level();
      const interfere = () =>
        other.transaction(({ stock }) => {
          for (const [key, value] of Object.entries(keys))
            if (value) stock.set(key, value);
            else stock.delete(key);
        });
      const runs: string[] = [];
      const running = maps.transaction(({ stock, config }) => {
        const found = keysOf(stock.entries({ prefix: 'u/', ...range })).join(' ');
        config.set('found', found);
        // The first run of a client has no keys yet. The change of the leader overtakes that of the second run.
        if (stock.get('real') && runs.push(found) === 1) queueMicrotask(() => void interfere());
      });
      await clock.run(running);
      t.deepEqual(runs.slice(1), result ? [result] : []);
    });

  test(`H122: on a ${user}, transactions that overlap never exceed the count that they check`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const all = [await mapsOf(cluster), cluster.node('a').maps, (await cluster.connect('x', 'b')).maps];
    const logIn = (at: number) =>
      all[at % 3]?.transaction(({ stock }) => {
        const prefix = `user-${at % 20}/`;
        if (stock.entries({ prefix }).length >= 3) return false;
        stock.set(`${prefix}${at}`, 1);
        return true;
      });
    const types = entryTypesAt(cluster, 'a');
    const results = await clock.run(Promise.all(Array.from({ length: 600 }, (_, at) => logIn(at))));
    t.is(results.filter(Boolean).length, 60);
    t.is((await clock.run(cluster.node('a').maps.stock.entries())).length, 60);
    t.true(types.length < 60, `${types.length} entries`);
  });

  test(`transaction: on a ${user}, 300 that number their keys by the last one of a range all commit`, async (t) => {
    const cluster = await startedCluster();
    const all = [await mapsOf(cluster), cluster.node('a').maps, (await cluster.connect('x', 'b')).maps];
    const order = (at: number) =>
      all[at % 3]?.transaction(({ stock }) => {
        const next = (stock.entries({ prefix: 'order/', reverse: true, limit: 1 })[0]?.value ?? 1_000) + 1;
        stock.set(`order/${next}`, next);
        return next;
      });
    const numbers = await cluster.clock.run(Promise.all(Array.from({ length: 300 }, (_, at) => order(at))));
    t.is(new Set(numbers).size, 300);
  });

  test(`transaction: on a ${user}, loops over ranges that overlap commit after few runs`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    await clock.run(Promise.all(Array.from({ length: 500 }, (_, at) => maps.stock.set(`q/${1_000 + at}`, 1))));
    let runs = 0;
    const taking = maps.transaction(({ stock }) => {
      runs += 1;
      for (let taken = 0; ; taken += 1) {
        const [first] = stock.entries({ prefix: 'q/', limit: 1 });
        if (first === undefined) return taken;
        stock.delete(first.key);
      }
    });
    t.is(await clock.run(taking), 500);
    t.true(runs <= 13, `${runs} runs`);
    t.deepEqual(await clock.run(maps.stock.entries()), []);
  });
}

test('entries: a reversed range of several pages is from one moment, although its keys change between the pages', async (t) => {
  const cluster = new ClientCluster();
  let pages = 0;
  const authorize = async ({ isPrefix }: ClientRequest): Promise<boolean> => {
    if (isPrefix && ++pages === 2)
      await cluster.node('a').maps.transaction(({ config }) => {
        for (const key of ['7', '55', '4']) config.set(key, 'new');
        for (const key of ['6', '5']) config.delete(key);
      });
    return true;
  };
  cluster.clientsOptions = { authorize };
  await cluster.startLed();
  const { config } = cluster.node('a').maps;
  const sets = ['2', '3', '4', '5', '6'].map((key) => config.set(key, key > '4' ? 'x'.repeat(530_000) : 'old'));
  await cluster.clock.run(Promise.all(sets));
  const client = await cluster.connect('w');
  const items = await cluster.clock.run(client.maps.config.entries({ before: '7', reverse: true, limit: 3 }));
  t.deepEqual(
    items.map(({ key, value }) => `${key} ${String(value).slice(0, 3)}`),
    ['55 new', '4 new', '3 old'],
  );
});

test('authorize: a list leaves out a denied key, and a transaction rejects rather than count without it', async (t) => {
  const cluster = new ClientCluster();
  cluster.clientsOptions = { authorize: ({ key = '' }) => key.startsWith('own/') && key !== 'own/secret' };
  await cluster.startLed();
  const { clock } = cluster;
  await clock.run(
    Promise.all(['own/a', 'own/b', 'own/secret', 'z'].map((key) => cluster.node('a').maps.stock.set(key, 1))),
  );
  const { maps } = await cluster.connect('w');
  t.deepEqual(keysOf(await clock.run(maps.stock.entries({ prefix: 'own/', reverse: true, limit: 1 }))), ['own/b']);
  const count = (range: KeyBounds) => maps.transaction(({ stock }) => stock.set('own/a', stock.entries(range).length));
  await clock.run(count({ prefix: 'own/', limit: 2 }));
  for (const call of [
    () => count({ prefix: 'own/' }),
    () => count({ after: 'own/', limit: 1 }),
    () => maps.stock.getMany(['own/a', 'z']),
    () => maps.stock.entries({ reverse: true }),
    () => maps.stock.watchEntries({ prefix: 'z' }).next(),
    () => maps.stock.setLimits({ keysMax: 1 }),
  ])
    t.like(await clock.failure(call()), { code: 'PAXAKOS_FORBIDDEN' }, String(call));
  t.like(await clock.run(maps.stock.get('own/a')), { value: 2 });
});

test('H122: bounds among denied keys are refused whether a key lies between them or not', async (t) => {
  const cluster = new ClientCluster();
  let isDenied = true;
  cluster.clientsOptions = { authorize: ({ key = '' }) => !(isDenied && key.startsWith('secret/')) };
  await cluster.startLed();
  const { clock } = cluster;
  const { stock, config } = cluster.node('a').maps;
  await clock.run(Promise.all([stock.set('secret/m', 1), config.set('fetched', true)]));
  const { maps } = await cluster.connect('w');
  for (const bounds of [{ before: 'secret/a' }, { before: 'secret/z' }, { after: 'secret/z' }]) {
    isDenied = true;
    t.like(await clock.failure(maps.transaction(({ stock }) => stock.entries(bounds))), { code: 'PAXAKOS_FORBIDDEN' });
    // Here, the read passes, so the condition of the commit has to be refused.
    isDenied = false;
    const writing = maps.transaction(({ stock, config }) => {
      config.set('count', stock.entries(bounds).length);
      isDenied = config.get('fetched') === true;
    });
    t.like(await clock.failure(writing), { code: 'PAXAKOS_FORBIDDEN' });
  }
  t.deepEqual(await clock.run(maps.transaction(({ stock }) => stock.entries({ before: 'r' }))), []);
});

test('transaction: on a client, the keys of its ranges count towards the limits of its reads', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const own = cluster.node('a').maps;
  await clock.run(Promise.all(Array.from({ length: 4_097 }, (_, at) => own.stock.set(`${at}`, 1))));
  await clock.run(Promise.all(Array.from({ length: 9 }, (_, at) => own.config.set(`${at}`, 'x'.repeat(1e6)))));
  const { maps } = await cluster.connect('w');
  const count = (map: 'stock' | 'config', limit: number) =>
    maps.transaction((all) => {
      const { length } = all[map].entries({ limit });
      all.stock.set('z', length);
      return length;
    });
  t.is(await clock.run(count('stock', 4_096)), 4_096);
  t.is(await clock.run(count('config', 8)), 8);
  t.like(await clock.failure(count('stock', 4_097)), { code: 'PAXAKOS_INVALID' });
  t.like(await clock.failure(count('config', 9)), { code: 'PAXAKOS_INVALID' });
  const together = await clock.run(
    Promise.all(
      Array.from({ length: 10 }, (_, at) =>
        maps.transaction(({ stock, config }) => config.set(`sum/${at}`, stock.entries({ limit: 4_000 - at }).length)),
      ),
    ),
  );
  t.is(together.length, 10);
});
