// Goal: a job that should finish during a deployment can use locks and schedules during its grace. Method: a cluster on a virtual clock.
import test from 'ava';
import { dateAt, kinds, scheduleCluster } from './schedule-cluster.ts';

for (const kind of kinds)
  test(`grace on ${kind}: the job keeps its inner lock, takes another, and controls schedules`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [x, y] = cluster.workers;
    const { clock, locks, schedules, stop } = cluster.worker(x);
    void cluster.join(y, { name: 'other', expression: '@yearly' });
    void cluster.join(x, { name: 'unused', expression: '@yearly' });
    const results: unknown[] = [];
    const job = async (): Promise<void> => {
      await locks.using('held', () => new Promise<void>((resolve) => void clock.after(6_000, resolve)));
      results.push(await locks.using('late', () => 'late'));
      await schedules.pause('other');
      await schedules.trigger('other');
      results.push(await schedules.remove('unused'), (await schedules.list()).length);
    };
    void cluster.join(x, { expression: dateAt(2), graceMs: 30_000, job });
    await cluster.passTo(3);
    await cluster.clock.run(stop());
    t.deepEqual(results, ['late', true, 2]);
    t.true(cluster.seconds < 12);
    t.like(await cluster.list(y), [{ isPaused: true }, { last: { outcome: 'succeeded' } }]);
    t.deepEqual(cluster.warnings, []);
  });
