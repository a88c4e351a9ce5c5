// Goal: holders can take, wait for, extend, release and lose a lease. Method: nodes on a virtual clock and an in-memory network;
// the log shows the appended entries.
import { flagsFromEnvironment, isPaxakosError, UnknownEntryError } from '@paxakos/core';
import { flushMicrotasks, TestDisk } from '@paxakos/testing';
import test from 'ava';
import { type Lease, LeaseLostError, LeaseTimeoutError, leaser } from '../src/index.ts';
import { LeaseCluster, startedCluster } from './lease-cluster.ts';

const duration = { durationMs: 3_000 };

async function taken(cluster: LeaseCluster, id: string, name = 'x', options = {}): Promise<Lease> {
  return cluster.clock.run(cluster.node(id).leaser.takeLease(name, { ...duration, ...options }));
}

/** Clears the session of the claim that holds a lease, as a releaser does. */
async function clear(cluster: LeaseCluster, by: string, name = 'x'): Promise<unknown> {
  const { session = '', renewal = 0 } =
    cluster.table(by).session(cluster.table(by).holderOf(name)?.session ?? '') ?? {};
  return cluster.append(by, { id: `clear-${renewal}`, type: 'lease/clear', session, renewal });
}

/** The `apply` function of a state whose code handles no entries. */
const refuseAll = ({ type }: { readonly type: string }): never => {
  throw new UnknownEntryError(type);
};

test('leaser: a released lease goes to the next waiter, with a greater token', async (t) => {
  const cluster = await startedCluster();
  const first = await taken(cluster, 'a');
  t.like(first, { name: 'x', holder: 'a', isHeld: true });
  t.false(first.signal.aborted);
  t.notThrows(() => first.check());
  t.deepEqual(cluster.node('a').leaser.held, [first]);
  let second: Lease | undefined;
  const waiting = cluster
    .node('b')
    .leaser.takeLease('x', duration)
    .then((lease) => {
      second = lease;
    });
  await cluster.clock.pass(10_000);
  t.is(second, undefined);
  t.true(first.isHeld);
  await cluster.clock.run(first.release());
  t.false(first.isHeld);
  t.true(first.signal.aborted);
  t.true(first.signal.reason instanceof LeaseLostError);
  t.throws(() => first.check(), { instanceOf: LeaseLostError, code: 'PAXAKOS_LEASE_LOST' });
  await cluster.clock.run(waiting);
  t.true((second?.token ?? 0) > first.token);
  t.true(second?.isHeld);
  t.deepEqual(cluster.node('a').leaser.held, []);
  await cluster.clock.run(first.release());
  t.true(second?.isHeld);
  await cluster.stopAll();
});

test('leaser: await using releases a lease at the end of its scope', async (t) => {
  const cluster = await startedCluster();
  let held: Lease | undefined;
  const use = async (): Promise<void> => {
    await using lease = await cluster.node('a').leaser.takeLease('x', duration);
    held = lease;
  };
  await cluster.clock.run(use());
  t.false(held?.isHeld);
  t.is(cluster.table('a').holderOf('x'), undefined);
  await cluster.stopAll();
});

test('leaser: extends a held lease every durationMs / 3 milliseconds until it is released', async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  const { token, expiresAt } = lease;
  await cluster.clock.pass(30_000);
  t.true(lease.isHeld);
  t.is(lease.token, token);
  t.true(lease.expiresAt >= expiresAt + 29_000);
  const extensions = cluster.applied('b', 'lease/extend');
  t.true(extensions.length >= 28 && extensions.length <= 31, String(extensions.length));
  await cluster.clock.run(lease.release());
  const { round } = cluster.node('a');
  await cluster.clock.pass(10_000);
  t.is(cluster.node('a').round, round);
  await cluster.stopAll();
});

test('leaser: a lease ends durationMs after its request was sent, minus the drift margin', async (t) => {
  const cluster = await startedCluster({ leasing: { driftMax: 0.1 } });
  cluster.network.setAll({ delayMs: 200 });
  const before = cluster.clock.now;
  const lease = await taken(cluster, 'a');
  t.true(cluster.clock.now >= before + 400);
  t.is(lease.expiresAt, before + 2_700);
  await cluster.stopAll();
});

test("H24: a lease that cannot be extended is lost as soon as it expires on its holder's clock", async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  cluster.network.partition(['a'], ['b', 'c']);
  const lostAt: number[] = [];
  lease.signal.addEventListener('abort', () => lostAt.push(cluster.clock.now));
  const { expiresAt } = lease;
  await cluster.clock.pass(20_000);
  t.deepEqual(lostAt, [expiresAt]);
  t.false(lease.isHeld);
  t.like(lease.signal.reason, { code: 'PAXAKOS_LEASE_LOST', lease: 'x', token: lease.token });
  await cluster.stopAll();
});

test('H24: after the event loop was blocked, an expired lease is no longer held, even before a timer fires', async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  const { signal } = lease;
  cluster.clock.stall(6_000);
  t.false(signal.aborted, 'nothing has read the lease since then');
  t.true(lease.signal.aborted);
  t.true(signal.aborted);
  t.false(lease.isHeld);
  t.throws(() => lease.check(), { code: 'PAXAKOS_LEASE_LOST' });
  const other = await taken(cluster, 'a', 'y');
  cluster.clock.stall(6_000);
  t.throws(() => other.check(), { code: 'PAXAKOS_LEASE_LOST' });
  t.deepEqual(cluster.node('a').leaser.held, []);
  await cluster.stopAll();
});

test('H64: a late answer to an extension does not revive an expired lease', async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  // An extension is in flight, and its answer waits while the event loop is blocked.
  const { expiresAt } = lease;
  cluster.network.setAll({ delayMs: 100 });
  await cluster.clock.pass(expiresAt - 1_850 - cluster.clock.now);
  cluster.clock.stall(2_400);
  await cluster.clock.pass(10);
  t.is(cluster.applied('a', 'lease/extend').length, 1);
  t.true(cluster.clock.now > expiresAt);
  t.true(lease.signal.aborted);
  t.false(lease.isHeld);
  t.is(lease.expiresAt, expiresAt);
  await cluster.stopAll();
});

test('leaser: a lease is lost as soon as its node applies an entry that clears it', async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  t.true(await clear(cluster, 'b'));
  await cluster.level();
  t.true(lease.signal.aborted);
  t.regex(String(lease.signal.reason), /it was cleared/);
  await cluster.stopAll();
});

test('leaser: a lease is lost if its node ejects its state or stops', async (t) => {
  const cluster = await startedCluster();
  const ejected = await taken(cluster, 'a');
  await cluster.clock.run(cluster.node('a').eject(new Error('wrong')));
  t.true(ejected.signal.aborted);
  t.regex(String(ejected.signal.reason), /ejected its state/);
  const stopped = await taken(cluster, 'b', 'y');
  const waits = cluster.failure(cluster.node('b').leaser.takeLease('x', duration));
  await flushMicrotasks();
  await cluster.stop('b');
  t.true(stopped.signal.aborted);
  t.like(await waits, { code: 'PAXAKOS_STOPPED' });
  t.like(await cluster.failure(cluster.node('b').leaser.takeLease('z')), { code: 'PAXAKOS_STOPPED' });
  t.is(cluster.pending('b'), 0);
  await cluster.stopAll();
});

test('leaser: calls get a lease in the order in which they were made, regardless of which node made them', async (t) => {
  const cluster = await startedCluster();
  const order: string[] = [];
  const first = await taken(cluster, 'a');
  const work = async (id: string, worker: string): Promise<void> => {
    await using lease = await cluster.node(id).leaser.takeLease('x', duration);
    order.push(worker);
    lease.check();
  };
  const all: Promise<void>[] = [];
  for (const [id, worker] of [
    ['b', 'b1'],
    ['c', 'c1'],
    ['b', 'b2'],
    ['a', 'a1'],
    ['c', 'c2'],
  ] as const) {
    all.push(work(id, worker));
    await cluster.clock.until(() => cluster.table('a').waitersFor('x').length === all.length);
  }
  await cluster.clock.run(first.release());
  await cluster.clock.run(Promise.all(all));
  t.deepEqual(order, ['b1', 'c1', 'b2', 'a1', 'c2']);
  t.is(cluster.table('a').size, 0);
  await cluster.stopAll();
});

test('leaser: takeLease rejects after waitMs, and withdraws its claim', async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  const before = cluster.clock.now;
  const waiting = cluster.failure(cluster.node('b').leaser.takeLease('x', { ...duration, waitMs: 4_500 }));
  await cluster.clock.pass(4_000);
  t.is(cluster.table('a').waitersFor('x').length, 1);
  const error = await waiting;
  t.true(error instanceof LeaseTimeoutError);
  t.like(error, { code: 'PAXAKOS_LEASE_TIMEOUT', lease: 'x' });
  t.is(cluster.clock.now, before + 4_500);
  await cluster.clock.until(() => cluster.table('a').waitersFor('x').length === 0);
  t.true(lease.isHeld);
  await cluster.clock.run(lease.release());
  const { round } = cluster.node('b');
  await cluster.clock.pass(10_000);
  t.is(cluster.node('b').round, round);
  await cluster.stopAll();
});

test('leaser: takeLease with waitMs 0 takes a free lease, and rejects otherwise', async (t) => {
  const cluster = await startedCluster();
  const before = cluster.clock.now;
  const lease = await taken(cluster, 'a', 'x', { waitMs: 0 });
  t.like(await cluster.failure(cluster.node('b').leaser.takeLease('x', { ...duration, waitMs: 0 })), {
    code: 'PAXAKOS_LEASE_TIMEOUT',
  });
  t.true(cluster.clock.now < before + 3_000);
  await cluster.clock.pass(2_000);
  t.true(lease.isHeld);
  t.is(cluster.table('a').size, 1);
  t.is(cluster.applied('a', 'lease/release').length, 0);
  cluster.network.partition(['b'], ['a', 'c']);
  t.like(await cluster.failure(cluster.node('b').leaser.takeLease('y', { ...duration, waitMs: 0 })), {
    code: 'PAXAKOS_LEASE_TIMEOUT',
  });
  await cluster.stopAll();
});

test('leaser: takeLease rejects when its signal is aborted, and withdraws its claim', async (t) => {
  const cluster = await startedCluster();
  const lease = await taken(cluster, 'a');
  const controller = new AbortController();
  const waiting = cluster.failure(cluster.node('b').leaser.takeLease('x', { ...duration, signal: controller.signal }));
  await cluster.clock.until(() => cluster.table('a').size === 2);
  controller.abort('enough');
  t.like(await waiting, { code: 'PAXAKOS_ABORTED', name: 'AbortError', effect: 'unknown', cause: 'enough' });
  await cluster.clock.until(() => cluster.table('a').size === 1);
  t.true(lease.isHeld);
  t.like(await cluster.failure(cluster.node('b').leaser.takeLease('x', { signal: AbortSignal.abort() })), {
    code: 'PAXAKOS_ABORTED',
    effect: 'none',
  });
  // The signal that was passed to `takeLease` does not end a lease that is held.
  const later = new AbortController();
  const held = await taken(cluster, 'a', 'y', { signal: later.signal });
  later.abort();
  t.true(held.isHeld);
  await cluster.stopAll();
});

test('leaser: takeLease makes only one claim, and release removes it, even if messages are lost, late or repeated', async (t) => {
  const cluster = await startedCluster();
  cluster.network.setAll({ loss: 0.3, delayMs: 1, jitterMs: 200, duplication: 0.3 });
  for (let at = 0; at < 12; at += 1) {
    const id = cluster.ids[at % 3] as string;
    const lease = await taken(cluster, id, 'x', { durationMs: 6_000 });
    t.is(cluster.table(id).size, 1);
    await cluster.clock.run(lease.release());
    await cluster.clock.until(() => cluster.ids.every((each) => cluster.table(each).size === 0));
  }
  await cluster.stopAll();
});

test('H26: a resource that checks tokens rejects a holder that paused and lost its lease', async (t) => {
  const cluster = await startedCluster();
  let greatest = 0;
  const write = (token: number): boolean => {
    if (token < greatest) return false;
    greatest = token;
    return true;
  };
  const old = await taken(cluster, 'a');
  old.check();
  t.true(write(old.token));
  // The process of the first holder pauses between its check and its write. Meanwhile the lease is cleared, and `b` takes it.
  await clear(cluster, 'b');
  const young = await taken(cluster, 'b');
  t.true(write(young.token));
  t.false(write(old.token));
  t.true(write(young.token));
  await cluster.stopAll();
});

test('H26: tokens strictly increase across failover, snapshots and a restart of all nodes', async (t) => {
  const cluster = await startedCluster();
  const tokens: number[] = [];
  const round = async (id: string): Promise<void> => {
    const lease = await taken(cluster, id);
    tokens.push(lease.token);
    await cluster.clock.run(lease.release());
  };
  await round('a');
  await round('b');
  cluster.network.partition(['a'], ['b', 'c']);
  await round('c');
  await round('b');
  cluster.network.heal();
  await round('a');
  await cluster.level();
  const snapshots = await cluster.stopAll();
  const resumed = await Promise.all(
    cluster.ids.map((id, at) => {
      const snapshot = snapshots[at];
      if (snapshot === undefined) throw new Error('no snapshot');
      return cluster.start(id, { starting: { as: 'resume', snapshot } });
    }),
  );
  t.is(resumed.length, 3);
  for (const id of ['a', 'b', 'c', 'a']) await round(id);
  t.is(tokens.length, 9);
  t.true(
    tokens.every((token, at) => at === 0 || token > (tokens[at - 1] as number)),
    tokens.join(),
  );
  await cluster.stopAll();
});

test('H26: tokens strictly increase across simultaneous crashes of all nodes', async (t) => {
  const cluster = new LeaseCluster();
  const disks = new Map(cluster.ids.map((id) => [id, new TestDisk()]));
  const startAll = () =>
    Promise.all(
      [...disks].map(([id, disk]) => cluster.start(id, { storage: disk.storage(), snapshotEveryBytes: 700 })),
    );
  const tokens: number[] = [];
  for (let life = 0; life < 4; life += 1) {
    await startAll();
    for (const id of ['a', 'b', 'c']) {
      const lease = await taken(cluster, id);
      tokens.push(lease.token);
      await cluster.clock.run(lease.release());
    }
    await cluster.level();
    for (const [id, disk] of disks) {
      cluster.kill(id);
      disk.crash();
    }
  }
  t.is(tokens.length, 12);
  t.true(
    tokens.every((token, at) => at === 0 || token > (tokens[at - 1] as number)),
    tokens.join(),
  );
  t.true([...disks.values()].some(({ snapshot }) => snapshot !== undefined));
});

test('leaser: a waiter gets its lease even if a snapshot skips the round in which the lease was granted', async (t) => {
  const cluster = new LeaseCluster(['a', 'b', 'c'], 4);
  await cluster.startAll();
  const first = await taken(cluster, 'a');
  const waiting = cluster.node('c').leaser.takeLease('x', { durationMs: 60_000 });
  await cluster.clock.until(() => cluster.table('a').size === 2);
  cluster.network.partition(['c'], ['a', 'b']);
  await cluster.clock.run(first.release());
  for (let at = 0; at < 20; at += 1) await cluster.append('a', { id: `n${at}`, type: 'note', text: 'x' });
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('c').installSnapshot(snapshot));
  const lease = await cluster.clock.run(waiting);
  t.true(lease.isHeld);
  t.is(cluster.table('a').holderOf('x')?.token, lease.token);
  cluster.network.heal();
  await cluster.stopAll();
});

test("leaser: if a waiter's last extension is too old, it does not get the lease until the next extension", async (t) => {
  const cluster = await startedCluster({ leasing: { clearExpired: false } });
  const first = await taken(cluster, 'a');
  let lease: Lease | undefined;
  const waiting = cluster.node('b').leaser.takeLease('x', duration);
  const given = waiting.then((it) => {
    lease = it;
  });
  await cluster.clock.until(() => cluster.table('a').size === 2);
  // `b` receives all messages, but the messages that it sends are lost.
  for (const to of ['a', 'c']) cluster.network.link('b', to).set({ isCut: true });
  await cluster.clock.pass(4_000);
  await cluster.clock.run(first.release());
  await cluster.clock.until(() => cluster.table('b').holderOf('x')?.holder === 'b');
  await cluster.clock.pass(500);
  t.is(lease, undefined);
  for (const to of ['a', 'c']) cluster.network.link('b', to).set({ isCut: false });
  await cluster.clock.run(given);
  t.true(lease?.isHeld);
  t.true((lease?.expiresAt ?? 0) <= cluster.clock.now + 3_000);
  await cluster.stopAll();
});

test('leaser: takeLease on a node without a state waits until the node has a state', async (t) => {
  const cluster = await startedCluster();
  await cluster.clock.run(cluster.node('b').eject(new Error('wrong')));
  const waiting = cluster.node('b').leaser.takeLease('x', duration);
  const refused = cluster.failure(cluster.node('b').leaser.takeLease('y', { ...duration, waitMs: 2_000 }));
  await cluster.clock.pass(5_000);
  t.like(await refused, { code: 'PAXAKOS_LEASE_TIMEOUT', cause: { code: 'PAXAKOS_DISORIENTED' } });
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('b').installSnapshot(snapshot));
  t.true((await cluster.clock.run(waiting)).isHeld);
  await cluster.stopAll();
});

test('leaser: takeLease on an outdated node rejects immediately', async (t) => {
  const cluster = await startedCluster();
  const b = cluster.node('b');
  await b.read((state) => Object.assign(state, { apply: refuseAll }), { consistency: 'stale' });
  await cluster.append('a', { id: 'n', type: 'note', text: 'x' });
  await cluster.clock.until(() => b.status === 'outdated');
  t.like(await cluster.failure(b.leaser.takeLease('x', duration)), { code: 'PAXAKOS_OUTDATED', effect: 'none' });
  await cluster.stopAll();
});

test('leaser: a node that is removed from the cluster loses its lease when the lease expires, and cannot take a new one', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', { id: 'w', type: 'window', size: 1 });
  const lease = await taken(cluster, 'c');
  await cluster.append('a', { id: 'm', type: 'members', ids: ['a', 'b'] });
  await cluster.append('a', { id: 'n', type: 'note', text: 'x' });
  await cluster.clock.until(() => lease.signal.aborted);
  t.true(cluster.clock.now >= lease.expiresAt);
  t.like(await cluster.failure(cluster.node('c').leaser.takeLease('y', duration)), { code: 'PAXAKOS_EXILED' });
  t.true((await taken(cluster, 'a', 'y')).isHeld);
  await cluster.stopAll();
});

test('leaser: durationMs can depend on the state, and an invalid value leaves the last valid one in use', async (t) => {
  const cluster = await startedCluster({ leasing: { durationMs: ({ durationMs }) => durationMs } });
  const leaseOf = async (): Promise<number> => {
    const before = cluster.clock.now;
    const lease = await cluster.clock.run(cluster.node('a').leaser.takeLease('x'));
    await cluster.clock.run(lease.release());
    return lease.expiresAt - before;
  };
  t.is(await leaseOf(), 3_000);
  await cluster.append('a', { id: 'd1', type: 'duration', ms: 500 });
  t.is(await leaseOf(), 500);
  await cluster.append('a', { id: 'd2', type: 'duration', ms: -1 });
  t.is(await leaseOf(), 500);
  t.is(cluster.events('a', 'hookError')[0]?.hook, 'leaser: durationMs');
  await cluster.stopAll();
});

test('leaser: sets no timer for renewals while its node neither holds nor waits for a lease', async (t) => {
  const cluster = await startedCluster();
  await cluster.clock.pass(5_000);
  const idle = cluster.pending('a');
  const lease = await taken(cluster, 'a');
  await cluster.clock.run(lease.release());
  await cluster.clock.pass(5_000);
  t.is(cluster.pending('a'), idle);
  await cluster.stopAll();
  for (const id of cluster.ids) t.is(cluster.pending(id), 0);
});

test('leaser: a node leaves no timer behind if it stops while it takes, holds or waits for leases', async (t) => {
  for (const passMs of [0, 1, 500, 1_001, 2_999, 3_001]) {
    const cluster = await startedCluster();
    cluster.network.setAll({ delayMs: 1, jitterMs: 80, loss: 0.2 });
    const { leaser: taking } = cluster.node('a');
    const all = ['x', 'x', 'y'].map((name) => taking.takeLease(name, duration).catch((error: unknown) => error));
    await cluster.clock.pass(passMs);
    await cluster.stop('a');
    t.is(cluster.pending('a'), 0);
    t.is((await cluster.clock.run(Promise.all(all))).length, 3);
    await cluster.clock.pass(5_000);
    t.is(cluster.pending('a'), 0);
    await cluster.stopAll();
  }
});

test('leaser: takeLease rejects if the flag is off', async (t) => {
  const cluster = new LeaseCluster(['a']);
  const flags = flagsFromEnvironment({ PAXAKOS_FLAG_LEASER: 'off' });
  const node = await cluster.start('a', { flags });
  t.deepEqual(node.leaser.held, []);
  t.like(await cluster.failure(node.leaser.takeLease('x')), { code: 'PAXAKOS_DECORATION_DISABLED' });
  await cluster.stopAll();
});

test('leaser: throws an error that names the invalid option or argument', async (t) => {
  const table = (): never => null as never;
  const wrong: [object, RegExp][] = [
    [{}, /leaser\.table is undefined: pass a function/],
    [{ table: 5 }, /leaser\.table is 5/],
    [{ table, durationMs: 0 }, /leaser\.durationMs is 0: pass a number of milliseconds/],
    [{ table, durationMs: Number.NaN }, /leaser\.durationMs/],
    [{ table, durationMs: 2 ** 31 }, /leaser\.durationMs/],
    [{ table, clearExpired: 'no' }, /leaser\.clearExpired is "no": pass true or false/],
    [{ table, driftMax: 0.5 }, /leaser\.driftMax is 0\.5/],
    [{ table, driftMax: -1 }, /leaser\.driftMax/],
    [{ table, duration: 5 }, /leaser\.duration is 5: this option does not exist; the options are table, durationMs/],
  ];
  for (const [options, message] of wrong)
    t.throws(() => leaser(options as never), { code: 'PAXAKOS_INVALID', message });
  t.throws(() => leaser(null as never), { code: 'PAXAKOS_INVALID' });
  const cluster = await startedCluster();
  const refused = async (name: unknown, options?: object): Promise<string> => {
    const error = await cluster.failure(cluster.node('a').leaser.takeLease(name as string, options));
    t.true(isPaxakosError(error, 'PAXAKOS_INVALID'));
    return String(error);
  };
  t.regex(await refused(''), /takeLease: name is ""/);
  t.regex(await refused(5), /takeLease: name is 5/);
  t.regex(await refused([]), /takeLease: name is /);
  t.regex(await refused(['x', 5]), /takeLease: name\[1\] is 5: pass a string of 1 to 1,024 characters/);
  t.regex(await refused('x', { limit: 0 }), /takeLease\.limit is 0/);
  t.regex(await refused('x', { value: 'x'.repeat(1_023) }), /takeLease\.value is .*: pass plain data .* at most 1,024/);
  t.regex(await refused('x', { onPlace: 5 }), /takeLease\.onPlace is 5/);
  t.regex(await refused('x', { durationMs: 0 }), /takeLease\.durationMs is 0/);
  t.regex(await refused('x', { waitMs: -1 }), /takeLease\.waitMs is -1/);
  t.regex(await refused('x', { graceMs: 60_001 }), /takeLease\.graceMs is 60001/);
  t.regex(await refused('x', { onGraceEnd: 5 }), /takeLease\.onGraceEnd is 5/);
  t.regex(await refused('x', { signal: 5 }), /takeLease\.signal is 5/);
  t.regex(await refused('x', { wait: 5 }), /takeLease\.wait is 5: this option does not exist/);
  await cluster.stopAll();
});

test('leaser: a stop calls onGraceEnd of a lease without a grace at once, although another lease has a long one', async (t) => {
  const cluster = await startedCluster();
  const onGraceEnd = (lease: Lease): void => void lease.release();
  const short = await taken(cluster, 'a', 'short', { graceMs: 0, onGraceEnd });
  await taken(cluster, 'a', 'long', { graceMs: 20_000 });
  const stopping = cluster.node('a').stop();
  await cluster.clock.pass(1_000);
  t.true(short.signal.aborted);
  t.is(cluster.table('b').holderOf('short'), undefined);
  await cluster.clock.run(stopping);
  await cluster.stopAll();
});

test('leaser: a waiter does not get a lease just because an older snapshot names its claim as the holder', async (t) => {
  const cluster = await startedCluster();
  const first = await taken(cluster, 'a');
  let second: Lease | undefined;
  const waiting = cluster
    .node('b')
    .leaser.takeLease('x', duration)
    .then((lease) => {
      second = lease;
    });
  await cluster.clock.pass(100);
  cluster.network.cut('b');
  await cluster.clock.run(first.release());
  t.is(cluster.table('a').holderOf('x')?.holder, 'b');
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  // `b` cannot extend its claim, so the claim is cleared, and `a` takes the lease again.
  await cluster.clock.pass(4_000);
  await clear(cluster, 'a');
  const third = await taken(cluster, 'a');
  cluster.network.heal();
  await cluster.clock.pass(5_000);
  await cluster.clock.run(cluster.node('b').eject(new Error('its state is wrong')));
  await cluster.clock.run(cluster.node('b').installSnapshot(snapshot));
  await cluster.clock.pass(5_000);
  t.true(third.isHeld);
  t.is(second, undefined);
  await cluster.clock.run(third.release());
  await cluster.clock.run(waiting);
  t.true((second?.token ?? 0) > third.token);
  await cluster.stopAll();
});
