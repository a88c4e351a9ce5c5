// Goal: the limits of a node without decorations follow the cluster, unless the user has set them. Method: slow links on a virtual clock.
import { add, DecoratedCluster } from '@paxakos/testing';
import test from 'ava';

async function slowCluster(tuning = {}) {
  const nodes = await new DecoratedCluster({ tuning, decorate: (builder) => builder }).startAll();
  nodes.network.setAll({ delayMs: 1_500 });
  return nodes;
}

test('a bid gets more time after votes have arrived too late', async (t) => {
  t.is(await (await slowCluster()).append('a', add()), 1);
});

test('an attemptMs that the user has set does not grow', async (t) => {
  const nodes = await slowCluster({ attemptMs: 2_000 });
  await t.throwsAsync(nodes.append('a', add()), { code: 'PAXAKOS_NO_QUORUM' });
});
