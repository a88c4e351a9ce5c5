// Goal: a deployment passes for no crash, suspects of crashes hold up no other job, and handlers that compute share their work. Method: a
// cluster on a virtual clock.
import { cases } from '@paxakos/testing';
import test from 'ava';
import { type JobCluster, jobCluster, type Run } from './job-cluster.ts';
import { dateAt, kinds, range } from './schedule-cluster.ts';

const forever = (): Promise<never> => new Promise(() => {});
const stopText = /a stop has interrupted the job.*graceMs/;

const planAll = (cluster: JobCluster, count: number) =>
  cluster.clock.run(Promise.all(range(1, count).map((key) => cluster.api.plan('mail', `${key}`))));

/** Lets one client after another handle the jobs for a while, until it stops or dies. */
async function live(cluster: JobCluster, ends: readonly ('stop' | 'kill')[], work: object = {}): Promise<void> {
  for (const [life, end] of ends.entries()) {
    const worker = await cluster.boot(`life${life}`);
    void cluster.handle(`life${life}`, { job: forever, ...work });
    await cluster.clock.pass(1_500);
    if (end === 'stop') await cluster.clock.run(worker.stop());
    else worker.kill();
    await cluster.clock.pass(4_000);
  }
}

for (const kind of kinds) {
  test(`H111 on ${kind}: after two deployments, all jobs that ignore their signal run again, and a new one too`, async (t) => {
    const cluster = await jobCluster(kind);
    const [x, y, z] = cluster.workers;
    await planAll(cluster, 16);
    for (const [at, id] of [x, y].entries()) {
      void cluster.handle(id, { job: forever, graceMs: at * 500 });
      await cluster.started(16 * (at + 1));
      await cluster.clock.run(cluster.worker(id).stop());
      await cluster.boot(id);
      const jobs = await cluster.jobs();
      t.is(jobs.filter(({ last }) => last?.attempt === at + 1 && stopText.test(`${last.error}`)).length, 16);
    }
    void cluster.handle(z, { job: forever, concurrency: 17 });
    await cluster.plan('new');
    await cluster.clock.pass(5_000);
    t.is(cluster.runs.length, 49);
  });

  test(`H111 on ${kind}: a stop gives a job without a grace only a second, although another run has a long one`, async (t) => {
    const cluster = await jobCluster(kind);
    const [x] = cluster.workers;
    await cluster.plan('a');
    void cluster.handle(x, { job: forever, graceMs: 0 });
    void cluster.join(x, { job: forever, graceMs: 20_000 });
    await cluster.clock.until(() => cluster.runs.length === 1 && cluster.calls.length === 1);
    const stopping = cluster.worker(x).stop();
    await cluster.clock.pass(1_500);
    t.regex(`${(await cluster.jobs())[0]?.last?.error}`, stopText);
    await cluster.clock.run(stopping);
  });

  test(`schedules on ${kind}: a stop is recorded as one, and run still waits for the job`, async (t) => {
    const cluster = await jobCluster(kind);
    const [x, y] = cluster.workers;
    const withdrawal = new AbortController();
    const running = cluster.join(x, { jobMs: 5_000, graceMs: 500, signal: withdrawal.signal });
    await cluster.passTo(1.5);
    withdrawal.abort();
    await cluster.passTo(3.5);
    t.regex(`${(await cluster.list(y))[0]?.last?.error}`, stopText);
    t.regex(cluster.warnings.join(), stopText);
    await cluster.clock.run(running);
    t.true(cluster.seconds >= 6);
    t.like(await cluster.list(y), [{ last: { outcome: 'interrupted' } }]);
    void cluster.join(x, { job: forever });
    await cluster.clock.until(() => cluster.calls.length === 2);
    await cluster.clock.run(cluster.worker(x).stop());
    t.regex(`${(await cluster.history(y))[0]?.error}`, /a stop has interrupted.*graceMs \(2000 ms\).*run\(\)/);
  });
}

const starts = {
  job(cluster: JobCluster, id: string, work: object): void {
    void cluster.handle(id, work);
    if (id === cluster.workers[0]) void cluster.api.plan('mail', 'a', { at: dateAt(1) });
  },
  tick: (cluster: JobCluster, id: string, work: object): void =>
    void cluster.join(id, { expression: dateAt(1), interrupted: 'retry', ...work }),
};

/** Ends the first worker during a run. Resolves to the seconds until the second worker repeats that run, or to `undefined` if it does not. */
async function secondsToRepeat(cluster: JobCluster, start: typeof starts.job, work: object, end: () => unknown) {
  start(cluster, cluster.workers[0], work);
  await cluster.passTo(1.5);
  start(cluster, cluster.workers[1], {});
  await cluster.passTo(2);
  void end();
  await cluster.passTo(30);
  const [, second] = [...cluster.runs, ...cluster.calls];
  return second && second.startedAt - 2;
}

for (const kind of kinds)
  for (const [name, start] of Object.entries(starts)) {
    test(`H26 on ${kind}: a ${name} that outlasts the grace of a stop is repeated only after its lock has expired`, async (t) => {
      const cluster = await jobCluster(kind);
      const work = { job: forever, durationMs: 10_000 };
      const seconds = await secondsToRepeat(cluster, start, work, cluster.worker(cluster.workers[0]).stop);
      t.true(seconds !== undefined && seconds > 10 && seconds < 16, `${seconds} s`);
      t.notRegex(cluster.warnings.join(), /cancelled or replaced/);
    });

    test(`on ${kind}: a ${name} that follows its signal is repeated at once after the grace of a stop`, async (t) => {
      const cluster = await jobCluster(kind);
      const job = ({ signal }: Run) => new Promise((_, reject) => (signal.onabort = () => reject(signal.reason)));
      const seconds = await secondsToRepeat(cluster, start, { job }, cluster.worker(cluster.workers[0]).stop);
      t.true(seconds !== undefined && seconds >= 2 && seconds < 2.6, `${seconds} s`);
    });

    test(`H26 on ${kind}: a ${name} that outlasts the grace of a withdrawal is repeated once it has ended`, async (t) => {
      const cluster = await jobCluster(kind);
      const withdrawal = new AbortController();
      const work = { jobMs: 9_000, durationMs: 10_000, signal: withdrawal.signal };
      const seconds = await secondsToRepeat(cluster, start, work, () => withdrawal.abort());
      t.true(seconds !== undefined && seconds >= 8 && seconds < 8.6, `${seconds} s`);
    });
  }

test('a job that ends after a withdrawal has given it up is repeated at once, although another job hangs', async (t) => {
  const cluster = await jobCluster('clients');
  const withdrawal = new AbortController();
  const job = ({ key }: Run) => key === 'hangs' && forever();
  void cluster.handle('x', { jobMs: 4_000, job, durationMs: 10_000, signal: withdrawal.signal });
  for (const key of ['late', 'hangs']) await cluster.plan(key);
  await cluster.started(2);
  withdrawal.abort();
  void cluster.handle('y');
  await cluster.clock.pass(5_000);
  t.is(cluster.trace, 'late#1 hangs#1 late#2');
});

test('H111: stops use up the attempts, and the error names the stop and graceMs', async (t) => {
  const obeying = ({ signal }: Run) => new Promise((_, reject) => (signal.onabort = () => reject(signal.reason)));
  for (const job of [forever, obeying]) {
    const cluster = await jobCluster('clients');
    await cluster.plan('a');
    await live(cluster, ['stop', 'stop'], { attemptsMax: 2, graceMs: 100, job });
    const [status] = await cluster.jobs();
    t.like(status, { state: 'failed', attempt: 2 });
    for (const text of [status?.error, cluster.warnings.at(-1)]) t.regex(`${text}`, stopText);
  }
});

test('H111: handle waits for a job that a withdrawal has given up', async (t) => {
  const cluster = await jobCluster('clients');
  const withdrawal = new AbortController();
  const handling = cluster.handle('x', { jobMs: 3_000, graceMs: 100, signal: withdrawal.signal });
  await cluster.plan('a');
  await cluster.started(1);
  withdrawal.abort();
  await cluster.clock.run(handling);
  t.true(cluster.seconds >= (await cluster.started(1)).startedAt + 3);
  t.like(await cluster.jobs(), [{ state: 'waiting', last: { outcome: 'interrupted' } }]);
});

for (const kind of cases(['members'] as const, ['clients'] as const))
  test(`on ${kind}: with a graceMs of an hour, a stop waits for a job of over two minutes`, async (t) => {
    const cluster = await jobCluster(kind);
    const [x] = cluster.workers;
    void cluster.handle(x, { jobMs: 125_000, graceMs: 3_600_000 });
    await cluster.plan('a');
    await cluster.started(1);
    const stopped = cluster.worker(x).stop();
    await cluster.clock.pass(125_000);
    await cluster.clock.run(stopped);
    t.deepEqual([cluster.trace, await cluster.jobs()], ['a#1', []]);
  });

test('H111: a stop and one crash make no job a suspect', async (t) => {
  const cluster = await jobCluster('clients');
  await planAll(cluster, 3);
  await live(cluster, ['stop', 'kill'], { graceMs: 100 });
  void cluster.handle('x', { job: forever });
  await cluster.clock.pass(3_000);
  t.is(cluster.runs.filter(({ attempt }) => attempt === 3).length, 3);
});

test('H111: suspects that wait take no place, and the log names them', async (t) => {
  const cluster = await jobCluster('clients');
  await planAll(cluster, 100);
  await live(cluster, ['kill', 'kill'], { concurrency: 100 });
  const later = (): string[] => cluster.runs.slice(200).map(({ key }) => key);
  void cluster.handle('x', { concurrency: 2, job: ({ data }) => data !== 'short' && forever() });
  await cluster.clock.pass(2_000);
  for (const key of ['new', '2']) await cluster.plan(key, undefined, 'short');
  await cluster.clock.pass(2_000);
  t.deepEqual(later(), ['1', 'new', '2']);
  const named = cluster.warnings.filter((text) => /holds back the job "\d+", because its process has died/.test(text));
  t.true(named.length >= 64 && named.length < 70, `${named.length}`);
  // The turn of the next suspect comes while both places are taken.
  await cluster.plan('long');
  await cluster.clock.pass(30_000);
  t.deepEqual(later().slice(3), ['long']);
});

/** Returns a job that keeps its process from everything else for this time. */
const computing =
  (cluster: JobCluster, ms: number) =>
  ({ id }: Run): void => {
    cluster.pause(id);
    cluster.clock.view().after(ms, () => cluster.resume(id));
  };

for (const kind of kinds)
  for (const shortCount of [0, 90])
    test(`H111 on ${kind}: after ${shortCount} short jobs, idle workers share a burst of jobs that compute`, async (t) => {
      const cluster = await jobCluster(kind);
      cluster.network.setAll({ delayMs: 1 });
      await cluster.clock.run(
        Promise.all(range(1, 9).map((key) => cluster.api.plan('mail', `${key}`, { at: dateAt(shortCount && 2) }))),
      );
      cluster.handleAll({ job: (run) => run.data ?? computing(cluster, 500)(run) });
      // An earlier burst of short jobs must not help a process to take this one.
      await cluster.clock.run(
        Promise.all(range(1, shortCount).map((key) => cluster.api.plan('mail', `short ${key}`, { data: 1 }))),
      );
      await cluster.started(shortCount + 9);
      const counts = cluster.workers.map(
        (worker) => cluster.runs.slice(shortCount).filter(({ id }) => id === worker).length,
      );
      t.true(
        counts.every((count) => count >= 1 && count <= 4),
        counts.join(),
      );
    });

for (const hasSchema of [false, true])
  test(`H111: timers run between handlers that compute, also after many short ones${hasSchema ? ', and with a schema' : ''}`, async (t) => {
    const cluster = await jobCluster('clients');
    const { clock } = cluster.worker('x');
    await planAll(cluster, 80);
    let [isTimerDue, overtaken] = [false, 0];
    const job = ({ key }: Run): void => {
      if (Number(key) <= 60) return;
      overtaken += Number(isTimerDue);
      isTimerDue = true;
      clock.after(0, () => (isTimerDue = false));
      cluster.computedMs.set('x', (cluster.computedMs.get('x') ?? 0) + 60);
    };
    const schema = { '~standard': { version: 1, validate: (value: unknown) => ({ value }) } } as const;
    void cluster.handle('x', { job, ...(hasSchema && { schema }) });
    await cluster.started(80);
    t.is(overtaken, 0);
  });

test('a schema that hangs for one job holds up no other', async (t) => {
  const cluster = await jobCluster('clients');
  for (const key of 'ab') await cluster.plan(key, undefined, key);
  const validate = (value: unknown) => (value === 'a' ? forever() : { value });
  void cluster.handle('x', { schema: { '~standard': { version: 1, validate } } });
  await cluster.clock.pass(1_000);
  t.is(cluster.trace, 'b#1');
});

test('a handler that blocks until its lock is lost is told about concurrency: 1', async (t) => {
  const cluster = await jobCluster('clients');
  const block = computing(cluster, 5_000);
  const { clock } = cluster.worker('x');
  const job = (run: Run) => [block(run), new Promise<void>((resolve) => void clock.after(5_100, resolve))][1];
  void cluster.handle('x', { job, interrupted: 'skip' });
  await cluster.plan('a');
  await cluster.passTo(8);
  t.regex(cluster.warnings.join(), /has lost the lock.*concurrency: 1/);
});
