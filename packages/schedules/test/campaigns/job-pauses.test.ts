// Goal: nothing starts during a pause, of a kind of job or of a schedule, and everyone can see it. Method: a cluster on a virtual clock.
import { Readable } from 'node:stream';
import test from 'ava';
import { JobCluster, jobCluster } from './job-cluster.ts';
import { kinds, range } from './schedule-cluster.ts';

async function problemsOf(cluster: JobCluster): Promise<unknown> {
  const { details, isHealthy } = await cluster.clock.run(cluster.node('b').health());
  return isHealthy && details.map(({ code, message }) => `${code}: ${message}`);
}
const idle = {
  waiting: 0,
  due: 0,
  delayed: 0,
  running: 0,
  failed: 0,
  nextAt: null,
  oldestDueAt: null,
  isOverdue: false,
};

for (const kind of kinds)
  test(`H111 on ${kind}: a paused kind stores plans, finishes its runs, and starts none, also after restarts`, async (t) => {
    const cluster = await jobCluster(kind);
    const { clock } = cluster;
    const job = ({ key, attempt }: { key: string; attempt: number }) =>
      key === 'b' && attempt === 1 && Promise.reject(new Error('the provider is down'));
    const work = { jobMs: 1_000, failed: 'retry', job } as const;
    cluster.handleAll(work);
    for (const key of 'ab') await cluster.plan(key);
    await cluster.started(2);
    await clock.run(cluster.api.pauseKind('mail'));
    await cluster.plan('c');
    await clock.pass(3_000);
    t.like(await cluster.jobs(), [{ key: 'b', last: { outcome: 'failed' } }, { key: 'c' }, undefined]);
    for (const id of cluster.ids) await cluster.restartAs(id, {});
    if (kind === 'members') cluster.handleAll(work);
    void cluster.handle(cluster.workers[0], { kind: 'other' });
    await clock.run(cluster.api.plan('other', 'o'));
    await clock.pass(2_000);
    const { round } = cluster.node('a');
    await clock.pass(2_000);
    t.deepEqual([cluster.trace, cluster.node('a').round], ['a#1 b#1 o#1', round]);
    t.like(await clock.run(cluster.api.jobKinds()), [{ kind: 'mail', waiting: 2, isPaused: true }]);
    await clock.run(cluster.api.resumeKind('mail'));
    await clock.pass(3_000);
    t.deepEqual([cluster.runs.length, await clock.run(cluster.api.jobKinds()), await problemsOf(cluster)], [5, [], []]);
  });

test('H111: a pause stops a process amid short jobs, although it has offers in reserve', async (t) => {
  const cluster = await jobCluster('clients');
  cluster.network.setAll({ delayMs: 1 });
  await cluster.clock.run(Promise.all(range(1, 120).map((key) => cluster.api.plan('mail', `${key}`))));
  void cluster.handle('x', { concurrency: 1 });
  await cluster.started(50);
  await cluster.clock.run(cluster.api.pauseKind('mail'));
  const count = cluster.runs.length;
  await cluster.clock.pass(2_000);
  // One run may have begun in the log just before the pause.
  t.true(cluster.runs.length <= count + 1);
});

test('H111: health and jobKinds show a pause, and neither it nor its end raises workOverdue', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  await clock.run(api.pauseKind('mail'));
  const paused = ['jobsPaused: 1 kind of job is paused ("mail")'];
  t.deepEqual(await problemsOf(cluster), paused);
  t.deepEqual(await clock.run(api.jobKinds()), [{ kind: 'mail', ...idle, isPaused: true }]);
  await cluster.plan('a', -600);
  await clock.pass(8_000);
  t.deepEqual(await problemsOf(cluster), paused);
  await clock.run(api.resumeKind('mail'));
  await clock.pass(2_000);
  t.deepEqual([await problemsOf(cluster), cluster.warnings], [[], []]);
});

test('H111: a backup has the pause', async (t) => {
  const lost = await jobCluster('members');
  await lost.clock.run(lost.api.pauseKind('mail'));
  await lost.plan('a');
  await lost.clock.pass(200);
  const snapshot = await lost.clock.run(
    Readable.from(await lost.node('a').takeSnapshot({ consistency: 'stale' })).toArray(),
  );
  const cluster = new JobCluster('members', 8);
  for (const id of cluster.ids) await cluster.start(id, { starting: { as: 'founder', snapshot } });
  cluster.handleAll();
  await cluster.clock.pass(3_000);
  t.is(cluster.trace, '');
  await cluster.clock.run(cluster.api.resumeKind('mail'));
  t.like(await cluster.started(1), { key: 'a' });
});

test('pauseKind names a bad argument, and needs the rights of a handler', async (t) => {
  const cluster = new JobCluster('clients');
  cluster.clientsOptions = { authorize: ({ operation, name }) => operation !== 'handle' || name === 'mail' };
  const { api, clock } = await cluster.begin();
  for (const given of [[''], [5], ['a\nb'], ['mail', { after: 1 }]] as unknown as [string][])
    t.regex(String(await clock.failure(api.pauseKind(...given))), /InvalidError.*pauseKind/);
  t.like(await clock.failure(api.pauseKind('other')), { code: 'PAXAKOS_FORBIDDEN' });
  await clock.run(api.pauseKind('mail'));
  t.deepEqual(await problemsOf(cluster), ['jobsPaused: 1 kind of job is paused']);
});

for (const [sharer, reader] of [
  ['the same process', 'x'],
  ['another client of its member', 'y'],
] as const)
  test(`H111: resume runs no tick of the pause, although ${sharer} is reading the time`, async (t) => {
    const cluster = await jobCluster('clients');
    const { clock, network } = cluster;
    const { schedules } = cluster.worker('x');
    for (const client of 'xy') for (const id of 'bc') network.link(client, id).set({ isCut: true });
    void cluster.join('x', { expression: 10_000 });
    for (const id of 'xy') await clock.run(cluster.worker(id).schedules.pause('report'));
    // The other members tell their time before the tick at 10 s, and their answers arrive after it.
    await cluster.passTo(9.9);
    for (const id of 'bc') network.link(id, 'a').set({ delayMs: 150 });
    void cluster.handle(reader);
    await cluster.passTo(10.01);
    await clock.run(schedules.resume('report'));
    await cluster.passTo(12);
    t.deepEqual(cluster.ticks, []);
  });
