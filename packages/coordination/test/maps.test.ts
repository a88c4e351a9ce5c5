// Goal: `node.maps` reads and changes maps that all nodes share, and says why a change has failed.
import test from 'ava';
import type { MapConflictError } from '../src/index.ts';
import { startedCluster } from './coordination-cluster.ts';

test('maps: a value that one node sets can be read on every node', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { version } = await clock.run(cluster.node('a').maps.config.set('limit', { max: 10 }));
  for (const { maps } of cluster.nodes)
    t.deepEqual(await clock.run(maps.config.get('limit')), { key: 'limit', value: { max: 10 }, version });
  t.is(await clock.run(cluster.node('b').maps.config.get('other')), undefined);
  t.is(await clock.run(cluster.node('b').maps.stock.get('limit')), undefined);
  await cluster.stopAll();
});

test("maps: entries() lists one map's keys, ordered by when they last changed", async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config, stock } = cluster.node('a').maps;
  for (const key of ['x', 'y', 'z', 'x']) await clock.run(config.set(key, key));
  await clock.run(stock.set('x', 1));
  await clock.run(config.delete('z'));
  const entries = await clock.run(cluster.node('b').maps.config.entries());
  t.deepEqual(
    entries.map(({ key }) => key),
    ['y', 'x'],
  );
  await cluster.stopAll();
});

test("maps: a conditional change applies only if the key's version matches, and the error contains the current version", async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('a').maps;
  const first = await clock.run(config.set('limit', 1, { if: 'absent' }));
  const conflict = { code: 'PAXAKOS_MAP_CONFLICT', map: 'config', key: 'limit', current: first.version };
  t.like(await clock.failure(config.set('limit', 2, { if: 'absent' })), conflict);
  const second = await clock.run(config.set('limit', 2, { if: first.version }));
  t.true(second.version > first.version);
  t.like(await clock.failure(config.delete('limit', { if: first.version })), { ...conflict, current: second.version });
  await clock.run(config.delete('limit', { if: second.version }));
  t.like(await clock.failure(config.set('limit', 3, { if: second.version })), { ...conflict, current: undefined });
  await clock.run(config.delete('limit'));
  t.is(await clock.run(config.get('limit')), undefined);
  await cluster.stopAll();
});

test("maps: a missing key's version still acts as a condition, so retries never overwrite a value", async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const [{ config }, other] = [cluster.node('a').maps, cluster.node('b').maps.config];
  const item = await clock.run(config.get('limit'));
  await clock.run(other.set('limit', 1));
  const { current } = (await clock.failure(config.set('limit', 2, { if: item?.version }))) as MapConflictError;
  await clock.run(other.delete('limit'));
  const missing = (await clock.failure(config.set('limit', 2, { if: current }))) as MapConflictError;
  await clock.run(other.set('limit', 3));
  const conflict = { code: 'PAXAKOS_MAP_CONFLICT' };
  t.like(await clock.failure(config.set('limit', 2, { if: missing.current })), conflict);
  t.like(await clock.failure(config.delete('limit', { if: missing.current })), conflict);
  t.is((await clock.run(config.get('limit')))?.value, 3);
  await clock.run(config.set('other', 1, { if: missing.current }));
  await cluster.stopAll();
});

test('maps: a transaction changes several maps at once, and sees its own changes', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  await clock.run(maps.stock.set('apple', 5));
  const left = await clock.run(
    maps.transaction(({ config, stock }) => {
      stock.set('apple', (stock.get('apple') ?? 0) - 1);
      config.set('sold', 'apple');
      config.delete('other');
      return stock.get('apple');
    }),
  );
  t.is(left, 4);
  const { stock, config } = cluster.node('b').maps;
  t.is((await clock.run(stock.get('apple')))?.value, 4);
  t.is((await clock.run(config.get('sold')))?.value, 'apple');
  await cluster.stopAll();
});

test('maps: conflicting transactions are retried, so none of them is lost', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const calls = Array.from({ length: 60 }, (_, call) =>
    cluster.nodes[call % 3]?.maps.transaction(({ stock }) => stock.set('apple', (stock.get('apple') ?? 0) + 1)),
  );
  await clock.run(Promise.all(calls));
  t.is((await clock.run(cluster.node('a').maps.stock.get('apple')))?.value, 60);
  await cluster.stopAll();
});

test('maps: conflicting transactions that begin together on one node need one attempt', async (t) => {
  const cluster = await startedCluster();
  const { maps } = cluster.node('a');
  let attempts = 0;
  const increase = (): Promise<void> =>
    maps.transaction(({ stock }) => {
      attempts += 1;
      stock.set('apple', (stock.get('apple') ?? 0) + 1);
    });
  await cluster.clock.run(Promise.all(Array.from({ length: 50 }, increase)));
  t.is((await cluster.clock.run(maps.stock.get('apple')))?.value, 50);
  t.is(attempts, 50);
  await cluster.stopAll();
});

test('maps: a transaction whose function throws, or is asynchronous, changes nothing', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  const failure = new Error('sold out');
  const failing = maps.transaction(({ stock }) => {
    stock.set('apple', -1);
    throw failure;
  });
  t.is(await clock.failure(failing), failure);
  const late = maps.transaction(async ({ stock }) => {
    stock.set('apple', -1);
    throw failure;
  });
  const refusal = await clock.failure(late);
  t.like(refusal, { code: 'PAXAKOS_INVALID', option: 'transaction' });
  t.regex(String(refusal), /transaction got a function that returns a promise: remove async/);
  t.is(await clock.run(maps.stock.get('apple')), undefined);
  await cluster.stopAll();
});

test('maps: invalid arguments are refused, and nothing is appended', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('a').maps;
  const calls = [
    () => config.get(''),
    () => config.set('k'.repeat(1_025), 1),
    () => config.set('k', undefined),
    () => config.set('k', 'x'.repeat(2 ** 20)),
    () => config.set('k', 1, { ttlMs: 0 }),
    () => config.set('k', 1, { if: 1.5 }),
    () => config.set('k', 1, { ttl: 5 } as object),
    () => config.delete('k', { if: 'present' as never }),
    async () => config.watch('k', { after: -1 }),
    async () => config.watch({ prefx: 'k' } as never),
    async () => config.watch({} as never),
  ];
  const { round } = cluster.node('a');
  for (const call of calls) t.like(await clock.failure(call()), { code: 'PAXAKOS_INVALID' }, call.toString());
  t.is(cluster.node('a').round, round);
  await cluster.stopAll();
});

test('maps: a delete does not overtake a set that was called before it', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = cluster.node('a').maps;
  await clock.run(Promise.all([config.set('key', 1), config.delete('key')]));
  t.is(await clock.run(config.get('key')), undefined);
  await cluster.stopAll();
});
