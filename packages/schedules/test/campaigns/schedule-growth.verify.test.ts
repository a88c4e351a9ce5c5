// Goal: an operation costs at most 1.5 times as much beside 10,000 schedules as beside 100, and a process refuses more than 12,000.
// Method: count the steps of the packages above core, in all processes.
import { stepCounter } from '@paxakos/testing';
import test from 'ava';
import { kinds, range, scheduleCluster } from './schedule-cluster.ts';

const stepsOf = stepCounter([
  '/packages/link/dist/',
  '/packages/coordination/',
  '/packages/schedules/build/src/',
  '/leaser/',
]);

for (const kind of kinds)
  test.serial(`growth: on ${kind}, no operation of a schedule depends on the number of schedules`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const { clock, calls } = cluster;
    const [id] = cluster.workers;
    const { schedules } = cluster.worker(id);
    const idle = (at: number): Promise<void> => cluster.join(id, { name: `idle ${at}`, expression: 30 * 86_400_000 });
    const operations: Readonly<Record<string, () => Promise<unknown>>> = {
      'ten seconds with a tick each': async () => {
        const withdrawal = new AbortController();
        const running = cluster.join(id, { signal: withdrawal.signal });
        await clock.pass(10_000);
        withdrawal.abort();
        await clock.run(running);
        await clock.run(schedules.remove('report'));
      },
      trigger: async () => {
        const count = calls.length;
        await clock.run(schedules.trigger('idle 1'));
        await clock.until(() => calls.length > count);
        await clock.pass(500);
      },
      'run and remove': async () => {
        const withdrawal = new AbortController();
        const running = cluster.join(id, { name: 'new', expression: '@yearly', signal: withdrawal.signal });
        await clock.pass(20);
        withdrawal.abort();
        await clock.run(running);
        t.true(await clock.run(schedules.remove('new')));
      },
    };
    const costs: number[][] = [];
    for (const [first, last] of [
      [1, 100],
      [101, 10_000],
    ] as const) {
      for (const at of range(first, last)) void idle(at);
      // The other calls of the process go on meanwhile.
      for (const _ of range(1, 20)) await clock.run(cluster.worker(id).locks.holdersOf('other'));
      await cluster.list();
      t.deepEqual(cluster.warnings, []);
      t.is((await cluster.list()).length, last);
      await cluster.passTo(Math.ceil(cluster.seconds) + 1.5);
      const cost: number[] = [];
      for (const operate of Object.values(operations)) cost.push(await stepsOf(operate));
      costs.push(cost);
    }
    for (const [at, name] of Object.keys(operations).entries()) {
      const ratio = (costs[1]?.[at] as number) / (costs[0]?.[at] as number);
      t.log(`${name}: ${ratio.toFixed(2)}`);
      t.true(ratio <= 1.5, name);
    }
    for (const at of range(10_001, 12_000)) void idle(at);
    await t.throwsAsync(idle(0), { code: 'PAXAKOS_INVALID', message: /up to 12,000 schedules/ });
    await clock.run(cluster.worker(id).stop());
  });
