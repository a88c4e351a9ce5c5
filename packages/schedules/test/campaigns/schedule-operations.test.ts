// Goal: schedules keep their guarantees during an outage, a deployment and an upgrade, and after a restore. Method: members and clients on
// a virtual clock.

import type { Snapshot } from '@paxakos/core';
import test from 'ava';
import { kinds, range, ScheduleCluster, scheduleCluster } from './schedule-cluster.ts';

const hourMs = 3_600_000;

for (const kind of kinds) {
  test(`${kind}: nothing runs during an outage of 35 s, and all ticks run afterwards`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ expression: 4_000, missed: 'all' });
    await cluster.passTo(4.5);
    cluster.network.partition(['a'], ['b'], ['c', 'x', 'y', 'z']);
    await cluster.passTo(39.5);
    t.deepEqual(cluster.ticks, [4]);
    cluster.network.heal();
    await cluster.passTo(48.9);
    t.deepEqual(cluster.ticks, range(4, 48, 4));
  });

  test(`${kind}: a daily tick runs once if all processes are down at its time, and restart twice`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const everyone = [...new Set([...cluster.ids, ...cluster.workers])];
    for (const downMs of [4 * hourMs, hourMs, 0]) {
      cluster.joinAll({ expression: '0 3 * * *' });
      await cluster.clock.pass(5_000);
      for (const id of everyone) cluster.worker(id).kill();
      cluster.step(downMs);
      for (const id of everyone) await cluster.boot(id);
    }
    t.deepEqual(cluster.ticks, [3 * 3_600]);
  });

  test(`${kind}: during a deployment, the ticks of both expressions run once, and afterwards only the new ones`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ expression: '*/2 * * * * *' });
    for (const [at, id] of cluster.workers.entries()) {
      await cluster.passTo(4.6 + at * 4);
      await cluster.clock.run(cluster.worker(id).stop());
      await cluster.boot(id);
      void cluster.join(id, { expression: 3_000 });
    }
    await cluster.passTo(21.9);
    t.deepEqual(cluster.ticks, [2, 4, 6, 8, 9, 10, 12, 15, 18, 21]);
    t.like(await cluster.list(), [{ expression: 3_000, nextAt: '2027-01-01T00:00:24.000Z', counts: { missed: 0 } }]);
  });

  test(`${kind}: a new expression has no ticks in the past, and a due tick of the former one still runs`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const withdrawal = new AbortController();
    cluster.joinAll({ expression: '3 * * * * *', signal: withdrawal.signal });
    await cluster.passTo(1);
    withdrawal.abort();
    await cluster.passTo(6.5);
    cluster.joinAll({ expression: '2,5,8 * * * * *' });
    await cluster.passTo(8.9);
    t.deepEqual(cluster.ticks, [3, 8]);
  });

  for (const [plan, ticks] of [
    [{ missed: 'all' }, [11, 12, 13, 14]],
    [{ missed: 'all', interrupted: 'retry' }, range(3, 14)],
  ] as const)
    test(`${kind}, ${JSON.stringify(plan)}: after the restore of a backup from second 2, the first tick is ${ticks[0]}`, async (t) => {
      const lost = await scheduleCluster(kind);
      lost.joinAll(plan);
      await lost.passTo(2.9);
      const snapshot: Snapshot = await lost.node('a').takeSnapshot({ consistency: 'stale' });
      await lost.passTo(5.9);
      const cluster = await new ScheduleCluster(kind, 8).begin(10, { starting: { as: 'founder', snapshot } });
      cluster.joinAll(plan);
      await cluster.passTo(14.9);
      t.deepEqual(cluster.ticks, [...ticks]);
      t.true((cluster.calls[0]?.token as number) > lost.lastCall.token);
    });
}

test('schedules cost nothing while they are unused: no entry and no timer', async (t) => {
  const costs = [];
  for (const given of [{}, { without: 'schedules' } as const]) {
    const cluster = await new ScheduleCluster('members').begin(0, given);
    await cluster.clock.pass(6_000);
    costs.push([cluster.node('a').round, cluster.pending('a'), cluster.random()]);
  }
  t.deepEqual(costs[0], costs[1]);
});
