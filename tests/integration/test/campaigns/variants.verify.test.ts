// Goal: the seeds that detect mutants pass without one. Method: run each of their campaigns. The plain seeds are part of the simulator's own.
import { campaign } from '@paxakos/simulator';
import test from 'ava';
import { variantCampaigns } from '../../src/variant-campaigns.ts';

for (const [name, optionsOf] of Object.entries(variantCampaigns))
  test.serial(`a cluster with ${name} keeps its guarantees under every fault`, async (t) => {
    t.timeout(3_600_000);
    const options = await optionsOf();
    const { failures, runs } = await campaign({ ...options, requires: [] });
    t.deepEqual(
      failures.map(({ seed, violation }) => ({ seed, violation })),
      [],
    );
    t.is<unknown, unknown>(runs, options.seeds);
  });
