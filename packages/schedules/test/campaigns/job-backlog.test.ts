// Goal: `jobKinds` tells the jobs that wait for a worker from those that wait for a date. Method: a cluster on a virtual clock.
import test from 'ava';
import type { JobKindStatus } from '../../src/index.ts';
import { JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, range } from './schedule-cluster.ts';

const start = (): Promise<JobCluster> => new JobCluster('clients', 7, ['a']).begin();
const statusOf = async (cluster: JobCluster): Promise<JobKindStatus | undefined> =>
  (await cluster.clock.run(cluster.api.jobKinds()))[0];
const secondOf = (status: JobKindStatus | undefined): number =>
  Math.floor((Date.parse(status?.oldestDueAt as string) - Number(dateAt(0))) / 1_000);

test('jobKinds: a delayed job becomes due at its date, and is delayed again if the clocks step back', async (t) => {
  const cluster = await start();
  for (const seconds of [5, 6, 100]) await cluster.plan(`at ${seconds}`, seconds);
  t.like(await statusOf(cluster), { waiting: 3, due: 0, delayed: 3, oldestDueAt: null });
  await cluster.passTo(7);
  await cluster.plan('now');
  t.like(await statusOf(cluster), { waiting: 4, due: 3, delayed: 1, oldestDueAt: dateAt(5).toISOString() });
  await cluster.clock.run(cluster.api.cancel('mail', 'at 5'));
  cluster.step(-5_000);
  t.like(await statusOf(cluster), { waiting: 3, due: 1, delayed: 2 });
  await cluster.clock.run(cluster.api.cancel('mail', 'at 6'));
  t.like(await statusOf(cluster), { waiting: 2, due: 1, delayed: 1 });
});

test('jobKinds: the jobs of a group are due behind a run, delayed behind a backoff, and blocked behind a failure', async (t) => {
  const cluster = await start();
  const plan = (key: string, at?: Date) => cluster.clock.run(cluster.api.plan('mail', key, { group: 'ada', at }));
  await plan('first');
  await cluster.passTo(1.5);
  for (const key of range(1, 3)) await plan(`${key}`);
  await plan('soon', dateAt(3));
  await plan('next week', dateAt(600_000));
  await cluster.passTo(2);
  t.like(await statusOf(cluster), { due: 4, delayed: 2 });
  t.is(secondOf(await statusOf(cluster)), 0);

  const job = () => Promise.reject(new Error('the receiver is down'));
  void cluster.handle('x', { job, jobMs: 2_000, failed: 'retry', backoffMs: 5_000, attemptsMax: 2 });
  await cluster.passTo(3.5);
  t.like(await statusOf(cluster), { running: 1, due: 4, delayed: 1 });
  t.is(secondOf(await statusOf(cluster)), 1);
  await cluster.passTo(6);
  t.like(await statusOf(cluster), { waiting: 6, due: 0, delayed: 6, oldestDueAt: null });
  await cluster.passTo(10);
  t.like(await statusOf(cluster), { running: 1, due: 4, delayed: 1 });
  await cluster.passTo(13);
  t.like(await statusOf(cluster), { failed: 1, blocked: 5, due: 0, delayed: 0, oldestDueAt: null });

  await cluster.clock.run(cluster.api.pauseKind('mail'));
  await cluster.clock.run(cluster.api.cancel('mail', 'first'));
  t.like(await statusOf(cluster), { waiting: 5, due: 4, delayed: 1 });
});

test('jobKinds: the job of a dead process is due', async (t) => {
  const cluster = await start();
  void cluster.handle('x', { jobMs: 60_000 });
  await cluster.clock.run(cluster.api.plan('mail', 'a', { group: 'ada', at: dateAt(1) }));
  await cluster.started(1);
  t.like(await statusOf(cluster), { running: 1, due: 0, oldestDueAt: null });
  cluster.worker('x').kill();
  await cluster.passTo(10);
  t.like(await statusOf(cluster), { running: 0, due: 1, delayed: 0 });
  t.is(secondOf(await statusOf(cluster)), 1);
});

for (const group of [undefined, 'ada'])
  test(`jobKinds: the age of a retried job ${group ? 'with' : 'without'} a group counts from its retry`, async (t) => {
    const cluster = await start();
    const { api, clock } = cluster;
    const stop = new AbortController();
    void cluster.handle('x', { job: () => Promise.reject(new Error('it is down')), signal: stop.signal });
    await clock.run(api.plan('mail', 'a', { group }));
    await cluster.passTo(2);
    stop.abort();
    await cluster.passTo(100);
    t.true(await clock.run(api.retry('mail', 'a')));
    await cluster.passTo(101);
    t.like(await statusOf(cluster), { due: 1, isOverdue: false });
    t.true([99, 100].includes(secondOf(await statusOf(cluster))));
  });

test('a worker that is 150 ms from its member fills its slots in each round trip', async (t) => {
  const cluster = await jobCluster('clients');
  const [worker] = cluster.workers;
  await cluster.clock.run(Promise.all(range(1, 160).map((at) => cluster.api.plan('mail', `key ${at}`))));
  for (const id of cluster.ids) cluster.network.link(id, worker).set({ delayMs: 150 });
  void cluster.handle(worker, { concurrency: 8 });
  await cluster.started(80);
  const startedAt = cluster.seconds;
  await cluster.started(160);
  const roundTrips = Math.round((cluster.seconds - startedAt) / 0.15);
  t.is(roundTrips, 10);
});
