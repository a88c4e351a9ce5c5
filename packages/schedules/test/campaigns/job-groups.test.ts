// Goal: the jobs of a group run one at a time, in the order of their commits, and groups take turns. Method: a cluster on a virtual clock.
import { Readable } from 'node:stream';
import test from 'ava';
import { JobCluster, jobCluster, type Run } from './job-cluster.ts';
import { dateAt, kinds, range } from './schedule-cluster.ts';

/** Plans jobs in one turn. The first letter of a key is its group, and a key that begins with a digit has none. */
async function plan(cluster: JobCluster, keys: string, seconds?: number): Promise<void> {
  const at = seconds === undefined ? undefined : dateAt(seconds);
  const one = (key: string) => cluster.api.plan('mail', key, { at, group: /^\d/.test(key) ? undefined : key[0] });
  await cluster.clock.run(Promise.all(keys.split(' ').map(one)));
}

const keysOf = (jobs: readonly { key: string }[]): string => jobs.map(({ key }) => key).join(' ');
const listOf = async (cluster: JobCluster, options: object = {}): Promise<string> =>
  keysOf(await cluster.clock.run(cluster.api.jobs('mail', { group: 'a', ...options })));
const runsOf = ({ runs }: JobCluster, name: string): Run[] => runs.filter(({ group }) => group === name);
const failing = (keys: string[]) => (run: Run) => keys.includes(run.key) && Promise.reject(new Error('it is down'));

for (const kind of kinds)
  test(`H121 on ${kind}: a group runs one job at a time, in the order of the plans, with rising tokens`, async (t) => {
    const cluster = await jobCluster(kind);
    cluster.handleAll({ jobMs: 100 });
    const planning = cluster.worker(cluster.workers[0]).maps.transaction((_, { plan }) => {
      for (const key of ['a7', 'a9', 'a8', 'a7']) plan('mail', key, { group: 'a' });
    });
    await cluster.clock.run(planning);
    await plan(cluster, 'a3 b2 a2 b1 a1');
    await cluster.started(8);
    const runs = runsOf(cluster, 'a');
    t.deepEqual([keysOf(runs), keysOf(runsOf(cluster, 'b'))], ['a9 a8 a7 a3 a2 a1', 'b2 b1']);
    for (const [at, { startedAt, token }] of runs.slice(1).entries()) {
      const before = runs[at] as Run;
      t.true(startedAt >= before.startedAt + 0.099 && startedAt < before.startedAt + 0.2 && token > before.token);
    }
    t.is(cluster.runs[1]?.key, 'b2');
  });

test('H121: a job that waits for its retry holds its group, and other groups go on', async (t) => {
  const cluster = await jobCluster('clients');
  cluster.handleAll({ failed: 'retry', backoffMs: 300, job: (run) => run.attempt < 3 && failing(['a1'])(run) });
  await plan(cluster, 'a1 a2');
  await cluster.started(1);
  await plan(cluster, 'b1 b2');
  await cluster.started(6);
  t.is(cluster.trace, 'a1#1 b1#1 b2#1 a1#2 a1#3 a2#1');
});

test('H121: a failed job holds its group through restarts until retry or cancel, and health counts those behind it', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  const broken = ['a1', 'b1', '1'];
  const problems = async () => (await clock.run(cluster.node('b').health())).details.map(({ message }) => message);
  cluster.handleAll({ job: failing(broken) });
  await plan(cluster, 'a1 a2 a3 b1 b2 1');
  await cluster.started(3);
  for (const id of cluster.ids) await cluster.restartAs(id, {});
  await clock.pass(2_000);
  const failed = (count: number): string => `${count} jobs have failed permanently (${count} of the kind "mail")`;
  t.deepEqual(await problems(), [`${failed(3)}, and 3 jobs wait behind a failed job of their group`]);
  t.deepEqual(await clock.run(api.jobKinds()), [
    {
      kind: 'mail',
      waiting: 3,
      due: 0,
      delayed: 0,
      running: 0,
      failed: 3,
      blocked: 3,
      nextAt: null,
      oldestDueAt: null,
      isOverdue: false,
    },
  ]);
  t.deepEqual(
    [await listOf(cluster, { state: 'failed' }), await listOf(cluster, { state: 'waiting' })],
    ['a1', 'a2 a3'],
  );
  broken.shift();
  await clock.run(api.retry('mail', 'a1'));
  await cluster.started(6);
  t.deepEqual(await problems(), [`${failed(2)}, and 1 job waits behind a failed job of its group`]);
  await clock.run(api.cancel('mail', 'b1'));
  await cluster.started(7);
  t.is(keysOf(cluster.runs.slice(3)), 'a1 a2 a3 b2');
  t.deepEqual(await problems(), ['1 job has failed permanently (1 of the kind "mail")']);
});

for (const end of ['kill', 'stop'] as const)
  test(`H121: after a ${end}, the interrupted job runs again before the next one`, async (t) => {
    const cluster = await jobCluster('clients');
    void cluster.handle('x', { jobMs: 60_000, graceMs: 100 });
    await plan(cluster, 'a1 a2');
    await cluster.started(1);
    void cluster.handle('y');
    void cluster.worker('x')[end]();
    await cluster.started(3);
    t.is(cluster.trace, 'a1#1 a1#2 a2#1');
  });

test('H121: a job keeps its place if its lock expires before the handler is called', async (t) => {
  const cluster = await jobCluster('clients');
  await plan(cluster, 'a1 a2');
  // The process learns late that its start has committed, and is blocked for longer than its lock lasts.
  for (const id of cluster.ids) cluster.network.link(id, 'x').set({ delayMs: 200 });
  void cluster.handle('x');
  while ((await listOf(cluster, { state: 'running' })) === '') await cluster.clock.pass(20);
  cluster.computedMs.set('x', 4_000);
  await cluster.started(2);
  t.is(cluster.trace, 'a1#1 a2#1');
});

for (const [change, expected] of [
  [(cluster: JobCluster) => cluster.clock.run(cluster.api.cancel('mail', 'a1')), 'a1 a2'],
  [(cluster: JobCluster) => plan(cluster, 'a1'), 'a1 a2 a1'],
] as const)
  test(`H121: the next job waits for the end of a run that is cancelled or replaced: ${expected}`, async (t) => {
    const cluster = await jobCluster('clients');
    cluster.handleAll({ jobMs: 2_000 });
    await plan(cluster, 'a1 a2');
    const first = await cluster.started(1);
    await change(cluster);
    await cluster.clock.pass(200);
    const { round } = cluster.node('a');
    await cluster.clock.pass(1_500);
    // Only locks are renewed or released meanwhile.
    t.true(first.signal.aborted && cluster.node('a').round - round <= 3);
    await cluster.clock.pass(5_000);
    t.is(keysOf(cluster.runs), expected);
    t.true((cluster.runs[1] as Run).startedAt >= first.startedAt + 2);
  });

test('a new plan goes to the end of its group, also from its own run, and can change or drop the group', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  await plan(cluster, 'a1 a2 a3 a4 a5 a1');
  await clock.run(api.plan('mail', 'a3', { group: 'b', at: dateAt(900) }));
  await clock.run(api.plan('mail', 'a4', { at: dateAt(900) }));
  t.deepEqual([await listOf(cluster), await listOf(cluster, { group: 'b' })], ['a2 a5 a1', 'a3']);
  t.false('group' in Object(await clock.run(api.job('mail', 'a4'))));
  const job = ({ key, group }: Run) => cluster.runs.length === 1 && api.plan('mail', key, { group });
  void cluster.handle('z', { job });
  await cluster.started(4);
  t.is(keysOf(cluster.runs), 'a2 a5 a1 a2');
});

for (const seconds of [undefined, -60])
  test(`groups take turns with each other and with other jobs, ${seconds ? 'with' : 'without'} dates`, async (t) => {
    const cluster = await jobCluster('clients');
    await plan(cluster, '1 2 3 4 5 6 a1 a2 a3 a4', seconds);
    await plan(cluster, 'b1 b2');
    void cluster.handle('x', { concurrency: 1, jobMs: 100 });
    await cluster.started(12);
    t.is(keysOf(cluster.runs), '1 a1 2 b1 3 a2 4 b2 5 a3 6 a4');
  });

test('a long group delays a new one by one job at most', async (t) => {
  const cluster = await jobCluster('clients');
  await plan(
    cluster,
    range(1, 80)
      .map((at) => `a${at}`)
      .join(' '),
  );
  const job = ({ key }: Run) => key === 'a50' && cluster.api.plan('mail', 'b1', { group: 'b' });
  void cluster.handle('x', { concurrency: 1, job });
  await cluster.started(52);
  t.is(keysOf(cluster.runs.slice(49, 52)), 'a50 b1 a51');
});

test('H121: a job joins its group at its date, also if no process runs then, and after a restore', async (t) => {
  const lost = await jobCluster('members');
  await plan(lost, 'a6', 900);
  await plan(lost, 'a4', 3);
  await plan(lost, 'a3', 2);
  await plan(lost, 'a1', -5);
  await plan(lost, 'a2');
  await lost.passTo(4);
  await plan(lost, 'a5');
  await lost.clock.pass(200);
  const all = 'a1 a2 a3 a4 a5 a6'.split(' ');
  for (const [at, after] of ['', ...all].entries()) t.is(await listOf(lost, { after }), all.slice(at).join(' '));
  const snapshot = await lost.clock.run(
    Readable.from(await lost.node('a').takeSnapshot({ consistency: 'stale' })).toArray(),
  );
  const cluster = await new JobCluster('members', 8).begin(10, { starting: { as: 'founder', snapshot } });
  cluster.handleAll();
  await cluster.clock.pass(3_000);
  t.is(keysOf(cluster.runs), 'a1 a2 a3 a4 a5');
  await plan(cluster, 'a7', 15);
  t.like(await cluster.started(6), { key: 'a7', scheduledAt: dateAt(15) });
  t.true(cluster.seconds >= 15 && cluster.seconds < 15.2);
});

test('H121: a plan that commits late lets no job overtake one whose date has passed', async (t) => {
  const cluster = await jobCluster('members');
  const { clock, network } = cluster;
  await plan(cluster, 'a-dated', 3);
  network.cut('a');
  const slow = cluster.worker('a').schedules.plan('mail', 'a-slow', { group: 'a', at: dateAt(2) });
  await cluster.passTo(4);
  await plan(cluster, 'a-plain');
  network.heal();
  await clock.run(slow);
  await plan(cluster, 'a-last');
  const all = ['a-dated', 'a-plain', 'a-slow', 'a-last'];
  for (const [at, after] of ['', ...all].entries()) t.is(await listOf(cluster, { after }), all.slice(at).join(' '));
  cluster.handleAll();
  await cluster.started(4);
  t.is(keysOf(cluster.runs), all.join(' '));
});

test('H121: wrong clocks neither change the order of commits, nor hold a group until a far date', async (t) => {
  const cluster = await jobCluster('clients');
  await plan(cluster, 'a9', 900);
  cluster.skews.set('z', 3_600_000);
  await plan(cluster, 'a1');
  cluster.skews.set('z', -3_600_000);
  await plan(cluster, 'a2');
  t.is(await listOf(cluster), 'a1 a2 a9');
  await plan(cluster, 'a3', -60);
  void cluster.handle('x');
  await cluster.clock.pass(1_000);
  t.is(keysOf(cluster.runs), 'a1 a2 a3');
});

for (const skewMs of [3_600_000, -60_000])
  test(`H121: a member whose clock is wrong by ${skewMs} ms keeps the order, and holds no group until a far date`, async (t) => {
    const cluster = await jobCluster('members');
    const { schedules } = cluster.worker('a');
    cluster.skews.set('a', skewMs);
    await plan(cluster, 'a9', 900);
    await plan(cluster, 'a1', 0);
    await plan(cluster, 'a2');
    await cluster.clock.run(schedules.plan('mail', 'a3', { group: 'a' }));
    await cluster.clock.run(schedules.jobKinds());
    void cluster.handle('a');
    await cluster.clock.pass(1_000);
    t.is(keysOf(cluster.runs), 'a1 a2 a3');
    cluster.skews.delete('a');
    await plan(cluster, 'a4', 0);
    await plan(cluster, 'a5');
    await cluster.clock.pass(1_000);
    t.is(keysOf(cluster.runs), 'a1 a2 a3 a4 a5');
  });

// The index corrects only an error of over 10 s.
for (const skewMs of [8_000, 3_600_000])
  test(`H121: a job of a group does not start early if the clock of one member is ${skewMs} ms ahead`, async (t) => {
    const cluster = await jobCluster('members');
    cluster.skews.set('a', skewMs);
    void cluster.handle('a');
    await plan(cluster, 'a1', 3);
    await plan(cluster, 'b1');
    const { key, startedAt } = await cluster.started(2);
    t.true(key === 'a1' && startedAt >= 3 && startedAt < 3.2, `${key} at ${startedAt}`);
  });

test('H121: a job of a group does not start early if a member sorts it before it has corrected its clock', async (t) => {
  const cluster = await jobCluster('members');
  void cluster.handle('a');
  await cluster.clock.pass(500);
  cluster.skews.set('a', 8_000);
  await plan(cluster, 'a1', 3);
  const { startedAt } = await cluster.started(1);
  t.true(startedAt >= 3 && startedAt < 3.2, `${startedAt}`);
});

test('jobs lists a group in its order and in pages, and begins anew after a job that is gone', async (t) => {
  const cluster = await jobCluster('clients');
  const keys = range(1, 150).map((at) => `a${(at * 37) % 151}`);
  await plan(cluster, `b1 ${keys.join(' ')} 1`);
  t.is(await listOf(cluster, { limit: 1_000 }), keys.join(' '));
  t.is(await listOf(cluster, { after: keys[69], limit: 70 }), keys.slice(70, 140).join(' '));
  t.deepEqual([await listOf(cluster, { after: 'gone', limit: 1 }), await listOf(cluster, { group: 'c' })], ['a37', '']);
  t.like(await cluster.clock.run(cluster.api.job('mail', 'b1')), { group: 'b', state: 'waiting' });
});

test('plan and jobs name a bad group, and a group may be any text', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  for (const group of ['', 5, null, 'x'.repeat(513), '\ud800'] as string[]) {
    const planning = cluster.worker('z').maps.transaction((_, { plan }) => plan('mail', 'a', { group }));
    for (const call of [planning, api.plan('mail', 'a', { group }), api.jobs('mail', { group })].map((each) =>
      each.catch(String),
    ))
      t.regex(String(await clock.run<unknown>(call)), /InvalidError: (plan|jobs)\.group .*1 to 512 characters/);
  }
  const group = '\n"token":-1\0'.padEnd(512, 'ü');
  await clock.run(api.plan('mail', 'a', { group }));
  void cluster.handle('x');
  t.like(await cluster.started(1), { group });
});
