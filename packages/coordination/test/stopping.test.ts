// Goal: a stopping node hands a lock over after the job that holds it has ended, but does not wait for that job forever.
import test from 'ava';
import type { Term } from '../src/index.ts';
import { type CoordinationNode, startedCluster } from './coordination-cluster.ts';

const calls = {
  using: (node: CoordinationNode, job: (term: Term) => unknown) => node.locks.using('report', job),
  run: (node: CoordinationNode, job: (term: Term) => unknown) => node.elections.run('report', job),
};

for (const [name, call] of Object.entries(calls))
  for (const [cleanupMs, expected] of [
    [700, 700],
    // The holder outlasts the grace of 2 s, so its lock expires.
    [60_000, 5_500],
  ] as const)
    test(`stop: hands the lock of ${name}() over after ${expected} ms if the job needs ${cleanupMs} ms to end`, async (t) => {
      const cluster = await startedCluster();
      const { clock } = cluster;
      let jobs = 0;
      const job = async ({ signal }: Term): Promise<void> => {
        jobs += 1;
        await new Promise((resolve) => signal.addEventListener('abort', resolve));
        await new Promise<void>((resolve) => void clock.view().after(cleanupMs, resolve));
      };
      const ends = [job, job].map((each) => call(cluster.node('a'), each).catch((error) => error.code));
      await clock.until(() => jobs === 1);
      await clock.pass(100);
      const next = call(cluster.node('b'), () => clock.now);
      await clock.pass(100);
      const stoppedAt = clock.now;
      const stopping = cluster.node('a').stop();
      await clock.run<unknown>(next);
      const tookMs = clock.now - stoppedAt;
      t.true(tookMs >= expected && tookMs < expected + 300, `${tookMs} ms`);
      t.is(jobs, 1, 'a stopping node starts no job');
      await clock.run(stopping);
      const codes = name === 'using' ? ['PAXAKOS_LEASE_LOST', 'PAXAKOS_STOPPED'] : [undefined, undefined];
      t.deepEqual(await clock.run(Promise.all(ends)), codes);
      await cluster.stopAll();
      t.is(cluster.pending('a'), 0);
    });

test('stop: a node starts no new job while it waits for another job to end', async (t) => {
  const cluster = await startedCluster();
  const { clock } = cluster;
  const { locks } = cluster.node('a');
  await clock.run(locks.take('slow', { graceMs: 1_000 }));
  const other = await clock.run(cluster.node('b').locks.take('report'));
  const waiting = locks.using('report', () => 'started').catch((error) => error.code);
  await clock.pass(100);
  const stopping = cluster.node('a').stop();
  await clock.run(Promise.all([other.release(), stopping]));
  t.is(await waiting, 'PAXAKOS_STOPPED');
  await cluster.stopAll();
});
