// Goal: the changes of one turn share an entry, and still behave like single calls, on a member and on a client.

import { pause } from '@paxakos/core/plugin-kit';
import test from 'ava';
import type { ValueSchema } from '../src/index.ts';
import { ClientCluster, entryTypesAt, mapUsers, startedCluster } from './client-cluster.ts';

const resultsOf = async (calls: readonly Promise<unknown>[]): Promise<readonly unknown[]> =>
  (await Promise.allSettled(calls)).map((result) => ('reason' in result ? result.reason.code : result.value));

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`maps: the calls of one turn on a ${user} become one entry, each with its own outcome`, async (t) => {
    const cluster = new ClientCluster();
    await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c')]);
    await cluster.clock.pass(1_000);
    const { config, stock } = await mapsOf(cluster);
    const types = entryTypesAt(cluster, 'c');
    const key = 'ü\ud800';
    const calls = [config.set(key, 1), config.set(key, 2, { if: 'absent' }), stock.set(key, 3, { ttlMs: 90_000.5 })];
    const results = await cluster.clock.run(resultsOf([...calls, config.delete(key, { if: 1 }), config.set(key, 4)]));
    t.deepEqual(results, [{ version: 1 }, 'PAXAKOS_MAP_CONFLICT', { version: 2 }, undefined, { version: 4 }]);
    t.deepEqual(types, ['map/batch']);
    t.deepEqual(await cluster.clock.run(config.get(key)), { key, value: 4, version: 4 });
  });

  test(`maps: a few large values of a ${user} share an entry of up to 1 MB`, async (t) => {
    const cluster = await startedCluster();
    const { config } = await mapsOf(cluster);
    const types = entryTypesAt(cluster, 'c');
    const entriesFor = async (count: number, bytes: number): Promise<number> => {
      const calls = Array.from({ length: count }, (_, at) => config.set(`k${at}`, new Uint8Array(bytes)));
      await cluster.clock.run(Promise.all(calls));
      await cluster.level();
      return types.splice(0).filter((type) => type === 'map/batch').length;
    };
    t.is(await entriesFor(4, 200_000), 1);
    t.is(await entriesFor(4, 400_000), 2);
    t.is(await entriesFor(40, 10_000), 2);
  });

  test(`maps: the changes of a ${user} take effect in the order of their calls, even if frames are lost`, async (t) => {
    const cluster = await startedCluster();
    const { clock, network } = cluster;
    const { stock } = await mapsOf(cluster);
    await clock.run(stock.set('k', -1));
    network.setAll({ delayMs: 2, jitterMs: 30, loss: 0.2, duplication: 0.2 });
    const calls: Promise<{ readonly version: number }>[] = [];
    for (let count = 0; count < 30; count += 1) {
      calls.push(stock.set('k', count));
      await clock.pass(10);
    }
    t.deepEqual(
      (await clock.run(Promise.all(calls))).map(({ version }) => version),
      calls.map((_, at) => at + 2),
    );
  });

  test(`maps: a call of a ${user} that the voter hook refuses does not fail the other calls of its turn`, async (t) => {
    const isLarge = (entry: unknown): boolean => ((entry as { bytes?: Uint8Array })?.bytes?.length ?? 0) > 1_000;
    const cluster = await startedCluster(7, {
      voter: { contemplateProposal: (proposal) => ({ vote: isLarge(proposal.entry()) ? 'nay' : 'yea' }) },
    });
    const { config } = await mapsOf(cluster);
    const calls = [config.set('a', 1), config.set('b', 'x'.repeat(1_000)), config.set('c', 3)];
    t.deepEqual(await cluster.clock.run(resultsOf(calls)), [{ version: 1 }, 'PAXAKOS_UNACCEPTABLE', { version: 2 }]);
  });

  test(`maps: without a majority, each call of a ${user} ends with its signal, or after its own 30 s`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const { stock } = maps;
    await clock.run(stock.set('k', 0));
    for (const id of ['a', 'b']) cluster.pause(id);
    const abort = new AbortController();
    const { signal } = abort;
    const sent = stock.set('k', 1, { signal });
    await clock.pass(100);
    const queued = [stock.set('queued', 2, { signal }), stock.delete('k', { signal })];
    const reads = [
      stock.get('k', { signal }),
      stock.entries({ signal }),
      maps.transaction((all) => all.stock.get('k'), { signal }),
    ];
    const ends = [sent, ...queued, ...reads].map((call) => call.catch(({ code, effect }) => `${code} ${effect}`));
    await clock.pass(100);
    abort.abort();
    t.deepEqual(await clock.run(Promise.all(ends), 1), [
      'PAXAKOS_ABORTED unknown',
      ...Array(5).fill('PAXAKOS_ABORTED none'),
    ]);
    const timed = async (call: Promise<unknown>, since = clock.now): Promise<unknown> =>
      call.catch(({ code }) => [code, Math.round((clock.now - since) / 10_000)]);
    const first = timed(stock.set('late', 1));
    await clock.pass(5_000);
    const second = timed(stock.set('late', 2));
    t.deepEqual(await clock.run(Promise.all([first, second])), Array(2).fill(['PAXAKOS_NO_QUORUM', 3]));
    for (const id of ['a', 'b']) cluster.resume(id);
    t.is(await clock.run(stock.get('queued')), undefined);
    await t.throwsAsync(stock.get('k', { signal: 1 as never }), { code: 'PAXAKOS_INVALID' });
  });

  test(`maps: a transaction of a ${user} honours ttlMs and if`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const maps = await mapsOf(cluster);
    const { version } = await clock.run(maps.stock.set('k', 1));
    let attempts = 0;
    const stale = maps.transaction(({ config, stock }) => {
      attempts += 1;
      config.set('other', 1);
      stock.delete('k', { if: version + 1 });
    });
    t.like(await clock.failure(stale), { code: 'PAXAKOS_MAP_CONFLICT', current: version });
    t.true(attempts <= 2, 'a failed condition is not retried');
    const misspelt = maps.transaction(({ stock }) => stock.set('k', 2, { ttl: 5 } as object));
    t.like(await clock.failure(misspelt), { code: 'PAXAKOS_INVALID' });
    await clock.run(maps.transaction(({ stock }) => stock.set('k', 2, { if: version, ttlMs: 1_000 })));
    t.is((await clock.run(maps.stock.get('k')))?.value, 2);
    await clock.pass(1_500);
    t.deepEqual(await clock.run(Promise.all([maps.stock.entries(), maps.config.entries()])), [[], []]);
    // The key appears between the function and the commit.
    cluster.network.link('c', 'a').set({ delayMs: 20 });
    let other: Promise<unknown> | undefined;
    const never = new AbortController().signal;
    const racing = maps.transaction(({ stock }) => {
      // A client fetches the key after the function has run.
      other ??= pause(clock.view(), 10, never).then(() => cluster.node('a').maps.stock.set('new', 1));
      stock.set('new', 2, { if: 'absent' });
    });
    t.like(await clock.failure(racing), { code: 'PAXAKOS_MAP_CONFLICT' });
    await other;
  });
}

test('maps: calls keep their order although the schema is asynchronous, and store its output', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const validate = async (delayMs: unknown) => {
    await new Promise<void>((resolve) => clock.view().after(Number(delayMs), resolve));
    return delayMs === 20 ? { issues: [{ message: 'no' }] } : { value: Number(delayMs) * 100 };
  };
  const schema: ValueSchema<number> = { '~standard': { version: 1, validate } };
  const { stock } = (await cluster.connect('w', 'a', { maps: { config: true, stock: schema } })).maps;
  const calls = [stock.delete('k'), stock.set('k', 30), stock.set('k', 20), stock.delete('k'), stock.set('k', 5)];
  t.deepEqual(await clock.run(resultsOf(calls)), [
    undefined,
    { version: 1 },
    'PAXAKOS_INVALID',
    undefined,
    { version: 3 },
  ]);
  t.is((await clock.run(stock.get('k')))?.value, 500);
  const hanging = stock.set('k', 1e9);
  await clock.pass(1_000);
  t.deepEqual(await clock.run(resultsOf([hanging, stock.set('k', 1)])), ['PAXAKOS_INVALID', { version: 4 }]);
});

test('maps: the gets of one turn share one request, even if their values need several answers', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = (await cluster.connect('w', 'c')).maps;
  const keys = Array.from({ length: 100 }, (_, at) => `${at}`);
  await clock.run(Promise.all(keys.slice(1).map((key) => config.set(key, key))));
  await clock.run(config.get('0'));
  const { clients } = cluster.node('c');
  await clock.pass(1_000);
  const before = clients.requests;
  cluster.network.link('c', 'a').set({ delayMs: 50 });
  cluster.network.link('c', 'b').set({ delayMs: 50 });
  const reading = Promise.all(keys.map((key) => config.get(key)));
  await clock.pass(10);
  t.true(clients.requests > 0 && clients.requests <= before + 1);
  t.deepEqual(
    (await clock.run(reading)).map((item) => item?.value),
    [undefined, ...keys.slice(1)],
  );
  await clock.run(config.set('0', 'x'.repeat(600_000)));
  const large = await clock.run(Promise.all(['0', '0', '1', '0'].map((key) => config.get(key))));
  t.deepEqual(
    large.map((item) => String(item?.value).length),
    [600_000, 600_000, 1, 600_000],
  );
});

test('maps: a member refuses a batch of a later version', async (t) => {
  const cluster = await startedCluster();
  const client = await cluster.connect('w');
  const entry = { id: 'x', type: 'map/batch', bytes: Uint8Array.of(99) };
  t.like(await cluster.clock.failure(client.append(entry as never)), { code: 'PAXAKOS_INVALID' });
});
