// Goal: the released leases of a node that stops go to the next waiters immediately, and no node can end the session of another one. Method:
// nodes on a virtual clock, and a network in which each message takes 1 ms.
import { createNode, defineDecoration } from '@paxakos/core';
import { volatileStorage } from '@paxakos/core/memory';
import test from 'ava';
import type { Lease } from '../src/index.ts';
import { LeaseCluster, startedCluster } from './lease-cluster.ts';
import { leasingStates } from './leasing-state.ts';

const duration = { durationMs: 60_000 };

/** Makes a node the leader. */
async function lead(cluster: LeaseCluster, id: string): Promise<void> {
  await cluster.append(id, { id: `${id} leads at ${cluster.clock.now}`, type: 'note', text: '' });
  await cluster.clock.until(() => cluster.node(id).status === 'leading');
  // After an election, the other nodes do not bid for a while.
  await cluster.clock.pass(1_000);
}

for (const [stopped, leader, delaysMax] of [
  ['a', 'b', 5],
  ['a', 'c', 5],
  ['a', 'a', 10],
  ['b', 'b', 10],
] as const) {
  test(`H90: the leases of a stopped node go to the next waiter after a few message delays: ${stopped} stops, ${leader} leads`, async (t) => {
    const cluster = await startedCluster();
    const old = await cluster.clock.run(cluster.node(stopped).leaser.takeLease(['x', 'y'], duration));
    const waiting = cluster.node('c').leaser.takeLease('x', duration);
    await cluster.clock.until(() => cluster.table(stopped).waitersFor('x').length === 1);
    await lead(cluster, leader);
    cluster.network.setAll({ delayMs: 1 });
    const lostAt: number[] = [];
    old.signal.addEventListener('abort', () => lostAt.push(cluster.clock.now));
    old.signal.addEventListener('abort', () => void old.release());
    const before = cluster.clock.now;
    void cluster.node(stopped).stop();
    const next = await cluster.clock.run(waiting);
    t.deepEqual(lostAt, [before], 'the old lease has ended before the message was sent');
    t.true(next.token > old.token);
    t.true(cluster.clock.now - before <= delaysMax, `${cluster.clock.now - before} message delays`);
    t.log(`${cluster.clock.now - before} message delays`);
    t.is(cluster.table('c').holderOf('y'), undefined);
    await cluster.clock.pass(1_000);
    t.is(cluster.applied('c', 'lease/end').length, 1);
    await cluster.stopAll();
  });
}

test('H90: if the leader does not end the session of a stopped node, another member does', async (t) => {
  const cluster = await startedCluster();
  const old = await cluster.clock.run(cluster.node('a').leaser.takeLease('x', duration));
  old.signal.onabort = () => void old.release();
  const waiting = cluster.node('c').leaser.takeLease('x', duration);
  await cluster.clock.until(() => cluster.table('a').size === 2);
  await lead(cluster, 'b');
  cluster.network.link('a', 'b').set({ isCut: true });
  const before = cluster.clock.now;
  void cluster.node('a').stop();
  t.true((await cluster.clock.run(waiting)).isHeld);
  t.true(cluster.clock.now - before <= 1_000);
  await cluster.stopAll();
});

for (const isReleased of [true, false])
  test(`H26: the lease of a node that has failed ${isReleased ? 'is handed over once it is released' : 'expires'}`, async (t) => {
    const cluster = new LeaseCluster();
    const storage = volatileStorage();
    const starting = [cluster.start('a', { storage }), cluster.start('b'), cluster.start('c')];
    await cluster.clock.run(Promise.all(starting));
    const old = await cluster.clock.run(cluster.node('a').leaser.takeLease('x', duration));
    const waiting = cluster.node('c').leaser.takeLease('x', duration);
    await cluster.clock.until(() => cluster.table('a').size === 2);
    await lead(cluster, 'b');
    const refused = cluster.failure(cluster.node('a').leaser.takeLease('x', duration));
    await cluster.clock.until(() => cluster.table('a').size === 3);
    if (isReleased) old.signal.onabort = () => void Promise.resolve().then(() => old.release());
    const before = cluster.clock.now;
    Object.assign(storage, { append: () => Promise.reject(new Error('the disk is broken')) });
    await cluster.append('b', { id: 'n', type: 'note', text: '' });
    t.true((await cluster.clock.run(waiting)).isHeld);
    t.is(cluster.clock.now - before < 50_000, isReleased);
    t.regex(String(old.signal.reason), /the node has failed/);
    t.like(await refused, { code: 'PAXAKOS_STOPPED' });
    await cluster.stopAll();
  });

test('leaser: a node cannot end the session of another node', async (t) => {
  const cluster = new LeaseCluster();
  // This node has another decoration with the name of the leaser, and therefore its channel.
  const forger = defineDecoration()({
    name: 'leaser',
    install: ({ channel, node }) => ({
      async end(session: string): Promise<void> {
        channel('ended').send(node.members.all, new TextEncoder().encode(session));
      },
    }),
  });
  const { founders: members, network, random } = cluster;
  const common = { members, random, clock: cluster.clock.view(), state: leasingStates };
  const forging = createNode({ id: 'c', transport: network.transport('c'), ...common })
    .with(forger)
    .start();
  const [a, , c] = await cluster.clock.run(Promise.all([cluster.start('a'), cluster.start('b'), forging]));
  const lease: Lease = await cluster.clock.run(a.leaser.takeLease('x', duration));
  const session = cluster.table('b').holderOf('x')?.session ?? '';
  await cluster.clock.run(c.leaser.end(session));
  await cluster.clock.pass(5_000);
  t.true(lease.isHeld);
  t.is(cluster.applied('b', 'lease/end').length, 0);
  await cluster.clock.run(c.stop());
  await cluster.stopAll();
});

test('H90: a lease goes to the next waiter if its node stops before the release is committed', async (t) => {
  const cluster = await startedCluster();
  const old = await cluster.clock.run(cluster.node('a').leaser.takeLease('x', duration));
  const waiting = cluster.node('c').leaser.takeLease('x', duration);
  await cluster.clock.until(() => cluster.table('a').size === 2);
  await lead(cluster, 'b');
  cluster.network.setAll({ delayMs: 1 });
  void old.release();
  await cluster.stop('a');
  await cluster.clock.pass(2_000);
  t.is(cluster.table('c').holderOf('x')?.holder, 'c');
  t.true((await waiting).isHeld);
  await cluster.stopAll();
});
