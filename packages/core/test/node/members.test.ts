// Tests of `node.members` and `node.setConcurrency`. These calls append system entries, which change the members and the window
// (P9).
import test from 'ava';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { TestDisk } from './test-disk.ts';
import { add, setMembers } from './test-state.ts';

const idsOf = (cluster: TestCluster, id: string): string =>
  cluster
    .node(id)
    .members.all.map((member) => `${member.id}${member.votes === false ? '?' : ''}`)
    .join(' ');

const votersOf = (cluster: TestCluster, id: string): string =>
  [...(cluster.openRounds(id).clusters.at(-1)?.incarnations.keys() ?? [])].join(' ');

test('add: the new member votes once it has started, and the other nodes need no restart', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  await cluster.append('a', add());
  await cluster.clock.run(cluster.node('b').members.add({ id: 'd' }));
  t.is(idsOf(cluster, 'b'), 'a b c d');
  const d = await cluster.start('d');
  await cluster.clock.until(() => d.participation.type === 'active');
  cluster.kill('c');
  t.is(await cluster.append('d', add()), 2);
  // Without node a, only b and d are running. Their next append fails, so two of four members are not a majority. The append
  // above therefore needed the vote of d.
  cluster.kill('a');
  t.like(await cluster.clock.failure(d.append(add(), { retry: () => undefined })), { code: 'PAXAKOS_NO_QUORUM' });
  await cluster.stopAll();
});

test('remove: resolves once the removed member can safely be shut down', async (t) => {
  const cluster = await startedCluster({ window: 16 });
  await cluster.append('a', add());
  cluster.network.link('a', 'c').set({ isCut: true });
  cluster.network.link('c', 'a').set({ isCut: true });
  await cluster.clock.run(cluster.node('a').members.remove('c'));
  t.is(votersOf(cluster, 'a'), 'a b');
  cluster.kill('c');
  t.is(await cluster.append('a', add()), 2);
  cluster.kill('b');
  t.like(await cluster.clock.failure(cluster.node('a').append(add(), { retry: () => undefined })), {
    code: 'PAXAKOS_NO_QUORUM',
  });
  await cluster.stopAll();
});

test('H76: a removed member that returns with an empty disk joins as a new member', async (t) => {
  for (const [ids, down] of [
    [['a', 'c'], undefined],
    [['a', 'b', 'c', 'd'], 'd'],
  ] as const) {
    const cluster = await startedCluster({ ids, window: 4, disks: true });
    await cluster.append('a', add());
    await cluster.clock.run(cluster.node('a').members.remove('c'));
    cluster.kill('c');
    cluster.disks.set('c', new TestDisk());
    if (down !== undefined) cluster.kill(down);
    await cluster.clock.run(cluster.node('a').members.add({ id: 'c' }));
    t.is(await cluster.append('a', add()), 2, 'the cluster does not wait for the dead incarnation');
    const c = await cluster.start('c');
    await cluster.clock.until(() => c.participation.type === 'active');
    t.is(await cluster.append('c', add()), 3);
    await cluster.stopAll();
  }
});

test('replace: removes a dead member and adds a new one in a single step', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  cluster.kill('c');
  await cluster.clock.run(cluster.node('a').members.replace('c', { id: 'd', address: 'x' }));
  t.deepEqual(cluster.node('a').members.all, [{ id: 'a' }, { id: 'b' }, { id: 'd', address: 'x' }]);
  const d = await cluster.start('d');
  await cluster.clock.until(() => d.participation.type === 'active');
  cluster.kill('b');
  t.is(await cluster.append('d', add()), 1);
  await cluster.stopAll();
});

test('H35: a learner receives every entry, and votes only after its promotion', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  const a = cluster.node('a');
  await cluster.clock.run(a.members.add({ id: 'd', votes: false }));
  const d = await cluster.start('d');
  await cluster.append('a', add());
  await cluster.level();
  t.deepEqual(cluster.logs('d'), cluster.logs('a'));
  t.deepEqual(d.participation, { type: 'passive' });
  await cluster.clock.run(a.members.setAddress('d', 'elsewhere'));
  t.is(idsOf(cluster, 'a'), 'a b c d?', 'd is still a learner after its address has changed');
  await cluster.clock.run(cluster.node('b').members.promote('d'));
  await cluster.clock.until(() => d.participation.type === 'active');
  t.is(votersOf(cluster, 'b'), 'a b c d');
  await cluster.stopAll();
});

test('promote: waits until the learner has caught up', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  const a = cluster.node('a');
  await cluster.clock.run(a.members.add({ id: 'd', votes: false }));
  let isPromoted = false;
  const promoted = a.members.promote('d').then(() => {
    isPromoted = true;
  });
  for (let count = 0; count < 20; count += 1) await cluster.append('a', add());
  await cluster.clock.pass(5_000);
  t.false(isPromoted);
  await cluster.start('d');
  await cluster.clock.run(promoted);
  t.is(idsOf(cluster, 'a'), 'a b c d');
  await cluster.stopAll();
});

test('promote: waits until a learner that lost its disk has rejoined', async (t) => {
  const cluster = await startedCluster({ ids: ['a'], window: 4 });
  const a = cluster.node('a');
  await cluster.clock.run(a.members.add({ id: 'b', votes: false }));
  await cluster.start('b');
  await cluster.append('a', add());
  await cluster.level();
  cluster.kill('b');
  const promoted = a.members.promote('b');
  await cluster.clock.pass(1_000);
  t.is(idsOf(cluster, 'a'), 'a b?');
  const b = await cluster.start('b');
  await cluster.clock.run(promoted);
  await cluster.clock.until(() => b.participation.type === 'active');
  t.is(await cluster.append('b', add()), 2);
  await cluster.stopAll();
});

test('promote: rejects if the learner is removed while the call waits for it', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd', votes: false }));
  const promoted = cluster.clock.failure(cluster.node('a').members.promote('d'));
  await cluster.clock.run(cluster.node('b').members.remove('d'));
  t.like(await promoted, { code: 'PAXAKOS_MEMBERS', refusal: 'notMember' });
  await cluster.stopAll();
});

test('promote: rejects if the calling node is removed while it waits for the learner', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd', votes: false }));
  const promoted = cluster.clock.failure(cluster.node('c').members.promote('d'));
  await cluster.clock.run(cluster.node('a').members.remove('c'));
  t.like(await promoted, { code: 'PAXAKOS_EXILED' });
  await cluster.stopAll();
});

test('promote: a node that is removed while it waits for a learner does not promote that learner', async (t) => {
  // The leader proposes one entry at a time, as it does under load.
  const cluster = await startedCluster({ ids: ['a', 'b'], window: 64, tuning: { openBytesMax: 1 } });
  const a = cluster.node('a');
  await cluster.clock.run(a.members.add({ id: 'd', votes: false }));
  await cluster.start('d');
  await cluster.append('a', add());
  await cluster.level();
  // Node d loses its data, so it must not become a voter until it has rejoined.
  cluster.kill('d');
  const promoted = cluster.clock.failure(a.members.promote('d'));
  await cluster.clock.pass(1_000);
  a.members.remove('a').catch(() => {});
  for (let count = 0; count < 20; count += 1) a.append(add()).catch(() => {});
  t.like(await promoted, { code: 'PAXAKOS_EXILED' });
  await cluster.clock.pass(10_000);
  t.is(votersOf(cluster, 'b'), 'b');
  await cluster.stopAll();
});

test('a change is refused unless it is forced or a majority of the remaining voters has joined the cluster', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b'], window: 4 });
  const { members } = cluster.node('a');
  await cluster.clock.run(members.add({ id: 'c' }));
  const refused = await cluster.clock.failure(members.replace('b', { id: 'd' }));
  t.like(refused, { code: 'PAXAKOS_MEMBERS', refusal: 'noMajority' });
  t.regex(String(refused), /"b" is refused: no majority of the remaining voters has joined.*force: true/);
  t.is(idsOf(cluster, 'a'), 'a b c');
  await cluster.clock.run(members.replace('b', { id: 'd' }, { force: true }));
  t.is(idsOf(cluster, 'a'), 'a d c');
  t.is(votersOf(cluster, 'a'), 'a b', 'nodes a and b remain the voters until enough of the new members have joined');
  t.is(await cluster.append('b', add()), 1);
  await cluster.stopAll();
});

test('P11: the later of two concurrent changes to the same member is refused', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  const [first, second] = ['a', 'b'].map((id) => cluster.node(id).members.remove('c'));
  const results = await cluster.clock.run(Promise.allSettled([first, second]));
  t.is(results.filter(({ status }) => status === 'fulfilled').length, 1);
  const failure = results.find((result) => result.status === 'rejected')?.reason as object;
  t.like(failure, { code: 'PAXAKOS_MEMBERS' });
  t.is(idsOf(cluster, 'a'), 'a b');
  t.like(await cluster.clock.failure(cluster.node('a').members.remove('c')), { refusal: 'notMember' });
  await cluster.stopAll();
});

test('concurrent changes to different members all take effect', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  const changes = [
    cluster.node('a').members.add({ id: 'd' }),
    cluster.node('b').members.add({ id: 'e' }),
    cluster.node('c').members.setAddress('a', 'x'),
    cluster.node('c').setConcurrency(32),
  ];
  await cluster.clock.run(Promise.all(changes));
  await cluster.level();
  t.deepEqual(idsOf(cluster, 'a').split(' ').sort(), ['a', 'b', 'c', 'd', 'e']);
  const { from, to } = cluster.openRounds('b');
  t.is(to - from + 1, 32);
  await cluster.stopAll();
});

test('a member that removes itself is exiled', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  await cluster.append('a', add());
  await cluster.clock.run(cluster.node('a').members.remove('a'));
  t.like(await cluster.clock.failure(cluster.node('a').append(add())), { code: 'PAXAKOS_EXILED', effect: 'none' });
  t.is(await cluster.append('b', add()), 2);
  await cluster.stopAll();
});

test('members: invalid arguments are refused, and a waiting call ends if its signal is aborted or the node stops', async (t) => {
  const cluster = await startedCluster();
  const node = cluster.node('a');
  const said = async (call: Promise<void>): Promise<string> => String(await cluster.clock.failure(call));
  t.regex(await said(node.members.add({ id: '' })), /member\.id is "": pass a string/);
  t.regex(await said(node.members.remove(5 as never)), /node is 5: pass the id of a member/);
  t.regex(await said(node.members.replace('c', { id: 'b' })), /member\.id is "b": pass a node that is not a member/);
  t.regex(await said(node.members.remove('c', { force: 1 } as never)), /force is 1: pass true or false/);
  t.regex(await said(node.setConcurrency(0)), /rounds is 0: pass an integer from 1 to 65,536/);
  const ending = new AbortController();
  const call = node.members.add({ id: 'd', votes: false }).then(() => node.members.promote('d', ending));
  await cluster.clock.pass(1_000);
  ending.abort();
  t.like(await cluster.clock.failure(call), { code: 'PAXAKOS_ABORTED' });
  const waiting = node.members.promote('d');
  await cluster.clock.pass(1_000);
  await cluster.stopAll();
  t.like(await cluster.clock.failure(waiting), { code: 'PAXAKOS_SHUT_DOWN' });
});

test('remove: the cluster can continue without the removed leader as soon as the call resolves', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b'], window: 16 });
  await cluster.append('a', add());
  cluster.network.setAll({ delayMs: 50 });
  await cluster.clock.run(cluster.node('a').members.remove('a'));
  t.true(cluster.node('b').committed >= cluster.node('a').committed, 'b knows every entry that needed the vote of a');
  cluster.kill('a');
  await t.notThrowsAsync(cluster.append('b', add()));
  await cluster.stopAll();
});

test('promote: rejects if the node fails while it waits, or has stopped before, and leaves no timer', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 4 });
  const [a, b] = [cluster.node('a'), cluster.node('b')];
  await cluster.clock.run(a.members.add({ id: 'd', votes: false }));
  await cluster.level();
  const promotion = cluster.clock.failure(b.members.promote('d'), 1_000);
  Object.assign(cluster.disks.get('b') ?? {}, { mode: 'fails' });
  const [error] = await Promise.all([promotion, a.append(add())]);
  t.like(error, { code: 'PAXAKOS_SHUT_DOWN' });
  await cluster.clock.run(a.stop());
  t.like(await cluster.clock.failure(a.members.promote('d'), 1_000), { code: 'PAXAKOS_SHUT_DOWN' });
  t.deepEqual([cluster.pending('a'), cluster.pending('b')], [0, 0]);
  await cluster.stopAll();
});

test('a restarted node stops asking for progress once the voters have answered, although most members are down', async (t) => {
  const cluster = await startedCluster({ disks: true, window: 4 });
  for (const id of ['d', 'e', 'f']) await cluster.clock.run(cluster.node('a').members.add({ id, votes: false }));
  await cluster.stop('b');
  await cluster.start('b');
  await cluster.clock.pass(20_000);
  t.is(cluster.pending('b'), 0);
  t.regex(String(cluster.events('b', 'trouble').at(-1)?.trouble.reason), /the members option lists a, b, c;/);
  await cluster.stopAll();
});

test('members: an addition does not overtake the removal that was called before it', async (t) => {
  const cluster = await startedCluster();
  const { members } = cluster.node('a');
  await cluster.clock.run(Promise.all([members.remove('c'), members.add({ id: 'c', votes: false })]));
  t.deepEqual(members.all.at(-1), { id: 'c', votes: false });
});

test('members: removals take effect in an idle cluster, although the first one removes the leader', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b', 'c', 'd'] });
  await cluster.append('a', add());
  cluster.network.setAll({ delayMs: 5 });
  const { members } = cluster.node('a');
  await cluster.clock.run(Promise.all(['a', 'b', 'c'].map((id) => members.remove(id))));
  for (const id of ['a', 'b', 'c']) cluster.kill(id);
  t.is(await cluster.append('d', add()), 2);
});

test('members: a needed voter that is removed and added again gets the proposals of its last rounds', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b'] });
  await cluster.append('a', add());
  cluster.network.setAll({ delayMs: 5 });
  const { members } = cluster.node('a');
  await cluster.clock.run(Promise.all([members.remove('b'), members.add({ id: 'b', votes: false })]), 1_000);
  t.is(await cluster.append('a', add()), 2);
});

test('H76: a voter that one batch removes and adds again gets the proposals of its last rounds', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b'] });
  await cluster.append('a', add());
  cluster.network.setAll({ delayMs: 5 });
  const a = cluster.node('a');
  // Both entries are applied before the leader proposes again. So b is already a new member when the remaining rounds need its former vote.
  await cluster.clock.run(Promise.all([a.append(setMembers('a')), a.append(setMembers('a', 'b'))]));
  t.is(await cluster.append('a', add()), 2);
});
