// Goal: leases of dead holders are cleared once, and no other lease is cleared. Method: nodes on a virtual clock and an in-memory
// network, some of which are killed, suspended or cut off; one test uses the real clock.
import { createNode, flagsFromEnvironment } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import { type Lease, leaser } from '@paxakos/leaser';
import test from 'ava';
import { releaser } from '../src/index.ts';
import { type LeaseCluster, startedCluster } from './lease-cluster.ts';
import { type LeasingState, leasingStates } from './leasing-state.ts';

const claimOf = (cluster: LeaseCluster, at: string, name = 'x'): string =>
  cluster.table(at).holderOf(name)?.claim ?? 'nobody';

/** Returns the number of sessions that the running nodes have cleared. */
const clearedBy = (cluster: LeaseCluster): number =>
  cluster.running.reduce((sum, id) => sum + cluster.node(id).releaser.cleared, 0);

test('releaser: clears the lease of a dead node once, and the next waiter gets it', async (t) => {
  const cluster = await startedCluster({}, ['a', 'b', 'c', 'd', 'e']);
  await cluster.lead('a');
  const lease = await cluster.taken('e');
  const waiting = cluster.node('b').leaser.takeLease('x', { durationMs: 3_000 });
  await cluster.clock.until(() => cluster.table('a').size === 2);
  cluster.kill('e');
  const before = cluster.clock.now;
  const next = await cluster.clock.run(waiting);
  t.true(next.token > lease.token);
  const tookMs = cluster.clock.now - before;
  t.true(tookMs >= 2_000 + 500 && tookMs <= 3_000 + 500 + 3 * 200, String(tookMs));
  await cluster.clock.pass(20_000);
  for (const id of ['a', 'b', 'c', 'd']) t.deepEqual(cluster.clears(id), [true], id);
  t.is(clearedBy(cluster), 1);
  t.true(next.isHeld);
  await cluster.stopAll();
});

test('releaser: clears the leases of a stopped node whose message to the other nodes is lost', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('b');
  const lease = await cluster.taken('a');
  const waiting = cluster.node('c').leaser.takeLease('x', { durationMs: 3_000 });
  await cluster.clock.until(() => cluster.table('b').size === 2);
  cluster.network.cut('a');
  const before = cluster.clock.now;
  await cluster.stop('a');
  t.true(lease.signal.aborted);
  t.true((await cluster.clock.run(waiting)).token > lease.token);
  t.true(cluster.clock.now - before >= 2_000 + 500);
  t.is(clearedBy(cluster), 1);
  await cluster.stopAll();
});

test('releaser: never clears a lease that its holder keeps extending', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  const leases = [await cluster.taken('a'), await cluster.taken('b', 'y'), await cluster.taken('c', 'z')];
  await cluster.clock.pass(60_000);
  t.true(leases.every(({ isHeld }) => isHeld));
  for (const id of cluster.ids) t.deepEqual(cluster.clears(id), []);
  await cluster.stopAll();
});

test('releaser: another node clears the lease of a dead leader, once', async (t) => {
  const cluster = await startedCluster({}, ['a', 'b', 'c', 'd', 'e']);
  await cluster.lead('a');
  await cluster.taken('a');
  const claim = claimOf(cluster, 'b');
  cluster.kill('a');
  await cluster.gone('c', claim);
  await cluster.clock.pass(20_000);
  for (const id of cluster.running) t.deepEqual(cluster.clears(id), [true], id);
  t.is(clearedBy(cluster), 1);
  await cluster.stopAll();
});

test('releaser: clears a session once, even if messages are late, lost or repeated', async (t) => {
  const cluster = await startedCluster({ releasing: { staggerMs: 50, checkMs: 50 } }, ['a', 'b', 'c', 'd', 'e']);
  cluster.network.setAll({ delayMs: 20, jitterMs: 400, loss: 0.2, duplication: 0.2 });
  for (const name of ['x', 'y', 'z']) {
    await cluster.taken('e', name, { durationMs: 6_000 });
  }
  cluster.kill('e');
  await cluster.clock.until(() => cluster.running.every((id) => cluster.table(id).size === 0));
  cluster.network.setAll({ delayMs: 0, jitterMs: 0, loss: 0, duplication: 0 });
  await cluster.clock.pass(10_000);
  for (const id of cluster.running) t.is(cluster.clears(id).filter((outcome) => outcome === true).length, 1, id);
  await cluster.stopAll();
});

test('releaser: clears the claim of a dead waiter, so that the next waiter gets the lease', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  const first = await cluster.taken('a');
  void cluster.node('c').leaser.takeLease('x', { durationMs: 3_000 });
  await cluster.clock.until(() => cluster.table('a').size === 2);
  const waiting = cluster.node('b').leaser.takeLease('x', { durationMs: 3_000 });
  await cluster.clock.until(() => cluster.table('a').size === 3);
  cluster.kill('c');
  await cluster.clock.pass(5_000);
  t.is(cluster.table('a').waitersFor('x').length, 1);
  t.true(first.isHeld);
  await cluster.clock.run(first.release());
  t.true((await cluster.clock.run(waiting)).isHeld);
  await cluster.stopAll();
});

test("releaser: clears a lease that went to a dead waiter, once the waiter's session has expired", async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  const first = await cluster.taken('a');
  void cluster.node('c').leaser.takeLease('x', { durationMs: 3_000 });
  await cluster.clock.until(() => cluster.table('a').size === 2);
  const waiting = cluster.node('b').leaser.takeLease('x', { durationMs: 3_000 });
  await cluster.clock.until(() => cluster.table('a').size === 3);
  cluster.kill('c');
  await cluster.clock.run(first.release());
  const before = cluster.clock.now;
  await cluster.clock.run(waiting);
  t.true(cluster.clock.now - before <= 3_000 + 500 + 3 * 200);
  await cluster.stopAll();
});

test('H24: a suspended holder loses its lease before another node gets it with a greater token', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  const old = await cluster.taken('c');
  const { signal } = old;
  const waiting = cluster.node('b').leaser.takeLease('x', { durationMs: 3_000 });
  cluster.freeze('c');
  const young = await cluster.clock.run(waiting);
  // The timers of `c` have not fired, but `isHeld` checks the clock.
  t.false(signal.aborted);
  t.false(old.isHeld);
  t.true(signal.aborted);
  t.true(cluster.clock.now > old.expiresAt);
  t.true(young.token > old.token);
  await cluster.thaw('c');
  await cluster.clock.pass(10_000);
  t.true(young.isHeld);
  await cluster.stopAll();
});

for (const [slow, fast] of [
  ['c', 'a'],
  ['a', 'c'],
] as const) {
  test(`releaser: two nodes never hold the same lease at once if clocks deviate by driftMax: ${slow} slow, ${fast} fast`, async (t) => {
    const rate = (id: string): number => (id === slow ? 0.9 : id === fast ? 1.1 : 1);
    const releasing = { marginMs: 0, checkMs: 1 };
    const cluster = await startedCluster((id) => ({ rate: rate(id), driftMax: 0.1, releasing }));
    for (let turn = 0; turn < 3; turn += 1) {
      const old = await cluster.taken(slow);
      const waiting = cluster.node(fast).leaser.takeLease('x', { durationMs: 3_000 });
      await cluster.clock.until(() => cluster.table('b').size === 2);
      await cluster.lead(fast);
      const lostAt: number[] = [];
      old.signal.addEventListener('abort', () => lostAt.push(cluster.clock.now));
      // The holder is cut off, so only its own clock can end the lease.
      cluster.network.partition([slow], [fast, 'b']);
      const young = await cluster.clock.run(waiting);
      t.is(lostAt.length, 1);
      t.true((lostAt[0] as number) <= cluster.clock.now);
      // The holder must not lose the lease much too early, either.
      t.true((lostAt[0] as number) >= cluster.clock.now - 100);
      cluster.network.heal();
      await cluster.clock.run(young.release());
      await cluster.clock.pass(5_000);
    }
    await cluster.stopAll();
  });
}

/** Makes a claim that belongs to no process, or renews its session. Nothing else renews it, so a releaser eventually clears it. */
const claimOnce = (cluster: LeaseCluster, by: string, claim = 'c', durationMs = 3_000): Promise<unknown> => {
  const entry = { type: 'lease/take', session: claim, holder: 'nobody', durationMs } as const;
  const claims = [{ names: [claim], claim, limit: 1, queue: false }];
  return cluster.append(by, { id: `take-${claim}-${cluster.clock.now}`, ...entry, claims });
};

test('H24: a resumed node applies missed renewals before it decides whether a session is overdue', async (t) => {
  // The time between the last check and the suspension differs in each run.
  for (const frozenAfterMs of [3_000, 3_100, 3_200, 3_300]) {
    const cluster = await startedCluster((id) => ({ releasing: { marginMs: id === 'c' ? 0 : 60_000, staggerMs: 1 } }));
    await cluster.lead('a');
    await claimOnce(cluster, 'a');
    await cluster.clock.pass(frozenAfterMs);
    cluster.freeze('c');
    for (let turn = 0; turn < 5; turn += 1) {
      await claimOnce(cluster, 'a');
      await cluster.clock.pass(1_000);
    }
    await cluster.thaw('c');
    await cluster.clock.pass(1_000);
    t.false(cluster.clears('a').includes(false), `${frozenAfterMs} ms`);
    await cluster.stopAll();
  }
});

test('releaser: a lagging node clears nothing, because it may have missed a renewal', async (t) => {
  const cluster = await startedCluster({ releasing: { staggerMs: 1 } });
  await cluster.lead('a');
  await claimOnce(cluster, 'a');
  await cluster.clock.pass(1_000);
  cluster.network.partition(['a', 'b'], ['c']);
  await claimOnce(cluster, 'a');
  cluster.network.heal();
  // `c` learns that there are new rounds, but its requests for the missing entries are lost.
  for (const to of ['a', 'b']) cluster.network.link('c', to).set({ isCut: true });
  for (let turn = 0; turn < 5; turn += 1) {
    await claimOnce(cluster, 'a');
    await cluster.clock.pass(1_000);
  }
  t.is(cluster.node('c').status, 'lagging');
  for (const to of ['a', 'b']) cluster.network.link('c', to).set({ isCut: false });
  // After lost requests, `c` waits a little longer before it asks again.
  while (cluster.node('c').status === 'lagging') {
    await claimOnce(cluster, 'a');
    await cluster.clock.pass(1_000);
  }
  for (const id of cluster.ids) t.deepEqual(cluster.clears(id), [], id);
  await cluster.stopAll();
});

test('releaser: does not try to clear a session again while the first attempt is in progress', async (t) => {
  const cluster = await startedCluster({ releasing: { checkMs: 10 } });
  await cluster.lead('a');
  await claimOnce(cluster, 'a');
  cluster.network.setAll({ delayMs: 150 });
  await cluster.gone('b', 'c');
  await cluster.clock.pass(5_000);
  t.deepEqual(cluster.clears('b'), [true]);
  await cluster.stopAll();
});

test('H24: a resumed node that has missed renewals clears nothing', async (t) => {
  for (const frozen of ['a', 'c']) {
    const cluster = await startedCluster({ releasing: { staggerMs: 1 } });
    await cluster.lead('a');
    const lease = await cluster.taken('b');
    cluster.freeze(frozen);
    await cluster.clock.pass(20_000);
    t.true(lease.isHeld);
    await cluster.thaw(frozen);
    await cluster.clock.pass(10_000);
    t.true(lease.isHeld);
    for (const id of cluster.ids) t.deepEqual(cluster.clears(id), [], `${frozen} ${id}`);
    await cluster.stopAll();
  }
});

test('releaser: after a restart of all nodes, each session gets its full duration again', async (t) => {
  const cluster = await startedCluster();
  await cluster.taken('a');
  const claim = claimOf(cluster, 'a');
  await cluster.clock.pass(2_000);
  const snapshots = await cluster.stopAll();
  const before = cluster.clock.now;
  for (const [at, id] of cluster.ids.entries()) {
    const snapshot = snapshots[at];
    if (snapshot === undefined) throw new Error('no snapshot');
    await cluster.start(id, { starting: { as: 'resume', snapshot } });
  }
  t.is(claimOf(cluster, 'b'), claim);
  const goneAt = await cluster.gone('b', claim);
  t.true(goneAt - before >= 3_000 + 500);
  t.true(goneAt - before <= 3_000 + 500 + 1_000 * 3 + 2_000, String(goneAt - before));
  await cluster.stopAll();
});

test('releaser: an installed snapshot gives all sessions their full duration again', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  await cluster.taken('c');
  const claim = claimOf(cluster, 'a');
  cluster.kill('c');
  await cluster.clock.pass(3_000);
  const snapshot = await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('a').eject(new Error('wrong')));
  await cluster.clock.run(cluster.node('a').installSnapshot(snapshot));
  const before = cluster.clock.now;
  // Only `b` is left to clear the claim. Its turn is the second, so it waits for twice `staggerMs`.
  const goneAt = await cluster.gone('b', claim);
  t.is(cluster.node('a').releaser.cleared, 0);
  t.true(goneAt >= before + 2_000);
  await cluster.stopAll();
});

test('releaser: a node that was cut off clears no lease that was extended in the meantime', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  const lease = await cluster.taken('b');
  cluster.network.partition(['a'], ['b', 'c']);
  await cluster.clock.pass(30_000);
  t.true(lease.isHeld);
  cluster.network.heal();
  await cluster.clock.pass(10_000);
  t.true(lease.isHeld);
  t.true(cluster.clears('b').every((outcome) => outcome === false));
  await cluster.stopAll();
});

test('releaser: clears all leases and waiters of a dead node with one entry', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  await cluster.taken('b');
  const { leaser: taking } = cluster.node('c');
  for (let at = 0; at < 10; at += 1) void taking.takeLease('x', { durationMs: 3_000 });
  const all = Array.from({ length: 1_000 }, (_, at) => taking.takeLease(`n${at}`, { durationMs: 3_000 }));
  await cluster.clock.run(Promise.all(all));
  t.is(cluster.table('a').size, 1_011);
  cluster.kill('c');
  await cluster.clock.until(() => cluster.table('a').size === 1);
  await cluster.clock.pass(5_000);
  t.deepEqual(cluster.clears('b'), [true]);
  t.is(clearedBy(cluster), 1);
  await cluster.stopAll();
});

test('releaser: marginMs can depend on the state, and an invalid value leaves the last valid one in use', async (t) => {
  const cluster = await startedCluster({ releasing: { marginMs: ({ marginMs }) => marginMs } });
  await cluster.lead('a');
  const clearedAfter = async (name: string): Promise<number> => {
    await claimOnce(cluster, 'a', name, 1_000);
    const before = cluster.clock.now;
    return (await cluster.gone('a', name)) - before;
  };
  const isAbout = (tookMs: number, ms: number): boolean => tookMs >= ms && tookMs <= ms + 401;
  t.true(isAbout(await clearedAfter('x'), 1_500));
  await cluster.append('a', { id: 's1', type: 'setting', marginMs: 4_000 });
  t.true(isAbout(await clearedAfter('y'), 5_000));
  await cluster.append('a', { id: 's2', type: 'setting', marginMs: -5 });
  t.true(isAbout(await clearedAfter('z'), 5_000));
  t.is(cluster.errors('a').length, 1);
  t.regex(cluster.errors('a')[0] ?? '', /^releaser: marginMs: .*releaser\.marginMs is -5/);
  await cluster.stopAll();
});

test('H65: an invalid lease table is reported once, and the node continues', async (t) => {
  const table = ({ leases, marginMs }: LeasingState) => (marginMs === 13 ? ({} as never) : leases);
  const cluster = await startedCluster({ releasing: { table } });
  await cluster.append('a', { id: 's1', type: 'setting', marginMs: 13 });
  await cluster.clock.pass(5_000);
  t.is(cluster.errors('a').length, 1);
  t.regex(cluster.errors('a')[0] ?? '', /releaser\.table\(\) is an object: it must return the LeaseTable of the state/);
  await cluster.append('a', { id: 's2', type: 'setting', marginMs: 500 });
  await cluster.taken('b');
  const claim = claimOf(cluster, 'a');
  cluster.kill('b');
  await cluster.gone('a', claim);
  t.is(clearedBy(cluster), 1);
  await cluster.stopAll();
});

test('releaser: appends nothing if there are no leases, and leaves no timer behind after stop()', async (t) => {
  const cluster = await startedCluster();
  const { round } = cluster.node('a');
  await cluster.clock.pass(20_000);
  t.is(cluster.node('a').round, round);
  await cluster.stopAll();
  for (const id of cluster.ids) t.is(cluster.pending(id), 0);
});

test('releaser: a node without a state clears nothing, and begins to clear sessions once it has a state', async (t) => {
  const cluster = await startedCluster();
  await cluster.lead('a');
  await cluster.clock.run(cluster.node('b').eject(new Error('wrong')));
  await cluster.clock.pass(5_000);
  t.deepEqual(cluster.errors('b'), []);
  await cluster.clock.run(
    cluster
      .node('b')
      .installSnapshot(await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }))),
  );
  await cluster.taken('a');
  const claim = claimOf(cluster, 'c');
  cluster.kill('a');
  await cluster.gone('c', claim);
  t.pass();
  await cluster.stopAll();
});

test("releaser: replaces the clearing of its node's leaser, so that only the releaser's times apply", async (t) => {
  const cluster = await startedCluster({ releasing: { marginMs: 20_000 } });
  await cluster.lead('a');
  await cluster.taken('c');
  cluster.kill('c');
  await cluster.clock.pass(19_000);
  t.deepEqual(cluster.clears('a'), []);
  await cluster.clock.pass(20_000);
  t.deepEqual(cluster.clears('a'), [true]);
  await cluster.stopAll();
});

test('releaser: a node does not start if its state lacks the table', async (t) => {
  await t.throwsAsync(startedCluster({ releasing: { table: () => null as never } }, ['a']), {
    code: 'PAXAKOS_INVALID',
    message: /^releaser\.table\(\) is null/,
  });
});

test('releaser: clears nothing if the flag is off', async (t) => {
  const flags = flagsFromEnvironment({ PAXAKOS_FLAG_RELEASER: 'off' });
  const cluster = await startedCluster({ flags, clearExpired: false });
  await cluster.lead('a');
  await cluster.taken('c');
  const claim = claimOf(cluster, 'a');
  cluster.kill('c');
  await cluster.clock.pass(30_000);
  t.is(claimOf(cluster, 'a'), claim);
  t.is(cluster.node('a').releaser.cleared, 0);
  await cluster.stopAll();
});

test('releaser: on the real clock, the lease of a node that is cut off goes to the next waiter', async (t) => {
  const network = memoryNetwork();
  const table = ({ leases }: LeasingState) => leases;
  const members = [{ id: 'a' }, { id: 'b' }, { id: 'c' }];
  const nodes = await Promise.all(
    members.map(({ id }) =>
      createNode({ id, members, state: leasingStates, transport: network.transport(id) })
        .with(leaser({ table, durationMs: 400 }))
        .with(releaser({ table, marginMs: 50, checkMs: 20, staggerMs: 100 }))
        .start(),
    ),
  );
  const [a, b, c] = nodes;
  const from = performance.now();
  const old = (await a?.leaser.takeLease('x')) as Lease;
  network.cut('a');
  const young = (await b?.leaser.takeLease('x')) as Lease;
  t.true(old.signal.aborted);
  t.true(performance.now() - from >= 400);
  t.true(young.token > old.token);
  t.is((b?.releaser.cleared ?? 0) + (c?.releaser.cleared ?? 0), 1);
  await Promise.all(nodes.map((node) => node.stop()));
});

test('releaser: throws an error that names the invalid option', (t) => {
  const table = (): never => null as never;
  const wrong: [object, RegExp][] = [
    [{}, /releaser\.table is undefined: pass a function/],
    [{ table, driftMax: 1 }, /releaser\.driftMax is 1/],
    [{ table, marginMs: -1 }, /releaser\.marginMs is -1: pass a number of milliseconds from 0/],
    [{ table, checkMs: 0 }, /releaser\.checkMs is 0: pass a number of milliseconds from 1/],
    [{ table, staggerMs: '5' }, /releaser\.staggerMs is "5"/],
    [{ table, margin: 5 }, /releaser\.margin is 5: this option does not exist; the options are table, driftMax/],
  ];
  for (const [options, message] of wrong)
    t.throws(() => releaser(options as never), { code: 'PAXAKOS_INVALID', message });
  t.throws(() => releaser(null as never), { code: 'PAXAKOS_INVALID' });
  t.notThrows(() => releaser({ table, marginMs: 0 }));
});
