// Goal: a node moves its storage to the present format at its start, unless it will be rolled back (H115).
// Method: disks that record what they are told, on a virtual network.
import assert from 'node:assert';
import test from 'ava';
import { applyWith } from '../../src/index.ts';
import { TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Returns what each disk was told since the last call. */
const told = (cluster: TestCluster) => cluster.ids.map((id) => cluster.disks.get(id)?.formats.splice(0).join());

test('H115: code that cannot continue the log leaves the storage as it is, so that it can be rolled back', async (t) => {
  const cluster = new TestCluster({ disks: true });
  await cluster.startAll();
  await cluster.append('a', add());
  await cluster.clock.pass(1_000);
  t.deepEqual(told(cluster), ['8', '8', '8']);
  const broken = { apply: () => assert.fail('a bug'), freeze: () => 0 };
  const lacking = { apply: applyWith({ other: () => {} }), freeze: () => 0 };
  for (const state of [broken, lacking]) {
    cluster.kill('c');
    await cluster.start('c', { state: { create: () => state, thaw: () => state } as never });
    await cluster.clock.pass(1_000);
    t.deepEqual([cluster.node('c').status, told(cluster)[2]], [state === broken ? 'disoriented' : 'outdated', '']);
  }
  await cluster.stopAll();
});
