// Goal: an operation on counters and ranges costs at most 1.5 times as much in a map of 100,000 keys as in one of 1,000. Method: count the
// steps of this package and of the maps, in all processes.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { mapUsers, startedCluster } from '../client-cluster.ts';

const stepsOf = stepCounter(['/packages/link/', '/packages/coordination/build/src/']);
const keyAt = (at: number): string => `k/${100_000 + at}`;

test('growth: counters and ranges do not depend on the number of keys, on a member and on a client', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { maps } = cluster.node('a');
  await clock.run(maps.setLimits({ keysMax: 200_000 }));
  const operations = new Map<string, () => Promise<unknown>>();
  for (const [user, mapsOf] of Object.entries(mapUsers)) {
    const all = await mapsOf(cluster);
    const { stock } = all;
    const prefix = `${keyAt(50)}/`;
    await clock.run(stock.increment(keyAt(50)));
    operations.set(`${user}: increment`, () => stock.increment(keyAt(50)));
    operations.set(`${user}: range`, () => stock.entries({ prefix: 'k/', after: keyAt(50), limit: 10 }));
    operations.set(`${user}: delete`, () => Promise.all([stock.set(`${prefix}x`, 1), stock.delete({ prefix })]));
    const newest = { prefix: 'k/', reverse: true, limit: 10 };
    operations.set(`${user}: the ten newest`, () => stock.entries(newest));
    operations.set(`${user}: the ten newest in a transaction`, () =>
      all.transaction((view) => view.config.set('newest', view.stock.entries(newest).length)),
    );
    operations.set(`${user}: the ten newest, live`, async () => {
      const lists = stock.watchEntries(newest);
      await lists.next();
      await Promise.all([lists.next(), stock.increment('k/last')]);
      await lists.return?.();
    });
  }
  const few = new Map<string, number>();
  for (const count of [1_000, 100_000]) {
    for (let from = 0; from < count; from += 1_000)
      await clock.run(Promise.all(Array.from({ length: 1_000 }, (_, at) => maps.stock.set(keyAt(from + at), 0))));
    await cluster.level();
    for (const [name, operate] of operations) {
      const steps = await stepsOf(async () => {
        for (let times = 0; times < 8; times += 1) await clock.run(operate());
      });
      if (count === 1_000) few.set(name, steps);
      else {
        const ratio = steps / (few.get(name) as number);
        t.log(`${name}: ${ratio.toFixed(2)}`);
        t.true(ratio <= 1.5, name);
      }
    }
  }
});
