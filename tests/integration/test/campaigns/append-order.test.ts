// Goal: the appends of each member and client take effect in the order of their calls under all faults (H123).
// Method: short simulations of the workload `append order`. `FROM` and `SEEDS` choose other seeds.
import { campaign } from '@paxakos/simulator';
import { isVerifying, seedCount } from '@paxakos/testing';
import test from 'ava';
import { decoratedSimulation } from '../../src/decorated/decorated-simulation.ts';
import { appendOrder } from '../../src/decorated/workloads/append-order.ts';

test.serial('H123: overlapping appends withstand all faults', async (t) => {
  t.timeout(3_600_000);
  const { coverage, failures, unmet } = await campaign({
    ...(await decoratedSimulation(appendOrder)),
    from: Number(process.env.FROM ?? 0),
    seeds: seedCount(50, 2),
    failuresMax: 3,
    ...(!isVerifying && { nodes: 3, requires: [] }),
  });
  t.log(Object.fromEntries(appendOrder.branches.map((branch) => [branch, coverage.get(branch)])));
  t.deepEqual(
    { failures: failures.map(({ seed, violation }) => `${seed}: ${JSON.stringify(violation)}`), unmet },
    { failures: [], unmet: [] },
  );
});
