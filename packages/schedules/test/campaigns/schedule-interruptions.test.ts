// Goal: schedules keep their guarantees if the process of a run is killed, paused or stopped. Method: members and clients on a virtual
// clock.
import test from 'ava';
import { type Kind, kinds, type Plan, range, ScheduleCluster, scheduleCluster } from './schedule-cluster.ts';

/** Resolves to a cluster in which the run of the tick 10 has just begun. */
async function duringRun(kind: Kind, plan: Plan): Promise<ScheduleCluster> {
  const cluster = await new ScheduleCluster(kind).begin(9);
  cluster.joinAll({ expression: '10,16 * * * * *', jobMs: 1_000, ...plan });
  await cluster.clock.until(() => cluster.calls.length === 1);
  return cluster;
}

for (const kind of kinds) {
  for (const [plan, attempts] of [
    [{}, '10#1 16#1'],
    [{ interrupted: 'retry' }, '10#1 10#2 16#1'],
  ] as const) {
    test(`${kind}, ${JSON.stringify(plan)}: if the process of a run is killed, the runs are ${attempts}`, async (t) => {
      const cluster = await duringRun(kind, plan);
      cluster.worker(cluster.lastCall.id).kill();
      await cluster.passTo(17.9);
      t.is(cluster.attempts, attempts);
      t.like(await cluster.list(cluster.lastCall.id), [{ running: [], counts: { interrupted: 1, missed: 0 } }]);
      t.like(cluster.warnings, { length: 1 });
      t.regex(cluster.warnings[0] as string, /was interrupted in its run for 2027-01-01T00:00:10.000Z/);
    });

    test(`${kind}, ${JSON.stringify(plan)}: if the process of a run pauses, its signal is aborted, and the runs are ${attempts}`, async (t) => {
      const cluster = await duringRun(kind, { ...plan, jobMs: 1_500 });
      const { id, signal, check } = cluster.lastCall;
      cluster.pause(id);
      await cluster.passTo(15);
      t.throws(check, { code: 'PAXAKOS_LEASE_LOST' });
      cluster.resume(id);
      await cluster.passTo(17.9);
      t.true(signal.aborted);
      t.is(cluster.attempts, attempts);
    });

    test(`${kind}, ${JSON.stringify(plan)}: if a stop aborts a job, the runs are ${attempts}`, async (t) => {
      const cluster = await duringRun(kind, { ...plan, obeys: true, graceMs: 500 });
      await cluster.clock.run(cluster.worker(cluster.lastCall.id).stop());
      await cluster.passTo(17.9);
      t.is(cluster.attempts, attempts);
      t.true(
        (cluster.calls.find(({ attempt }) => attempt === 2)?.startedAt ?? 0) < 12,
        'nobody waits for the lock to expire',
      );
    });
  }

  test(`${kind}: a job that ends within graceMs of a stop has succeeded, and is not repeated`, async (t) => {
    const cluster = await duringRun(kind, { interrupted: 'retry', jobMs: 4_000, graceMs: 5_000 });
    await cluster.clock.run(cluster.worker(cluster.lastCall.id).stop());
    await cluster.passTo(16.9);
    t.is(cluster.attempts, '10#1 16#1');
    t.like(await cluster.list(cluster.lastCall.id), [{ counts: { succeeded: 1, interrupted: 0 } }]);
  });

  test(`${kind}: a tick that kills each of its processes has attemptsMax attempts`, async (t) => {
    const plan = { expression: '10 0 * * * *', interrupted: 'retry', attemptsMax: 2, jobMs: 1_000 } as const;
    const cluster = await duringRun(kind, plan);
    for (const count of [1, 2]) {
      await cluster.clock.until(() => cluster.calls.length === count);
      const { id } = cluster.lastCall;
      cluster.worker(id).kill();
      await cluster.boot(id);
      void cluster.join(id, plan);
    }
    await cluster.clock.pass(5_000);
    t.is(cluster.attempts, '10#1 10#2');
    t.like(await cluster.list(), [{ last: { outcome: 'interrupted', attempt: 2 } }]);
  });

  test(`${kind}: a stop at any moment of a claim neither drops nor repeats the tick`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const plan = { expression: 2_000, missed: 'all' } as const;
    cluster.network.setAll({ delayMs: 5 });
    cluster.joinAll(plan);
    for (const at of range(0, 7)) {
      await cluster.passTo(Math.ceil(cluster.seconds / 2) * 2 + 1.9);
      const { id } = cluster.lastCall;
      await cluster.clock.pass(100 + at * 12);
      await cluster.clock.run(cluster.worker(id).stop());
      await cluster.boot(id);
      void cluster.join(id, plan);
    }
    await cluster.passTo(Math.ceil(cluster.seconds / 2) * 2 + 1.9);
    t.deepEqual(cluster.ticks, range(2, cluster.seconds, 2));
  });
}
