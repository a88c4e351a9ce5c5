// Goal: a job costs at most twice as much among many groups as among 100, and behind a long blocked group as without it.
// Method: count the steps of the packages above core, in all processes, while the same number of jobs is planned and run.
import { isVerifying, stepCounter } from '@paxakos/testing';
import test from 'ava';
import { JobCluster } from './job-cluster.ts';
import { range } from './schedule-cluster.ts';

const stepsOf = stepCounter(['/packages/link/dist/', '/packages/coordination/', '/packages/schedules/build/src/']);
const many = isVerifying ? 100_000 : 2_000;
const measured = 300;

async function planAll(cluster: JobCluster, keys: readonly number[], groupOf: (at: number) => string): Promise<void> {
  for (let from = 0; from < keys.length; from += 1_000) {
    const plan = (at: number): Promise<void> => cluster.api.plan('mail', `${at}`, { group: groupOf(at) });
    await cluster.clock.run(Promise.all(keys.slice(from, from + 1_000).map(plan)));
  }
}

/** Resolves to the steps for the measured jobs, beside `count` further ones. The job with the key 0 fails. */
async function costBeside(count: number, groupOf: (at: number) => string): Promise<number> {
  const cluster = await new JobCluster('clients', 7, ['a']).begin();
  await planAll(cluster, range(0, count - 1), groupOf);
  await cluster.clock.run(cluster.api.jobKinds());
  return stepsOf(async () => {
    await planAll(cluster, range(count, count + measured - 1), (at) => `${at % 100}`);
    const end = new AbortController();
    const job = ({ key }: { key: string }): void => {
      if (key === '0') throw new Error('the receiver refuses it');
      if (cluster.runs.length === measured) end.abort();
    };
    await cluster.clock.run(cluster.handle('x', { job, signal: end.signal }));
  });
}

test.serial('growth: the cost of a job depends neither on the number of groups, nor on a blocked group', async (t) => {
  t.timeout(600_000);
  const plain = await costBeside(1, () => 'blocked');
  for (const [name, groupOf] of [
    ['groups', String],
    ['blocked jobs', () => 'blocked'],
  ] as const) {
    const ratio = (await costBeside(many, groupOf)) / plain;
    t.log(`${many} ${name}: ${ratio.toFixed(2)}`);
    t.true(ratio <= 2, name);
  }
});
