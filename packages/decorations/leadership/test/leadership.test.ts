// Goal: the leadership moves in a few round trips, and no append fails or takes effect twice because of it. Method: complete nodes on a
// virtual clock, with a delay of 1 ms for each message.
import { createNode, type NodeBuilder } from '@paxakos/core';
import { delegation } from '@paxakos/delegation';
import { ensureLeadership } from '@paxakos/ensure-leadership';
import { masterLeases } from '@paxakos/master-leases';
import { add, DecoratedCluster, type TestState, testStates } from '@paxakos/testing';
import { trackLeadership } from '@paxakos/track-leadership';
import test from 'ava';
import { type Leadership, type LeadershipOptions, leadership } from '../src/index.ts';

type Cluster = DecoratedCluster<{ readonly leadership: Leadership }>;
type Builder = NodeBuilder<TestState, object>;

/** Starts a cluster that `a` leads. */
async function ledCluster(
  options: LeadershipOptions<TestState> = {},
  below = (builder: Builder) => builder,
): Promise<Cluster> {
  const decorate = (builder: Builder) =>
    below(builder).with(trackLeadership()).with(leadership(options)).with(delegation());
  const cluster: Cluster = await new DecoratedCluster({ decorate }).startAll();
  cluster.network.setAll({ delayMs: 1 });
  await cluster.append('a', add(0));
  await cluster.level();
  return cluster;
}

/** Appends one entry after another on each of these nodes. The returned function ends the load, and resolves to all latencies. */
function load(cluster: Cluster, ids: readonly string[]): () => Promise<readonly number[]> {
  const latencies: number[] = [];
  let isOver = false;
  const writers = [...ids, ...ids].map(async (id) => {
    while (!isOver) {
      const from = cluster.clock.now;
      await (await cluster.node(id).append(add())).applied();
      latencies.push(cluster.clock.now - from);
    }
  });
  return async () => {
    await cluster.clock.pass(50);
    isOver = true;
    await cluster.clock.run(Promise.all(writers));
    return latencies;
  };
}

const sumOf = (cluster: Cluster, id: string) =>
  cluster.clock.run(cluster.node(id).read(({ sum }) => sum, { consistency: 'linearizable' }));

test('transfer: moves the leadership under load, and each append takes effect once within 30 round trips', async (t) => {
  const cluster = await ledCluster();
  const end = load(cluster, ['a', 'b', 'c']);
  for (const [from, to] of ['ab', 'bc', 'ca', 'ac']) {
    await cluster.clock.pass(40);
    t.is(await cluster.clock.run(cluster.node(from as string).leadership.transfer(to)), to as string);
  }
  const latencies = await end();
  t.deepEqual(
    cluster.nodes.map(({ status }) => status === 'leading'),
    [false, false, true],
  );
  t.true(Math.max(...latencies) <= 60, `${Math.max(...latencies)} ms`);
  t.is(await sumOf(cluster, 'a'), latencies.length);
  await cluster.stopAll();
});

test('stop: a leader hands its leadership over first, so the appends of other nodes do not wait for a failover', async (t) => {
  const cluster = await ledCluster();
  const end = load(cluster, ['b', 'c']);
  await cluster.clock.pass(40);
  t.is(await cluster.stop('a'), 0, 'no timer is left');
  const latencies = await end();
  t.true(Math.max(...latencies) <= 30, `${Math.max(...latencies)} ms`);
  t.is(await sumOf(cluster, 'b'), latencies.length);
  await cluster.stopAll();
});

test('stop: a leader without a running peer stops after 250 ms', async (t) => {
  const cluster = await ledCluster();
  cluster.kill('b');
  cluster.kill('c');
  const from = cluster.clock.now;
  await cluster.stop('a');
  t.is(cluster.clock.now - from, 250);
});

test('transfer: rejects if the successor is dead, and appends continue meanwhile', async (t) => {
  const cluster = await ledCluster({ stepMs: 200 });
  cluster.kill('b');
  const end = load(cluster, ['a', 'c']);
  const error = await cluster.clock.failure(cluster.node('a').leadership.transfer('b'));
  t.like(error, { code: 'PAXAKOS_TRANSFER' });
  t.regex(String(error), /no answer from b within 200 ms/);
  t.true(Math.max(...(await end())) <= 10);
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('transfer: if the successor dies after its answer, the held appends succeed on the former leader', async (t) => {
  const cluster = await ledCluster({ stepMs: 200 });
  const a = cluster.node('a');
  a.on('statusChange', ({ from }) => from === 'leading' && cluster.network.cut('b'));
  const failure = a.leadership.transfer('b').catch(String);
  await cluster.clock.until(() => a.status !== 'leading');
  await cluster.append('a', add());
  t.regex(await failure, /"b" was not elected within 200 ms/);
  t.is(a.status, 'leading');
  await cluster.stopAll();
});

test('transfer: the leader stays if its successor is removed after its answer', async (t) => {
  const cluster = await ledCluster();
  const a = cluster.node('a');
  const changes: string[] = [];
  a.on('statusChange', ({ to }) => changes.push(to));
  // A removal begins with a read, so its entry is appended just before the successor's answer arrives.
  const removed = a.members.remove('b');
  await cluster.clock.pass(1);
  const failure = a.leadership.transfer('b').catch(String);
  await cluster.clock.pass(1);
  await cluster.clock.run(Promise.all([removed, a.append(add()), failure]));
  t.regex(await failure, /"b" is no longer a voter/);
  t.deepEqual(changes, []);
  await cluster.stopAll();
});

test('transfer: refuses a call on a follower, a successor that is not a voter, and a second transfer', async (t) => {
  const cluster = await ledCluster();
  const { transfer } = cluster.node('a').leadership;
  t.like(await cluster.clock.failure(cluster.node('b').leadership.transfer('c')), {
    code: 'PAXAKOS_LOST',
    leader: 'a',
  });
  await t.throwsAsync(transfer('x'), { code: 'PAXAKOS_INVALID', message: /pass the id of a voter: a, b, c/ });
  t.is(await transfer('a'), 'a');
  const first = transfer();
  await t.throwsAsync(transfer('c'), { message: /another transfer is in progress/ });
  t.is(await cluster.clock.run(first), 'b');
  await cluster.stopAll();
});

test('transfer: with master leases, the successor leads once the leases have expired', async (t) => {
  const cluster = await ledCluster(
    {},
    (builder) => builder.with(ensureLeadership()).with(masterLeases()) as unknown as Builder,
  );
  await cluster.append('a', add());
  t.is(await cluster.clock.run(cluster.node('a').leadership.transfer('b')), 'b');
  await cluster.stopAll();
});

test('preferred: the preferred node gets the leadership once it is reachable, and keeps it', async (t) => {
  const cluster = await ledCluster({ preferred: 'c' });
  cluster.network.cut('c');
  await cluster.clock.pass(5_000);
  t.is(cluster.node('a').status, 'leading');
  cluster.network.heal();
  await cluster.clock.until(() => cluster.node('c').status === 'leading', 2_100);
  await cluster.clock.pass(5_000);
  t.is(cluster.events('c', 'statusChange').filter(({ to }) => to === 'leading').length, 1);
  await cluster.stopAll();
});

test('preferred: the leadership stays where it is if two nodes prefer each other', async (t) => {
  const wishes = ['b', 'a', 'a'];
  const decorate = (builder: Builder) => builder.with(leadership({ preferred: wishes.shift() }));
  const cluster = await new DecoratedCluster({ decorate }).startAll();
  await cluster.append('a', add());
  await cluster.clock.pass(5_000);
  t.is(cluster.events('b', 'statusChange').filter(({ to }) => to === 'leading').length, 0);
  await cluster.stopAll();
});

test('leadership: refuses invalid options, and must be added before delegation', async (t) => {
  t.throws(() => leadership({ stepMs: 0 }), { message: /leadership\.stepMs is 0/ });
  t.throws(() => leadership({ preferred: '' }), { message: /leadership\.preferred/ });
  t.throws(() => leadership({ prefered: 'a' } as never), { code: 'PAXAKOS_INVALID' });
  const { network } = new DecoratedCluster({ decorate: (builder) => builder });
  const builder = createNode({
    id: 'a',
    members: [{ id: 'a' }],
    state: testStates(),
    transport: network.transport('a'),
  });
  // @ts-expect-error The order is wrong.
  const wrong = builder.with(trackLeadership()).with(delegation()).with(leadership());
  await t.throwsAsync(wrong.start(), { code: 'PAXAKOS_DECORATION_ORDER' });
});

test('transfer: finds a successor whose answer arrives during a block of the event loop', async (t) => {
  const cluster = await ledCluster();
  const transfer = cluster.node('a').leadership.transfer('b');
  transfer.catch(() => {});
  await cluster.block('a', 6_000);
  t.is(await cluster.clock.run(transfer), 'b');
  await cluster.stopAll();
});
