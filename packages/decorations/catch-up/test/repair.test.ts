// Goal: a node that is too far behind, or has no state, gets a snapshot by itself. Method: clusters on a virtual clock.
import test from 'ava';
import { FakePeer } from './fake-peer.ts';
import { leftBehind, startedCluster, TestCluster } from './test-cluster.ts';
import { add, fill, setMembers } from './test-state.ts';

test('catchUp: a node recovers by itself if no peer retains the entries that it lacks', async (t) => {
  const cluster = await leftBehind({ catchUp: { stalledMs: 86_400_000 } });
  t.true(cluster.node('c').round < 10);
  cluster.network.heal();
  await cluster.level();
  t.is(cluster.state('c').sum, 300);
  t.is(cluster.events('c', 'stranded').length, 1);
  t.is(cluster.events('c', 'install').length, 1);
  t.deepEqual(cluster.state('c').freeze(), cluster.state('a').freeze());
  await cluster.append('c', add());
  t.deepEqual(cluster.events('c', 'hookError'), []);
  await cluster.stopAll();
});

test('catchUp: a stranded node asks only for snapshots recent enough that its peers retain every later entry', async (t) => {
  const peer = new FakePeer();
  const cluster = new TestCluster({ catchUp: { stalledMs: 86_400_000 } });
  await Promise.all([cluster.start('a'), cluster.start('b', { fake: peer.install }), cluster.start('c')]);
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  await cluster.appendMany('a', 300);
  cluster.network.heal();
  await cluster.clock.until(() => peer.of('find').length > 0);
  const retained = cluster.events('c', 'stranded')[0]?.retained ?? 0;
  t.true(retained > 100);
  t.is(peer.of('find')[0]?.atLeast, retained - 1);
  await cluster.level('a', 'c');
  await cluster.stopAll();
});

test('catchUp: a stranded node stays behind if the flag is off', async (t) => {
  const cluster = await leftBehind({}, { flags: { catchUp: false } });
  cluster.network.heal();
  await cluster.clock.pass(60_000);
  t.is(cluster.node('c').status, 'lagging');
  t.true(cluster.node('c').round < 10);
  await cluster.stopAll();
});

test('catchUp: a node that ejected its state gets a snapshot', async (t) => {
  const cluster = await startedCluster();
  await cluster.appendMany('a', 20);
  const seen = new Set<boolean>();
  cluster.node('c').catchUp.onProgress(() => seen.add(cluster.node('c').catchUp.isCatchingUp));
  await cluster.clock.run(cluster.node('c').eject('it proved wrong'));
  await cluster.level();
  t.deepEqual([...seen], [true]);
  t.is(cluster.state('c').sum, 20);
  t.false(cluster.node('c').catchUp.isCatchingUp);
  t.is(cluster.node('c').catchUp.progress, undefined);
  await cluster.append('c', add());
  await cluster.level();
  t.is(cluster.state('c').sum, 21);
  await cluster.stopAll();
});

test('catchUp: a node that lost its disk recovers from a snapshot', async (t) => {
  const cluster = await startedCluster();
  await cluster.appendMany('a', 300);
  cluster.kill('c');
  await cluster.start('c', { starting: { as: 'recover' } });
  await cluster.level();
  t.is(cluster.state('c').sum, 300);
  await cluster.clock.until(() => cluster.node('c').participation.type === 'active');
  await cluster.stopAll();
});

test('catchUp: a new member gets a snapshot', async (t) => {
  const cluster = await startedCluster();
  await cluster.appendMany('a', 300);
  await cluster.append('a', setMembers('a', 'b', 'c', 'd'));
  await cluster.start('d', { starting: { as: 'join' } });
  await cluster.level();
  t.is(cluster.state('d').sum, 300);
  t.deepEqual(
    cluster.node('d').members.all.map(({ id }) => id),
    ['a', 'b', 'c', 'd'],
  );
  await cluster.stopAll();
});

test('catchUp: several nodes without a state all get a snapshot from the only peer that they can reach', async (t) => {
  const cluster = await startedCluster({ ids: ['a', 'b', 'c', 'd', 'e'] });
  await cluster.append('a', fill(300_000));
  await cluster.level();
  for (const id of ['b', 'c']) for (const other of ['d', 'e']) cluster.network.cut(id, other);
  await Promise.all(['b', 'c'].map((id) => cluster.clock.run(cluster.node(id).eject('wrong'))));
  await cluster.level();
  t.deepEqual(cluster.progress('b').at(-1)?.peer, 'a');
  t.deepEqual(cluster.progress('c').at(-1)?.peer, 'a');
  await cluster.stopAll();
});

test('catchUp: the only remaining member gets a snapshot from a removed member', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.clock.pass(2_000);
  await cluster.append('a', setMembers('a'));
  await cluster.level();
  cluster.kill('b');
  await cluster.clock.run(cluster.node('a').eject('wrong'));
  await cluster.clock.until(() => cluster.node('a').status !== 'disoriented');
  t.is(cluster.state('a').sum, 1);
  await cluster.stopAll();
});

test('catchUp: a node that lags without progress serves the only state that is left', async (t) => {
  const cluster = new TestCluster({ retain: 65_536 });
  // `c` learns that entries are committed, but they come in a frame that is too large for it.
  await Promise.all([cluster.start('a'), cluster.start('b'), cluster.start('c', { frameBytesMax: 1_000 })]);
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('c');
  await cluster.appendMany('a', 40);
  cluster.network.heal();
  await cluster.append('a', add());
  await cluster.clock.pass(1_000);
  cluster.kill('a');
  await cluster.clock.run(cluster.node('b').eject('wrong'));
  t.is(cluster.node('c').status, 'lagging');
  await cluster.clock.until(() => cluster.events('b', 'install').length > 0);
  t.is(cluster.progress('b').at(-1)?.peer, 'c');
  await cluster.stopAll();
});
