// Goal: a leader serves lease reads from its own memory, and refuses them without a lease. Method: clusters on a virtual clock
// and an in-memory network.
import { type Codec, createNode, isPaxakosError, jsonCodec } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
import test from 'ava';
import { LeaseError, masterLeases } from '../src/index.ts';
import { leasingCluster, TestCluster } from './test-cluster.ts';
import { add, counters, setLease, setMembers } from './test-state.ts';

test('masterLeases: strict and lax reads on the leader need no messages', async (t) => {
  const cluster = await leasingCluster();
  t.true(cluster.node('a').masterLeases.strictForMs > 0);
  t.true(cluster.node('a').masterLeases.laxForMs > 0);
  cluster.network.cut('a');
  t.is(await cluster.read('a'), 1);
  t.is(await cluster.read('a', 'laxLease'), 1);
  cluster.network.heal();
  await cluster.stopAll();
});

test('masterLeases: a node that does not lead refuses lease reads, and names the leader', async (t) => {
  const cluster = await leasingCluster();
  const error = await t.throwsAsync(cluster.read('b'), { instanceOf: LeaseError });
  t.like(error, { code: 'PAXAKOS_NO_LEASE', reason: 'notLeading', leader: 'a' });
  t.true(isPaxakosError(error, 'PAXAKOS_NO_LEASE'));
  t.is(cluster.node('b').masterLeases.strictForMs, 0);
  await cluster.stopAll();
});

test('masterLeases: leases expire without renewal, and the next entry renews them', async (t) => {
  const cluster = await leasingCluster();
  await cluster.clock.pass(1_000);
  t.like(await t.throwsAsync(cluster.read('a')), { reason: 'noMajority' });
  t.is(await cluster.add('a'), 2);
  await cluster.clock.pass(2);
  t.is(await cluster.read('a'), 2);
  await cluster.stopAll();
});

test('masterLeases: a lease read sees every entry that was appended before the read', async (t) => {
  const cluster = await leasingCluster();
  for (let count = 2; count < 50; count += 1) {
    await cluster.clock.run(cluster.node('a').append(add()));
    t.is(await cluster.clock.run(cluster.read('a')), count);
  }
  await cluster.stopAll();
});

test('masterLeases: members abstain from elections while a leader holds its leases', async (t) => {
  const cluster = await leasingCluster({ tuning: { attemptMs: 300 } });
  const error = await cluster.clock.failure(cluster.node('b').append(add(), { retry: () => undefined }));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  const { abstentions } = error as {
    abstentions: readonly { data: { masterLease: { holder: string; forMs: number } } }[];
  };
  t.true(abstentions.every(({ data: { masterLease } }) => masterLease.holder === 'a' && masterLease.forMs <= 1_000));
  t.is(cluster.node('a').status, 'leading');
  await cluster.clock.pass(1_000);
  t.is(await cluster.add('b'), 2);
  await cluster.stopAll();
});

test('masterLeases: a leader votes for no other candidate while it holds its leases', async (t) => {
  const cluster = await leasingCluster({ tuning: { attemptMs: 300 } });
  cluster.network.cut('b', 'c');
  await t.throwsAsync(cluster.clock.run(cluster.node('b').append(add(), { retry: () => undefined })));
  t.is(cluster.node('a').status, 'leading');
  cluster.network.heal();
  await cluster.stopAll();
});

test('masterLeases: a dead leader is replaced once its leases have expired', async (t) => {
  const cluster = await leasingCluster();
  cluster.kill('a');
  const diedAt = cluster.clock.now;
  t.is(await cluster.add('b'), 2);
  t.true(cluster.clock.now - diedAt < 2_500, `${cluster.clock.now - diedAt} ms`);
  await cluster.warmUp('b');
  t.is(await cluster.read('b'), 2);
  await cluster.stopAll();
});

test('masterLeases: a new cluster elects its first leader without waiting', async (t) => {
  for (const volatile of [[], ['a', 'b', 'c']]) {
    const cluster = new TestCluster({ volatile });
    await cluster.startAll();
    t.true(cluster.clock.now < 500, `${cluster.clock.now} ms`);
    await cluster.stopAll();
  }
});

test('masterLeases: a single node can read as soon as it leads', async (t) => {
  const cluster = new TestCluster({ ids: ['a'] });
  await cluster.startAll();
  t.is(await cluster.read('a'), 1);
  await cluster.stopAll();
});

test('masterLeases: a strict read needs no promises from removed members once the new members govern', async (t) => {
  const cluster = await leasingCluster({ ids: ['a', 'b', 'c'], concurrency: 4 });
  await cluster.start('d', { starting: { as: 'join' } });
  await cluster.start('e', { starting: { as: 'join' } });
  await cluster.append('a', setMembers('a', 'd', 'e'));
  await cluster.clock.until(() => cluster.node('d').participation.type === 'active');
  await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1);
  cluster.network.cut('b');
  cluster.network.cut('c');
  await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1, 'b and c no longer matter');
  cluster.network.heal();
  await cluster.append('a', add());
  await cluster.stopAll();
});

test('masterLeases: without a lease, fallback performs a linearizable read, and renews the leases if the node leads', async (t) => {
  const cluster = new TestCluster({ leases: { fallback: 'linearizable' } });
  await cluster.startAll();
  await cluster.clock.pass(5_000);
  for (const id of ['b', 'a']) t.is(await cluster.clock.run(cluster.read(id)), 1);
  await cluster.clock.pass(300);
  t.is(await cluster.clock.run(cluster.read('a')), 1);
  t.true(cluster.node('a').masterLeases.strictForMs > 0);
  const { round } = cluster.node('a');
  cluster.network.cut('a');
  t.is(await cluster.read('a'), 1);
  t.is(cluster.node('a').round, round);
  cluster.network.heal();
  await cluster.stopAll();
});

test('masterLeases: a read rejects with the error that its function throws, and the lease stays valid', async (t) => {
  const cluster = await leasingCluster();
  const cause = new Error('no such key');
  const failing = cluster.node('a').read(
    () => {
      throw cause;
    },
    { consistency: 'lease' },
  );
  t.is(await t.throwsAsync(failing), cause);
  t.is(await cluster.read('a'), 1);
  await cluster.stopAll();
});

test('masterLeases: a waiting read ends if its signal is aborted, and a stopped node refuses reads', async (t) => {
  const cluster = await leasingCluster({ concurrency: 8 });
  const { network } = cluster;
  const a = cluster.node('a');
  // The next round stays open because no majority answers. The round after it is committed first.
  const next = a.round + 1;
  network.setAll({ isCut: true });
  void a.append(add(), { round: { from: next, to: next } }).catch(() => {});
  await cluster.clock.pass(1);
  network.setAll({ isCut: false });
  await cluster.clock.run(a.append(add(), { round: { from: next + 1, to: next + 1 } }));
  t.is(a.committed, next - 1, 'the entry is acknowledged, but not applied yet');
  const aborter = new AbortController();
  const aborted = a.read(() => 0, { consistency: 'lease', signal: aborter.signal });
  aborter.abort();
  t.like(await cluster.clock.failure(aborted), { code: 'PAXAKOS_ABORTED', effect: 'none' });
  const waiting = cluster.read('a');
  t.is(await cluster.clock.run(waiting), 3);
  await cluster.stopAll();
  t.like(await t.throwsAsync(a.read(() => 0, { consistency: 'lease' })), { code: 'PAXAKOS_STOPPED' });
  t.is(cluster.clockOf('a').timers.size, 0);
});

test('masterLeases: leaseMs can depend on the state, and an invalid value leaves the last valid one in use', async (t) => {
  const cluster = new TestCluster({ leases: { leaseMs: ({ leaseMs }) => leaseMs, leaseMsMax: 20_000 } });
  await cluster.startAll();
  await cluster.warmUp('a');
  t.true(cluster.node('a').masterLeases.strictForMs <= 1_000);
  await cluster.append('a', setLease(10_000));
  await cluster.warmUp('a');
  t.true(cluster.node('a').masterLeases.strictForMs > 8_000);
  t.deepEqual(cluster.errors('b'), []);
  await cluster.append('a', setLease(50_000));
  await cluster.warmUp('a');
  t.true(cluster.node('a').masterLeases.strictForMs > 8_000, 'the last valid value is in use');
  t.is(cluster.errors('b').length, 1);
  t.like(cluster.errors('b')[0], { code: 'PAXAKOS_INVALID' });
  await cluster.stopAll();
});

test('masterLeases: leases work with a voter hook that returns its own data', async (t) => {
  const cluster = new TestCluster();
  const voter = { contemplateProposal: () => ({ vote: 'nay', data: 'no' }) as const };
  await cluster.start('a');
  await cluster.start('b', { voter });
  await cluster.start('c', { voter: { contemplateProposal: () => ({ vote: 'yea', data: 'why not' }) } });
  await cluster.add('a');
  await cluster.warmUp('a');
  t.is(await cluster.read('a'), 1);
  await cluster.stopAll();
});

test('masterLeases: start() rejects if the codec cannot encode promises', async (t) => {
  const picky: Codec = {
    encode: (value) => {
      if ((value as { masterLease?: unknown }).masterLease !== undefined) throw new Error('unknown field');
      return jsonCodec.encode(value);
    },
    decode: (bytes) => jsonCodec.decode(bytes),
  };
  const lossy: Codec = { ...picky, encode: () => jsonCodec.encode(1) };
  for (const codec of [picky, lossy]) {
    const start = createNode({
      id: 'a',
      members: [{ id: 'a' }],
      state: counters,
      transport: memoryNetwork().transport('a'),
      codec,
    })
      .with(masterLeases())
      .start();
    await t.throwsAsync(start, { code: 'PAXAKOS_INVALID', message: /^codec cannot encode / });
  }
});

test('masterLeases: renew() and lease reads reject if the flag is off', async (t) => {
  const node = await createNode({
    id: 'a',
    members: [{ id: 'a' }],
    state: counters,
    transport: memoryNetwork().transport('a'),
    flags: { masterLeases: false },
  })
    .with(masterLeases())
    .start();
  t.is(node.masterLeases.strictForMs, 0);
  t.is(node.masterLeases.laxForMs, 0);
  t.like(await t.throwsAsync(node.masterLeases.renew()), { code: 'PAXAKOS_DECORATION_DISABLED' });
  t.like(await t.throwsAsync(node.read(() => 0, { consistency: 'lease' })), { code: 'PAXAKOS_INVALID' });
  await node.stop();
});

// A slow link does the same with the messages of a leader that has died.
test('masterLeases: a node that bids renews no lease, so a leader without a majority cannot hold it back', async (t) => {
  const cluster = await leasingCluster();
  const { clock, network } = cluster;
  for (const link of ['ba', 'ca', 'ac']) network.link(link.charAt(0), link.charAt(1)).set({ isCut: true });
  let hasWon = false;
  const appending = cluster.node('b').append(add(), { retry: () => 10 });
  void appending.then(() => (hasWon = true));
  for (let ms = 0; ms < 3_000 && !hasWon; ms += 100) {
    cluster
      .node('a')
      .masterLeases.renew()
      .catch(() => {});
    await clock.pass(100);
  }
  t.true(hasWon);
  t.is(cluster.node('a').masterLeases.laxForMs, 0);
  network.heal();
  await cluster.stopAll();
});
