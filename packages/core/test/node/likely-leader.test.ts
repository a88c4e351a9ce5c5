// Goal: `host.likelyLeader` follows the bids for leadership, and drops a candidate or a leader that cannot lead.

import test from 'ava';
import { never } from '../../src/index.ts';
import { defineInternalDecoration, type InternalHost } from '../../src/internal/index.ts';
import { type StartOptions, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Starts a cluster that `a` leads. No node votes for the candidate `b`. */
async function ledCluster(ids: readonly string[] = ['a', 'b', 'c']) {
  const hosts = new Map<string, InternalHost>();
  const seen: (string | undefined)[] = [];
  const hosted = defineInternalDecoration()({
    name: 'hosted',
    install(host) {
      hosts.set(host.node.id, host as InternalHost);
      if (host.node.id === 'c') host.likelyLeader.onChange(() => seen.push(host.likelyLeader.id));
      return {};
    },
  });
  const options: StartOptions = {
    build: (builder) => builder.with(hosted),
    voter: { contemplateCandidate: ({ candidate }) => ({ vote: candidate === 'b' ? 'abstain' : 'yea' }) },
  };
  const cluster = new TestCluster({ ids, disks: true, window: 4 });
  await cluster.startAll(options);
  await cluster.append('a', add());
  await cluster.clock.pass(100);
  return { cluster, options, seen, hostOf: (id: string) => hosts.get(id) as InternalHost };
}

test('likelyLeader: is the last candidate, until the leader acts again', async (t) => {
  const { cluster, hostOf, seen } = await ledCluster();
  const likely = (): unknown[] => cluster.ids.map((id) => hostOf(id).likelyLeader.id);
  t.deepEqual(likely(), ['a', 'a', 'a']);
  await cluster.clock.failure(cluster.node('b').append(add(), { retry: never }));
  t.deepEqual([...likely(), cluster.node('c').leader], ['b', 'a', 'b', 'a']);
  await cluster.clock.pass(1);
  await cluster.append('a', add());
  t.deepEqual(likely(), ['a', 'a', 'a']);
  t.deepEqual(seen, ['a', 'b', 'a']);
  t.is(hostOf('c').likelyLeader.lastBid?.node, 'b');
  await cluster.stopAll();
});

test('likelyLeader: is unknown at a former leader, and at a node that is cut off, has no state or has stopped', async (t) => {
  const { cluster, hostOf, seen } = await ledCluster();
  hostOf('a').stepDown();
  hostOf('c').reportCutOff(true);
  hostOf('c').reportCutOff(false);
  await cluster.node('c').eject('test');
  await cluster.stop('b');
  t.deepEqual(seen, ['a', undefined, 'a', undefined]);
  t.deepEqual([hostOf('a').likelyLeader.id, hostOf('b').likelyLeader.id], [undefined, undefined]);
  await cluster.stopAll();
});

test('likelyLeader: is no leader that has been removed', async (t) => {
  const { cluster, hostOf } = await ledCluster(['a', 'b', 'c', 'd']);
  await cluster.clock.run(cluster.node('a').members.remove('a'));
  await cluster.clock.pass(100);
  t.deepEqual([cluster.node('c').leader, hostOf('c').likelyLeader.id], ['a', undefined]);
  await cluster.stopAll();
});

test('likelyLeader: a restarted node relies on the leader in its storage only while it lags', async (t) => {
  const { cluster, hostOf, options } = await ledCluster();
  const c = await cluster.restart('c', options);
  await cluster.clock.pass(500);
  t.deepEqual([c.leader, c.status, hostOf('c').likelyLeader.id], ['a', 'following', undefined]);
  cluster.kill('c');
  await cluster.append('a', add());
  cluster.network.setAll({ delayMs: 10 });
  const lagging = await cluster.start('c', options);
  await cluster.clock.until(() => lagging.status === 'lagging');
  t.is(hostOf('c').likelyLeader.id, 'a');
  await cluster.stopAll();
});
