// Goal: a job wakes few of the idle workers, and a dead worker delays it only briefly. Method: many clients on a virtual clock. The tests count
// the queries that `authorize` sees.
import test from 'ava';
import { Crowd } from './crowd.ts';
import { JobCluster } from './job-cluster.ts';
import { range } from './schedule-cluster.ts';

/** The queries that one job may cause. Each of the three members wakes two workers, and each of those asks at least twice. */
const queriesMax = 35;

for (const [jobs, count, jobMs, aheadSeconds] of [
  ['short jobs', 200, 0, undefined],
  ['long jobs', 40, 3_000, undefined],
  ['jobs with a date', 40, 0, 1],
] as const)
  test(`H135: ${jobs} that arrive singly wake few of ${count} idle workers, and start on time`, async (t) => {
    const cluster = await Crowd.begin(count);
    await cluster.handleIdly({ jobMs });
    const dueAt: number[] = [];
    for (const key of range(1, 10)) {
      dueAt.push(cluster.seconds + (aheadSeconds ?? 0));
      await cluster.plan(`${key}`, aheadSeconds && dueAt.at(-1));
      await cluster.clock.pass(300);
    }
    for (const [at, seconds] of dueAt.entries()) t.true((await cluster.delayOf(at + 1, seconds)) < 90, `job ${at}`);
    t.true(cluster.askers.length < 10 * queriesMax, `${cluster.askers.length} queries`);
  });

test('H135: 40 workers that start beside jobs with dates do not all wake at each date', async (t) => {
  const cluster = await Crowd.begin(40);
  const first = Math.ceil(cluster.seconds) + 3;
  for (const key of range(0, 4)) await cluster.plan(`${key}`, first + key);
  await cluster.handleIdly();
  for (const key of range(0, 4)) t.true((await cluster.delayOf(key + 1, first + key)) < 90, `job ${key}`);
  t.true(cluster.askers.length < 5 * queriesMax, `${cluster.askers.length} queries`);
});

test('H135: a burst of jobs reaches all of 40 idle workers at once', async (t) => {
  const cluster = await Crowd.begin(40);
  await cluster.handleIdly({ concurrency: 1, jobMs: 5_000 });
  const { seconds } = cluster;
  await cluster.clock.run(Promise.all(range(1, 40).map((key) => cluster.api.plan('mail', `${key}`))));
  const delayMs = await cluster.delayOf(40, seconds);
  // The network takes about 100 ms. A second wave of workers would come 100 ms later.
  t.true(delayMs < 150, `${delayMs} ms`);
});

for (const aheadSeconds of [undefined, 1])
  test(`H135: a job ${aheadSeconds ? 'with' : 'without'} a date starts within a second if only one of 90 workers still answers`, async (t) => {
    const cluster = await Crowd.begin(90);
    const [survivor, ...others] = cluster.crowd as [string, ...string[]];
    // The member prefers the workers that have asked last.
    void cluster.handle(survivor);
    await cluster.clock.pass(100);
    for (const id of others) void cluster.handle(id);
    await cluster.clock.pass(500);
    const dueAt = cluster.seconds + (aheadSeconds ?? 0);
    if (aheadSeconds) await cluster.plan('a', dueAt);
    if (aheadSeconds) await cluster.clock.pass(900);
    for (const id of others) cluster.pause(id);
    if (!aheadSeconds) await cluster.plan('a');
    const delayMs = await cluster.delayOf(1, dueAt);
    t.true(delayMs < 1_000, `${delayMs} ms`);
  });

test('H135: a job starts on time if the only worker that knew its date has stopped', async (t) => {
  const cluster = await new JobCluster('clients').begin();
  const end = new AbortController();
  await cluster.plan('a', 10);
  void cluster.handle('x', { signal: end.signal });
  await cluster.passTo(2);
  for (const id of ['y', 'z']) void cluster.handle(id);
  await cluster.passTo(4);
  end.abort();
  t.true((await cluster.started(1)).startedAt < 10.05);
});
