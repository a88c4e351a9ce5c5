// Goal: a `create` whose result differs between machines never gives their members different states. Method: nodes on a virtual clock, of which only
// some have the old data.
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { applyWith, defineMember, type LogEntry } from '../src/index.ts';
import { MemberCluster } from './member-cluster.ts';

type Add = LogEntry<'add', object, number>;

const counter = (count: number) => ({ apply: applyWith<Add>({ add: () => ++count }), freeze: () => count });
const stateFrom = (count: number) => ({ create: () => counter(count), thaw: counter });
const beginningAt = (count: number) =>
  defineMember({
    state: stateFrom(count),
    queries: { count: (state) => state.freeze() },
  });
const withData = beginningAt(100);
const empty = beginningAt(0);

const difference = /state\.create returns another state here than on "[abc]"/;

let entries = 0;
const add = (cluster: MemberCluster, id: string) =>
  cluster.clock.run(cluster.node(id).append({ id: `${++entries}`, type: 'add' }));
const countOn = (cluster: MemberCluster, id: string) => cluster.clock.run(cluster.node(id).query('count'));

async function join(
  cluster: MemberCluster,
  id: string,
  member: typeof empty | undefined,
  more = {},
): Promise<string[]> {
  const events: string[] = [];
  await cluster.clock.run(cluster.node('a').members.add({ id }));
  const node = await cluster.start(id, member, more);
  for (const type of ['eject', 'install'] as const) node.on(type, () => events.push(type));
  await cluster.clock.until(() => node.participation.type === 'active');
  return events;
}

test('H61 founders with different first states found nothing, name create, and found once they agree', async (t) => {
  const cluster = new MemberCluster();
  for (const id of ['a', 'b', 'c']) await cluster.start(id, id === 'a' ? withData : empty);
  await cluster.clock.pass(2_000);
  for (const id of ['a', 'b', 'c']) t.is(cluster.node(id).clusterId, undefined);
  for (const id of ['a', 'b']) t.regex(String(await add(cluster, id).catch((error) => error)), difference, id);
  for (const id of ['a', 'b', 'c']) await cluster.stop(id);
  await cluster.startAll(empty);
  await add(cluster, 'b');
  t.is(await countOn(cluster, 'a'), 1);
});

test('founders compare their first states with the digest of verify, and not at all without verify', async (t) => {
  for (const verify of [{ digest: () => 'equal' }, false]) {
    const cluster = new MemberCluster();
    for (const id of ['a', 'b', 'c']) await cluster.start(id, id === 'a' ? withData : empty, { features: { verify } });
    await cluster.clock.pass(2_000);
    t.not(cluster.node('a').clusterId, undefined);
  }
});

test('H61 a node with another first state is refused by a member that still has its own, also after a restart', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(withData);
  // Snapshots leave the application's state out until it has applied an entry.
  await cluster.clock.run(cluster.node('a').locks.using('report', () => {}));
  await cluster.restart('a', withData);
  await add(cluster, 'a');
  await cluster.clock.run(cluster.node('a').members.add({ id: 'b' }));
  const node = await cluster.start('b', empty);
  await cluster.clock.pass(2_000);
  t.is(node.clusterId, undefined);
  t.regex(String(node.failure), difference);
  t.is(await countOn(cluster, 'a'), 101);
  await cluster.restart('b', withData);
  t.is(await countOn(cluster, 'b'), 101);
});

test('H61 nodes get the state of a member that no longer has its first one, and do not vouch for their own', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(withData);
  await add(cluster, 'a');
  await cluster.restart('a', empty);
  await join(cluster, 'b', empty);
  await join(cluster, 'c', empty, { members: ['b'] });
  for (const id of ['a', 'b', 'c']) t.is(await countOn(cluster, id), 101, id);
  await add(cluster, 'c');
  await cluster.clock.pass(180_000);
  for (const id of ['a', 'b', 'c']) t.is(await countOn(cluster, id), 102, id);
});

test('a node that joins and needs a snapshot takes calls at once, and warns of nothing', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(withData);
  await add(cluster, 'a');
  await cluster.restart('a', withData);
  await cluster.clock.run(cluster.node('a').members.add({ id: 'b' }));
  cluster.warnings.length = 0;
  const startedAt = cluster.clock.now;
  await cluster.start('b', withData, { members: ['a', 'b'] });
  await add(cluster, 'b');
  t.is(await countOn(cluster, 'b'), 102);
  t.true(cluster.clock.now - startedAt < 4_000, `${cluster.clock.now - startedAt} ms`);
  t.deepEqual(cluster.warnings, []);
});

test('H61 two nodes that join at once do not vouch for each other', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(withData);
  await add(cluster, 'a');
  await cluster.restart('a', withData);
  for (const id of ['b', 'c']) await cluster.start(id, empty, { members: ['a', 'b', 'c'] });
  for (const id of ['b', 'c']) await cluster.clock.run(cluster.node('a').members.add({ id }));
  await cluster.clock.pass(30_000);
  for (const id of ['b', 'c']) t.is(await countOn(cluster, id), 101, id);
});

test('H61 a founder that has lost its disk never applies the log to its own first state, also after a restart', async (t) => {
  const cluster = await new MemberCluster().startAll(withData);
  await add(cluster, 'a');
  const noSnapshots = { features: { catchUp: false } };
  for (const id of ['a', 'b']) await cluster.restart(id, withData, noSnapshots);
  await cluster.stop('c');
  const disk = new TestDisk();
  for (let life = 0; life < 2; life += 1) {
    const node = await cluster.start('c', empty, { storage: disk.storage() });
    await cluster.clock.pass(10_000);
    t.like(node, { status: 'lagging', round: 0 });
    if (life === 0) await cluster.stop('c');
  }
  await cluster.restart('a', withData);
  await cluster.clock.pass(30_000);
  t.is(await countOn(cluster, 'c'), 101);
});

test('H61 founders with a plain state, and with one beside locks, compare only that state', async (t) => {
  for (const count of [100, 0]) {
    const cluster = new MemberCluster(['a', 'b']);
    await cluster.start('a', undefined, { state: stateFrom(100), locks: false });
    await cluster.start('b', undefined, { state: stateFrom(count) });
    await cluster.clock.pass(2_000);
    t.is(cluster.node('a').clusterId !== undefined, count === 100);
  }
});

test('a node with the same first state, or without a state of its own, reads the log from its beginning', async (t) => {
  const cluster = await new MemberCluster(['a']).startAll(withData);
  await add(cluster, 'a');
  t.deepEqual(await join(cluster, 'b', withData), []);
  t.is(await countOn(cluster, 'b'), 101);

  const locking = await new MemberCluster(['a']).startAll(undefined);
  await locking.clock.run(locking.node('a').locks.using('report', () => {}));
  await locking.restart('a', undefined);
  t.deepEqual(await join(locking, 'b', undefined), []);
});

test('H61 after a switch of the version, a node joins without the previous definition, and gets the state', async (t) => {
  const second = { version: 2, queries: { count: (state: ReturnType<typeof counter>) => state.freeze() } };
  const both = defineMember({ ...second, state: stateFrom(100), previous: empty, migrate: (count) => count });
  const cluster = await new MemberCluster(['a']).startAll(both);
  await cluster.clock.pass(5_000);
  await add(cluster, 'a');
  await join(cluster, 'b', defineMember({ ...second, state: stateFrom(100) }));
  t.is(await countOn(cluster, 'b'), 101);
});

test('a node joins a restarted member whose own digest also covers the locks', async (t) => {
  const digest = (state: { freeze(): unknown }) => JSON.stringify(state.freeze());
  const more = { features: { verify: { digest } } };
  const cluster = await new MemberCluster(['a']).startAll(withData, more);
  await cluster.clock.run(cluster.node('a').locks.using('report', () => {}));
  await cluster.restart('a', withData, more);
  await join(cluster, 'b', withData, more);
  t.is(await countOn(cluster, 'b'), 100);
});

test('H61 founders compare the first states of each version that both have', async (t) => {
  const second = (count: number) =>
    defineMember({ version: 2, state: stateFrom(count), previous: empty, migrate: (stored) => stored });
  for (const [other, isFounded] of [
    [second(0), false],
    [second(100), true],
    [empty, true],
  ] as const) {
    const cluster = new MemberCluster(['a', 'b']);
    await cluster.start('a', second(100));
    await cluster.start('b', other);
    await cluster.clock.pass(2_000);
    t.is(cluster.node('a').clusterId !== undefined, isFounded);
    if (!isFounded) t.regex(String(cluster.node('a').failure), difference);
  }
});
