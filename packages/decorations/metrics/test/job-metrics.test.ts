// Goal: an alert or an autoscaler can follow each kind of job, and the number of series has a bound. Method: clusters on a virtual clock.
import test from 'ava';
import { Registry } from 'prom-client';
import { MeasuredCluster } from './measured-cluster.ts';

const jobs = (kind: string, state: string): string => `job_kind_jobs{kind="${kind}",state="${state}"}`;
const runs = (kind: string, outcome: string): string => `job_kind_runs_total{kind="${kind}",outcome="${outcome}"}`;

test('metrics: show the backlog of one kind apart from the reminders of another, and 0 once it is gone', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { clock } = cluster;
  const { schedules } = cluster.node('a');
  const now = Date.UTC(2030, 0) + clock.now;
  const nextWeek = new Date(now + 7 * 86_400_000);
  for (const key of ['a', 'b', 'c']) await clock.run(schedules.plan('mail', key, { group: 'ada' }));
  await clock.run(schedules.plan('remind', 'a', { at: nextWeek }));
  await clock.run(schedules.plan('say "a"\\', 'a', { at: new Date(now - 3_600_000) }));
  await clock.run(schedules.pauseKind('remind'));
  const before = await cluster.scrape('b');
  t.like(before, {
    [jobs('mail', 'due')]: 3,
    [jobs('mail', 'delayed')]: 0,
    [jobs('remind', 'due')]: 0,
    [jobs('remind', 'delayed')]: 1,
    'job_kind_oldest_due_seconds{kind="remind"}': 0,
    'job_kind_paused{kind="remind"}': 1,
  });
  t.regex(await cluster.text('b'), /oldest_due_seconds\{.*kind="say \\"a\\"\\\\"\} 360\d/);

  let isDown = true;
  void schedules.handle('mail', () => isDown && Promise.reject(new Error('no answer')));
  await clock.pass(1_000);
  t.like(await cluster.scrape('b'), {
    [jobs('mail', 'failed')]: 1,
    [jobs('mail', 'blocked')]: 2,
    [jobs('mail', 'due')]: 0,
  });
  isDown = false;
  await clock.run(schedules.retry('mail', 'a'));
  await clock.pass(1_000);
  const counts = { [runs('mail', 'succeeded')]: 3, [runs('mail', 'failed')]: 1, [runs('mail', 'interrupted')]: 0 };
  t.like(await cluster.scrape('a'), { ...counts, [jobs('mail', 'due')]: 0, [jobs('mail', 'running')]: 0 });
});

test('metrics: count the run of a dead process as interrupted', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  void cluster.node('c').schedules.handle('mail', () => new Promise(() => {}));
  await cluster.clock.run(cluster.node('a').schedules.plan('mail', 'a'));
  await cluster.clock.pass(1_000);
  t.like(await cluster.scrape('a'), { [jobs('mail', 'running')]: 1 });
  cluster.kill('c');
  void cluster.node('a').schedules.handle('mail', () => {});
  await cluster.clock.pass(20_000);
  t.like(await cluster.scrape('a'), { [runs('mail', 'interrupted')]: 1, [runs('mail', 'succeeded')]: 1 });
});

test('metrics: 100 kinds have their own series, and the others share one until a kind has been idle for long', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { clock } = cluster;
  const { schedules } = cluster.node('a');
  await clock.run(Promise.all(Array.from({ length: 130 }, (_, at) => schedules.plan(`k${1_000 + at}`, 'a'))));
  await cluster.scrape('a');
  void schedules.handle('k1129', () => {});
  await clock.pass(1_000);
  const all = await cluster.scrape('a');
  t.is(Object.keys(all).filter((name) => name.startsWith('job_kind_')).length, 101 * 10);
  t.like(all, { [jobs('k1099', 'due')]: 1, [jobs('(other)', 'due')]: 29, [runs('(other)', 'succeeded')]: 1 });
  await clock.run(schedules.cancel('k1000', 'a'));
  t.like(await cluster.scrape('a'), { [jobs('k1000', 'due')]: 0 });
  await clock.pass(300_000);
  t.like(await cluster.scrape('a'), {
    [jobs('k1000', 'due')]: undefined,
    [jobs('k1100', 'due')]: 1,
    [jobs('(other)', 'due')]: 28,
  });
});

for (const count of [1_200, 4_096])
  test(`metrics: count the jobs of all ${count} kinds, and a paused kind after them`, async (t) => {
    const cluster = await new MeasuredCluster().settled();
    const { clock } = cluster;
    const { schedules } = cluster.node('a');
    await clock.run(Promise.all(Array.from({ length: count }, (_, at) => schedules.plan(`k${at}`, 'a'))));
    for (const kind of ['k0', 'last']) await clock.run(schedules.pauseKind(kind));
    await clock.pass(70_000);
    t.like(await clock.run(cluster.scrape('a')), {
      jobs_waiting: count,
      job_kinds_overdue: count - 1,
      [jobs('(other)', 'due')]: count - 100,
      'job_kind_paused{kind="(other)"}': 1,
    });
    t.is((await clock.run(schedules.jobKinds())).length, 1_000);
  });

test('metrics: show a paused kind while the cluster has no jobs, and 0 once it is resumed', async (t) => {
  const cluster = await new MeasuredCluster().settled();
  const { schedules } = cluster.node('a');
  await cluster.clock.run(schedules.pauseKind('mail'));
  await cluster.clock.pass(1_000);
  t.like(await cluster.scrape('b'), { 'job_kind_paused{kind="mail"}': 1, [jobs('mail', 'due')]: 0 });
  await cluster.clock.run(schedules.resumeKind('mail'));
  await cluster.clock.pass(1_000);
  t.like(await cluster.scrape('b'), { 'job_kind_paused{kind="mail"}': 0 });
});

test('metrics: a label of the node gets the prefix node_ in a series that has such a label itself', async (t) => {
  const registry = new Registry();
  const start = (kind: string) =>
    new MeasuredCluster({ registry, labels: { kind, state: 'ohio', node_state: 'live' } }, ['a']).settled();
  const clusters = [await start('shop'), await start('blog')] as const;
  for (const cluster of clusters) await cluster.clock.run(cluster.node('a').schedules.plan('mail', 'a'));
  const scraping = registry.metrics();
  for (const { clock } of clusters) await clock.pass(1_000);
  const series = (await scraping).match(/^paxakos_.*(?= )/gm) as string[];
  t.deepEqual(series, [...new Set(series)]);
  for (const expected of [
    'voters{node_id="a",kind="shop",state="ohio",node_state="live"}',
    'job_kind_paused{node_id="a",node_kind="shop",state="ohio",node_state="live",kind="mail"}',
    'job_kind_jobs{node_id="a",node_kind="blog",node_node_state="ohio",node_state="live",kind="mail",state="due"}',
  ])
    t.true(series.includes(`paxakos_${expected}`), expected);
});
