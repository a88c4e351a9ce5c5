// Goal: the health of each member names a schedule whose run hangs or fails, for as long as that lasts. Method: a cluster on a virtual clock.
import test from 'ava';
import { JobCluster, jobCluster } from './job-cluster.ts';

/** Resolves to the problems of the member b, each as one line. */
async function problemsOf(cluster: JobCluster): Promise<string> {
  const { details } = await cluster.clock.run(cluster.node('b').health());
  return details.map(({ code, message, remedy }) => `${code}: ${message}: ${remedy}`).join('\n');
}

test('health names a run that hangs, and revoking the lock that it names ends the problem', async (t) => {
  const cluster = await jobCluster('clients');
  const job = ({ tick }: { readonly tick: number }): unknown => tick === 60 && new Promise(() => {});
  void cluster.join('x', { expression: '0 * * * * *', job });
  await cluster.passTo(110);
  t.is(await problemsOf(cluster), '');
  await cluster.passTo(130);
  const problems = await problemsOf(cluster);
  t.regex(problems, /^runsHanging: 1 scheduled run does not end: the schedule "report" has run in the process "x"/);
  const [, lock = '', token] = /paxakos locks revoke '?([^' ]+)'? --holder (\d+)/.exec(problems) ?? [];
  t.is(Number(token), cluster.lastCall.token);
  await cluster.clock.run(cluster.node('b').locks.revoke(lock));
  await cluster.passTo(190);
  t.is(await problemsOf(cluster), '');
  t.is(cluster.lastCall.tick, 180);
});

test('the run of a dead process does not count as hanging', async (t) => {
  const cluster = await jobCluster('clients');
  void cluster.join('x', { jobMs: 100_000 });
  await cluster.passTo(3);
  cluster.worker('x').kill();
  await cluster.passTo(30);
  t.is(await problemsOf(cluster), '');
});

test('health names a schedule whose latest run has failed, until a run succeeds or the schedule is paused', async (t) => {
  const cluster = await jobCluster('members');
  const job = ({ tick }: { readonly tick: number }): void => {
    if (tick !== 40) throw new Error('a secret');
  };
  void cluster.join('a', { expression: '*/10 * * * * *', job });
  await cluster.passTo(35);
  const problems = await problemsOf(cluster);
  t.regex(problems, /^runsFailing: the latest run of 1 schedule has failed: "report" \(at least 3 in a row\)/);
  t.regex(problems, /paxakos schedules history report/);
  t.notRegex(problems, /secret/);
  await cluster.passTo(45);
  t.is(await problemsOf(cluster), '');
  await cluster.passTo(55);
  t.regex(await problemsOf(cluster), /^runsFailing.*"report": /);
  await cluster.clock.run(cluster.api.pause('report'));
  await cluster.passTo(57);
  t.is(await problemsOf(cluster), '');
});

test('H111 the problems name no schedule if authorize may hide its name', async (t) => {
  const cluster = new JobCluster('clients');
  cluster.clientsOptions = { authorize: () => true };
  await cluster.begin();
  void cluster.join('x', { name: 'hidden one', jobMs: 100_000 });
  void cluster.join('x', { name: 'hidden two', job: () => Promise.reject(new Error('no')) });
  await cluster.passTo(20);
  const problems = await problemsOf(cluster);
  t.regex(problems, /^runsHanging.*\nrunsFailing/);
  t.notRegex(problems, /hidden/);
});

test('health names the wrong clock of its own member, until that clock is corrected', async (t) => {
  const cluster = await jobCluster('members');
  cluster.skews.set('b', 3_600_000);
  void cluster.join('b');
  await cluster.passTo(20);
  t.regex(await problemsOf(cluster), /^clockWrong: the clock of this member is 3600 s ahead of the majority/);
  cluster.skews.delete('b');
  t.is(await problemsOf(cluster), '');
});
