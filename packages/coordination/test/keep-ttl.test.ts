// Goal: `keepTtl` keeps a deadline on every way to change a key. Method: three members and a
// client on a virtual clock.
import test from 'ava';
import { pluginMap } from '../src/maps/plugin-map.ts';
import { mapUsers, startedCluster } from './client-cluster.ts';

for (const [user, mapsOf] of Object.entries(mapUsers)) {
  test(`keepTtl: a rate limit of 5 in 2 s permits 20 requests that are 460 ms apart, on a ${user}`, async (t) => {
    const cluster = await startedCluster();
    const { stock } = await mapsOf(cluster);
    const counts: number[] = [];
    for (let request = 0; request < 20; request += 1) {
      counts.push(await cluster.clock.run(stock.increment('ip', 1, { ttlMs: 2_000, keepTtl: true })));
      await cluster.clock.pass(460);
    }
    t.deepEqual(counts, Array.from({ length: 4 }, () => [1, 2, 3, 4, 5]).flat());
  });

  test(`keepTtl: a key that changes all the time expires at its first deadline, on a ${user}`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const all = await mapsOf(cluster);
    const recipe = pluginMap(all, 'acme/data').map;
    const longer = { ttlMs: 60_000, keepTtl: true };
    const changes = {
      set: () => all.stock.set('set', 1, { keepTtl: true }),
      longer: () => all.stock.set('longer', 1, longer),
      increment: () => all.stock.increment('increment', 1, { keepTtl: true }),
      transaction: () => all.transaction(({ stock }) => stock.set('transaction', 1, longer)),
      recipe: () => recipe.increment('recipe', 1, longer),
    };
    const setAt = clock.now;
    const lives = Object.entries(changes).map(async ([key, change]) => {
      const map = key === 'recipe' ? recipe : all.stock;
      await map.set(key, 0, { ttlMs: 1_000 });
      const expiry = (async () => {
        for await (const { value } of map.watch(key)) if (value === undefined) break;
        return clock.now - setAt;
      })();
      let livedMs: number | undefined;
      void expiry.then((ms) => (livedMs = ms));
      while (livedMs === undefined && clock.now < setAt + 2_000) {
        await change();
        await new Promise<void>((resolve) => clock.view().after(25, resolve));
      }
      return livedMs ?? 0;
    });
    for (const livedMs of await clock.run(Promise.all(lives)))
      t.true(livedMs >= 1_000 && livedMs < 1_600, `${livedMs}`);
  });

  test(`keepTtl: ttlMs applies to a key without a deadline, and a call without keepTtl begins anew, on a ${user}`, async (t) => {
    const cluster = await startedCluster();
    const { clock } = cluster;
    const { stock } = await mapsOf(cluster);
    const keys = async () => (await clock.run(stock.entries({ prefix: '' }))).map(({ key }) => key);
    void stock.set('lasting', 0);
    void stock.set('lasting', 1, { ttlMs: 1_000, keepTtl: true });
    void stock.set('new', 1, { keepTtl: true });
    await clock.run(stock.set('renewed', 1, { ttlMs: 1_000, keepTtl: true }));
    await clock.pass(900);
    await clock.run(stock.increment('renewed', 1, { keepTtl: false }));
    await clock.pass(800);
    t.deepEqual(await keys(), ['new', 'renewed']);
    await t.throwsAsync(stock.set('k', 1, { keepTtl: 1 as never }), { message: /^set\.keepTtl is 1: pass true/ });
  });
}

test('keepTtl: keeps what an earlier change of the same transaction has left', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  const [short, long] = [{ ttlMs: 1_000 }, { ttlMs: 60_000 }];
  await clock.run(Promise.all(['deleted', 'lasting', 'renewed', 'kept'].map((key) => maps.stock.set(key, 0, short))));
  await clock.run(
    maps.transaction(({ stock }) => {
      stock.delete('deleted');
      stock.set('lasting', 1);
      stock.set('renewed', 1, long);
      stock.set('kept', 1, { ...long, keepTtl: true });
      stock.set('new', 1, short);
      stock.set('newKept', 1, { ...short, keepTtl: true });
      for (const key of ['deleted', 'lasting', 'renewed', 'kept', 'new']) stock.set(key, 2, { keepTtl: true });
      stock.set('newKept', 2, { ...long, keepTtl: true });
    }),
  );
  await clock.pass(2_000);
  const left = (await clock.run(maps.stock.entries({ prefix: '' }))).map(({ key, value }) => `${key}=${value}`);
  t.deepEqual(left, ['deleted=2', 'lasting=2', 'renewed=2']);
});
