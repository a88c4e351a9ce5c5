// Goal: the calls of a follower end soon, and leave the leader alone. Method: clusters with the features of `startNode`.
import type { NodeBuilder } from '@paxakos/core';
import { add, DecoratedCluster, type TestState, testStates } from '@paxakos/testing';
import test from 'ava';
import { loadFeatures, startNode } from 'paxakos';
import { agreedLeader } from '../../src/drill/agreed-leader.ts';

test('followers: members.add succeeds under master leases, and does not depose the leader', async (t) => {
  const decorations = await loadFeatures({ masterLeases: true });
  const decorate = (builder: NodeBuilder<TestState, object>) =>
    decorations.reduce<typeof builder>((below, decoration) => below.with(decoration as never) as never, builder);
  const cluster = await new DecoratedCluster({ decorate }).startAll();
  await cluster.clock.until(() => agreedLeader(cluster.nodes) !== undefined);
  await cluster.clock.pass(2_000);
  const leader = cluster.nodes.find(({ status }) => status === 'leading')?.id as string;
  const changes = cluster.events(leader, 'statusChange').length;
  const calledAt = cluster.clock.now;
  await cluster.clock.run(cluster.node(leader === 'a' ? 'b' : 'a').members.add({ id: 'd' }));
  t.true(cluster.clock.now - calledAt < 500);
  t.is(cluster.events(leader, 'statusChange').length, changes);
  await cluster.stopAll();
});

test('followers: a linearizable read ends while 16 callers append in a loop over memory:', async (t) => {
  const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
  const options = { members, state: testStates(), transport: 'memory:followers', logger: false } as const;
  const nodes = await Promise.all(members.map(({ id }) => startNode({ ...options, id })));
  await nodes[0]?.append(add());
  const leader = nodes.find(({ status }) => status === 'leading') ?? nodes[0];
  const follower = nodes.find((node) => node !== leader);
  const appendsMax = 100_000;
  let appends = 0;
  let isRead = false;
  const loops = Array.from({ length: 16 }, async () => {
    for (; !isRead && appends < appendsMax; appends += 1) await leader?.append(add());
  });
  // Only a bus that yields to the event loop lets this timer fire during the loops.
  await new Promise((resolve) => setTimeout(resolve, 1));
  await follower?.read(() => {}, { consistency: 'linearizable' });
  isRead = true;
  t.true(appends < appendsMax);
  await Promise.all(loops);
  await Promise.all(nodes.map((node) => node.stop()));
});
