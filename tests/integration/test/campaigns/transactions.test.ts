// Goal: transactions are serializable, a job exists exactly if its change has committed, and groups keep their order. Method: a campaign with
// these three workloads and all faults. In a mixed cluster, one member reads only older formats until a restart upgrades it. `FROM` and `SEEDS` select other seeds.
import { type CampaignOptions, campaign } from '@paxakos/simulator';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { decoratedSimulation } from '../../src/decorated/decorated-simulation.ts';
import { jobGroups } from '../../src/decorated/workloads/job-groups.ts';
import { jobs } from '../../src/decorated/workloads/jobs.ts';
import { transactions } from '../../src/decorated/workloads/transactions.ts';

const [from, seeds] = [Number(process.env.FROM ?? 0), Number(process.env.SEEDS ?? (isVerifying ? 50 : 2))];

/** Restarts each member a few times, so that most runs see the upgrade of the older one. */
function withReloads(simulation: CampaignOptions): CampaignOptions {
  let state: never;
  return {
    ...simulation,
    state(...given) {
      state = simulation.state?.(...given) as never;
      return state;
    },
    release: ({ random, worldMs }) => ({
      version: 1,
      state,
      ...(worldMs() < 4_000 && { runsMs: random.between(1_500, 3_500) }),
    }),
  };
}

/** Two seeds do not always reach these branches. */
const rare = (...branches: string[]): string[] =>
  seeds < 50 ? [] : ['a pause holds a job back', 'a job runs again after a stop', ...branches];

for (const [cluster, mixedShare, requires] of [
  [
    'of one release',
    0,
    [
      ...transactions.branches,
      ...jobs.branches,
      ...jobGroups.branches,
      'a job runs again',
      ...rare('a running job leaves its group', 'retry frees a group', 'a pause holds a group back'),
    ],
  ],
  [
    'of mixed releases',
    1,
    [
      'an older member holds a job back',
      'a job runs',
      ...rare('an older member refuses the pause of jobs', 'an older member refuses a group', 'a job of a group runs'),
    ],
  ],
] as const)
  test.serial(`H112: transactions and their jobs withstand all faults in a cluster ${cluster}`, async (t) => {
    t.timeout(3_600_000);
    const simulation = await decoratedSimulation([transactions, jobs, jobGroups], mixedShare);
    const { coverage, failures, unmet } = await campaign({
      ...(mixedShare > 0 ? withReloads(simulation) : simulation),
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
