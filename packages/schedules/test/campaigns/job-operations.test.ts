// Goal: operators see overdue work, and jobs respect rights, room, upgrades and restores. Method: a cluster on a virtual clock.

import { Readable } from 'node:stream';
import { pluginMap } from '@paxakos/coordination/internal';
import { mapsIn } from '@paxakos/coordination/internal/jobs';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { JobCluster, jobCluster } from './job-cluster.ts';
import { dateAt, range } from './schedule-cluster.ts';

async function problemOf(cluster: JobCluster): Promise<string | undefined> {
  const { details, isHealthy } = await cluster.clock.run(cluster.node('a').health());
  return isHealthy ? details.find(({ code }) => code === 'workOverdue')?.message : 'unhealthy';
}

test('H111 health names the jobs, dates and ticks that nobody takes, but no backlog and no long run', async (t) => {
  const cluster = await jobCluster('clients');
  const reminder = { name: 'reminder', expression: dateAt(5) };
  void cluster.join('x', reminder);
  void cluster.join('x', { name: 'orphan', expression: dateAt(1), jobMs: 100_000 });
  void cluster.join('y', { name: 'long', jobMs: 100_000 });
  void cluster.handle('y', { kind: 'slow', concurrency: 1, jobMs: 100_000 });
  for (const key of ['a', 'b']) await cluster.clock.run(cluster.api.plan('slow', key));
  await cluster.plan('a');
  await cluster.passTo(2);
  cluster.worker('x').kill();
  await cluster.passTo(8);
  t.is(await problemOf(cluster), undefined);
  await cluster.passTo(67);
  t.is(
    await problemOf(cluster),
    'no process takes overdue work: jobs of the kind "mail", the schedule "orphan", the schedule "reminder"',
  );
  void cluster.handle('y');
  void cluster.join('y', reminder);
  await cluster.clock.run(cluster.api.remove('orphan'));
  await cluster.clock.pass(2_000);
  t.is(await problemOf(cluster), undefined);
});

test('an outage does not count as work that nobody takes', async (t) => {
  const cluster = await jobCluster('members');
  void cluster.handle('a');
  void cluster.join('a');
  await cluster.plan('a', 3);
  await cluster.passTo(2);
  for (const id of ['b', 'c']) cluster.worker(id).kill();
  await cluster.passTo(70);
  for (const id of ['b', 'c']) await cluster.boot(id);
  await cluster.passTo(80);
  t.is(cluster.trace, 'a#1');
  t.notRegex(cluster.warnings.join(), /overdue work/);
});

test('H111 a client plans, handles and sees only the kinds that authorize allows', async (t) => {
  const cluster = new JobCluster('clients');
  cluster.clientsOptions = {
    authorize: ({ client, operation, name }) =>
      client === 'x' ? name !== 'mail' : client === 'z' || (name === 'mail' && ['plan', 'handle'].includes(operation)),
  };
  const { api, clock } = await cluster.begin();
  await cluster.plan('secret', -100);
  const { locks, maps, schedules } = cluster.worker('x');
  await clock.run(schedules.plan('other', 'a'));
  for (const call of [
    () => schedules.plan('mail', 'a'),
    () => schedules.cancel('mail', 'secret'),
    () => schedules.retry('mail', 'secret'),
    () => schedules.jobs('mail'),
    () => schedules.job('mail', 'secret'),
    () => cluster.handle('x'),
    () => maps.transaction(({ holds }, { plan }) => [holds.set('a', 1), plan('mail', 'a')]),
  ])
    t.like(await clock.failure(call()), { code: 'PAXAKOS_FORBIDDEN' }, String(call));
  t.is(await clock.run(maps.holds.get('a')), undefined);
  t.like(await clock.run(schedules.jobKinds()), [{ kind: 'other' }, undefined]);
  await cluster.passTo(7);
  t.is(await problemOf(cluster), 'no process takes overdue work, which the log of each member names');
  t.regex(cluster.warnings.join(), /jobs of the kind "mail"/);
  void cluster.handle('y', { jobMs: 1_000 });
  await cluster.started(1);
  t.deepEqual(await clock.run(locks.list()), []);
  await cluster.passTo(10);
  t.deepEqual(await clock.run(api.jobs('mail')), []);
});

test('a restore runs the open jobs of its backup, and thousands that wait cost no timer and no entry', async (t) => {
  const lost = await jobCluster('members');
  await lost.clock.run(
    Promise.all(range(1, 5_000).map((key) => lost.api.plan('mail', `${key}`, { at: dateAt(1_000 + key) }))),
  );
  void lost.handle('a', { jobMs: 500 });
  await lost.plan('done');
  await lost.plan('running', 3);
  await lost.plan('waiting', 20);
  const { token } = await lost.started(2);
  const snapshot = await lost.clock.run(
    Readable.from(await lost.node('a').takeSnapshot({ consistency: 'stale' })).toArray(),
  );
  const cluster = new JobCluster('members', 8);
  cluster.step(10_000);
  for (const id of cluster.ids) await cluster.start(id, { starting: { as: 'founder', snapshot } });
  cluster.handleAll();
  await cluster.passTo(28);
  t.is(cluster.trace, 'running#2 waiting#1');
  t.true(cluster.runs.every((run) => run.token > token));
  const { round } = cluster.node('a');
  await cluster.passTo(33);
  t.is(cluster.node('a').round, round);
  t.true(cluster.pending('a') < 30);
  t.like(await cluster.clock.run(cluster.api.jobKinds()), [{ waiting: 5_000, nextAt: dateAt(1_001).toISOString() }]);
  t.is(new Set((await cluster.jobs()).map(({ key }) => key)).size, 100);
});

/** Only the count is raised, because so many real jobs would take seconds. */
const fill = (state: unknown): void => Object(mapsIn(state).room).add('jobs', 300_000, 2 ** 30);

if (isVerifying)
  test('H111 finished dates leave the room of schedules once it is full, and the limits show them', async (t) => {
    const cluster = new JobCluster('members', 7, ['a']);
    await cluster.start('a');
    const { maps } = cluster.worker('a');
    const { map } = pluginMap(maps, 'paxakos/schedules');
    // Only their time to live tells the records of finished dates from others.
    await cluster.clock.run(Promise.all(range(1, 65_536).map((key) => map.set(`${key}\n`, 0, { ttlMs: 600_000_000 }))));
    await cluster.clock.run(
      Promise.race([
        cluster.join('a', { expression: dateAt(cluster.seconds + 1) }),
        cluster.join('a', { name: 'cron' }),
      ]),
    );
    t.like(await cluster.clock.run(maps.getLimits()), {
      keyCount: 0,
      schedules: { keyCount: 1 },
      jobs: { keyCount: 65_537, keysMax: 262_144 },
    });
    await cluster.clock.run(cluster.node('a').read(fill, { consistency: 'linearizable' }));
    await cluster.passTo(cluster.seconds + 6);
    const further = cluster.join('a', { name: 'further', expression: dateAt(cluster.seconds + 1) });
    t.like(await cluster.clock.failure(further), { code: 'PAXAKOS_MAP_FULL' });
  });

test('a room full of jobs refuses new jobs, while stored jobs, new dates and new cron jobs run', async (t) => {
  const cluster = await jobCluster('clients');
  await cluster.plan('a');
  for (const node of cluster.nodes) await cluster.clock.run(node.read(fill, { consistency: 'linearizable' }));
  await t.throwsAsync(cluster.plan('b'), { code: 'PAXAKOS_MAP_FULL', message: /jobs/ });
  const date = cluster.join('x', { name: 'date', expression: dateAt(2) });
  void cluster.join('y');
  void cluster.handle('x', { failed: 'retry', job: ({ attempt }) => attempt > 1 || Promise.reject(new Error('once')) });
  await cluster.passTo(4.5);
  t.deepEqual([cluster.trace, cluster.lastCall.tick, await cluster.jobs()], ['a#1 a#2', 4, []]);
  await t.notThrowsAsync(cluster.clock.run(date));
});

test('a job in an unknown format is shown as failed, and is neither run nor overwritten', async (t) => {
  const cluster = await jobCluster('members');
  await cluster.clock.run(pluginMap(cluster.worker('a').maps, 'paxakos/jobs').map.set('mail\nnew', { format: 2 }));
  cluster.handleAll();
  await cluster.plan('a');
  await cluster.passTo(2);
  t.is(cluster.trace, 'a#1');
  t.like(await cluster.jobs(), [{ key: 'new', state: 'failed' }]);
  t.regex(String(await cluster.clock.failure(cluster.api.retry('mail', 'new'))), /unknown format/);
});

test('members without schedules refuse new jobs, and tell of the stored ones', async (t) => {
  const cluster = await jobCluster('clients');
  await cluster.plan('a');
  for (const id of cluster.ids) {
    await cluster.clock.run(cluster.worker(id).stop());
    await cluster.start(id, { without: 'schedules' });
  }
  await cluster.clock.pass(3_000);
  await t.throwsAsync(cluster.plan('b'), { message: /schedules: true/ });
  t.regex(String(await problemOf(cluster)), /schedules are off/);
  t.like(await cluster.clock.failure(cluster.handle('x')), { code: 'PAXAKOS_INVALID' });
});

test('H133 cancel, retry and runNow with a version spare a job that was planned anew', async (t) => {
  const cluster = await jobCluster('clients');
  const { api, clock } = cluster;
  void cluster.handle('x', { job: () => Promise.reject(new Error('no paper')) });
  async function planned(seconds?: number): Promise<number> {
    await cluster.plan('a', seconds);
    await clock.pass(2_000);
    return (await cluster.jobs())[0]?.version as number;
  }
  for (const [call, seconds] of [['cancel', 900], ['runNow', 900], ['retry']] as const) {
    const [seen, newer] = [await planned(seconds), await planned(seconds)];
    t.false(await clock.run(api[call]('mail', 'a', { if: seen })), call);
    for (const bad of [undefined, 0, '7'])
      await t.throwsAsync(clock.run(api[call]('mail', 'a', { if: bad as never })), {
        message: new RegExp(`${call}.if`),
      });
    t.like(await cluster.jobs(), [{ version: newer }]);
    t.true(await clock.run(api[call]('mail', 'a', { if: newer })), call);
  }
});
