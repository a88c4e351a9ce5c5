// Goal: a new member gets its vote before it has the state only if that cannot stop the cluster. Method: bare nodes with a trimmed log, so that
// a new member has no state until the test installs a snapshot.
import test from 'ava';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const small = { snapshotEveryBytes: 1_024 };

async function trimmed(ids: string): Promise<TestCluster> {
  const options = { ids: ids.split(''), window: 8, disks: true, retain: 0, tuning: { recentBytesMax: 1 } };
  const cluster = await startedCluster(options, small);
  for (let count = 0; count < 100; count += 1) await cluster.append('a', add());
  cluster.network.setAll({ delayMs: 5 });
  return cluster;
}

async function join(cluster: TestCluster, ids: string): Promise<void> {
  for (const id of ids) await cluster.clock.run(cluster.node('a').members.add(id));
  for (const id of ids) await cluster.start(id);
  await cluster.clock.pass(10_000);
}

const votersOf = (cluster: TestCluster): string | undefined =>
  cluster
    .openRounds('a')
    .clusters.at(-1)
    ?.members.map(({ id }) => id)
    .join('');

for (const [before, added, after] of [
  ['a', 'n', 'a'],
  ['a', 'nm', 'a'],
  ['ab', 'n', 'abn'],
  ['ab', 'nm', 'abn'],
  ['abc', 'nm', 'abc'],
  ['abcd', 'nm', 'abcdn'],
] as const)
  test(`P10: if ${added} cannot get the state, the voters ${before} become ${after}`, async (t) => {
    const cluster = await trimmed(before);
    await join(cluster, added);
    t.is(votersOf(cluster), after);
    t.is(await cluster.append('a', add()), 101);
  });

test('P10: an advance vote does not end the rounds of a voter that was removed by force', async (t) => {
  const cluster = await trimmed('ab');
  await cluster.clock.run(cluster.node('a').members.replace('b', 'n', { force: true }));
  await cluster.start('n');
  await cluster.clock.pass(10_000);
  t.is(votersOf(cluster), 'ab');
});

for (const hasLeader of [true, false])
  test(`P10: a replacement survives the death of another voter, ${hasLeader ? 'with' : 'without'} a leader when the new member starts`, async (t) => {
    const cluster = await trimmed('abc');
    cluster.kill('b');
    await cluster.clock.run(cluster.node('a').members.replace('b', 'n'));
    await cluster.clock.pass(1_000);
    if (!hasLeader) await cluster.restart('a', small);
    const n = await cluster.start('n');
    await cluster.clock.pass(10_000);
    cluster.kill('c');
    await cluster.clock.run(n.installSnapshot(await cluster.node('a').takeSnapshot({ consistency: 'stale' })));
    t.is(await cluster.append('a', add()), 101);
  });

for (const condition of ['stranded', 'dead'])
  test(`members: a removal is refused if the majority would need an advance voter that is ${condition}`, async (t) => {
    const cluster = await trimmed('ab');
    await join(cluster, 'n');
    if (condition === 'dead') cluster.kill('n');
    for (const id of 'ab')
      t.like(await cluster.clock.failure(cluster.node(id).members.remove('b')), { refusal: 'noMajority' });
    await cluster.clock.run(cluster.node('a').members.remove('n'));
    t.is(votersOf(cluster), 'ab');
  });

test('members: a restarted caller, which has missed the advance request, waits, and says for whom', async (t) => {
  const cluster = await trimmed('ab');
  await join(cluster, 'n');
  cluster.kill('n');
  const a = await cluster.restart('a', small);
  const aborting = new AbortController();
  cluster.clock.view().after(20_000, () => aborting.abort());
  const error = await cluster.clock.failure(a.members.remove('b', { signal: aborting.signal }));
  t.like(error, { effect: 'none' });
  t.regex(String(error), /an answer from "n"/);
  t.like(await cluster.clock.failure(a.members.remove('b')), { refusal: 'noMajority' });
  t.is(await cluster.append('a', add()), 101);
});

test('members: neither concurrent removals nor a voter that has just died leave the majority to an advance voter', async (t) => {
  for (const leaving of ['bcd', 'd']) {
    const cluster = await trimmed('abcd');
    await join(cluster, 'n');
    cluster.kill('n');
    await cluster.append('a', add());
    await cluster.clock.pass(100);
    if (leaving === 'd') cluster.kill('c');
    const calls = leaving.split('').map((id) =>
      cluster
        .node('a')
        .members.remove(id)
        .catch((error) => error.refusal),
    );
    t.deepEqual((await cluster.clock.run(Promise.all(calls))).filter(Boolean), ['noMajority']);
    t.is(await cluster.append('a', add()), 102);
  }
});

test('members: a forced replacement during an outage is refused, and names the dead advance voter', async (t) => {
  const cluster = await trimmed('ab');
  await join(cluster, 'n');
  for (const id of 'bn') cluster.kill(id);
  const replaced = cluster
    .node('a')
    .members.replace('b', 'm', { force: true })
    .catch((error: Error) => error.message);
  await cluster.clock.pass(7_000);
  await cluster.start('b', small);
  t.regex(String(await cluster.clock.run(replaced)), /would need "n".*start or remove it first/);
  t.is(await cluster.append('a', add()), 101);
});

test('members: a removal does not wait for an advance voter that the majority does not need', async (t) => {
  const cluster = await trimmed('abcd');
  await join(cluster, 'n');
  await cluster.clock.run(cluster.node('b').members.remove('d'));
  t.is(await cluster.append('a', add()), 101);
});

test('members: overlapping changes keep their order, with or without a signal', async (t) => {
  const cluster = await startedCluster({ ids: 'abcde'.split(''), window: 8 });
  const [{ members }, { signal }] = [cluster.node('a'), new AbortController()];
  for (const id of 'de') cluster.kill(id);
  await cluster.clock.run(
    Promise.all([
      members.remove('e', { signal }),
      members.setAddress('b', 'here', { signal }),
      members.setAddress('b', 'there'),
      members.setAddress('d', 'away'),
      members.remove('d', { signal }),
      members.remove('c'),
    ]),
  );
  t.deepEqual(members.all, [{ id: 'a' }, { id: 'b', address: 'there' }]);
});

test('members: the awaited voter can be removed while a removal waits for it, and others wait behind that', async (t) => {
  const cluster = await trimmed('ab');
  await join(cluster, 'n');
  const { members } = cluster.node('a');
  await cluster.clock.run(
    Promise.all([members.remove('b'), members.add({ id: 'b', votes: false }), members.remove('n')]),
  );
  t.deepEqual(members.all, [{ id: 'a' }, { id: 'b', votes: false }]);
});

test('members: a change that has taken effect is repeated without harm', async (t) => {
  const cluster = await startedCluster({ ids: 'abcde'.split(''), window: 8 });
  const { members } = cluster.node('a');
  const twice = async (call: () => Promise<void>): Promise<unknown> => {
    await cluster.clock.run(call());
    const { all } = members;
    const end = await cluster.clock.run(call().catch((error) => error.refusal ?? error.code));
    t.deepEqual(members.all, all);
    return end;
  };
  await cluster.start('l');
  t.is(await twice(() => members.add({ id: 'l', votes: false })), undefined);
  t.is(await twice(() => members.promote('l')), undefined);
  t.is(await twice(() => members.setAddress('l', 'there')), undefined);
  t.is(await twice(() => members.remove('e')), 'notMember');
  t.is(await twice(() => members.replace('d', 'n')), 'PAXAKOS_INVALID');
});

test('members: a held removal has no effect if its node stops', async (t) => {
  const cluster = await trimmed('ab');
  await join(cluster, 'n');
  cluster.kill('n');
  const a = await cluster.restart('a', small);
  const removal = a.members.remove('b').catch((error: unknown) => error);
  await cluster.clock.pass(10_000);
  await cluster.clock.run(a.stop());
  t.like(await removal, { code: 'PAXAKOS_SHUT_DOWN', effect: 'none' });
});
