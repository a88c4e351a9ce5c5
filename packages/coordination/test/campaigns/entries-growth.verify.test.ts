// Goal: reading a whole map costs the member the same for each key, however many there are. Method: count the steps of the maps' state.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { startedCluster } from '../client-cluster.ts';

const stepsOf = stepCounter('/packages/coordination/build/src/state/');
/** Successive keys are far apart, so the orders of keys and of versions differ. */
const keyAt = (at: number): string => `${Math.imul(at, 2_654_435_761) >>> 0}`;

test('growth: entries() and the start of a watch are linear, and keep the order of the changes', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { config } = (await cluster.connect('w', 'c')).maps;
  const value = 'v'.repeat(2_000);
  const reads = {
    entries: async () => (await config.entries()).map(({ key }) => key),
    async watch(count: number) {
      const keys: string[] = [];
      for await (const { key } of config.watch({ prefix: '' })) if (keys.push(key) === count) break;
      return keys;
    },
  };
  const few = new Map<string, number>();
  for (const count of [600, 6_000]) {
    const keys = Array.from({ length: count }, (_, at) => keyAt(at));
    await clock.run(Promise.all(keys.map((key) => cluster.node('a').maps.config.set(key, value))));
    await cluster.level();
    await clock.pass(2_000);
    for (const [name, read] of Object.entries(reads)) {
      const steps = await stepsOf(async () => t.is((await clock.run(read(count))).join(), keys.join(), name));
      if (!few.has(name)) few.set(name, steps / count);
      const ratio = steps / count / (few.get(name) as number);
      t.true(ratio <= 1.2, `${name}: ${ratio}`);
    }
  }
});
