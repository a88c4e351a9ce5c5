// Goal: jobs with as much data as a map's value run, fail and are listed like small ones. Method: a cluster on a virtual clock.
import test from 'ava';
import { jobCluster } from './job-cluster.ts';
import { range } from './schedule-cluster.ts';

const dataOf = (key: string, bytes: number): string => key.padEnd(bytes - 2, '.');

for (const kind of ['members', 'clients'] as const) {
  test(`${kind}: a backlog of large jobs is listed whole, and each job runs once with its data`, async (t) => {
    const cluster = await jobCluster(kind);
    const keys = range(10, 21).map((at) => `key ${at}`);
    for (const key of keys) await cluster.plan(key, undefined, dataOf(key, 300_000));
    const listed = await cluster.jobs();
    t.deepEqual(
      listed.map(({ key, data }) => data === dataOf(key, 300_000) && key),
      keys,
    );
    const startedAt = cluster.seconds;
    void cluster.handle(cluster.workers[0], { concurrency: 16, jobMs: 60_000 });
    await cluster.started(keys.length);
    t.true(cluster.seconds - startedAt < 1, 'no job waits for a poll');
    await cluster.clock.pass(70_000);
    t.deepEqual(cluster.runs.map(({ key, data }) => (data === dataOf(key, 300_000) ? key : 'other data')).sort(), keys);
    t.deepEqual(await cluster.jobs(), []);
  });

  test(`${kind}: the largest job has room for the longest group and error`, async (t) => {
    const cluster = await jobCluster(kind);
    const [data, group] = [dataOf('a', 1_008 * 1_024), '\u0001'.repeat(512)];
    await t.throwsAsync(cluster.plan('a', undefined, `${data}.`), { message: /plan\.data.*1008 KiB/ });
    await cluster.clock.run(cluster.api.plan('mail', 'a', { data, group }));
    const job = () => Promise.reject(new Error('\u0001'.repeat(10_000)));
    void cluster.handle(cluster.workers[0], { failed: 'retry', attemptsMax: 2, job });
    await cluster.clock.pass(30_000);
    const [failed] = await cluster.jobs();
    t.deepEqual([cluster.trace, failed?.state, failed?.data === data], ['a#1 a#2', 'failed', true]);
  });
}
