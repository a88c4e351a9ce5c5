// Goal: the founders of a cluster need not start at the same moment. Method: call a lone node on a virtual clock, and start the others later.
import test from 'ava';
import type { StartedNode } from '../src/index.ts';
import { member } from './bank.ts';
import { collect, MemberCluster, type MemberNode } from './member-cluster.ts';

test('watch: waits for the other founders, and for the addition of its node, without a limit', async (t) => {
  const cluster = new MemberCluster();
  const { clock } = cluster;
  const [founder, joiner] = [await cluster.start('a', member), await cluster.start('d', member)];
  const watches = [founder, joiner].map((node) => node.watch('balance', 'ada').next());
  const results = Promise.allSettled(watches);
  await clock.pass(70_000);
  for (const id of ['b', 'c']) await cluster.start(id, member);
  await clock.pass(10_000);
  await clock.run(founder.members.add({ id: 'd' }));
  t.like(await clock.run(results), [{ value: { value: 0 } }, { value: { value: 0 } }]);
});

test('queries, locks and maps wait for the other founders, as the calls of a client do', async (t) => {
  const cluster = new MemberCluster();
  const node = (await cluster.start('a', member)) as MemberNode & StartedNode<{ maps: { config: number } }>;
  const results = Promise.allSettled([
    node.query('balance', 'ada'),
    node.locks.holdersOf('report'),
    node.maps.config.get('a'),
    node.maps.config.entries(),
    node.maps.config.increment('b'),
    node.maps.transaction(({ config }) => config.set('c', 1)),
  ]);
  await cluster.clock.pass(15_000);
  for (const id of ['b', 'c']) await cluster.start(id, member);
  t.deepEqual(
    (await cluster.clock.run(results)).filter(({ status }) => status === 'rejected'),
    [],
  );
});

test('without the other founders, a query fails after 30 s, and a watch ends with its signal or the stop', async (t) => {
  const cluster = new MemberCluster();
  const { clock } = cluster;
  const [node, ending] = [await cluster.start('a', member), new AbortController()];
  const aborted = collect(node.watch('balance', 'ada', { signal: ending.signal }));
  const stopped = collect(node.watch('balance', 'ada'));
  t.like(await clock.failure(node.query('balance', 'ada')), { code: 'PAXAKOS_UNFOUNDED' });
  t.true(clock.now >= 30_000 && clock.now < 35_000);
  ending.abort();
  t.is(await clock.run(aborted.end), undefined);
  await cluster.stop('a');
  t.is(await clock.run(stopped.end), undefined);
});
