// Goal: all appends with one ticket take effect once and return the same result, on any node and after any restart.
import test from 'ava';
import { jsonCodec, type SessionTicket } from '../../src/index.ts';
import { startedCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

const sessionOf = (cluster: TestCluster, id = 'a') => cluster.clock.run(cluster.node(id).session());

/** Resolves to the round and the outcome of an append. */
async function resultOf(cluster: TestCluster, id: string, entry: ReturnType<typeof add>, session: SessionTicket) {
  const commit = await cluster.clock.run(cluster.node(id).append(entry, { session }));
  return [commit.round, await cluster.clock.run(commit.applied())];
}

test('session: a repeated append takes effect once, and returns the first round and outcome on every node', async (t) => {
  const cluster = await startedCluster();
  const ticket = (await sessionOf(cluster)).next();
  const entry = add(5);
  const first = await resultOf(cluster, 'a', entry, ticket);
  await cluster.append('a', add(1));
  for (const id of ['a', 'b', 'c']) t.deepEqual(await resultOf(cluster, id, entry, structuredClone(ticket)), first);
  await cluster.level();
  t.is(first[1], 5);
  t.is(cluster.ledger('c').sum, 6);
  t.is(cluster.events('c', 'apply').filter((event) => event.entry?.id === entry.id).length, 1);
  await cluster.stopAll();
});

test('session: beginning a session adds nothing to the log', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const { committed } = cluster.node('a');
  await sessionOf(cluster, 'b');
  t.is(cluster.node('a').committed, committed);
  await cluster.stopAll();
});

test('session: two nodes that append the same ticket at once get the same result', async (t) => {
  const cluster = await startedCluster();
  const ticket = (await sessionOf(cluster)).next();
  const entry = add(2);
  const commits = await cluster.clock.run(
    Promise.all(cluster.nodes.map((node) => node.append(entry, { session: ticket }))),
  );
  t.is(new Set(commits.map(({ round }) => round)).size, 1);
  t.deepEqual(await Promise.all(commits.map((commit) => commit.applied())), [2, 2, 2]);
  await cluster.stopAll();
});

test('session: tickets and outcomes survive a restart of all nodes, from the log and from a snapshot', async (t) => {
  const cluster = await startedCluster({ disks: true });
  const ticket = (await sessionOf(cluster)).next();
  const entry = add(7);
  const first = await resultOf(cluster, 'a', entry, ticket);
  await cluster.level();
  await cluster.stop('a');
  await cluster.stop('b');
  cluster.kill('c');
  await cluster.startAll();
  for (const id of ['a', 'b', 'c']) t.deepEqual(await resultOf(cluster, id, entry, ticket), first);
  t.deepEqual(cluster.logs(), [[entry.id], [entry.id], [entry.id]]);
  await cluster.stopAll();
});

test('session: an append gets its outcome from an installed snapshot that contains its entry', async (t) => {
  const cluster = await startedCluster();
  const ticket = (await sessionOf(cluster)).next();
  await cluster.append('c', add(1));
  await cluster.level();
  cluster.network.cut('c');
  const entry = add(4);
  const appending = cluster.node('c').append(entry, { session: ticket });
  const first = await resultOf(cluster, 'a', entry, ticket);
  await cluster.clock.run(
    cluster
      .node('c')
      .installSnapshot(await cluster.clock.run(cluster.node('a').takeSnapshot({ consistency: 'stale' }))),
  );
  const commit = await cluster.clock.run(appending);
  t.deepEqual([commit.round, await commit.applied()], first);
  cluster.network.heal();
  await cluster.stopAll();
});

test('session: the nodes forget a ticket once all tickets up to it are acknowledged, and never apply it again', async (t) => {
  const cluster = await startedCluster();
  const session = await sessionOf(cluster);
  const [one, two] = [session.next(), session.next()];
  await resultOf(cluster, 'a', add(1), one);
  const second = await resultOf(cluster, 'a', add(1), two);
  session.acknowledge(two);
  await resultOf(cluster, 'a', add(1), session.next());
  t.deepEqual(await resultOf(cluster, 'b', add(1), two), second, 'ticket 1 is still open');
  session.acknowledge(one);
  await resultOf(cluster, 'b', add(1), session.next());
  const error = await cluster.clock.failure(cluster.node('b').append(add(1), { session: one }));
  t.like(error, { code: 'PAXAKOS_SESSION_EXPIRED', effect: 'unknown' });
  t.is(cluster.ledger('b').sum, 4);
  await cluster.stopAll();
});

test('session: an outcome that the codec refuses reaches the first caller, and a repeated append says that it is lost', async (t) => {
  const encode = (value: unknown): Uint8Array => {
    if (value === 13) throw new Error('unlucky');
    return jsonCodec.encode(value);
  };
  const cluster = await startedCluster({}, { codec: { ...jsonCodec, encode } });
  const ticket = (await sessionOf(cluster)).next();
  const [round, outcome] = await resultOf(cluster, 'a', add(13), ticket);
  t.is(outcome, 13);
  const again = await cluster.clock.run(cluster.node('a').append(add(13), { session: ticket }));
  t.is(again.round, round as number);
  await t.throwsAsync(again.applied(), {
    code: 'PAXAKOS_DISORIENTED',
    message: /has taken effect in round \d+, but its outcome was not kept/,
  });
  t.like(await again.applied().catch((error: unknown) => error), { effect: 'unknown' });
  t.is(cluster.ledger('a').sum, 13);
  await cluster.stopAll();
});

test('session: append refuses anything but a ticket, and acknowledge refuses the ticket of another session', async (t) => {
  const cluster = await startedCluster();
  const [session, other] = [await sessionOf(cluster), await sessionOf(cluster)];
  const ticket = session.next();
  for (const wrong of [
    session,
    null,
    'a',
    { ...ticket, number: 0 },
    { ...ticket, since: 0.5 },
    { ...ticket, session: 'x' },
  ])
    await t.throwsAsync(cluster.node('a').append(add(), { session: wrong as never }), { message: /session\.next\(\)/ });
  t.throws(() => other.acknowledge(ticket), { code: 'PAXAKOS_INVALID' });
  await cluster.stopAll();
});
