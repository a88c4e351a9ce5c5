// Goal: stored errors neither fill the quota of jobs or schedules, nor get lost in a full one. Method: a cluster on a virtual clock, whose
// members count bytes that they do not store.
import { pluginMap } from '@paxakos/coordination/internal';
import { mapsIn } from '@paxakos/coordination/internal/jobs';
import test from 'ava';
import { type JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, range } from './schedule-cluster.ts';

const ormError = new Error(`Failed query: select ${'"顧客"."é", '.repeat(900)}`, {
  cause: new Error('no such column'),
});
ormError.stack = `Error${'\n    at query (/app/node_modules/orm/session.js:41:15)'.repeat(50)}`;
const job = (): Promise<never> => Promise.reject(ormError);
const bothEnds = /^Error: Failed query: select .* … .*no such column$/;
const bytesOf = (value: unknown): number => Buffer.byteLength(JSON.stringify(value));

async function usageOf(cluster: JobCluster, quota: 'jobs' | 'schedules') {
  const { bytes = 0, bytesMax = 0 } = (await cluster.clock.run(cluster.worker('a').maps.getLimits()))[quota] ?? {};
  return { bytes, free: bytesMax - bytes };
}

/** Uses up a quota except for `left` bytes. The quota must have a key. */
async function fill(cluster: JobCluster, quota: 'jobs' | 'schedules', left: number): Promise<void> {
  const { free } = await usageOf(cluster, quota);
  const add = (state: unknown): void =>
    Object(mapsIn(state).room).add(quota === 'jobs' ? 'jobs' : 'library', 0, free - left);
  for (const node of cluster.nodes) await cluster.clock.run(node.read(add, { consistency: 'linearizable' }));
}

const planMany = (cluster: JobCluster, count: number): Promise<unknown> =>
  cluster.clock.run(Promise.all(range(1, count).map((key) => cluster.api.plan('mail', `${key}`))));

const storedIn = (cluster: JobCluster, map: string) =>
  cluster.clock.run(pluginMap(cluster.worker('a').maps, map).map.entries());

test('a failed job and a schedule store their error once, and show it in each field', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { job });
  void cluster.join('x', { job });
  await cluster.plan('a');
  await cluster.passTo(1.5);
  for (const map of ['paxakos/jobs', 'paxakos/schedules'])
    t.is(JSON.stringify(await storedIn(cluster, map)).match(/Failed query/g)?.length, 1);
  const [[failed], history] = [await cluster.jobs(), await cluster.history()];
  t.regex(`${failed?.error}`, bothEnds);
  t.like([failed?.last, history.length, history[0]], [{ error: failed?.error }, 1, { error: failed?.error }]);
});

for (const failed of ['skip', 'retry'] as const)
  test(`H111: near the limit, 500 long errors with failed: '${failed}' leave space for other kinds`, async (t) => {
    const cluster = await jobCluster('clients');
    await planMany(cluster, 500);
    await fill(cluster, 'jobs', 500 * 600);
    void cluster.handle('x', { job, failed, concurrency: 100, ...(failed === 'retry' && { backoffMs: 600_000 }) });
    await cluster.started(500);
    await cluster.clock.pass(1_000);
    await t.notThrowsAsync(cluster.clock.run(cluster.api.plan('other', 'a')));
    const [first] = await cluster.jobs();
    t.regex(`${first?.last?.error}`, bothEnds);
    t.deepEqual([first?.error, first?.last?.stack], [failed === 'skip' ? first?.last?.error : null, undefined]);
    t.is(cluster.errors.filter((error) => error === ormError).length, 500);
  });

test('H111: jobs that have started far from the limit store short errors if another kind has filled the quota', async (t) => {
  const cluster = await jobCluster('clients');
  await planMany(cluster, 20);
  void cluster.handle('x', { job, jobMs: 2_000, concurrency: 50 });
  await cluster.started(20);
  await cluster.clock.pass(1_850);
  await fill(cluster, 'jobs', 20 * 600);
  await cluster.clock.run(cluster.api.plan('other', 'a'));
  await cluster.clock.pass(3_000);
  t.is((await cluster.jobs()).filter(({ state, last }) => state === 'failed' && last?.stack === undefined).length, 20);
  await t.notThrowsAsync(cluster.clock.run(cluster.api.plan('other', 'b')));
});

test('H111: long errors get an eighth of the quota, and a deleted job returns its share', async (t) => {
  const cluster = await jobCluster('members');
  const { map } = pluginMap(cluster.worker('a').maps, 'paxakos/jobs');
  void cluster.handle('a', { job });
  const hasStack = async (key: string): Promise<boolean> => {
    await cluster.plan(key);
    await cluster.clock.pass(500);
    return (await cluster.clock.run(cluster.api.job('mail', key)))?.last?.stack !== undefined;
  };
  t.true(await hasStack('first'));
  // A few oversized records stand for 8,000 failed jobs.
  const record = Object((await storedIn(cluster, 'paxakos/jobs'))[0]?.value);
  const large = { ...record, last: { ...record.last, stack: 'x'.repeat(1_000_000) } };
  for (const key of range(1, 34)) await cluster.clock.run(map.set(`old\n${key}`, large));
  t.false(await hasStack('second'));
  await cluster.clock.run(cluster.api.cancel('old', '1'));
  t.true(await hasStack('third'));
});

test('H111: a full quota of jobs takes the failure of a job and of a date, with short errors', async (t) => {
  const cluster = await jobCluster('clients');
  await cluster.plan('a');
  await fill(cluster, 'jobs', 0);
  void cluster.handle('x', { job });
  void cluster.join('x', { job, expression: dateAt(2) });
  void cluster.join('x', { job, name: 'unaffected' });
  await cluster.passTo(3.5);
  const [[failed], [date, cron]] = [await cluster.jobs(), await cluster.list()];
  for (const last of [failed?.last, date?.last]) {
    t.regex(`${last?.error}`, bothEnds);
    t.true(bytesOf(last) < 400);
  }
  t.regex(`${cron?.last?.stack}`, /^at query/);
});

for (const [when, jobMs, left] of [
  ['nearly full', 6_000, 10_000],
  ['filled during the run', 500, 0],
] as const)
  test(`H111: a schedule records its failure with a short error if its quota is ${when}`, async (t) => {
    const cluster = await jobCluster('clients');
    await cluster.plan('a');
    void cluster.join('x', { expression: '*/10 * * * * *', jobMs, job: ({ tick }) => tick > 10 && job() });
    await cluster.passTo(20.2);
    await fill(cluster, 'schedules', left);
    await cluster.passTo(27);
    const [schedule] = await cluster.list();
    t.like(schedule, { counts: { failed: 1 }, last: { outcome: 'failed', stack: undefined } });
    t.regex(`${schedule?.last?.error}`, /^Error: Failed.* … .*column$/);
  });
