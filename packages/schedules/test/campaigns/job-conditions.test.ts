// Goal: `plan` with `if: 'absent'` stores a key once, and says so. Method: members and clients on a virtual clock.
import test from 'ava';
import { type JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, kinds, range } from './schedule-cluster.ts';

type Enqueue = (cluster: JobCluster, worker: string, key: string, data?: unknown) => Promise<boolean>;

const ways: Readonly<Record<string, Enqueue>> = {
  plan: (cluster, worker, key, data) => cluster.worker(worker).schedules.plan('mail', key, { data, if: 'absent' }),
  'a transaction': (cluster, worker, key, data) =>
    cluster.worker(worker).maps.transaction((_, { plan }) => plan('mail', key, { data, if: 'absent' })),
};

for (const kind of kinds)
  for (const [way, enqueue] of Object.entries(ways)) {
    test(`H111 on ${kind}: ${way} with if absent has one winner, and spares a running and a failed job`, async (t) => {
      const cluster = await jobCluster(kind);
      const { clock, workers } = cluster;
      const again = (): Promise<boolean> => clock.run(enqueue(cluster, workers[1], 'a', 'again'));
      const results = await clock.run(
        Promise.all(range(0, 11).map((at) => enqueue(cluster, workers[at % 3] as string, 'a', at))),
      );
      t.is(results.filter((result) => result).length, 1);
      void cluster.handle(workers[0], { jobMs: 1_000, job: () => Promise.reject(new Error('it is down')) });
      const run = await cluster.started(1);
      t.is(run.data, results.indexOf(true));
      t.false(await again());
      await clock.pass(500);
      t.false(run.signal.aborted);
      await clock.pass(1_000);
      t.false(await again());
      t.like(await cluster.jobs(), [{ state: 'failed', data: run.data }]);
      await clock.run(cluster.api.cancel('mail', 'a'));
      t.true(await again());
      t.like(await cluster.started(2), { data: 'again' });
    });

    test(`H120 on ${kind}: ${way} with if absent does not let a cancelled run revive its job`, async (t) => {
      const cluster = await jobCluster(kind);
      const [worker] = cluster.workers;
      const results: boolean[] = [];
      const job = async (): Promise<void> => {
        results.push(await enqueue(cluster, worker, 'a'));
        await cluster.worker(worker).schedules.cancel('mail', 'a');
        results.push(await enqueue(cluster, worker, 'a'));
      };
      void cluster.handle(worker, { jobMs: 1_000, job });
      await cluster.plan('a');
      await cluster.started(1);
      await cluster.clock.run(cluster.api.cancel('mail', 'a'));
      await cluster.clock.pass(3_000);
      t.deepEqual([results, cluster.trace], [[false, false], 'a#1']);
    });
  }

test('a transaction with if absent sees its own plans and cancellations', async (t) => {
  const cluster = await jobCluster('clients');
  await cluster.plan('old', 900);
  const ifAbsent = (data: number) => ({ at: dateAt(900), data, if: 'absent' }) as const;
  const results = await cluster.clock.run(
    cluster.worker('x').maps.transaction((_, { plan, cancel }) => {
      const before = [
        plan('mail', 'new', ifAbsent(1)),
        plan('mail', 'new', ifAbsent(2)),
        plan('mail', 'old', ifAbsent(3)),
      ];
      cancel('mail', 'old');
      return [...before, plan('mail', 'old', ifAbsent(4))];
    }),
  );
  t.deepEqual(results, [true, false, false, true]);
  t.like(await cluster.jobs(), [{ data: 1 }, { data: 4 }]);
});

test('plan names a bad if', async (t) => {
  const { api } = await jobCluster('members');
  for (const value of [undefined, 'present', 1])
    await t.throwsAsync(api.plan('mail', 'a', { if: value } as object), { message: /plan\.if.*pass 'absent'/ });
});

for (const kind of kinds)
  for (const pauseMs of [0, 1_000])
    test(`H133 on ${kind}: unlessPlannedAfter ends a job that plans itself again after ${pauseMs} ms, but spares another plan`, async (t) => {
      const cluster = await jobCluster(kind);
      const { api, clock, workers } = cluster;
      const { schedules } = cluster.worker(workers[0]);
      const job = ({ scheduledAt }: { scheduledAt: Date }) =>
        schedules.plan('mail', 'a', { at: new Date(Number(scheduledAt) + pauseMs) });
      void cluster.handle(workers[0], { jobMs: 1, job });
      const versionNow = async (): Promise<number> => Number((await clock.run(api.job('mail', 'a')))?.version);
      async function cancelLater(unlessPlannedAfter: number): Promise<boolean> {
        await clock.pass(3 * pauseMs + 100);
        t.true((await versionNow()) > unlessPlannedAfter);
        return clock.run(cluster.worker(workers[1]).schedules.cancel('mail', 'a', { unlessPlannedAfter }));
      }
      await cluster.plan('a');
      const first = await versionNow();
      await clock.run(api.cancel('mail', 'a'));
      await clock.pass(1_000);
      await cluster.plan('a');
      t.false(await cancelLater(first));
      t.true(await cancelLater(await versionNow()));
      await clock.pass(3_000);
      t.deepEqual(await cluster.jobs(), []);
      await t.throwsAsync(api.cancel('mail', 'a', { unlessPlannedAfter: 0 }), { code: 'PAXAKOS_INVALID' });
    });
