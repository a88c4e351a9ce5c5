// Goal: an operation on counters and ranges costs at most 1.5 times as much in a map of 60,000 keys as in one of 100. Method: count the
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
  const operations = new Map<string, () => Promise<unknown>>();
  for (const [user, mapsOf] of Object.entries(mapUsers)) {
    const { stock } = await mapsOf(cluster);
    const prefix = `${keyAt(50)}/`;
    await clock.run(stock.increment(keyAt(50)));
    operations.set(`${user}: increment`, () => stock.increment(keyAt(50)));
    operations.set(`${user}: range`, () => stock.entries({ prefix: 'k/', after: keyAt(50), limit: 10 }));
    operations.set(`${user}: delete`, () => Promise.all([stock.set(`${prefix}x`, 1), stock.delete({ prefix })]));
  }
  const few = new Map<string, number>();
  for (const count of [100, 60_000]) {
    await clock.run(Promise.all(Array.from({ length: count }, (_, at) => maps.stock.set(keyAt(at), 0))));
    await cluster.level();
    for (const [name, operate] of operations) {
      const steps = await stepsOf(async () => {
        for (let times = 0; times < 8; times += 1) await clock.run(operate());
      });
      if (count === 100) few.set(name, steps);
      else {
        const ratio = steps / (few.get(name) as number);
        t.log(`${name}: ${ratio.toFixed(2)}`);
        t.true(ratio <= 1.5, name);
      }
    }
  }
});
