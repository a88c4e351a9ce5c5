// Goal: `pause`, `resume`, `remove` and `history` work from any process, and an expression ends with its last process. Method: members and
// clients on a virtual clock.
import { pluginMap, reservedNames } from '@paxakos/coordination/internal';
import test from 'ava';
import { type Call, kinds, range, ScheduleCluster, scheduleCluster } from './schedule-cluster.ts';

const hourMs = 3_600_000;
const invalid = (message: RegExp) => ({ code: 'PAXAKOS_INVALID', message });

for (const kind of kinds) {
  test(`${kind}: a pause outlasts a deployment with a new expression, lets a trigger run, and ends without a flood`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const schedules = () => cluster.worker(cluster.workers[2]).schedules;
    cluster.joinAll({ missed: 'all' });
    await cluster.passTo(2.5);
    for (const _ of [1, 2]) await cluster.clock.run(schedules().pause('report'));
    for (const id of cluster.workers) await cluster.restart(id, { expression: 2_000, missed: 'all' });
    await cluster.clock.run(schedules().trigger('report'));
    cluster.step(hourMs);
    await cluster.passTo(3_620.5);
    t.like(await cluster.list(), [{ isPaused: true, isOverdue: false, nextAt: null }]);
    t.like(cluster.calls.splice(0), [{ tick: 1 }, { tick: 2 }, { isTriggered: true }]);
    for (const _ of [1, 2]) await cluster.clock.run(schedules().resume('report'));
    await cluster.passTo(3_624.5);
    t.deepEqual(cluster.ticks, [3_622, 3_624]);
    t.like(await cluster.list(), [{ isPaused: false, counts: { succeeded: 5, missed: 0 } }]);
  });

  test(`${kind}: a trigger that meets the end of a run does not make that end conflict`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id] = cluster.workers;
    const { schedules } = cluster.worker(id);
    const job = () => cluster.calls.length < 10 && void schedules.trigger('report');
    void cluster.join(id, { expression: '@yearly', job });
    await cluster.passTo(1);
    let writes = 0;
    cluster.node('a').on('apply', ({ entry }) => entry?.type === ('map/batch' as string) && writes++);
    await cluster.clock.run(schedules.trigger('report'));
    await cluster.passTo(3);
    t.like(await cluster.list(), [{ counts: { succeeded: 10 } }]);
    t.true(writes <= 30, `${writes} entries, but a run needs only three: its trigger, its claim and its end`);
  });

  test(`${kind}: a pause holds a retry back, and counts the ticks that were due`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const { schedules } = cluster.worker(cluster.workers[0]);
    const job = ({ attempt, tick }: { attempt: number; tick: number }) =>
      tick === 1 && attempt === 1 && Promise.reject(new Error('no paper'));
    cluster.joinAll({ missed: 'all', failed: 'retry', backoffMs: 3_000, job });
    await cluster.passTo(3.5);
    await cluster.clock.run(schedules.pause('report'));
    await cluster.passTo(8.5);
    t.is(cluster.attempts, '1#1');
    await cluster.clock.run(schedules.resume('report'));
    await cluster.passTo(9.5);
    t.is(cluster.attempts, '1#1 1#2 9#1');
    t.like(await cluster.list(), [{ counts: { missed: 2 } }]);
  });

  test(`${kind}: remove refuses a schedule that a process runs, and removes it once that process is dead`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id, other] = cluster.workers;
    const { schedules } = cluster.worker(other);
    void cluster.join(id);
    await cluster.passTo(1.5);
    for (const caller of [id, other])
      await t.throwsAsync(cluster.clock.run(cluster.worker(caller).schedules.remove('report')), invalid(/pause\(\)/));
    await cluster.passTo(2.5);
    t.like(await cluster.list(), [{ counts: { succeeded: 2 } }]);
    cluster.worker(id).kill();
    t.true(await cluster.clock.run(schedules.remove('report')));
    for (const call of ['pause', 'resume', 'history'] as const)
      await t.throwsAsync(cluster.clock.run<unknown>(schedules[call]('report')), invalid(/no such schedule/));
  });

  test(`${kind}: remove refuses a schedule whose only process is blocked in a run, until its lock expires`, async (t) => {
    const cluster = new ScheduleCluster(kind);
    cluster.clientsOptions = { authorize: ({ operation }) => operation === 'schedule' };
    await cluster.begin();
    const [id, other] = cluster.workers;
    const remove = () => cluster.clock.run(cluster.worker(other).schedules.remove('report'));
    void cluster.join(id, { jobMs: 1_000, durationMs: 20_000 });
    await cluster.passTo(1.5);
    cluster.pause(id);
    await t.throwsAsync(remove(), invalid(/pause\(\)/));
    await cluster.passTo(35);
    t.true(await remove());
  });

  test(`${kind}: a pause drops the ticks that a new expression has left waiting`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id, other] = cluster.workers;
    const { schedules } = cluster.worker(other);
    void cluster.join(id, { missed: 'all', jobMs: 6_000 });
    await cluster.passTo(5.5);
    void cluster.join(other, { missed: 'all', expression: 1_000 });
    await cluster.clock.run(schedules.pause('report'));
    await cluster.passTo(8.2);
    await cluster.clock.run(schedules.resume('report'));
    await cluster.passTo(9.9);
    t.deepEqual(cluster.ticks, [1, 9]);
    t.like(await cluster.list(), [{ counts: { missed: 4 } }]);
  });

  test(`${kind}: a trigger has its retries during a pause, so that none waits for the resume`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const { schedules } = cluster.worker(cluster.workers[0]);
    cluster.joinAll({ expression: '@yearly', failed: 'retry', job: () => Promise.reject(new Error('no paper')) });
    await cluster.clock.run(schedules.pause('report'));
    await cluster.clock.run(schedules.trigger('report'));
    await cluster.passTo(6);
    t.like(cluster.calls.splice(0), [{ attempt: 1 }, { attempt: 2 }, { attempt: 3 }]);
    await cluster.clock.run(schedules.resume('report'));
    await cluster.passTo(10);
    t.deepEqual(cluster.calls, []);
  });

  for (const blockMs of [0, 12_000])
    test(`${kind}: a process that starts keeps the due ticks of its expression while a rival is listed, after a block of ${blockMs} ms`, async (t) => {
      const cluster = await scheduleCluster(kind);
      const [old, first, second] = cluster.workers;
      const plan = { expression: 1_000, missed: 'all', durationMs: 60_000 } as const;
      const { clock } = cluster.worker(first);
      const job = ({ tick }: Call) =>
        tick === 1 && new Promise<void>((resolve) => clock.after(blockMs + 6_000, resolve));
      void cluster.join(old, { ...plan, expression: '0 3 1 1 *' });
      await cluster.list(old);
      void cluster.join(first, { ...plan, job });
      await cluster.passTo(3.5);
      while ((await cluster.list(old))[0]?.expression === 1_000) await cluster.clock.pass(50);
      if (blockMs > 0) cluster.pause(first);
      await cluster.clock.pass(blockMs);
      void cluster.join(second, plan);
      await cluster.list(second);
      if (blockMs > 0) cluster.resume(first);
      await cluster.passTo(34.9);
      t.deepEqual(cluster.ticks, range(1, 34));
    });

  test(`${kind}: the expression of a former canary has no ticks in the past when it returns`, async (t) => {
    const cluster = await new ScheduleCluster(kind).begin(12 * 3_600);
    const [id, canary] = cluster.workers;
    const withdrawal = new AbortController();
    void cluster.join(id, { expression: '0 5 * * *' });
    await cluster.list(id);
    void cluster.join(canary, { expression: '0 14 * * *', signal: withdrawal.signal });
    await cluster.list(canary);
    withdrawal.abort();
    await cluster.clock.pass(5_000);
    cluster.step(3 * hourMs);
    await cluster.clock.pass(6_000);
    void cluster.join(canary, { expression: '0 14 * * *' });
    await cluster.clock.pass(6_000);
    t.deepEqual(cluster.ticks, []);
  });

  for (const end of ['stop', 'kill'] as const)
    test(`${kind}: after the ${end} of a canary, its expression is not listed, and a restart does not run its tick`, async (t) => {
      const cluster = await new ScheduleCluster(kind).begin(12 * 3_600);
      const [first, second, canary] = cluster.workers;
      const plan = { expression: '0 5 * * *' };
      for (const id of [first, second]) void cluster.join(id, plan);
      await cluster.clock.pass(1_000);
      void cluster.join(canary, { expression: '0 14 * * *' });
      await cluster.clock.pass(end === 'stop' ? 100 : 20_000);
      await cluster.clock.run(Promise.resolve(cluster.worker(canary)[end]()));
      await cluster.clock.pass(5_000);
      t.like(await cluster.list(), [{ ...plan, nextAt: '2027-01-02T05:00:00.000Z' }]);
      await cluster.boot(canary);
      cluster.step(11.5 * hourMs);
      await cluster.restart(first, plan);
      await cluster.clock.pass(6_000);
      t.deepEqual(cluster.ticks, []);
    });

  test(`${kind}: history has the latest 20 runs, the latest first`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll({ jobMs: 30, job: ({ tick }) => tick === 21 && Promise.reject(new Error('no paper')) });
    t.deepEqual(await cluster.history(), []);
    await cluster.passTo(22.9);
    const expected = cluster.calls.slice(2).map(({ id, scheduledAt, tick }) => ({
      scheduledAt: scheduledAt.toISOString(),
      node: id,
      attempt: 1,
      durationMs: 30,
      ...(tick === 21 ? { outcome: 'failed', error: 'Error: no paper' } : { outcome: 'succeeded', error: null }),
    }));
    t.like(await cluster.history(), expected.reverse());
    t.is((await cluster.history()).length, 20);
  });

  test(`${kind}: an expression of AWS is refused, but a stored schedule keeps running with it`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id] = cluster.workers;
    const expression = '0 12 * * ? *';
    const refused = cluster.join(id, { expression: `CRON_TZ=Asia/Tokyo ${expression}` }).catch((error) => error);
    t.deepEqual(await cluster.list(), []);
    t.regex((await refused).message, /AWS.*'0 12 \* \* \*'/);
    // The previous release has stored the expression.
    const withdrawal = new AbortController();
    const former = cluster.join(id, { expression: '0 12 * * * *', signal: withdrawal.signal });
    await cluster.list();
    withdrawal.abort();
    await cluster.clock.run(former);
    const { map } = pluginMap(cluster.worker('a').maps, reservedNames.schedules.map.name);
    const [stored] = await cluster.clock.run(map.entries());
    await cluster.clock.run(map.set(stored?.key as string, { ...(stored?.value as object), expression }));
    cluster.step(715_000);
    void cluster.join(id, { expression });
    await cluster.passTo(725);
    t.deepEqual(cluster.ticks, [720]);
    t.regex(cluster.warnings.join('\n'), /^the schedule "report" .*AWS.*'0 12 \* \* \*'[^\n]*$/);
  });

  test(`${kind}: the time zone BST is refused, but a stored schedule keeps running with it`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [id] = cluster.workers;
    const expression = '12 * * * *';
    const withdrawal = new AbortController();
    const former = cluster.join(id, { expression, timeZone: 'Europe/London', signal: withdrawal.signal });
    await cluster.list();
    withdrawal.abort();
    await cluster.clock.run(former);
    for (const name of ['report', 'new']) {
      let refusal = '';
      cluster.join(id, { name, expression, timeZone: 'BST' }).catch((error) => (refusal = error.message));
      await cluster.passTo(name === 'new' ? 4 : 2);
      t.regex(refusal, /"BST".*Asia\/Dhaka.*'Europe\/London'/);
    }
    // The previous release has stored the zone.
    const { map } = pluginMap(cluster.worker('a').maps, reservedNames.schedules.map.name);
    const [stored] = await cluster.clock.run(map.entries());
    await cluster.clock.run(map.set(stored?.key as string, { ...(stored?.value as object), timeZone: 'BST' }));
    cluster.step(710_000);
    void cluster.join(id, { expression, timeZone: 'BST' });
    await cluster.passTo(725);
    t.deepEqual(cluster.ticks, [720]);
    t.regex(cluster.warnings.join('\n'), /^the schedule "report" keeps running.*Asia\/Dhaka[^\n]*$/);
  });
}

test('history: is shorter beside many schedules of other processes', async (t) => {
  const cluster = await scheduleCluster('clients');
  for (const at of range(1, 2_000)) void cluster.join('y', { name: `idle ${at}`, expression: '@yearly' });
  await cluster.list('y');
  void cluster.join('x', { expression: 100, job: () => Promise.reject(new Error('x'.repeat(500))) });
  await cluster.clock.until(() => cluster.calls.length > 20);
  t.is((await cluster.history()).length, 8, '4 MiB for 2,001 schedules, and about 250 bytes for a run');
});

test('authorize: a client that may not list schedules can run many, and pause its own; one that may only list reads histories', async (t) => {
  const cluster = new ScheduleCluster('clients');
  cluster.clientsOptions = {
    authorize: ({ client, operation }) => operation === (client === 'x' ? 'schedule' : 'listSchedules'),
  };
  await cluster.begin();
  for (const at of range(1, 150)) void cluster.join('x', { name: `report ${at}`, expression: '@yearly' });
  void cluster.join('x');
  await cluster.passTo(1.9);
  await cluster.clock.run(cluster.worker('x').schedules.pause('report'));
  for (const id of ['x', 'y']) t.like(await cluster.history(id), [{ outcome: 'succeeded' }]);
  await t.throwsAsync(cluster.clock.run(cluster.worker('y').schedules.resume('report')), { code: 'PAXAKOS_FORBIDDEN' });
  t.deepEqual(cluster.warnings, []);
});
