// Goal: on members and on clients, each tick runs once, and the options and calls of schedules do what their documents say. Method: three
// processes take part in a schedule on a virtual clock.

import test from 'ava';
import { kinds, range, ScheduleCluster, scheduleCluster } from './schedule-cluster.ts';

for (const kind of kinds) {
  test(`schedules on ${kind}: each tick runs once and on time, although a process restarts every 0.7 s`, async (t) => {
    const cluster = await scheduleCluster(kind);
    cluster.joinAll();
    for (const at of range(0, 8)) {
      await cluster.clock.pass(700);
      const id = cluster.calls.at(-1)?.id ?? (cluster.workers[at % 3] as string);
      const { stop, clock } = cluster.worker(id);
      await cluster.clock.run(stop());
      t.is(clock.pending, 0, 'no timer is left');
      await cluster.boot(id);
      void cluster.join(id);
    }
    await cluster.passTo(Math.ceil(cluster.seconds) + 0.9);
    t.deepEqual(cluster.ticks, range(1, Math.floor(cluster.seconds)));
    t.true(cluster.calls.every(({ tick, startedAt }) => startedAt >= tick && startedAt < tick + 1));
    t.true(cluster.calls.every(({ token }, at) => token > (cluster.calls[at - 1]?.token ?? 0)));
    t.deepEqual(cluster.warnings, []);
  });

  test(`schedules on ${kind}: a job that throws is reported, the schedule continues, and list shows both`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const errors = [new RangeError('x'.repeat(500)), Object.create(null), new Error('no paper')];
    cluster.joinAll({
      expression: 1_000,
      jobMs: 200,
      job: ({ tick }) => tick <= 3 && Promise.reject(errors[tick - 1]),
    });
    const fresh = { name: 'report', expression: 1_000, timeZone: 'UTC', nextAt: '2027-01-01T00:00:01.000Z' };
    t.like(await cluster.list(), [{ ...fresh, running: [], last: null }]);
    await cluster.passTo(3.9);
    const { id: node, token } = cluster.lastCall;
    const last = { scheduledAt: '2027-01-01T00:00:03.000Z', node, token, outcome: 'failed', durationMs: 200 };
    t.like(await cluster.list(), [{ nextAt: '2027-01-01T00:00:04.000Z', last: { ...last, error: 'Error: no paper' } }]);
    t.regex(cluster.warnings[2] as string, /^the schedule "report" continues.*Error: no paper, at /);
    t.true(cluster.warnings.length === 3 && (cluster.warnings[0] as string).length < 500);
    await cluster.passTo(4.1);
    t.like(await cluster.list(), [{ running: [{ scheduledAt: '2027-01-01T00:00:04.000Z', attempt: 1 }] }]);
    await cluster.passTo(4.9);
    const counts = { succeeded: 1, failed: 3, interrupted: 0, missed: 0 };
    t.like(await cluster.list(), [{ last: { outcome: 'succeeded', error: null }, counts }]);
  });

  test(`schedules on ${kind}: any process can trigger a run, which leaves the ticks alone, and remove a schedule`, async (t) => {
    const cluster = await scheduleCluster(kind);
    const [first, , other] = cluster.workers;
    const { schedules } = cluster.worker(other);
    const withdrawal = new AbortController();
    const running = cluster.join(first, { expression: '*/4 * * * * *', jobMs: 500, signal: withdrawal.signal });
    await cluster.clock.run(cluster.worker(first).schedules.trigger('report'));
    await cluster.clock.until(() => cluster.calls.length === 1);
    await cluster.clock.run(Promise.all([schedules.trigger('report'), schedules.trigger('report')]));
    await cluster.passTo(4.2);
    t.like(cluster.calls, [{ isTriggered: true }, { isTriggered: true }, { isTriggered: false, tick: 4 }]);
    t.true((cluster.calls[1]?.startedAt as number) >= (cluster.calls[0]?.endedAt as number));
    withdrawal.abort();
    await cluster.clock.run(running);
    t.true(!cluster.lastCall.signal.aborted && cluster.lastCall.endedAt !== undefined, 'run waits for its job');
    t.true(await cluster.clock.run(schedules.remove('report')));
    t.false(await cluster.clock.run(schedules.remove('report')));
    t.deepEqual(await cluster.list(), []);
    const message = /no such schedule/;
    await t.throwsAsync(cluster.clock.run(schedules.trigger('report')), { code: 'PAXAKOS_INVALID', message });
  });
}

for (const [options, late, missed] of [
  [{}, [6], 2],
  [{ missed: 'skip', lateMs: 1_000 }, [], 3],
  [{ missed: 'skip' }, [6], 2],
  [{ missed: 'all' }, [2, 4, 6], 0],
  [{ missed: 'all', missedMax: 2 }, [4, 6], 1],
] as const)
  test(`schedules: with ${JSON.stringify(options)}, the missed ticks 2, 4 and 6 lead to the runs [${late.join()}]`, async (t) => {
    const cluster = await scheduleCluster('members');
    const withdrawal = new AbortController();
    const plan = { expression: '*/2 * * * * *', ...options };
    void cluster.join('a', { ...plan, signal: withdrawal.signal });
    await cluster.passTo(1);
    withdrawal.abort();
    await cluster.passTo(7.3);
    cluster.joinAll(plan);
    await cluster.passTo(8.9);
    t.deepEqual(cluster.ticks, [...late, 8]);
    t.like(await cluster.list(), [{ counts: { missed } }]);
  });

for (const [overlap, ticks, most] of [
  ['wait', [1, 3, 5, 7], 1],
  ['skip', [1, 4, 7], 1],
  ['allow', range(1, 8), 3],
] as const)
  test(`schedules: with overlap '${overlap}', a job of 2.3 s runs for the ticks ${ticks.join()}`, async (t) => {
    const cluster = await scheduleCluster('members');
    cluster.joinAll({ overlap, jobMs: 2_300 });
    await cluster.passTo(8.9);
    t.deepEqual(cluster.ticks, [...ticks]);
    const countAt = (time: number): number =>
      cluster.calls.filter(({ startedAt, endedAt = 9 }) => startedAt <= time && time < endedAt).length;
    t.is(Math.max(...cluster.calls.map(({ startedAt }) => countAt(startedAt))), most);
  });

test('schedules: at most 16 runs overlap', async (t) => {
  const cluster = await scheduleCluster('members');
  cluster.joinAll({ expression: 50, overlap: 'allow', jobMs: 10_000 });
  await cluster.passTo(2);
  t.is(cluster.calls.length, 16);
});

test('schedules: a single member runs them, a name can have 255 characters, and a process takes part only once', async (t) => {
  const cluster = await new ScheduleCluster('members', 7, ['a']).startAll();
  const name = '😀'.repeat(254).concat('"');
  void cluster.join('a', { name });
  await t.throwsAsync(cluster.join('a', { name }), { code: 'PAXAKOS_INVALID', message: /already runs/ });
  await cluster.clock.until(() => cluster.calls.length === 2);
  t.like(await cluster.list(), [{ name }]);
});

test('schedules: authorize decides who runs, triggers and lists them', async (t) => {
  const cluster = new ScheduleCluster('clients');
  const allowed = ['x schedule report', 'y trigger report', 'z listSchedules '];
  cluster.clientsOptions = {
    authorize: ({ client, operation, name }) => allowed.includes(`${client} ${operation} ${name}`),
  };
  await cluster.begin();
  void cluster.join('x', { expression: '@daily', jobMs: 1_000 });
  await cluster.passTo(1);
  await cluster.clock.run(cluster.worker('y').schedules.trigger('report'));
  await cluster.clock.until(() => cluster.calls.length === 1);
  t.like(await cluster.list('z'), [{ running: [{ node: 'x', isTriggered: true }] }]);
  const [y, z] = [cluster.worker('y').schedules, cluster.worker('z').schedules];
  for (const call of [
    () => cluster.join('x', { name: 'report2' }),
    () => cluster.join('y'),
    () => y.list(),
    () => y.remove('report'),
    () => z.trigger('report'),
    () => z.remove('report'),
  ])
    await t.throwsAsync(cluster.clock.run<unknown>(call()), { code: 'PAXAKOS_FORBIDDEN', message: /schedule/ });
});

test('schedules: a client needs members that have them', async (t) => {
  const cluster = await new ScheduleCluster('clients').begin(0, { without: 'schedules' });
  await t.throwsAsync(cluster.clock.run(cluster.join('x')), { code: 'PAXAKOS_INVALID', message: /schedules/ });
});
