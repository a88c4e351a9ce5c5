// Tests of how a node takes, installs and refuses snapshots, and of what it does if a snapshot fails.
import test from 'ava';
import { type Codec, InvalidError, jsonCodec, SnapshotError } from '../../src/index.ts';
import { bytesOf } from './snapshot-bytes.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { add, breakIt, type Ledger, setMembers } from './test-state.ts';

test("installSnapshot: brings a node that is behind up to the snapshot's round", async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  for (let count = 0; count < 20; count += 1) await cluster.append('a', add());
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  t.is(snapshot.round, 21);
  await cluster.clock.run(cluster.node('c').installSnapshot(snapshot));
  t.deepEqual(cluster.events('c', 'install'), [{ type: 'install', round: 21 }]);
  t.is(cluster.node('c').round, 21);
  t.is(await cluster.node('c').read((state) => state.sum, { consistency: 'stale' }), 21);
  cluster.network.heal();
  t.is(await cluster.append('a', add()), 22);
  await cluster.level();
  t.deepEqual(cluster.logs('c'), cluster.logs('a'));
  await cluster.stopAll();
});

test('stranded: a node can continue from a snapshot if it needs entries that no peer has any more', async (t) => {
  const cluster = await startedCluster(
    { retain: 0, disks: true, tuning: { recentBytesMax: 1 } },
    { snapshotEveryBytes: 500 },
  );
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  for (let count = 0; count < 50; count += 1) await cluster.append('a', add());
  cluster.network.heal();
  await cluster.clock.until(() => cluster.events('c', 'stranded').length > 0);
  const [stranded] = cluster.events('c', 'stranded');
  t.is(stranded?.round, 2);
  t.true((stranded?.retained ?? 0) > 2);
  t.is(cluster.node('c').status, 'lagging');
  await cluster.clock.run(
    cluster
      .node('c')
      .installSnapshot(await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }))),
  );
  await cluster.level();
  t.is(cluster.node('c').status, 'following');
  t.is(await cluster.append('c', add()), 52);
  await cluster.stopAll();
});

test('H62: a snapshot can be installed from its bytes, and later changes to these bytes have no effect', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add(9));
  await cluster.level();
  cluster.network.cut('c');
  await cluster.append('a', add(1));
  const bytes = await bytesOf(await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' })));
  await cluster.clock.run(cluster.node('c').installSnapshot(bytes));
  bytes.fill(0);
  t.is(await cluster.node('c').read((state) => state.sum, { consistency: 'stale' }), 10);
  cluster.network.heal();
  t.is(await cluster.append('c', add(1)), 11);
  await cluster.stopAll();
});

test('installSnapshot: refuses damaged, truncated and invalid snapshots', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  await cluster.append('a', add());
  const bytes = await bytesOf(await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' })));
  const c = cluster.node('c');
  const damaged = bytes.map((byte, at) => (at === bytes.length >> 1 ? byte ^ 1 : byte));
  for (const wrong of [damaged, bytes.slice(0, -1), bytes.slice(0, 9), new Uint8Array(), new Uint8Array(100)]) {
    const error = await cluster.clock.failure(c.installSnapshot(wrong));
    t.true(error instanceof SnapshotError);
  }
  for (const wrong of [undefined, {}, 'text', [...bytes], ['text']]) {
    const error = await cluster.clock.failure(c.installSnapshot(wrong as never));
    t.true(error instanceof SnapshotError || error instanceof InvalidError, String(error));
  }
  cluster.network.heal();
  t.is(await cluster.append('c', add()), 3);
  await cluster.stopAll();
});

test('installSnapshot: refuses a snapshot from another cluster, and one that is not ahead of the node', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const old = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.append('a', add());
  await cluster.level();
  const error = await cluster.clock.failure(cluster.node('b').installSnapshot(old));
  t.true(error instanceof SnapshotError);
  t.regex(String(error), /is at round 1, but this node is already at round 2/);
  const same = await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }));
  t.regex(String(await cluster.clock.failure(cluster.node('b').installSnapshot(same))), /already at round 2/);
  const others = new TestCluster();
  await others.startAll({ cluster: 'other' });
  for (let count = 0; count < 3; count += 1) await others.append('a', add());
  const foreign = await others.clock.run(others.node('a').takeSnapshot({ consistency: 'stale' }));
  t.regex(
    String(await cluster.clock.failure(cluster.node('b').installSnapshot(foreign))),
    /belongs to the cluster "other", and this node to "paxakos"/,
  );
  await Promise.all([cluster.stopAll(), others.stopAll()]);
});

test('takeSnapshot: rejects before the cluster is founded, without a state, and after the node has stopped', async (t) => {
  const cluster = new TestCluster();
  const a = await cluster.start('a');
  t.regex(
    String(await cluster.clock.failure(a.takeSnapshot({ consistency: 'stale' }))),
    /has not joined a cluster yet/,
  );
  await cluster.start('b');
  await cluster.start('c');
  await cluster.clock.until(() => a.participation.type === 'active');
  t.is((await cluster.clock.run(a.takeSnapshot({ consistency: 'stale' }))).round, 0);
  await cluster.clock.run(a.eject('wrong'));
  t.regex(String(await cluster.clock.failure(a.takeSnapshot({ consistency: 'stale' }))), /there is no state/);
  await cluster.stop('a');
  t.like(await cluster.clock.failure(a.takeSnapshot({ consistency: 'stale' })), { code: 'PAXAKOS_STOPPED' });
  t.like(await cluster.clock.failure(a.installSnapshot(new Uint8Array())), {
    code: 'PAXAKOS_STOPPED',
  });
  await cluster.stopAll();
});

test('H65: if a state cannot be frozen or thawed, the call rejects with a SnapshotError that contains the cause', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const cause = new Error('freeze broke');
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  cluster.ledger('a').freeze = () => {
    throw cause;
  };
  t.like(await cluster.clock.failure(cluster.node('a').takeSnapshot({ consistency: 'stale' })), {
    code: 'PAXAKOS_SNAPSHOT',
    cause,
  });
  t.is(await cluster.append('a', add()), 2);
  delete (cluster.ledger('a') as Partial<Ledger>).freeze;
  const state = {
    create: () => cluster.ledger('b'),
    thaw: () => {
      throw cause;
    },
  };
  const starting = { as: 'recover', snapshot } as const;
  const error = await t.throwsAsync(cluster.start('d', { starting, state }));
  t.like(error, { code: 'PAXAKOS_SNAPSHOT', cause });
  await cluster.stopAll();
});

test('H65: if freeze() throws during an automatic snapshot, the error is reported, and the node continues', async (t) => {
  const cluster = await startedCluster({ disks: true }, { snapshotEveryBytes: 200 });
  const disk = cluster.disks.get('b');
  for (let count = 0; count < 10; count += 1) await cluster.append('a', add());
  await cluster.level();
  t.true((disk?.snapshot?.round ?? 0) > 0, 'b has stored an automatic snapshot');
  cluster.ledger('b').freeze = () => {
    throw new Error('freeze broke');
  };
  for (let count = 0; count < 10; count += 1) await cluster.append('a', add());
  await cluster.level();
  t.true(cluster.events('b', 'hookError').length > 0);
  t.is(cluster.events('b', 'hookError')[0]?.hook, 'state.freeze');
  t.is(cluster.node('b').status, 'following');
  t.is(cluster.node('b').round, 20);
  t.is(await cluster.stop('b'), undefined);
  t.is(cluster.disks.get('b')?.mode, 'works');
});

test('H82: a state that is too large for its codec is reported once, with the remedy, and the node continues', async (t) => {
  let attempts = 0;
  const codec: Codec = {
    decode: jsonCodec.decode,
    encode: (value) => {
      if (!(value instanceof Object && 'sum' in value)) return jsonCodec.encode(value);
      attempts += 1;
      throw new RangeError('Invalid string length');
    },
  };
  const cluster = await startedCluster({ disks: true }, { snapshotEveryBytes: 200, codec });
  for (let count = 0; count < 100; count += 1) await cluster.append('a', add());
  await cluster.level();
  const errors = cluster.events('b', 'hookError');
  t.is(errors.length, 1);
  t.like(errors[0], { hook: 'state.freeze', error: { code: 'PAXAKOS_SNAPSHOT' } });
  t.regex(String(errors[0]?.error), /split up its largest value, or use a codec with encodeParts/);
  t.true(attempts < 40, `${attempts} attempts on three nodes`);
  t.is(await cluster.stop('b'), undefined);
  t.is(await cluster.append('a', add()), 101);
  await cluster.stopAll();
});

test('applied: rejects if the node installs a snapshot of a later round', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const commit = await cluster.clock.run(cluster.node('a').append(add(), { round: { from: 5, to: 5 } }));
  const applied = commit.applied();
  applied.catch(() => {});
  cluster.network.cut('a');
  for (let count = 0; count < 6; count += 1) await cluster.append('b', add());
  const snapshot = await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }));
  if (cluster.node('a').round >= 5) return t.fail('node a has already applied round 5');
  await cluster.clock.run(cluster.node('a').installSnapshot(snapshot));
  const error = await cluster.clock.failure(applied, 0);
  t.like(error, { code: 'PAXAKOS_DISORIENTED' });
  t.regex(String(error), /the entry is committed, but this node got it in a snapshot, without its outcome/);
  return cluster.stopAll();
});

test('a node that has ejected its state continues from a snapshot, even an older one', async (t) => {
  const cluster = await startedCluster({ disks: true });
  await cluster.append('a', add(1));
  await cluster.level();
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  await cluster.append('a', add(2));
  await cluster.level();
  await cluster.clock.run(cluster.node('c').eject('it smelled'));
  t.is(cluster.node('c').status, 'disoriented');
  t.deepEqual(cluster.events('c', 'eject'), [{ type: 'eject', reason: 'it smelled', round: 2 }]);
  t.like(await cluster.clock.failure(cluster.node('c').read(() => 1, { consistency: 'stale' })), {
    code: 'PAXAKOS_DISORIENTED',
  });
  await cluster.append('a', add(3));
  await cluster.clock.run(cluster.node('c').installSnapshot(snapshot));
  await cluster.level();
  t.is(cluster.node('c').status, 'following');
  t.deepEqual(cluster.logs('c'), cluster.logs('a'));
  t.is(await cluster.append('c', add(4)), 10);
  // Node c did not store the older snapshot. It stored a snapshot of its own after it had caught up.
  t.true((cluster.disks.get('c')?.snapshot?.round ?? 0) >= 3);
  cluster.kill('c');
  await cluster.start('c');
  await cluster.level();
  t.deepEqual(cluster.logs('c'), cluster.logs('a'));
  await cluster.stopAll();
});

test('if apply() throws, every node ejects its state, and applied() rejects', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add(1));
  await cluster.level();
  const good = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  const commit = await cluster.clock.run(cluster.node('a').append(breakIt('throw')));
  t.like(await cluster.clock.failure(commit.applied()), { code: 'PAXAKOS_DISORIENTED' });
  await cluster.clock.until(() => cluster.nodes.every(({ status }) => status === 'disoriented'));
  t.regex(String(cluster.events('b', 'eject')[0]?.reason), /apply broke/);
  t.is(cluster.events('b', 'eject')[0]?.round, 1);
  // After an earlier snapshot is installed, the node applies the same entry again, and ejects its state again.
  await cluster.clock.run(cluster.node('b').installSnapshot(good));
  await cluster.clock.until(() => cluster.events('b', 'eject').length === 2);
  t.is(cluster.node('b').status, 'disoriented');
  await cluster.stopAll();
});

test('H61: if apply() returns a promise, the node ejects its state', async (t) => {
  const cluster = await startedCluster();
  const commit = await cluster.clock.run(cluster.node('a').append(breakIt('promise')));
  t.like(await cluster.clock.failure(commit.applied()), { code: 'PAXAKOS_DISORIENTED' });
  await cluster.clock.until(() => cluster.node('a').status === 'disoriented');
  t.regex(String(cluster.events('a', 'eject')[0]?.reason), /state\.apply\(\) is .*itself, not a promise/);
  await cluster.stopAll();
});

test('a snapshot contains the members and the window', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  await cluster.append('a', setMembers('a', 'b'));
  for (let count = 0; count < 10; count += 1) await cluster.append('a', add());
  const snapshot = await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }));
  cluster.network.cut('b');
  await cluster.clock.run(cluster.node('b').eject('repair'));
  await cluster.clock.run(cluster.node('b').installSnapshot(snapshot));
  cluster.network.heal();
  t.deepEqual(cluster.node('b').members.all, [{ id: 'a' }, { id: 'b' }]);
  t.deepEqual(cluster.node('b').participation, { type: 'active' });
  t.is(await cluster.append('b', add()), 11);
  cluster.network.cut('c');
  t.is(await cluster.append('b', add()), 12);
  await cluster.stopAll();
});

test('H129: takeSnapshot: has every acknowledged write, or rejects, unless a stale snapshot is asked for', async (t) => {
  const cluster = await startedCluster();
  const c = cluster.node('c');
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  const { round: acknowledged } = await cluster.clock.run(cluster.node('a').append(add()));
  t.like(await cluster.clock.failure(c.takeSnapshot()), { code: 'PAXAKOS_NO_QUORUM' });
  t.like(await cluster.clock.failure(c.takeSnapshot({ signal: AbortSignal.abort() })), { code: 'PAXAKOS_ABORTED' });
  t.is((await cluster.clock.run(c.takeSnapshot({ consistency: 'stale' }))).round, acknowledged - 1);
  cluster.network.heal();
  t.true((await cluster.clock.run(c.takeSnapshot())).round >= acknowledged);
  for (const options of [{ consistency: 'lease' }, { stale: true }])
    t.like(await cluster.clock.failure(c.takeSnapshot(options as never)), { code: 'PAXAKOS_INVALID' });
  await cluster.stopAll();
});

test('H129: takeSnapshot: after a handler has thrown, only a stale snapshot has the state before its entry', async (t) => {
  const cluster = await startedCluster({ disks: true });
  const a = cluster.node('a');
  const { round: before } = await cluster.clock.run(a.append(add()));
  await cluster.clock.run(a.append(breakIt('throw')));
  await cluster.clock.until(() => a.status === 'disoriented');
  const refusal = await cluster.clock.failure(a.takeSnapshot());
  t.like(refusal, { code: 'PAXAKOS_SNAPSHOT' });
  t.regex(String(refusal), /could not be applied.*pass \{ consistency: 'stale' \}/);
  t.is((await cluster.clock.run(a.takeSnapshot({ consistency: 'stale' }))).round, before);
  await cluster.stopAll();
});
