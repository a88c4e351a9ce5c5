// Goal: a stop lets a run finish before it aborts its signal, a run that ends after an abort is no success, and a run that ignores the abort is
// reported. Method: a cluster on a virtual clock.
import type { Locks } from '@paxakos/coordination';
import test from 'ava';
import type { HandleOptions, ScheduledRun } from '../../src/index.ts';
import { JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, type Kind, kinds } from './schedule-cluster.ts';

type Run = Pick<ScheduledRun, 'signal' | 'check' | 'attempt'>;
type Options = Pick<HandleOptions, 'timeoutMs' | 'graceMs' | 'signal' | 'failed' | 'interrupted'>;
type Handler = (run: Run, cluster: JobCluster) => unknown;

const sleep = (cluster: JobCluster, ms: number): Promise<void> =>
  new Promise((resolve) => void cluster.clock.view().after(ms, resolve));
const aborted = (signal: AbortSignal): Promise<unknown> =>
  new Promise((resolve) => signal.addEventListener('abort', resolve));
const said = (cluster: JobCluster, pattern: RegExp): string[] => cluster.warnings.filter((line) => pattern.test(line));

async function problemOf(cluster: JobCluster, id: string, wanted: string): Promise<string | undefined> {
  const worker = (cluster.clients.get(id) ?? cluster.node(id)) as ReturnType<JobCluster['node']>;
  const { details, isHealthy } = await cluster.clock.run(worker.health());
  return isHealthy ? details.find(({ code }) => code === wanted)?.message : 'unhealthy';
}

/** Each lets the first worker begin one run at second 1, and has the words by which the log names that run. */
const works = {
  job: {
    name: 'the job "created"',
    start(cluster: JobCluster, fn: (run: Run) => unknown, options: Options): void {
      const { schedules } = cluster.worker(cluster.workers[0]);
      void schedules.handle('mail', fn, { interrupted: 'skip', ...options });
      void schedules.plan('mail', 'created', { group: 'ada', at: dateAt(1) });
    },
  },
  tick: {
    name: dateAt(1).toISOString(),
    start(cluster: JobCluster, fn: (run: Run) => unknown, options: Options): void {
      void cluster.worker(cluster.workers[0]).schedules.run('report', dateAt(1), fn, options);
    },
  },
};

const causes: Record<string, (cluster: JobCluster, withdrawal: AbortController) => unknown> = {
  timeout: () => {},
  withdrawal: (_, withdrawal) => withdrawal.abort(),
  stop: (cluster) => cluster.worker(cluster.workers[0]).stop(),
  'lost lock': (cluster) => {
    cluster.network.pause(cluster.workers[0]);
    cluster.clock.view().after(4_000, () => cluster.network.resume(cluster.workers[0]));
  },
};

async function abort(kind: Kind, work: keyof typeof works, cause: string, handler: Handler): Promise<JobCluster> {
  const cluster = await (kind === 'clients' ? new JobCluster(kind, 7, ['a']).begin() : jobCluster(kind));
  const withdrawal = new AbortController();
  const options = { signal: withdrawal.signal, ...(cause === 'timeout' && { timeoutMs: 1_000 }) };
  works[work].start(cluster, (run) => run.attempt === 1 && handler(run, cluster), options);
  await cluster.passTo(2);
  void causes[cause]?.(cluster, withdrawal);
  await cluster.passTo(8);
  return cluster;
}

/** Resolves to the outcome of the first attempt. A job that has succeeded is deleted. */
async function outcomeOf(cluster: JobCluster, work: keyof typeof works): Promise<string | undefined> {
  if (work === 'tick') return (await cluster.history(cluster.workers[2])).at(-1)?.outcome;
  const [job] = await cluster.jobs();
  return job === undefined ? 'succeeded' : job.last?.outcome;
}

for (const work of ['job', 'tick'] as const) {
  const { name } = works[work];
  for (const kind of kinds)
    for (const cause of kind === 'clients' ? Object.keys(causes) : ['timeout', 'stop']) {
      test(`${kind}: a ${work} that returns because of a ${cause} has not succeeded`, async (t) => {
        const cluster = await abort(kind, work, cause, ({ signal }) => aborted(signal));
        t.is(await outcomeOf(cluster, work), cause === 'timeout' ? 'failed' : 'interrupted');
      });

      if (cause === 'stop') continue;
      test(`${kind}: the log and health show a ${work} that goes on after a ${cause}, until it ends`, async (t) => {
        const cluster = await abort(kind, work, cause, (_, cluster) => sleep(cluster, 9_000));
        const problem = () => problemOf(cluster, cluster.workers[0], 'runsAbandoned');
        t.true((await problem())?.includes(name));
        t.is(said(cluster, /abandoned.* still running.*token/).length, 1);
        t.deepEqual(said(cluster, /has ended/), []);
        await cluster.passTo(11);
        t.is(await problem(), undefined);
        t.deepEqual(
          said(cluster, /abandoned.* has ended after 9 s/).map((line) => line.includes(name)),
          [true],
        );
      });
    }

  test(`a ${work} that returns after an abort has not succeeded, although it has never looked at its signal`, async (t) => {
    const outcomes: unknown[] = [];
    const late: Handler = (_, cluster) => sleep(cluster, 5_500);
    for (const cause of Object.keys(causes))
      outcomes.push(await outcomeOf(await abort('clients', work, cause, late), work));
    t.deepEqual(outcomes, ['failed', 'interrupted', 'interrupted', 'interrupted']);
  });

  for (const kind of kinds)
    for (const cause of ['stop', 'withdrawal']) {
      test(`${kind}: a short ${work} that logs its run, and passes its signal on, finishes during a ${cause}`, async (t) => {
        const cluster = await abort(kind, work, cause, async (run, cluster) => {
          JSON.stringify(run);
          await Promise.race([sleep(cluster, 2_500), aborted(run.signal)]);
          run.check();
        });
        t.is(await outcomeOf(cluster, work), 'succeeded');
        t.deepEqual(cluster.warnings, []);
      });

      test(`${kind}: a ${work} that throws during the grace of a ${cause} is interrupted, and has not failed`, async (t) => {
        const fail = (): never => {
          throw new Error('the pool is closed');
        };
        const cluster = await abort(kind, work, cause, (_, cluster) => sleep(cluster, 1_500).then(fail));
        t.is(await outcomeOf(cluster, work), 'interrupted');
      });
    }

  test(`H26: the signal of a ${work} is aborted if its lock is lost during a long grace`, async (t) => {
    const cluster = await new JobCluster('clients', 7, ['a']).begin();
    let reason: unknown;
    const hang = ({ signal }: Run) => new Promise(() => (signal.onabort = () => (reason = signal.reason)));
    works[work].start(cluster, hang, { graceMs: 3_600_000 });
    await cluster.passTo(2);
    const stopping = cluster.worker('x').stop();
    await cluster.passTo(3);
    t.is(reason, undefined);
    cluster.network.pause('x');
    await cluster.passTo(6);
    t.like(reason, { reason: 'lost' });
    await cluster.clock.run(stopping);
    t.true(cluster.seconds < 15);
  });

  test(`the signal of a ${work} that has ended is never aborted, but check() throws`, async (t) => {
    for (const end of [() => {}, () => Promise.reject(new Error('failed'))]) {
      const runs: Run[] = [];
      await abort('clients', work, 'stop', (run) => runs.push({ ...run }) && end());
      t.is(runs[0]?.signal.aborted, false);
      t.is(Object.getPrototypeOf(runs[0]?.signal), AbortSignal.prototype);
      t.throws(() => runs[0]?.check(), { code: 'PAXAKOS_LEASE_LOST' });
    }
  });
}

const loops = {
  'its own signal': (_: Locks, loop: (signal: AbortSignal) => Promise<void>, { signal }: Run) => loop(signal),
  'the signal of take': async (locks: Locks, loop: (signal: AbortSignal) => Promise<void>) => {
    await using lock = await locks.take('newsletter', { graceMs: 5_000 });
    await loop(lock.signal);
  },
  'the signal of using': (locks: Locks, loop: (signal: AbortSignal) => Promise<void>) =>
    locks.using('newsletter', ({ signal }) => loop(signal)).catch(() => {}),
};

for (const kind of kinds)
  for (const [name, around] of Object.entries(loops))
    test(`${kind}: another worker finishes a job that leaves its loop on ${name} in a deployment`, async (t) => {
      const cluster = await jobCluster(kind);
      const [x, y] = cluster.workers;
      const sent = new Set<number>();
      async function send(signal: AbortSignal): Promise<void> {
        for (let mail = 0; mail < 40 && !signal.aborted; mail += 1) {
          await sleep(cluster, 100);
          sent.add(mail);
        }
      }
      const handle = (id: string) => cluster.handle(id, { job: (run) => around(cluster.worker(id).locks, send, run) });
      void handle(x);
      await cluster.plan('newsletter');
      await cluster.clock.until(() => sent.size === 5);
      void handle(y);
      await cluster.clock.run(cluster.worker(x).stop());
      t.true(sent.size >= 25 && sent.size < 28, `${sent.size}`);
      await cluster.clock.pass(5_500);
      t.deepEqual([sent.size, cluster.trace, await cluster.jobs()], [40, 'newsletter#1 newsletter#2', []]);
    });

for (const kind of kinds)
  test(`${kind}: a lock around a worker is handed over at once, although a run has used up its grace`, async (t) => {
    const cluster = await jobCluster(kind);
    const [x, y] = cluster.workers;
    const job = ({ signal }: Run) => aborted(signal).then(() => sleep(cluster, 500));
    const consume = ({ signal }: Pick<Run, 'signal'>) => cluster.handle(x, { job, signal });
    cluster
      .worker(x)
      .locks.using('consumer', consume, { durationMs: 10_000 })
      .catch(() => {});
    await cluster.plan('a');
    await cluster.started(1);
    const stoppedAt = cluster.seconds;
    void cluster.worker(x).stop();
    await cluster.clock.run(cluster.worker(y).locks.take('consumer'));
    t.true(cluster.seconds < stoppedAt + 4, `${cluster.seconds - stoppedAt} s`);
  });

test('a lock that a finished job has left for other runs ends after them', async (t) => {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  const { locks, stop } = cluster.worker('x');
  const taken = Promise.withResolvers<Pick<Run, 'signal'>>();
  const take = () =>
    locks
      .take('shared')
      .then(taken.resolve)
      .then(() => sleep(cluster, 1_000));
  void cluster.handle('x', { job: take });
  void cluster.handle('x', { kind: 'long', jobMs: 5_000, graceMs: 10_000 });
  for (const kind of ['mail', 'long']) await cluster.clock.run(cluster.api.plan(kind, 'a'));
  const { signal } = await cluster.clock.run(taken.promise);
  await cluster.started(2);
  const stopping = stop();
  await cluster.clock.pass(4_000);
  t.false(signal.aborted);
  await cluster.clock.run(stopping);
});

test('the removal of a date aborts its run at once', async (t) => {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  void cluster.join('x', { expression: dateAt(1), jobMs: 60_000, graceMs: 30_000 });
  await cluster.passTo(2);
  await cluster.clock.run(cluster.api.remove('report'));
  await cluster.passTo(3);
  t.like(cluster.lastCall.signal.reason, { code: 'PAXAKOS_LEASE_LOST', reason: 'ended' });
});

test('the reason of a signal tells a cancellation, a timeout and a stop apart', async (t) => {
  const reasons: unknown[] = [];
  const note: Handler = ({ signal }) => aborted(signal).then(() => reasons.push(signal.reason));
  for (const cause of ['timeout', 'stop', 'lost lock']) await abort('clients', 'job', cause, note);
  const cluster = await abort('clients', 'job', 'none', note);
  await cluster.clock.run(cluster.api.cancel('mail', 'created'));
  await cluster.passTo(9);
  t.like(reasons, [{ name: 'TimeoutError' }, { reason: 'ended' }, { reason: 'lost' }, { name: 'AbortError' }]);
});

test('a cancelled job may return after the abort', async (t) => {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  works.job.start(cluster, ({ signal }) => aborted(signal), {});
  await cluster.passTo(2);
  await cluster.clock.run(cluster.api.cancel('mail', 'created'));
  await cluster.passTo(12);
  t.deepEqual(cluster.warnings, []);
});

const removals = {
  cancelled: ({ api }: JobCluster) => api.cancel('mail', 'created'),
  replaced: ({ api }: JobCluster) => api.plan('mail', 'created', { group: 'ada' }),
};

async function hang(cluster: JobCluster, removal: keyof typeof removals, options: HandleOptions = {}): Promise<void> {
  const job = () => cluster.runs.length === 1 && sleep(cluster, 20_000);
  void cluster.handle(cluster.workers[0], { job, ...options });
  for (const key of ['created', 'paid']) await cluster.clock.run(cluster.api.plan('mail', key, { group: 'ada' }));
  await cluster.started(1);
  await cluster.clock.run<unknown>(removals[removal](cluster));
}

for (const kind of kinds)
  for (const removal of ['cancelled', 'replaced'] as const)
    test(`${kind}: health names the group and the process of a ${removal} run that hangs, also after a restart`, async (t) => {
      const cluster = await jobCluster(kind);
      const [id, other] = cluster.workers;
      await hang(cluster, removal);
      await cluster.restartAs('c', {});
      await cluster.passTo(15);
      const text = new RegExp(
        `"created" of the kind "mail".* the group "ada".* the process "${id}" \\(.*:${process.pid}`,
      );
      for (const each of [other, 'c']) t.regex((await problemOf(cluster, each, 'jobsHanging')) ?? '', text);
      t.is(said(cluster, text).length, 3);
      await cluster.started(2);
      t.is(await problemOf(cluster, other, 'jobsHanging'), undefined);
    });

test('a long run is no problem if it may finish after a new plan, or has made that plan', async (t) => {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  await hang(cluster, 'replaced', { replaced: 'finish' });
  const { schedules } = cluster.worker('y');
  void schedules.handle('poll', () => schedules.plan('poll', 'a').then(() => sleep(cluster, 20_000)));
  await cluster.clock.run(schedules.plan('poll', 'a'));
  await cluster.passTo(10);
  t.deepEqual([await problemOf(cluster, 'a', 'jobsHanging'), cluster.warnings], [undefined, []]);
  await cluster.clock.run(removals.cancelled(cluster));
  await cluster.passTo(19);
  t.truthy(await problemOf(cluster, 'a', 'jobsHanging'));
});

test('with authorize, the health of a member names no hanging or abandoned run', async (t) => {
  const cluster = new JobCluster('members');
  cluster.clientsOptions = { authorize: () => true };
  await hang(await cluster.begin(), 'cancelled');
  void cluster.handle('a', { kind: 'secret', jobMs: 20_000, timeoutMs: 100 });
  await cluster.clock.run(cluster.api.plan('secret', 'created'));
  await cluster.passTo(10);
  for (const code of ['jobsHanging', 'runsAbandoned'])
    t.notRegex((await problemOf(cluster, 'a', code)) as string, /created|mail|secret|ada/);
});

test('a long run that may finish is no problem if its own plan is replaced later', async (t) => {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  const { schedules } = cluster.worker('y');
  const poll = () => schedules.plan('poll', 'a').then(() => sleep(cluster, 30_000));
  void schedules.handle('poll', poll, { replaced: 'finish' });
  await cluster.clock.run(schedules.plan('poll', 'a'));
  await cluster.passTo(8);
  await cluster.clock.run(cluster.api.plan('poll', 'a'));
  await cluster.passTo(20);
  t.deepEqual([await problemOf(cluster, 'a', 'jobsHanging'), cluster.warnings], [undefined, []]);
});

test('a long run that may finish is no problem for a member that starts after the new plan', async (t) => {
  const cluster = await jobCluster('clients');
  await hang(cluster, 'replaced', { replaced: 'finish' });
  await cluster.restartAs('c', {});
  await cluster.passTo(15);
  t.deepEqual([await problemOf(cluster, 'c', 'jobsHanging'), said(cluster, /has not ended/)], [undefined, []]);
});

test('a member that starts after the cancellation of the last job reports its run', async (t) => {
  const cluster = await jobCluster('members');
  void cluster.handle('a', { jobMs: 20_000 });
  await cluster.plan('created');
  await cluster.started(1);
  await cluster.clock.run(removals.cancelled(cluster));
  await cluster.restartAs('c', {});
  await cluster.passTo(15);
  t.regex((await problemOf(cluster, 'c', 'jobsHanging')) ?? '', /"created" of the kind "mail" blocks its key/);
});
