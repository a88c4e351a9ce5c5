// Goal: the death of a leader ends no delegated append as unknown, and no entry takes effect twice.
import { type AppendError, never, type SessionTicket } from '@paxakos/core';
import { TicketIssuer } from '@paxakos/core/internal';
import test from 'ava';
import { ledCluster, type TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Starts a cluster that `a` leads, and to which `b` has delegated an append. */
async function usedCluster(): Promise<TestCluster> {
  const cluster = await ledCluster();
  await cluster.append('b', add(0));
  cluster.landed.length = 0;
  return cluster;
}

/** Lets 4,096 new sessions append, so that all earlier sessions expire. */
async function expireSessions(cluster: TestCluster, id: string): Promise<void> {
  const node = cluster.node(id);
  const ticket = (): SessionTicket => new TicketIssuer(cluster.random, node.committed, false).next();
  await cluster.clock.run(Promise.all(Array.from({ length: 4_096 }, () => node.append(add(0), { session: ticket() }))));
}

test('delegation: if the leader dies after it has committed an entry, the repeated entry returns the first round and outcome', async (t) => {
  const cluster = await usedCluster();
  const before = await cluster.node('a').read(({ sum }) => sum, { consistency: 'stale' });
  cluster.onFrame = (from, to) => from !== 'a' || to !== 'b';
  const entry = add(5);
  const append = cluster.node('b').append(entry);
  await cluster.clock.until(() => cluster.node('c').round === 3);
  cluster.kill('a');
  await cluster.elect('c');
  const commit = await cluster.clock.run(append);
  t.deepEqual([commit.round, await cluster.clock.run(commit.applied())], [3, before + 5]);
  await cluster.level();
  t.is(await cluster.count('c', entry.id), 1);
  await cluster.stopAll();
});

test('delegation: if the last attempt has no effect, the error still reports an earlier attempt with an unknown effect', async (t) => {
  const cluster = await usedCluster();
  cluster.onFrame = (from, to) => (from !== 'b' ? to !== 'b' : to === 'a');
  const entry = add();
  const error = (await cluster.clock.failure(cluster.node('b').append(entry))) as AppendError;
  t.is(error.effect, 'unknown');
  t.is(await cluster.count('a', entry.id), 1);
  await cluster.stopAll();
});

test('delegation: if an attempt moves on to a new leader and fails there, the error reports the copy at the former leader', async (t) => {
  const cluster = await usedCluster();
  cluster.onFrame = (from, to) => from !== 'a' || to !== 'b';
  const entry = add();
  const append = cluster.node('b').append(entry, { retry: never });
  const failure = append.catch((error: unknown) => error);
  await cluster.clock.until(() => cluster.node('c').round === 3);
  // The node hears of the new leader, but can neither reach it nor fetch the entry.
  cluster.onFrame = (from, to) => from !== 'b' && (from !== 'a' || to !== 'b');
  await cluster.elect('c');
  t.like(await cluster.clock.run(failure), { effect: 'unknown' });
  t.is(await cluster.count('c', entry.id), 1);
  await cluster.stopAll();
});

test('delegation: an append without retries, or for particular rounds, is not repeated if the leader is silent', async (t) => {
  for (const options of [{ retry: never }, { round: { from: 1 } }]) {
    const cluster = await usedCluster();
    cluster.kill('a');
    t.like(await cluster.clock.failure(cluster.node('b').append(add(), options)), {
      code: 'PAXAKOS_DECORATION',
      effect: 'unknown',
    });
    t.deepEqual(cluster.landed, []);
    await cluster.stopAll();
  }
});

test("delegation: a caller's ticket works through the leader, and returns the same outcome on each node", async (t) => {
  const cluster = await usedCluster();
  const session = (await cluster.clock.run(cluster.node('b').session())).next();
  const entry = add(2);
  const first = await cluster.append('b', entry, { session });
  await cluster.append('a', add(10));
  for (const id of ['b', 'c', 'a']) t.is(await cluster.append(id, entry, { session }), first);
  t.is(await cluster.count('a', entry.id), 1);
  t.deepEqual([...new Set(cluster.landed.map(({ at }) => at))], ['a']);
  await cluster.stopAll();
});

test('delegation: a node whose session has expired begins a new one, and the caller does not notice', async (t) => {
  const cluster = await usedCluster();
  await expireSessions(cluster, 'a');
  const entry = add();
  await cluster.append('b', entry);
  t.is(cluster.landed.filter(({ id }) => id === entry.id).length, 2);
  t.is(await cluster.count('b', entry.id), 1);
  await cluster.stopAll();
});

test("delegation: an append does not report that the caller's ticket has expired if an earlier attempt may have used it", async (t) => {
  const cluster = await usedCluster();
  const ticket = (await cluster.clock.run(cluster.node('b').session())).next();
  cluster.onFrame = (_, to) => to !== 'b';
  const entry = add();
  // The second attempt begins after the session has expired.
  const retry = ({ attempts }: { readonly attempts: number }): number | undefined =>
    attempts === 1 ? 10_000 : undefined;
  const append = cluster.node('b').append(entry, { session: ticket, retry });
  const failure = append.catch((error: unknown) => error);
  await cluster.clock.pass(3_000);
  await expireSessions(cluster, 'a');
  // The node gets the leader's answer, but not the log.
  cluster.onFrame = (_, to, frame) => to !== 'b' || Buffer.from(frame).includes('delegation');
  t.like(await cluster.clock.run(failure), { code: 'PAXAKOS_DECORATION', effect: 'unknown' });
  t.is(await cluster.count('a', entry.id), 1);
  await cluster.stopAll();
});
