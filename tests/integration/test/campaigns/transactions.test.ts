// Goal: transactions are serializable, a job exists exactly if its change has committed, and groups keep their order. Method: a campaign with
// these three workloads and all faults. `FROM` and `SEEDS` select other seeds.
import { campaign } from '@paxakos/simulator';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { decoratedSimulation } from '../../src/decorated/decorated-simulation.ts';
import { jobGroups } from '../../src/decorated/workloads/job-groups.ts';
import { jobs } from '../../src/decorated/workloads/jobs.ts';
import { transactions } from '../../src/decorated/workloads/transactions.ts';

const [from, seeds] = [Number(process.env.FROM ?? 0), Number(process.env.SEEDS ?? (isVerifying ? 50 : 2))];

/** Two seeds do not always reach these branches. */
const rare = [
  'a pause holds a job back',
  'a job runs again after a stop',
  'a running job leaves its group',
  'retry frees a group',
  'a pause holds a group back',
];
const requires = [
  ...transactions.branches,
  ...jobs.branches,
  ...jobGroups.branches,
  'a job runs again',
  ...(seeds < 50 ? [] : rare),
];

test.serial('H112: transactions and their jobs withstand all faults', async (t) => {
  t.timeout(3_600_000);
  const simulation = await decoratedSimulation([transactions, jobs, jobGroups]);
  const { coverage, failures, unmet } = await campaign({
    ...simulation,
    nodes: 3,
    from,
    seeds,
    requires,
    failuresMax: 3,
  });
  t.log(Object.fromEntries([...coverage].filter(([branch]) => /job|group|transaction/.test(branch))));
  t.deepEqual(
    { failures: failures.map(({ seed, violation }) => `${seed}: ${JSON.stringify(violation)}`), unmet },
    { failures: [], unmet: [] },
  );
});
