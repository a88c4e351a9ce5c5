// Goal: an operation costs at most 1.5 times as much beside 10,000 unrelated keys, watches or waiting queries as beside 100. Method: count
// the steps of this package and of the maps, in all processes, while no time passes.
import { casesOf, stepCounter } from '@paxakos/testing';
import test from 'ava';
import { collect, mapUsers, startedCluster } from '../client-cluster.ts';

const stepsOf = stepCounter(['/packages/link/', '/packages/coordination/build/src/']);
const numbers = (count: number): readonly number[] => Array.from({ length: count }, (_, at) => at);

for (const [user, mapsOf] of casesOf(mapUsers, 'member'))
  test.serial(`growth: on a ${user}, no operation of maps depends on unrelated keys and watches`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const { stock } = maps;
    const watchOnce = async (keys: string | { readonly prefix: string }): Promise<void> => {
      for await (const _ of stock.watch(keys)) break;
    };
    const own = stock.watch('own/watched');
    const operations: Readonly<Record<string, (at: number) => Promise<unknown>>> = {
      set: (at) => stock.set('own/k', at),
      'add and delete': () => Promise.all([stock.set('own/new', 1), stock.delete('own/new')]),
      'watched set': (at) => Promise.all([stock.set('own/watched', at), own.next()]),
      get: () => stock.get('own/k'),
      transaction: () => maps.transaction((all) => all.stock.set('own/k', all.stock.get('own/k') ?? 0)),
      increment: () => stock.increment('own/k'),
      range: () => stock.entries({ prefix: 'own/' }),
      page: () => stock.entries({ after: 'own/watched', limit: 5 }),
      'delete a prefix': () => Promise.all([stock.set('own/new', 1), stock.delete({ prefix: 'own/n' })]),
      'watch a key': () => watchOnce('own/k'),
      'watch a prefix': () => watchOnce({ prefix: 'own/' }),
    };
    const costs: Record<string, number>[] = [];
    for (const [from, to] of [
      [0, 100],
      [100, 10_000],
    ] as const) {
      const keys = numbers(to)
        .slice(from)
        .map((at) => `${at % 4 < 2 ? 'before' : 'past'}/${at}`);
      await clock.run(Promise.all(keys.map((key) => stock.set(key, 0))));
      for (const [at, key] of keys.entries()) collect(stock.watch(at % 2 === 0 ? key : { prefix: `${key}/` }));
      await clock.pass(20);
      const cost: Record<string, number> = {};
      for (const [name, operate] of Object.entries(operations))
        cost[name] = await stepsOf(async () => {
          for (const at of numbers(name === 'set' ? 256 : 16)) await clock.run(operate(at));
        });
      costs.push(cost);
    }
    for (const name of Object.keys(operations)) {
      const ratio = (costs[1]?.[name] as number) / (costs[0]?.[name] as number);
      t.log(`${name}: ${ratio.toFixed(2)}`);
      t.true(ratio <= 1.5, name);
    }
  });

test.serial('growth: a lock entry wakes only the queries of clients that wait for its key', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { elections } = await cluster.connect('w');
  const costs: number[] = [];
  for (const [from, to] of [
    [0, 100],
    [100, 10_000],
  ] as const) {
    for (const at of numbers(to).slice(from)) collect(elections.watch(`${at}`));
    await clock.pass(20);
    costs.push(await stepsOf(() => clock.run(cluster.node('a').locks.using('x', () => {}))));
  }
  t.true((costs[1] as number) <= 1.5 * (costs[0] as number), costs.join(' and '));
});
