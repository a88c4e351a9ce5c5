// Goal: a handler names the wait before its retry, `jitter` spreads retries, and `runNow` ends a wait. None of them breaks the order of a
// group. Method: members and clients on a virtual clock.
import test from 'ava';
import { RetryAfterError } from '../../src/index.ts';
import { JobCluster, jobCluster, type Run } from './job-cluster.ts';
import { type Call, dateAt, kinds, range } from './schedule-cluster.ts';

const hourly = { failed: 'retry', backoffMs: 3_600_000 } as const;
const once = '1 0 0 * * *';
const fail = (): Promise<never> => Promise.reject(new Error('it is down'));
const later = (ms: number): Promise<never> => Promise.reject(new RetryAfterError(ms));
const firstAttempt = (job: () => unknown) => (run: Run | Call) => run.attempt === 1 && job();

/** Plans jobs of the group `a` in one turn. */
async function plan({ api, clock }: JobCluster, keys: string, seconds?: number): Promise<void> {
  const at = seconds === undefined ? undefined : dateAt(seconds);
  await clock.run(Promise.all(keys.split(' ').map((key) => api.plan('mail', key, { at, group: 'a' }))));
}

const runNow = ({ api, clock }: JobCluster, keys: string): Promise<boolean[]> =>
  clock.run(Promise.all(keys.split(' ').map((key) => api.runNow('mail', key))));
const orderOf = async ({ api, clock }: JobCluster): Promise<string> =>
  (await clock.run(api.jobs('mail', { group: 'a' }))).map(({ key }) => key).join(' ');

for (const kind of kinds)
  test(`H121 on ${kind}: runNow ends a backoff, and the job keeps its position and its attempts`, async (t) => {
    const cluster = await jobCluster(kind);
    const { api, clock } = cluster;
    cluster.handleAll({ ...hourly, job: ({ key, attempt }) => key === 'a1' && attempt < 3 && fail() });
    await plan(cluster, 'a1 a2 a3');
    await clock.pass(500);
    t.like(await clock.run(api.job('mail', 'a1')), { state: 'waiting', attempt: 1, blocked: 2 });
    t.deepEqual(await runNow(cluster, 'a2 a1'), [false, true]);
    await clock.pass(500);
    t.is(cluster.trace, 'a1#1 a1#2');
    await runNow(cluster, 'a1');
    await clock.pass(500);
    t.is(cluster.trace, 'a1#1 a1#2 a1#3 a2#1 a3#1');
    t.deepEqual(cluster.runs[2]?.scheduledAt, cluster.runs[0]?.scheduledAt);
  });

test('runNow: a delayed job loses its date, also for the attempt after an interruption', async (t) => {
  const cluster = await jobCluster('clients');
  await cluster.plan('1', 900, { to: 'ada' });
  void cluster.handle('x', { jobMs: 60_000, graceMs: 100 });
  t.deepEqual(await runNow(cluster, '1'), [true]);
  await cluster.started(1);
  void cluster.handle('y');
  void cluster.worker('x').stop();
  t.like(await cluster.started(2), { attempt: 2, data: { to: 'ada' } });
});

test('H121: delayed jobs join the end of their group in the order of the calls of runNow', async (t) => {
  const cluster = await jobCluster('clients');
  const keys = range(10, 49)
    .map((at) => `a${at}`)
    .join(' ');
  await plan(cluster, `${keys} a9`, 900);
  await plan(cluster, 'a1', 1);
  await plan(cluster, 'a2');
  await cluster.passTo(2);
  cluster.network.setAll({ delayMs: 1, jitterMs: 30 });
  t.deepEqual((await runNow(cluster, `${keys} a1 a2`)).slice(-3), [true, false, false]);
  await plan(cluster, 'a3');
  t.is(await orderOf(cluster), `a2 a1 ${keys} a3 a9`);
});

test('H121: runNow does not move a job that has joined its group because the clock of its planner is ahead', async (t) => {
  const cluster = await jobCluster('clients');
  cluster.skews.set('z', 5_000);
  await plan(cluster, 'a1', 5);
  await plan(cluster, 'a2');
  await runNow(cluster, 'a1');
  t.is(await orderOf(cluster), 'a1 a2');
});

test('runNow: changes no running, failed or absent job, obeys a pause, and names a bad argument', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  cluster.handleAll({ job: ({ key }) => (key === 'failed' ? fail() : new Promise(() => {})) });
  for (const key of ['running', 'failed']) await cluster.plan(key);
  await cluster.plan('paused', 900);
  await clock.pass(500);
  await clock.run(api.pauseKind('mail'));
  t.deepEqual(await runNow(cluster, 'running failed absent paused'), [false, false, false, true]);
  await clock.pass(1_000);
  t.deepEqual([cluster.runs.length, cluster.runs[0]?.signal.aborted], [2, false]);
  for (const call of [
    () => api.runNow('', 'a'),
    () => api.runNow('mail', ''),
    () => api.runNow('mail', 'a', { group: 'a' } as never),
  ])
    t.like(await clock.failure(call()), { code: 'PAXAKOS_INVALID' });
  await clock.run(api.resumeKind('mail'));
  t.like(await cluster.started(3), { key: 'paused' });
});

test('H120: runNow neither revives a cancelled job, nor overwrites a new plan', async (t) => {
  const cluster = await jobCluster('clients');
  const { clock } = cluster;
  const other = cluster.worker('x').schedules;
  for (const key of ['cancelled', 'moved']) await cluster.plan(key, 900, 'old');
  for (const id of cluster.ids) cluster.network.link(id, 'z').set({ delayMs: 300 });
  const calls = ['cancelled', 'moved'].map((key) => cluster.api.runNow('mail', key));
  await clock.pass(100);
  await clock.run(Promise.all([other.cancel('mail', 'cancelled'), other.plan('mail', 'moved', { data: 'new' })]));
  t.deepEqual(await clock.run(Promise.all(calls)), [false, false]);
  t.like(await cluster.jobs(), [{ key: 'moved', data: 'new' }, undefined]);
});

for (const options of [{}, hourly])
  test(`H121: a RetryAfterError names the wait, and the job keeps its position, with ${JSON.stringify(options)}`, async (t) => {
    const cluster = await jobCluster('clients');
    cluster.handleAll({ ...options, job: (run) => run.key === 'a1' && firstAttempt(() => later(5_000))(run) });
    await plan(cluster, 'a1 a2');
    await cluster.passTo(5.4);
    t.like(await cluster.jobs(), [{ state: 'waiting', attempt: 1, error: null }]);
    await cluster.passTo(6);
    t.is(cluster.trace, 'a1#1 a1#2 a2#1');
    t.regex(cluster.warnings.join(), /asks for a retry after 5000 ms.*is retried/);
  });

test('a named wait begins at the end of the run, even if its start has taken long to commit', async (t) => {
  const cluster = await jobCluster('clients');
  for (const id of cluster.ids) cluster.network.link(id, 'x').set({ delayMs: 300 });
  const end = new AbortController();
  void cluster.handle('x', { signal: end.signal, job: () => later(5_000) });
  await cluster.plan('1');
  const first = await cluster.started(1);
  end.abort();
  void cluster.handle('y');
  t.true((await cluster.started(2)).startedAt >= first.startedAt + 5);
});

test('named waits count towards attemptsMax, and the warning names that option', async (t) => {
  const cluster = await jobCluster('clients');
  cluster.handleAll({ attemptsMax: 3, job: () => later(-5) });
  await cluster.plan('1');
  await cluster.clock.pass(2_000);
  t.like(await cluster.jobs(), [{ state: 'failed', attempt: 3 }]);
  t.regex(cluster.warnings.join(), /gives up the job "1" after attempt 3.*raise attemptsMax/);
  t.notRegex(cluster.warnings.join(), /failed: 'retry'/);
});

test('RetryAfterError: refuses a delay that is no number, or a date', (t) => {
  for (const ms of [Number.NaN, Number.POSITIVE_INFINITY, '5', null, undefined, new Date(0), Date.now()])
    t.throws(() => new RetryAfterError(ms as number), { code: 'PAXAKOS_INVALID', message: /the delay is .*subtract/ });
  t.like(new RetryAfterError(0.5, { cause: 429 }), { code: 'PAXAKOS_RETRY_AFTER', delayMs: 1, cause: 429 });
});

for (const options of [{}, { failed: 'retry', backoffMs: 10 }] as const)
  test(`a tick waits as long as its RetryAfterError says, with ${JSON.stringify(options)}`, async (t) => {
    const cluster = await jobCluster('clients');
    cluster.joinAll({ ...options, expression: once, job: firstAttempt(() => later(15_000)) });
    await cluster.passTo(15.9);
    t.is(cluster.attempts, '1#1');
    await cluster.passTo(17);
    t.is(cluster.attempts, '1#1 1#2');
  });

test('a tick does not wait for a named wait after the clocks have gone back', async (t) => {
  const cluster = await jobCluster('clients');
  cluster.joinAll({ expression: once, job: firstAttempt(() => later(15_000)) });
  await cluster.passTo(2);
  cluster.step(-3_600_000);
  await cluster.clock.pass(16_000);
  t.is(cluster.attempts, '1#1 1#2');
});

/** Returns the number of retries in each second, from the first failure on. */
function retriesPerSecond(runs: readonly (Run | Call)[]): Map<number, number> {
  const counts = new Map<number, number>();
  for (const { startedAt } of runs.filter(({ attempt }) => attempt === 2)) {
    const second = Math.floor(startedAt - (runs[0]?.startedAt ?? 0) + 0.01);
    counts.set(second, (counts.get(second) ?? 0) + 1);
  }
  return counts;
}

for (const [title, jitter, job, seconds] of [
  ['without jitter, all retries wait for the whole backoff', undefined, fail, [8]],
  ['jitter shortens each backoff by a random share', 0.5, fail, [4, 5, 6, 7]],
  ['jitter lengthens a named wait, and never shortens it', 0.5, () => later(8_000), [8, 9, 10, 11]],
] as const)
  test(`jobs and ticks: ${title}`, async (t) => {
    const cluster = await new JobCluster('clients', 7, ['a']).begin();
    const options = { failed: 'retry', backoffMs: 8_000, ...(jitter && { jitter }), job: firstAttempt(job) } as const;
    void cluster.handle('x', { ...options, concurrency: 200 });
    await cluster.clock.run(Promise.all(range(1, 200).map((at) => cluster.api.plan('mail', `${at}`))));
    for (const at of range(1, 40)) void cluster.join('y', { ...options, name: `${at}`, expression: once });
    await cluster.passTo(14);
    for (const [runs, count] of [
      [cluster.runs, 200],
      [cluster.calls, 40],
    ] as const) {
      const counts = retriesPerSecond(runs);
      t.deepEqual([runs.length, Math.min(...counts.keys())], [2 * count, seconds[0]]);
      for (const second of seconds) t.true((counts.get(second) ?? 0) >= count / seconds.length / 3, [...counts].join());
    }
  });

for (const way of ['plan', 'transaction'] as const)
  test(`a job that plans its own key behind other jobs of its group gets one warning, after a ${way}`, async (t) => {
    const cluster = new JobCluster('clients');
    cluster.clientsOptions = { authorize: ({ client, operation }) => client !== 'x' || operation !== 'listJobs' };
    const { clock } = await cluster.begin();
    const { maps, schedules } = cluster.worker('x');
    const options = (): object => ({ group: 'a', at: dateAt(cluster.seconds + 1) });
    const job = ({ key }: Run): unknown =>
      key === 'poll' &&
      (way === 'plan'
        ? schedules.plan('mail', key, options())
        : maps.transaction((_, { plan }) => plan('mail', key, options())));
    const warnings: string[] = [];
    cluster.clients.get('x')?.on('trouble', ({ trouble }) => warnings.push(trouble.reason ?? ''));
    void cluster.handle('x', { job, jobMs: 200 });
    await plan(cluster, 'poll');
    await cluster.started(3);
    t.deepEqual(warnings, []);
    for (const key of ['a1', 'a2']) {
      await plan(cluster, key);
      await clock.until(() => cluster.runs.at(-1)?.key === key);
      await clock.until(() => cluster.runs.at(-1)?.key === 'poll');
    }
    t.is(warnings.length, 1);
    t.regex(warnings.join(), /"poll" again.*group "a".*RetryAfterError/);
  });

test("RetryAfterError: jitter and attemptsMax apply without failed: 'retry', to jobs and to schedules", async (t) => {
  const cluster = await jobCluster('clients');
  const options = { jitter: 1, attemptsMax: 5, interrupted: 'skip', job: () => later(2_000) } as const;
  const ends = Promise.all([cluster.handle('x', options), cluster.join('y', { ...options, expression: once })]);
  await Promise.race([ends, cluster.plan('1').then(() => cluster.clock.pass(30_000))]);
  for (const runs of [cluster.runs, cluster.calls]) {
    const waits = runs.slice(1).map(({ startedAt }, at) => startedAt - (runs[at]?.startedAt ?? 0));
    t.is(runs.length, 5);
    t.true(Math.min(...waits) >= 2 && Math.max(...waits) > 2.5 && Math.max(...waits) < 4.5, String(waits));
  }
  t.notRegex(String(cluster.warnings), /failed: 'retry'/);
});

for (const how of ['a backoff', 'runNow', 'retry'])
  test(`a job that is due again after ${how} takes its place by its at`, async (t) => {
    const cluster = await new JobCluster('clients', 7, ['a']).begin();
    const { api, clock } = cluster;
    await clock.run(Promise.all(range(1, 200).map((key) => api.plan('mail', `${key}`))));
    await clock.run(api.plan('mail', 'urgent', { at: new Date(1) }));
    const policy = how === 'retry' ? {} : { ...hourly, ...(how === 'a backoff' && { backoffMs: 500 }) };
    void cluster.handle('x', { ...policy, concurrency: 1, jobMs: 100, job: () => cluster.runs.length === 1 && fail() });
    await cluster.started(5);
    if (how !== 'a backoff') t.true(await clock.run(api[how as 'retry']('mail', 'urgent')));
    await cluster.started(10);
    t.is(cluster.runs.filter(({ key }) => key === 'urgent').length, 2);
    t.deepEqual(cluster.runs.findLast(({ key }) => key === 'urgent')?.scheduledAt, new Date(1));
  });
