// Goal: a cancelled job stays cancelled, and no job fails or starves unseen. Method: a cluster on a virtual clock.
import test from 'ava';
import { UnrecoverableError } from '../../src/index.ts';
import { JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, kinds, range } from './schedule-cluster.ts';

type Worker = ReturnType<JobCluster['worker']>;

async function problemOf(cluster: JobCluster, wanted: string): Promise<string | undefined> {
  const { details, isHealthy } = await cluster.clock.run(cluster.node('b').health());
  return isHealthy ? details.find(({ code }) => code === wanted)?.message : 'unhealthy';
}

const planners: Record<string, (worker: Worker, data?: unknown) => Promise<unknown>> = {
  plan: ({ schedules }, data) => schedules.plan('mail', 'poll', { data }),
  transaction: ({ maps }, data) => maps.transaction((_, jobs) => jobs?.plan('mail', 'poll', { data })),
  // The first draft of a client sees no key.
  'transaction that could cancel': ({ maps }, data) =>
    maps.transaction(({ holds }, jobs) =>
      holds.get('wanted') ? jobs?.plan('mail', 'poll', { data }) : jobs?.cancel('mail', 'poll'),
    ),
};

async function pollingCluster(kind: (typeof kinds)[number]): Promise<JobCluster> {
  const cluster = await jobCluster(kind);
  await cluster.clock.run(cluster.worker(cluster.workers[0]).maps.holds.set('wanted', 1));
  return cluster;
}

for (const kind of kinds)
  for (const [way, plan] of Object.entries(planners)) {
    test(`H120 ${kind}: a ${way} from a cancelled run has no effect, whenever the cancellation comes`, async (t) => {
      const cluster = await pollingCluster(kind);
      const [id] = cluster.workers;
      cluster.network.setAll({ delayMs: 5 });
      void cluster.handle(id, { jobMs: 100, job: () => plan(cluster.worker(id)) });
      for (const waitMs of range(0, 160, 8)) {
        await cluster.plan('poll');
        await cluster.started(cluster.runs.length + 2);
        await cluster.clock.pass(waitMs);
        t.true(await cluster.clock.run(cluster.api.cancel('mail', 'poll')));
        await cluster.clock.pass(1_500);
        t.deepEqual(await cluster.jobs(), [], `after ${waitMs} ms`);
      }
    });

    test(`H120 ${kind}: a ${way} from a cancelled run does not replace a plan that has followed the cancellation at once`, async (t) => {
      const cluster = await pollingCluster(kind);
      const [id] = cluster.workers;
      const { clock } = cluster.worker(id);
      const job = ({ data }: { data: unknown }) =>
        data === 'old' &&
        new Promise<void>((resolve) => clock.after(500, resolve)).then(() => plan(cluster.worker(id), data));
      void cluster.handle(id, { job, replaced: 'finish' });
      await cluster.plan('poll', undefined, 'old');
      await cluster.started(1);
      await cluster.clock.run(
        Promise.all([cluster.api.cancel('mail', 'poll'), cluster.api.plan('mail', 'poll', { data: 'new' })]),
      );
      await cluster.clock.pass(3_000);
      t.deepEqual([cluster.runs.map(({ data }) => data), await cluster.jobs()], [['old', 'new'], []]);
    });

    test(`H120 ${kind}: the last ${way} of a run counts, also after its own cancel, and if it is not awaited`, async (t) => {
      const cluster = await pollingCluster(kind);
      const [id] = cluster.workers;
      const worker = cluster.worker(id);
      const steps = [
        () => Promise.all(['early', 'middle', 'several'].map((data) => plan(worker, data))),
        () => worker.schedules.cancel('mail', 'poll').then(() => plan(worker, 'after cancel')),
        () =>
          worker.maps.transaction((_, jobs) => jobs?.cancel('mail', 'poll')).then(() => plan(worker, 'after another')),
        () => void plan(worker, 'not awaited'),
      ];
      void cluster.handle(id, { job: () => steps.shift()?.() });
      await cluster.plan('poll', undefined, 'first');
      await cluster.clock.pass(5_000);
      t.deepEqual(
        cluster.runs.map(({ data }) => data),
        ['first', 'several', 'after cancel', 'after another', 'not awaited'],
      );
    });
  }

async function edit(cluster: JobCluster, options: object): Promise<number> {
  let ends = 0;
  const [id] = cluster.workers;
  const { clock } = cluster.worker(id);
  const job = ({ signal }: { signal: AbortSignal }) =>
    new Promise<void>((resolve, reject) => {
      signal.addEventListener('abort', () => reject(signal.reason));
      clock.after(1_000, resolve);
    }).then(() => (ends += 1));
  void cluster.handle(id, { job, ...options });
  for (const _ of range(1, 25)) await cluster.plan('ada').then(() => cluster.clock.pass(400));
  return ends;
}

for (const kind of kinds) {
  test(`${kind}: the log and health name a key whose runs are replaced again and again`, async (t) => {
    const cluster = await jobCluster(kind);
    t.is(await edit(cluster, {}), 0);
    t.is(await problemOf(cluster, 'jobsReplaced'), 'new plans abort each run of the job "ada" of the kind "mail"');
    await cluster.clock.pass(2_000);
    t.is(await problemOf(cluster, 'jobsReplaced'), undefined);
    t.regex(cluster.warnings.join(), /5 runs in a row of the job "ada".*replaced: 'finish'/);
  });

  test(`${kind}: with replaced: 'finish', each run ends before the new plan starts, but a cancel aborts it`, async (t) => {
    const cluster = await jobCluster(kind);
    const ends = await edit(cluster, { replaced: 'finish' });
    t.true(ends >= 9 && cluster.runs.length <= ends + 1, `${ends} of ${cluster.runs.length} runs`);
    t.deepEqual([await problemOf(cluster, 'jobsReplaced'), cluster.warnings], [undefined, []]);
    const last = await cluster.plan('ada').then(() => cluster.started(cluster.runs.length + 1));
    await cluster.clock.run(cluster.api.cancel('mail', 'ada'));
    await cluster.clock.pass(100);
    t.true(last.signal.aborted);
  });
}

test('a job that plans its own key is no problem, although others move it now and then', async (t) => {
  const cluster = await jobCluster('members');
  void cluster.handle('a', { jobMs: 50, job: () => cluster.worker('a').schedules.plan('mail', 'poll') });
  await cluster.plan('poll');
  for (const _ of range(1, 10)) await cluster.started(cluster.runs.length + 3).then(() => cluster.plan('poll'));
  t.deepEqual([await problemOf(cluster, 'jobsReplaced'), cluster.warnings], [undefined, []]);
});

test('health counts the jobs that have failed for good, and cancel can spare all others', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { job: () => Promise.reject(new Error('no server')) });
  await cluster.clock.run(Promise.all(range(1, 300).map((key) => cluster.api.plan('mail', `${key}`))));
  await cluster.started(300);
  await cluster.plan('1', 1_000);
  await cluster.clock.pass(2_000);
  t.is(await problemOf(cluster, 'jobsFailed'), '299 jobs have failed permanently (299 of the kind "mail")');
  const cancelling = range(1, 300).map((key) => cluster.api.cancel('mail', `${key}`, { state: 'failed' }));
  t.is((await cluster.clock.run(Promise.all(cancelling))).indexOf(false), 0);
  t.like(await cluster.jobs(), { length: 1, 0: { key: '1' } });
  t.is(await problemOf(cluster, 'jobsFailed'), undefined);
});

test('with authorize, health names neither kinds nor keys', async (t) => {
  const cluster = new JobCluster('members');
  cluster.clientsOptions = { authorize: () => true };
  await edit(await cluster.begin(), {});
  void cluster.handle('a', { kind: 'secret', job: () => Promise.reject(new Error('no server')) });
  await cluster.clock.run(cluster.api.plan('secret', 'k')).then(() => cluster.clock.pass(200));
  t.is(await problemOf(cluster, 'jobsFailed'), '1 job has failed permanently');
  t.is(
    await problemOf(cluster, 'jobsReplaced'),
    'new plans abort each run of a job, which the log of each member names',
  );
});

test('an UnrecoverableError ends the attempts of a job and of a tick', async (t) => {
  const cluster = await jobCluster('clients');
  const job = () => Promise.reject(new UnrecoverableError('no such user'));
  void cluster.handle('x', { job, failed: 'retry', backoffMs: 10 });
  void cluster.join('x', { job, failed: 'retry', backoffMs: 10, expression: dateAt(2) });
  await cluster.plan('a');
  await cluster.passTo(10);
  t.deepEqual([cluster.trace, cluster.calls.length], ['a#1', 1]);
  t.like(await cluster.jobs(), [{ state: 'failed', error: 'UnrecoverableError: no such user' }]);
  await cluster.clock.run(cluster.api.retry('mail', 'a'));
  await cluster.started(2);
});

const unixSeconds = 1_800_000_017;

for (const kind of kinds)
  test(`${kind}: a date in Unix seconds, or in place of a duration, is refused with both readings`, async (t) => {
    const cluster = await jobCluster(kind);
    const [id] = cluster.workers;
    const { locks, maps, schedules } = cluster.worker(id);
    const [at, dateMs] = [new Date(unixSeconds), unixSeconds * 1_000];
    const calls: readonly [() => Promise<unknown>, RegExp][] = [
      [() => cluster.join(id, { expression: unixSeconds }), /counts as 21 days/],
      [() => cluster.join(id, { expression: at }), /is 1970-01-21T20:00:00.017Z/],
      [() => cluster.join(id, { missed: 'skip', lateMs: dateMs }), /^run.lateMs .* 57 years/],
      [() => cluster.handle(id, { timeoutMs: dateMs }), /^handle.timeoutMs .* 57 years/],
      [() => schedules.plan('mail', 'k', { at }), /^plan.at is 1970-01-21/],
      [() => maps.transaction((_, jobs) => jobs?.plan('mail', 'k', { at })), /^plan.at is 1970-01-21/],
      [() => locks.take('l', { waitMs: dateMs }), /^take.waitMs .* 57 years/],
      [() => locks.using('l', String, { holdMsMax: dateMs }), /^using.holdMsMax .* 57 years/],
    ];
    for (const [call, message] of calls) {
      const ended = Promise.race([
        call(),
        new Promise((resolve) => cluster.clock.view().after(1_000, () => resolve(0))),
      ]);
      const error = await t.throwsAsync(cluster.clock.run(ended), { code: 'PAXAKOS_INVALID', message });
      t.regex(error.message, /2027-01-15T08:00:17.000Z/);
    }
    t.deepEqual([await cluster.jobs(), await cluster.list()], [[], []]);
  });

test('a duration of 20 to 25 days causes neither an error nor a warning', async (t) => {
  const cluster = await jobCluster('members');
  const said: unknown[] = [];
  cluster.node('a').on('trouble', ({ trouble }) => said.push(trouble.reason));
  void cluster.join('a', { expression: 20.5 * 86_400_000 });
  void cluster.handle('a', { timeoutMs: unixSeconds });
  await cluster.clock.run(cluster.worker('a').locks.using('l', String, { waitMs: unixSeconds }));
  t.deepEqual([(await cluster.list()).length, said], [1, []]);
});

test('a test whose clock begins in 1970 may plan a job for three weeks later', async (t) => {
  const cluster = await new JobCluster('members').begin(-dateAt(0).getTime() / 1_000);
  await cluster.clock.run(cluster.api.plan('mail', 'k', { at: new Date(unixSeconds) }));
  t.like(await cluster.jobs(), [{ state: 'waiting' }]);
});
