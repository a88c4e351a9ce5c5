// Goal: the runs of a process share a lock and their entries, and keep every guarantee (H121). Method: a cluster on a virtual clock.
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { type JobCluster, jobCluster } from './job-cluster.ts';
import { kinds, range } from './schedule-cluster.ts';

const planAll = (cluster: JobCluster, count: number) =>
  cluster.clock.run(Promise.all(range(1, count).map((key) => cluster.api.plan('mail', `${key}`))));

for (const kind of kinds)
  for (const concurrency of [1, 16])
    test(`H121 on ${kind}: with concurrency ${concurrency}, one entry ends the last runs and begins the next`, async (t) => {
      const cluster = await jobCluster(kind);
      const [count, node] = [100 * concurrency, cluster.node('a')];
      cluster.network.setAll({ delayMs: 1 });
      await planAll(cluster, count);
      const before = node.round;
      let [running, most] = [0, 0];
      const job = async (): Promise<void> => {
        most = Math.max(most, ++running);
        for (const _ of range(1, 3)) await Promise.resolve();
        running -= 1;
      };
      void cluster.handle(cluster.workers[1], { concurrency, job });
      await cluster.started(count);
      t.true(node.round - before < 110, `${node.round - before} entries`);
      await cluster.clock.pass(2_000);
      t.deepEqual(
        [most, cluster.runs.map(({ key }) => Number(key)), await cluster.jobs()],
        [concurrency, range(1, count), []],
      );
      t.false(cluster.runs.some(({ signal }) => signal.aborted));
      const idle = node.round;
      await cluster.clock.pass(20_000);
      t.deepEqual([node.round, await cluster.clock.run(node.locks.list())], [idle, []]);
    });

test('H121: if short jobs are followed by a long one, another process gets the rest, and the first claims none of them', async (t) => {
  const cluster = await jobCluster('clients');
  await planAll(cluster, 100);
  const job = ({ key }: { key: string }) => key === '80' && new Promise(() => {});
  void cluster.handle('x', { concurrency: 1, job });
  await cluster.started(80);
  await cluster.clock.pass(100);
  t.like(await cluster.clock.run(cluster.api.jobKinds()), [{ running: 1, waiting: 20 }]);
  void cluster.handle('y');
  await cluster.clock.pass(2_000);
  t.is(cluster.runs.length, 100);
});

test('H121: a run that has started from the reserve hears of its cancellation, also after a failed one', async (t) => {
  for (const failing of range(34, 44)) {
    const cluster = await jobCluster('clients');
    const { clock } = cluster.worker('x');
    await planAll(cluster, 100);
    const fail = () => new Promise((_, reject) => clock.after(60, () => reject(new Error('late'))));
    const job = ({ key }: { key: string }) =>
      key === `${failing}` ? fail() : key === `${failing + 1}` && new Promise(() => {});
    void cluster.handle('x', { concurrency: 1, job });
    const { signal } = await cluster.started(failing + 1);
    await cluster.clock.run(cluster.api.cancel('mail', `${failing + 1}`));
    await cluster.clock.pass(100);
    t.true(signal.aborted, `after ${failing}`);
  }
});

if (isVerifying)
  test('H121: keys that are planned again and again never count as interrupted', async (t) => {
    const cluster = await jobCluster('clients');
    cluster.network.setAll({ delayMs: 1, jitterMs: 3 });
    void cluster.handle('x', { interrupted: 'skip' });
    for (const round of range(1, 400))
      await cluster.clock.run(
        Promise.all(range(1, 20).map((at) => cluster.api.plan('mail', `${(round * round * 7 + at * 13) % 100}`))),
      );
    await cluster.clock.pass(5_000);
    t.deepEqual([await cluster.jobs(), cluster.warnings.filter((text) => !text.includes('in a row'))], [[], []]);
  });

test('H121: the status of a job has the token of its run, even if its data looks like a token', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.handle('x', { jobMs: 1_000 });
  await cluster.plan('a', undefined, { token: -1, text: 'é"token":-1' });
  const { token } = await cluster.started(1);
  t.like(await cluster.jobs(), [{ running: { token }, data: { token: -1, text: 'é"token":-1' } }]);
});

test('H121: a claim whose answer is lost does not block its job while the lock stays', async (t) => {
  const cluster = await jobCluster('clients');
  const job = ({ key }: { key: string }) => key === 'long' && new Promise(() => {});
  void cluster.handle('x', { job, durationMs: 300_000 });
  await cluster.plan('long');
  await cluster.started(1);
  const hear = (isCut: boolean): void => {
    for (const id of cluster.ids) cluster.network.link(id, 'x').set({ isCut });
  };
  cluster.network.setAll({ delayMs: 5 });
  await cluster.plan('lost');
  const stop = cluster.node('a').on('apply', ({ entry }) => entry?.type === ('map/batch' as string) && hear(true));
  await cluster.clock.pass(40_000);
  stop();
  hear(false);
  await cluster.clock.pass(20_000);
  t.deepEqual([cluster.trace, cluster.runs[0]?.signal.aborted], ['long#1 lost#2', false]);
});
