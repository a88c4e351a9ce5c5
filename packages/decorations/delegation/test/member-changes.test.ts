// Goal: a change of the members reaches the leader like any append, and takes effect at most once.
import { isPaxakosError, MemberChangeError } from '@paxakos/core';
import test from 'ava';
import { encodeDelegationMessage } from '../src/encode-delegation-message.ts';
import { ledCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

async function settledCluster(ids?: readonly string[]): Promise<TestCluster> {
  const cluster = await ledCluster({}, ids);
  await cluster.clock.pass(1_000);
  return cluster;
}

const idsAt = (cluster: TestCluster, id: string): string =>
  cluster
    .node(id)
    .members.all.map((each) => each.id)
    .join('');

test('delegation: each kind of change at a follower leaves the leader in place', async (t) => {
  const cluster = await settledCluster(['a', 'b', 'c', 'd']);
  const b = cluster.node('b');
  const leaderChanges = cluster.events('a', 'statusChange').length;
  await cluster.clock.run(b.members.add({ id: 'e' }));
  await cluster.clock.run(b.members.setAddress('e', 'memory:e'));
  await cluster.clock.run(b.members.replace('e', { id: 'f' }));
  await cluster.clock.run(b.members.remove('f'));
  await cluster.clock.run(b.setConcurrency(7));
  await cluster.clock.run(b.members.remove('d'));
  t.deepEqual([idsAt(cluster, 'a'), idsAt(cluster, 'b')], ['abc', 'abc']);
  t.is(cluster.node('a').status, 'leading');
  t.is(cluster.events('a', 'statusChange').length, leaderChanges);
  await cluster.stopAll();
});

test('delegation: a follower can remove itself, and can remove the leader', async (t) => {
  const cluster = await settledCluster(['a', 'b', 'c', 'd', 'e']);
  await cluster.clock.run(cluster.node('e').members.remove('e'));
  t.is(cluster.node('a').status, 'leading');
  await cluster.clock.run(cluster.node('b').members.remove('a'));
  t.is(idsAt(cluster, 'b'), 'bcd');
  await cluster.stop('a');
  await cluster.append('c', add());
  await cluster.stopAll();
});

test('delegation: a follower gets the refusal of its change', async (t) => {
  const cluster = await settledCluster();
  const [first, second] = await cluster.clock.run(
    Promise.allSettled([cluster.node('b').members.remove('c'), cluster.node('b').members.remove('c')]),
  );
  t.is(first.status, 'fulfilled');
  t.true(second.status === 'rejected' && second.reason instanceof MemberChangeError);
  await cluster.stopAll();
});

test('delegation: a change succeeds if only its answer is lost', async (t) => {
  const cluster = await settledCluster();
  await cluster.append('b', add());
  const channel = Buffer.from('delegation/requests');
  // The first answer only shows that the leader is running.
  let answers = 0;
  cluster.onFrame = (from, _to, frame) => from !== 'a' || !Buffer.from(frame).includes(channel) || answers++ === 0;
  await cluster.clock.run(cluster.node('b').members.add({ id: 'd' }));
  t.true(answers > 1);
  t.is(idsAt(cluster, 'b'), 'abcd');
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('delegation: a change goes on without a leader that has died before the call', async (t) => {
  const cluster = await settledCluster();
  cluster.kill('a');
  await cluster.clock.run(cluster.node('b').members.remove('a'));
  t.is(idsAt(cluster, 'b'), 'bc');
  await cluster.stopAll();
});

test('delegation: a change is not sent again if its leader may have placed it', async (t) => {
  const cluster = await settledCluster();
  await cluster.append('b', add());
  // The leader shows that it is running, and then falls silent.
  let frames = 0;
  cluster.onFrame = (from, to) => from !== 'a' || (to === 'b' && frames++ === 0);
  const error = await cluster.clock.failure(cluster.node('b').members.add({ id: 'd' }));
  t.true(isPaxakosError(error) && 'effect' in error && error.effect === 'unknown');
  await cluster.stopAll();
});

test('delegation: only a message with a change has version 2', (t) => {
  const item = { type: 'append', id: 1, leadership: 'acquire', mustLead: true, entryId: 'x' } as const;
  const rest = { from: undefined, to: undefined, ticket: undefined, payload: Uint8Array.of(9) };
  const hexOf = (isChange: boolean): string => {
    const items = [{ ...item, ...rest, isChange }];
    const bytes = encodeDelegationMessage({ type: 'requests', session: '00'.repeat(16), floor: 1, items });
    return Buffer.from(bytes).toString('hex').replace('00'.repeat(16), ' ');
  };
  t.deepEqual([hexOf(false), hexOf(true)], ['0102 010001000100000001780109', '0202 010301000100000001780109']);
});

test('delegation: a follower can remove a leader that has died just after it answered', async (t) => {
  const cluster = await settledCluster();
  await cluster.append('b', add());
  cluster.kill('a');
  await cluster.clock.run(cluster.node('b').members.remove('a'));
  t.is(idsAt(cluster, 'b'), 'bc');
  await cluster.stopAll();
});

test('P14: a removed node cannot change the members through the leader', async (t) => {
  const cluster = await settledCluster(['a', 'b', 'c', 'd']);
  await cluster.clock.run(cluster.node('a').members.remove('d'));
  await cluster.clock.pass(1_000);
  const error = await cluster.clock.failure(cluster.node('d').members.remove('c'));
  t.like(error, { code: 'PAXAKOS_EXILED', effect: 'none' });
  t.is(idsAt(cluster, 'a'), 'abc');
  await cluster.stopAll();
});

test('P14: the leader refuses a change from a node that has not heard of its removal', async (t) => {
  const cluster = await settledCluster(['a', 'b', 'c', 'd']);
  await cluster.append('d', add());
  cluster.onFrame = (_from, to, frame) => to !== 'd' || Buffer.from(frame).includes('delegation/requests');
  await cluster.clock.run(cluster.node('a').members.remove('d'));
  await cluster.clock.failure(cluster.node('d').members.remove('c'));
  t.is(idsAt(cluster, 'a'), 'abc');
  await cluster.stopAll();
});
