// Goal: many calls to `takeLease` on one node cost little. Method: nodes on a virtual clock; the log shows the appended entries.
import { getEventListeners } from 'node:events';
import test from 'ava';
import { startedCluster } from './lease-cluster.ts';

test('leaser: waiters that share a signal add only one listener to it', async (t) => {
  const cluster = await startedCluster();
  const controller = new AbortController();
  const { signal } = controller;
  const { leaser } = cluster.node('a');
  await cluster.clock.run(leaser.takeLease('x'));
  const waiting = Array.from({ length: 50 }, () => leaser.takeLease('x', { signal }));
  t.is(getEventListeners(signal, 'abort').length, 1);
  controller.abort();
  const results = await cluster.clock.run(Promise.allSettled(waiting));
  for (const result of results) t.like(result, { status: 'rejected', reason: { code: 'PAXAKOS_ABORTED' } });
  t.is(getEventListeners(signal, 'abort').length, 0);
  await cluster.stopAll();
});

const duration = { durationMs: 3_000 };

test('leaser: several waiters on one node append no more entries than a single waiter', async (t) => {
  const entriesWith = async (waiters: number): Promise<number> => {
    const cluster = await startedCluster();
    const held = await cluster.clock.run(cluster.node('a').leaser.takeLease('x', duration));
    const { leaser } = cluster.node('b');
    const waiting = Array.from({ length: waiters }, () => leaser.takeLease('x', duration).catch(() => {}));
    await cluster.clock.pass(1_000);
    const { round } = cluster.node('a');
    await cluster.clock.pass(30_000);
    t.true(held.isHeld);
    const entries = cluster.node('a').round - round;
    await cluster.stopAll();
    await Promise.all(waiting);
    return entries;
  };
  t.is(await entriesWith(1_000), await entriesWith(1));
});

test('leaser: all waiters on one node get the lease, one after the other, each with a greater token', async (t) => {
  const cluster = await startedCluster();
  const tokens: number[] = [];
  const work = async (index: number): Promise<void> => {
    await using lease = await cluster.node('a').leaser.takeLease('x', duration);
    t.is(tokens.length, index);
    tokens.push(lease.token);
  };
  await cluster.clock.run(Promise.all(Array.from({ length: 50 }, (_, index) => work(index))));
  t.true(tokens.every((token, index) => index === 0 || token > (tokens[index - 1] as number)));
  t.is(cluster.table('a').size, 0);
  await cluster.stopAll();
});

test('leaser: a waiter that gives up leaves the line, and the others keep their places', async (t) => {
  const cluster = await startedCluster();
  const held = await cluster.clock.run(cluster.node('a').leaser.takeLease('x', duration));
  const { leaser } = cluster.node('b');
  const controller = new AbortController();
  const aborted = cluster.failure(leaser.takeLease('x', { ...duration, signal: controller.signal }));
  const late = cluster.failure(leaser.takeLease('x', { ...duration, waitMs: 1_000 }));
  const patient = leaser.takeLease('x', duration);
  await cluster.clock.until(() => cluster.table('a').size === 4);
  const last = cluster.table('a').waitersFor('x')[2];
  const other = cluster.node('c').leaser.takeLease('x', duration);
  await cluster.clock.until(() => cluster.table('a').size === 5);
  controller.abort();
  t.like(await aborted, { code: 'PAXAKOS_ABORTED' });
  t.like(await late, { code: 'PAXAKOS_LEASE_TIMEOUT' });
  await cluster.clock.until(() => cluster.table('a').size === 3);
  t.is(cluster.table('a').waitersFor('x')[0], last);
  await cluster.clock.run(held.release());
  const lease = await cluster.clock.run(patient);
  t.is(lease.holder, 'b');
  await cluster.clock.run(lease.release());
  t.is((await cluster.clock.run(other)).holder, 'c');
  await cluster.stopAll();
});

test('leaser: a call that gives up while its claim is being made leaves no claim behind', async (t) => {
  const cluster = await startedCluster();
  const held = await cluster.clock.run(cluster.node('b').leaser.takeLease('y', duration));
  for (const isLast of [false, true]) {
    if (isLast) await cluster.clock.run(held.release());
    cluster.network.setAll({ delayMs: 50 });
    const controller = new AbortController();
    const taking = cluster.failure(cluster.node('b').leaser.takeLease('x', { ...duration, signal: controller.signal }));
    await cluster.clock.pass(20);
    controller.abort();
    t.like(await taking, { code: 'PAXAKOS_ABORTED' });
    await cluster.clock.pass(500);
    t.is(cluster.table('a').holderOf('x'), undefined);
  }
  await cluster.stopAll();
});

test('leaser: many calls in one turn of the event loop need only a few entries', async (t) => {
  const cluster = await startedCluster();
  const { leaser } = cluster.node('a');
  const leases = Array.from({ length: 1_000 }, (_, at) => leaser.takeLease(`n${at}`, duration));
  const held = await cluster.clock.run(Promise.all(leases));
  t.true(held.every(({ isHeld }) => isHeld));
  t.true(cluster.applied('a', 'lease/take').length <= 5);
  await cluster.stopAll();
});

test('leaser: leases with the same duration belong to one session, and others do not', async (t) => {
  const cluster = await startedCluster();
  for (const [name, durationMs] of Object.entries({ x: 3_000, y: 3_000, z: 2_000 }))
    await cluster.clock.run(cluster.node('a').leaser.takeLease(name, { durationMs }));
  const [x, y, z] = ['x', 'y', 'z'].map((name) => cluster.table('a').holderOf(name)?.session ?? '');
  t.is(x, y);
  t.deepEqual(
    [...cluster.table('a').sessions()].map(({ session, durationMs }) => [session, durationMs]),
    [
      [x, 3_000],
      [z, 2_000],
    ],
  );
  await cluster.stopAll();
});
