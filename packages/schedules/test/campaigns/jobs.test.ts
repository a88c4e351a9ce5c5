// Goal: a planned job runs at least once, never early and never beside itself, and no run touches a later plan. Method: a cluster on a
// virtual clock.
import test from 'ava';
import { jobCluster, type Run } from './job-cluster.ts';
import { dateAt, kinds, range } from './schedule-cluster.ts';

const fail = (): never => {
  throw new Error('no answer');
};

for (const kind of kinds) {
  test(`H111 jobs on ${kind}: a job exists exactly if its transaction commits, and one process runs it on time`, async (t) => {
    const cluster = await jobCluster(kind);
    const { maps } = cluster.worker(cluster.workers[0]);
    cluster.skews.set('a', 20_000).set('x', 20_000);
    cluster.handleAll();
    await cluster.plan('far', 200e9);
    await cluster.clock.run(
      maps.transaction(({ holds }, { plan, cancel }) => {
        holds.set('h', 2);
        cancel('mail', 'dated');
        plan('mail', 'dated', { at: dateAt(3), data: { count: 2 } });
        plan('mail', 'now');
        plan('mail', 'dropped');
        cancel('mail', 'dropped');
      }),
    );
    await cluster.clock.failure(maps.transaction((_, { plan }) => [plan('mail', 'thrown'), fail()]));
    await cluster.passTo(6);
    t.is(cluster.trace, 'now#1 dated#1');
    t.like(cluster.runs, [{ data: undefined }, { kind: 'mail', data: { count: 2 }, scheduledAt: dateAt(3) }]);
    t.deepEqual(
      cluster.runs.map(({ startedAt }) => Math.floor(startedAt)),
      [0, 3],
    );
    t.like(await cluster.jobs(), [{ key: 'far', state: 'waiting', at: dateAt(200e9).toISOString() }, undefined]);
    t.deepEqual(cluster.warnings, []);
  });

  test(`H111 jobs on ${kind}: a move aborts the run, waits for its end, and outlasts it`, async (t) => {
    const cluster = await jobCluster(kind);
    cluster.handleAll({ jobMs: 4_000, graceMs: 0, failed: 'retry', job: ({ data }) => data === 2 && fail() });
    for (const data of [1, 2, 3]) {
      await cluster.plan('a', undefined, data);
      await cluster.clock.pass(200);
      t.true(cluster.runs.slice(0, data - 1).every(({ signal }) => signal.aborted));
      const [run, former] = [await cluster.started(data), cluster.runs[data - 2]];
      t.like(run, { data, attempt: 1, signal: { aborted: false } });
      if (former !== undefined) t.true(run.startedAt >= former.startedAt + 4 && run.token > former.token);
    }
    t.like(await cluster.jobs(), [{ state: 'running', running: { node: cluster.runs[2]?.id } }]);
  });

  test(`jobs on ${kind}: a run ends in the grace of a stop, or another process repeats it`, async (t) => {
    const cluster = await jobCluster(kind);
    const [x, y] = cluster.workers;
    const { maps, stop } = cluster.worker(x);
    const job = (run: Run): unknown =>
      run.key === 'b'
        ? new Promise((end) => (run.signal.onabort = end))
        : maps.transaction((_, { plan }) => plan('mail', 'c'));
    const handling = cluster.handle(x, { jobMs: 1_000, job });
    for (const key of ['a', 'b']) await cluster.plan(key);
    await cluster.started(2);
    void cluster.handle(y);
    await cluster.clock.run(Promise.all([stop(), handling]));
    await cluster.passTo(10);
    t.deepEqual(cluster.trace.split(' ').sort(), ['a#1', 'b#1', 'b#2', 'c#1']);
    t.deepEqual(await cluster.jobs(), []);
  });

  test(`H111 jobs on ${kind}: a waiting process repeats the job of a dead one`, async (t) => {
    const cluster = await jobCluster(kind);
    for (const id of cluster.workers.slice(0, 2)) void cluster.handle(id, { jobMs: 1_000 });
    await cluster.passTo(1);
    await cluster.plan('a');
    const first = await cluster.started(1);
    await cluster.clock.pass(200);
    cluster.worker(first.id).kill();
    await cluster.passTo(12);
    t.is(cluster.trace, 'a#1 a#2');
    t.deepEqual(cluster.runs[1]?.scheduledAt, first.scheduledAt);
    t.deepEqual(await cluster.jobs(), []);
  });
}

test('H111 a cancelled job is aborted and stays away, and calls keep their order', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  void cluster.handle('x', { jobMs: 1_000, concurrency: 1, failed: 'retry', job: ({ check }) => check() });
  await cluster.plan('a');
  const run = await cluster.started(1);
  t.true(await clock.run(api.cancel('mail', 'a')));
  await clock.pass(200);
  t.throws(run.check, { name: 'AbortError' });
  const calls = [api.plan('mail', 'b'), api.cancel('mail', 'b'), api.cancel('mail', 'c'), api.plan('mail', 'c')];
  t.deepEqual(await clock.run(Promise.all(calls)), [undefined, true, false, undefined]);
  await cluster.passTo(6);
  t.is(cluster.trace, 'a#1 c#1');
  t.deepEqual([await cluster.jobs(), cluster.warnings], [[], []]);
});

test('a job that plans its own key again is not aborted by that', async (t) => {
  const cluster = await jobCluster('clients');
  const { clock, maps, schedules } = cluster.worker('x');
  const aborted: boolean[] = [];
  const job = async ({ data, signal }: Run): Promise<void> => {
    if (data === 1) await schedules.plan('mail', 'a', { data: 2 });
    else await maps.transaction((_, { plan }) => plan('mail', 'a', { data: Number(data) + 1 }));
    if (data === 3) await cluster.api.cancel('mail', 'a');
    await new Promise<void>((resolve) => void clock.after(500, resolve));
    aborted.push(signal.aborted);
  };
  void cluster.handle('x', { job });
  await cluster.plan('a', undefined, 1);
  await cluster.passTo(4);
  t.deepEqual(aborted, [false, false, true]);
});

test('a failing job backs off, delays no other, stays visible, and can be retried', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  const job = ({ data }: Run): unknown => cluster.seconds < 10 && (data as number[] | undefined)?.pop() && fail();
  void cluster.handle('x', { failed: 'retry', attemptsMax: 3, concurrency: 1, job });
  await cluster.plan('a', 1, [1]);
  await cluster.plan('b', 1);
  t.false(await clock.run(api.retry('mail', 'a')));
  await cluster.passTo(10);
  t.deepEqual(
    cluster.runs.map(({ key, startedAt }) => key + Math.floor(startedAt)),
    ['a1', 'b1', 'a2', 'a4'],
  );
  t.like(await clock.run(api.jobs('mail', { state: 'failed' })), [
    { key: 'a', attempt: 3, data: [1], error: 'Error: no answer' },
  ]);
  t.like(await clock.run(api.jobKinds()), [{ kind: 'mail', waiting: 0, failed: 1, nextAt: null }]);
  t.regex(cluster.warnings.at(-1) as string, /gives up the job "a" after attempt 3/);
  t.true(await clock.run(api.retry('mail', 'a')));
  await cluster.passTo(11);
  t.like(cluster.runs[4], { attempt: 1, data: [1], scheduledAt: dateAt(1) });
  t.is(await clock.run(api.job('mail', 'a')), undefined);
});

test('a timeout frees the place of a job, and its late return is no success', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { jobMs: 4_000, timeoutMs: 500, graceMs: 100, concurrency: 1 });
  for (const key of ['a', 'b']) await cluster.plan(key);
  await cluster.passTo(3);
  t.like(await cluster.jobs(), [{ state: 'failed' }, { state: 'failed' }]);
  t.regex(cluster.warnings.at(-1) as string, /pass failed: 'retry'/);
  await cluster.plan('b', 100);
  await cluster.passTo(7);
  t.like(await cluster.jobs(), [
    { key: 'a', state: 'failed' },
    { key: 'b', state: 'waiting' },
  ]);
});

test('H111 a job that kills each process fails for good, and those beside it do not', async (t) => {
  const cluster = await jobCluster('clients');
  for (const key of ['a', 'poison', 'z']) await cluster.plan(key);
  for (const id of range(1, 5).map((life) => `life${life}`)) {
    const booted = await cluster.boot(id);
    const { clock } = booted;
    const job = ({ key }: Run): unknown =>
      new Promise<void>(
        (resolve) => void (key === 'poison' ? clock.after(100, () => booted.kill()) : clock.after(300, resolve)),
      );
    void cluster.handle(id, { attemptsMax: 4, job });
    await cluster.clock.pass(6_000);
  }
  t.like(await cluster.jobs(), [
    { key: 'poison', state: 'failed', attempt: 4, last: { outcome: 'interrupted' } },
    undefined,
  ]);
});

test('a backlog runs in the order of its dates, within its concurrency, and beside other kinds', async (t) => {
  const cluster = await jobCluster('clients');
  for (const [key, seconds] of [['e'], ['d'], ['c', -5], ['b', -9], ['a', -5]] as const)
    await cluster.plan(key, seconds);
  void cluster.handle('x', { concurrency: 2, jobMs: 2_000 });
  void cluster.handle('x', { kind: 'other' });
  await cluster.passTo(1.5);
  await cluster.clock.run(cluster.api.plan('other', 'o'));
  await cluster.passTo(2);
  t.is(cluster.trace, 'b#1 c#1 o#1');
  const keysOf = async (options: object): Promise<string> =>
    (await cluster.clock.run(cluster.api.jobs('mail', options))).map(({ key }) => key).join('');
  t.is(await keysOf({ state: 'running' }), 'bc');
  t.is(await keysOf({ state: 'waiting', after: 'a' }), 'de');
  t.is(await keysOf({ after: 'b', limit: 2 }), 'cd');
  // A job without a date is due whatever the clocks say.
  await cluster.started(5);
  cluster.step(-3_600_000);
  await cluster.clock.pass(3_000);
  t.is(cluster.trace, 'b#1 c#1 o#1 a#1 e#1 d#1');
});

test('H111 a job that ends in an outage does not run again after the replay, and a due one follows', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { jobMs: 1_000 });
  await cluster.plan('b', 10);
  await cluster.plan('a');
  await cluster.started(1);
  for (const id of cluster.ids) cluster.worker(id).kill();
  await cluster.passTo(45);
  for (const id of cluster.ids) await cluster.boot(id);
  await cluster.passTo(60);
  t.is(cluster.trace, 'a#1 b#1');
  t.deepEqual(await cluster.jobs(), []);
});

test('a process that runs many jobs with the longest keys still hears of a cancellation', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  await clock.run(Promise.all(range(1, 400).map((key) => api.plan('mail', `${key}`.padEnd(512, '\0')))));
  void cluster.handle('x', { concurrency: 1_000, jobMs: 60_000 });
  const { key, signal } = await cluster.started(1);
  await clock.pass(500);
  await clock.run(api.cancel('mail', key));
  await clock.pass(200);
  t.deepEqual([signal.aborted, cluster.warnings], [true, []]);
});

test('a transaction that plans or cancels through schedules rejects, and changes no job', async (t) => {
  const cluster = await jobCluster('clients');
  const { maps, schedules } = cluster.worker('x');
  await cluster.plan('a');
  for (const call of [() => schedules.plan('mail', 'b'), () => schedules.cancel('mail', 'a')])
    t.regex(String(await cluster.clock.failure(maps.transaction(() => void call()))), /second argument/);
  await cluster.plan('c');
  t.like(await cluster.jobs(), [{ key: 'a' }, { key: 'c' }]);
});
