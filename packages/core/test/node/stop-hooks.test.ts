// Goal: a decoration can use the node before it stops, but cannot keep it from stopping.
import test from 'ava';
import { type DecorationHost, defineDecoration } from '../../src/index.ts';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

function clusterWith(install: (host: DecorationHost) => void): Promise<TestCluster> {
  const preparing = defineDecoration()({
    name: 'preparing',
    install: (host) => {
      if (host.node.id === 'a') install(host);
      return {};
    },
  });
  return startedCluster({}, { build: (builder) => builder.with(preparing) });
}

test('beforeStop: the functions run in reverse order while the node still works, even if one throws', async (t) => {
  const cluster = await clusterWith(({ beforeStop, node }) => {
    beforeStop(async () => void (await node.append(add(1, 'first'))));
    beforeStop(() => Promise.reject(new Error('broken')));
    beforeStop(async () => void (await node.append(add(1, 'last'))));
  });
  const hooks: string[] = [];
  cluster.node('a').on('hookError', ({ hook }) => hooks.push(hook));
  await cluster.stop('a');
  t.deepEqual(cluster.ledger('a').log, ['last', 'first']);
  t.deepEqual(hooks, ['preparing: beforeStop']);
  await cluster.stopAll();
});

test('beforeStop: a function that never ends delays the stop by 5 s', async (t) => {
  const cluster = await clusterWith(({ beforeStop, node }) => beforeStop(async () => void (await node.stop())));
  const from = cluster.clock.now;
  await cluster.stop('a');
  t.true(cluster.clock.now - from >= 5_000 && cluster.clock.now - from < 6_000);
  await cluster.stopAll();
});
