// Goal: a schedule with a date runs once, whatever restarts, and its calls of `run` resolve. Method: a cluster on a virtual clock.
import { reservedNames } from '@paxakos/coordination/internal';
import test from 'ava';
import { dateAt, kinds, type Plan, type ScheduleCluster, scheduleCluster } from './schedule-cluster.ts';

const day = 86_400;
const joinAll = (cluster: ScheduleCluster, plan: Plan): Promise<unknown> =>
  Promise.all(cluster.workers.map((id) => cluster.join(id, plan)));
const errorOf = (call: Promise<unknown>): Promise<unknown> => call.catch((error: unknown) => error);

for (const kind of kinds) {
  test(`date on ${kind}: runs once across restarts, and each call resolves after the job`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const plan = { expression: dateAt(8.25), jobMs: 1_000 };
    void joinAll(cluster, plan);
    await cluster.passTo(2);
    t.like(await cluster.list(), [{ expression: '2027-01-01T00:00:08.250Z', nextAt: '2027-01-01T00:00:08.250Z' }]);
    for (const id of cluster.workers) {
      await cluster.clock.run(cluster.worker(id).stop());
      await cluster.boot(id);
    }
    const calls = cluster.workers.map((id) => cluster.join(id, plan).then(() => cluster.seconds));
    const resolvedAt = await cluster.clock.run(Promise.all(calls));
    t.true(cluster.lastCall.startedAt >= 8.25 && resolvedAt.every((at) => at >= (cluster.lastCall.endedAt as number)));
    await cluster.restart(cluster.workers[0], plan);
    await cluster.clock.run(cluster.join(cluster.workers[1], plan));
    await cluster.passTo(15);
    t.deepEqual(cluster.ticks, [8.25]);
    t.like(await cluster.list(), [{ nextAt: null, isOverdue: false, last: { outcome: 'succeeded' } }]);
    t.deepEqual(cluster.warnings, []);
    const refusal = await cluster.clock.run(errorOf(cluster.worker(cluster.workers[0]).schedules.trigger('report')));
    t.regex(String(refusal), /its date is over/);
  });

  test(`date on ${kind}: has retries after a failure and a crash`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const job: Plan['job'] = ({ attempt }) => attempt === 1 && Promise.reject(new Error('no'));
    const plan = { expression: dateAt(2), failed: 'retry', interrupted: 'retry', jobMs: 500, job } as const;
    const calls = new Map(cluster.workers.map((id) => [id, cluster.join(id, plan)]));
    await cluster.clock.until(() => cluster.calls.length === 2);
    cluster.worker(cluster.lastCall.id).kill();
    calls.delete(cluster.lastCall.id);
    await cluster.clock.run(Promise.all(calls.values()));
    t.is(cluster.attempts, '2#1 2#2 2#3');
  });

  test(`date on ${kind}: another date moves it for all processes, and a date that has run never returns`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [x, y, z] = cluster.workers;
    const first = cluster.join(x, { expression: dateAt(3) });
    await cluster.passTo(1);
    await cluster.clock.run(Promise.all([first, cluster.join(y, { expression: dateAt(5) })]));
    const later = cluster.join(x, { expression: dateAt(9) });
    await cluster.passTo(7);
    await cluster.clock.run(Promise.all([later, cluster.join(z, { expression: dateAt(5) })]));
    t.deepEqual(cluster.ticks, [5, 9]);
    t.regex(cluster.warnings.join(), /^[^,]*ignores the date 2027-01-01T00:00:05.000Z, because that or a later date/);
  });

  test(`date on ${kind}: remove cancels it, and a paused process does not repeat a run that was removed`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [x, y, z] = cluster.workers;
    const remove = (): Promise<boolean> => cluster.clock.run(cluster.worker(x).schedules.remove('report'));
    const all = joinAll(cluster, { expression: dateAt(3) });
    await cluster.passTo(2);
    t.true(await remove());
    await cluster.clock.run(all);
    t.deepEqual(await cluster.list(), []);
    const [paused, other] = [z, y].map((id) => cluster.join(id, { expression: dateAt(5) }));
    await cluster.passTo(4);
    cluster.pause(z);
    await cluster.clock.run(other as Promise<void>);
    t.true(await remove());
    cluster.resume(z);
    await cluster.clock.run(paused as Promise<void>);
    t.deepEqual(cluster.ticks, [5]);
    t.deepEqual(await cluster.list(), []);
  });

  test(`date on ${kind}: a call resolves if its process has missed the removal, and the name now repeats`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [x, , z] = cluster.workers;
    let isResolved = false;
    void cluster.join(z, { expression: dateAt(60) }).then(() => (isResolved = true));
    await cluster.passTo(2);
    cluster.pause(z);
    t.true(await cluster.clock.run(cluster.worker(x).schedules.remove('report')));
    void cluster.join(x);
    await cluster.passTo(5);
    cluster.resume(z);
    await cluster.passTo(9);
    t.true(isResolved);
    t.true(cluster.calls.length > 0 && cluster.calls.every(({ id }) => id === x));
  });
}

test('date: missed decides about one in the past, and one that may have been forgotten does not run', async (t) => {
  const cluster = await scheduleCluster('members');
  await cluster.clock.run(joinAll(cluster, { name: 'late', expression: dateAt(-6 * day) }));
  await cluster.clock.run(joinAll(cluster, { name: 'missed', expression: dateAt(-60), missed: 'skip' }));
  await cluster.clock.run(cluster.join('a', { name: 'old', expression: dateAt(-7 * day) }));
  t.deepEqual(cluster.ticks, [-6 * day]);
  t.like(await cluster.list(), [{ counts: { succeeded: 1 } }, { counts: { missed: 1 }, nextAt: null }, undefined]);
  t.regex(cluster.warnings.at(-1) as string, /"old" ignores the date .* more than 7 days ago/);
});

test('date: may be years ahead, and only a record that has ended expires', async (t) => {
  const cluster = await scheduleCluster('members');
  const lifetime = (): Promise<unknown> =>
    cluster
      .node('a')
      .read((state) => Reflect.get(state, 'maps').get(reservedNames.schedules.map.name, 'report\n')?.ttlMs, {
        consistency: 'linearizable',
      });
  const all = joinAll(cluster, { expression: dateAt(3_650 * day) });
  await cluster.passTo(2);
  t.is(await cluster.clock.run(lifetime()), undefined);
  cluster.step((3_650 * day - 10) * 1_000);
  await cluster.clock.run(all);
  t.deepEqual(cluster.ticks, [3_650 * day]);
  t.is(await cluster.clock.run(lifetime()), 8 * day * 1_000);
  // The clocks return, and reach the date again.
  cluster.step(-20_000);
  await cluster.clock.run(joinAll(cluster, { expression: dateAt(3_650 * day) }));
  t.is(cluster.calls.length, 1);
});

test('date: a pause skips it, a trigger adds a run, and a name cannot also repeat', async (t) => {
  const cluster = await scheduleCluster('members');
  const { schedules } = cluster.worker('a');
  const call = cluster.join('a', { expression: dateAt(3) });
  await cluster.clock.run(schedules.trigger('report'));
  await cluster.clock.run(schedules.pause('report'));
  t.regex(String(await cluster.clock.run(errorOf(cluster.join('b')))), /has a date; choose another name/);
  await cluster.passTo(4);
  await cluster.clock.run(Promise.all([schedules.resume('report'), call]));
  t.like(cluster.calls, [{ isTriggered: true }, undefined]);
  void cluster.join('a', { name: 'cron' });
  await cluster.passTo(5);
  const refusal = await cluster.clock.run(errorOf(cluster.join('b', { name: 'cron', expression: dateAt(9) })));
  t.regex(String(refusal), /repeats; choose another name/);
});
