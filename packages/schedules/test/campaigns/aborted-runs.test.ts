// Goal: a run that an abort has cut short is no success, and a run that ignores the abort is reported. Method: a cluster on a virtual clock.
import test from 'ava';
import type { HandleOptions, ScheduledRun } from '../../src/index.ts';
import { JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, type Kind, kinds } from './schedule-cluster.ts';

type Run = Pick<ScheduledRun, 'signal' | 'check' | 'attempt'>;
type Options = Pick<HandleOptions, 'timeoutMs' | 'signal' | 'failed' | 'interrupted'>;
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

  test(`a ${work} that returns after the abort succeeds only if it cannot have seen that abort`, async (t) => {
    const handlers: Handler[] = [
      ({ check }, cluster) => sleep(cluster, 1_500).then(check).catch(String),
      (run, cluster) => sleep(cluster, 1_500).then(() => run.signal.aborted),
      ({ ...copy }) => aborted(copy.signal),
      ({ check }, cluster) => Promise.resolve(check()).then(() => sleep(cluster, 1_500)),
    ];
    const outcomes: unknown[] = [];
    for (const handler of handlers) outcomes.push(await outcomeOf(await abort('clients', work, 'stop', handler), work));
    t.deepEqual(outcomes, ['interrupted', 'interrupted', 'interrupted', 'succeeded']);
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

test('another worker finishes a job that has returned from its loop in a deployment', async (t) => {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  const sent = new Set<number>();
  async function send({ signal }: Run): Promise<void> {
    for (let mail = 0; mail < 40; mail += 1) {
      if (signal.aborted) return;
      await sleep(cluster, 100);
      sent.add(mail);
    }
  }
  void cluster.worker('x').schedules.handle('mail', send);
  await cluster.plan('newsletter');
  await cluster.clock.until(() => sent.size === 5);
  void cluster.worker('y').schedules.handle('mail', send);
  await cluster.clock.run(cluster.worker('x').stop());
  await cluster.clock.pass(5_000);
  t.deepEqual([sent.size, await cluster.jobs()], [40, []]);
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
