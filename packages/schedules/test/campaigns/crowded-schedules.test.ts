// Goal: the cost of a schedule grows at most in proportion to its processes, and they delay no tick. Method: many clients on a virtual clock.
// The tests count log entries.
import test from 'ava';
import { Crowd } from './crowd.ts';
import { range } from './schedule-cluster.ts';

for (const [count, arrival, gapMs, entriesMax] of [
  [200, 'at once', 0, 300],
  [60, 'one after the other', 10, 50],
] as const)
  test(`H134: ${count} clients that begin a schedule ${arrival} write few entries each, and no tick is late`, async (t) => {
    const cluster = await Crowd.begin(count);
    await cluster.passTo(Math.ceil(cluster.seconds) + 0.5);
    const [before, first] = [cluster.node('a').round, Math.ceil(cluster.seconds)];
    for (const id of cluster.crowd) {
      void cluster.join(id);
      if (gapMs > 0) await cluster.clock.pass(gapMs);
    }
    await cluster.passTo(first + 2.5);
    const entries = cluster.node('a').round - before;
    t.deepEqual(cluster.ticks, range(first, first + 2));
    t.true(entries < entriesMax, `${entries} entries`);
    for (const { tick, startedAt } of cluster.calls) t.true(startedAt - tick < 0.15, `${tick} at ${startedAt}`);
  });

test('H134: if the preferred process of a schedule dies, 40 clients do not all write themselves into the vacancy', async (t) => {
  const cluster = await Crowd.begin(40);
  for (const id of cluster.crowd) void cluster.join(id);
  await cluster.passTo(Math.ceil(cluster.seconds) + 2.5);
  const [before, count] = [cluster.node('a').round, cluster.calls.length];
  cluster.worker(cluster.lastCall.id).kill();
  await cluster.clock.pass(3_000);
  const entries = cluster.node('a').round - before;
  t.is(cluster.calls.length, count + 3);
  t.true(entries < 55, `${entries} entries`);
});
