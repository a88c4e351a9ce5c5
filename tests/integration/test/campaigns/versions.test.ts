// Goal: no outcome changes while the version of the application does. Method: a campaign with deployments, rollbacks and all faults.
// `FROM` and `SEEDS` select other seeds.
import { campaign } from '@paxakos/simulator';
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { simulation } from '../../src/decorated/versions-simulation.ts';

test('H109: no acknowledged outcome changes amid new versions, crashes, snapshots and joins', async (t) => {
  t.timeout(3_600_000);
  const [from, seeds] = [Number(process.env.FROM ?? 0), Number(process.env.SEEDS ?? (isVerifying ? 100 : 6))];
  const { beyondHealing, coverage, failures, unmet } = await campaign({ ...simulation, from, seeds, failuresMax: 3 });
  t.log({ beyondHealing, ...Object.fromEntries([...coverage].filter(([branch]) => branch.startsWith('versions'))) });
  t.deepEqual(
    { failures: failures.map(({ seed, violation }) => `${seed}: ${JSON.stringify(violation)}`), unmet },
    { failures: [], unmet: [] },
  );
});
