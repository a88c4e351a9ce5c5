// Goal: appends still go to the leader after the bid of another node has failed. Method: voters that support one node only.
import { type AppendFunction, indefinitely, never, type Voter } from '@paxakos/core';
import test from 'ava';
import { ledCluster, TestCluster } from './test-cluster.ts';
import { add, type Op } from './test-state.ts';

/** Supports only `a` as a candidate. */
const supportsOnlyA: Voter<Op> = {
  contemplateCandidate: ({ candidate }) => (candidate === 'a' ? { vote: 'yea' } : { vote: 'abstain' }),
};

async function clusterForA() {
  const cluster = new TestCluster();
  const below = new Map<string, AppendFunction>();
  for (const id of cluster.ids) {
    const layer = (next: AppendFunction): AppendFunction => {
      below.set(id, next);
      return next;
    };
    await cluster.start(id, { voter: supportsOnlyA, below: layer });
  }
  await cluster.clock.until(() => cluster.nodes.every((node) => node.participation.type === 'active'));
  return { cluster, bid: (id: string) => below.get(id)?.(add(), { retry: never }) ?? Promise.reject(new Error(id)) };
}

test("delegation: appends still go to the leader after another node's bid has failed", async (t) => {
  const { cluster, bid } = await clusterForA();
  await cluster.lead('a');
  t.is(((await cluster.clock.failure(bid('c'))) as { code?: string }).code, 'PAXAKOS_NO_QUORUM');
  t.is(cluster.node('b').leader, 'a');
  await cluster.clock.pass(10);
  await cluster.append('a', add());
  await cluster.level();
  cluster.landed.length = 0;
  for (const id of ['b', 'c']) await cluster.append(id, add());
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['a', 'a'],
  );
  t.is(cluster.node('a').status, 'leading');
  await cluster.stopAll();
});

test('delegation: an append that begins while there is no leader goes to the next leader', async (t) => {
  const { cluster, bid } = await clusterForA();
  const entry = add();
  const append = cluster.clock.run(cluster.node('c').append(entry, { retry: indefinitely() }));
  await cluster.clock.pass(100);
  await cluster.clock.run(bid('a'));
  await append;
  t.is(cluster.landed[0]?.at, 'c');
  t.is(cluster.landed.at(-1)?.at, 'a');
  await cluster.level();
  t.is(await cluster.count('c', entry.id), 1);
  await cluster.stopAll();
});

/** Returns a cluster whose leader `a` has died, and in which messages take 50 ms. Also returns the ids of the next leaders. */
async function leaderlessCluster(): Promise<{ cluster: TestCluster; elected: string[] }> {
  const cluster = await ledCluster();
  cluster.kill('a');
  cluster.network.setAll({ delayMs: 50 });
  const elected: string[] = [];
  for (const node of cluster.nodes)
    node.on('statusChange', ({ to }) => {
      if (to === 'leading') elected.push(node.id);
    });
  return { cluster, elected };
}

test('delegation: a candidate holds the appends of other nodes until it has won', async (t) => {
  const { cluster, elected } = await leaderlessCluster();
  // The promise of `c` is lost, so the append reaches `b` during its bid.
  cluster.network.link('c', 'b').set({ loss: 1 });
  const bid = cluster.bid('b');
  await cluster.clock.pass(60);
  cluster.network.link('c', 'b').set({ loss: 0, delayMs: 1 });
  cluster.network.link('b', 'c').set({ delayMs: 1 });
  await cluster.append('c', add(), { retry: never });
  await cluster.clock.run(bid);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['b'],
  );
  t.deepEqual(elected, ['b']);
  await cluster.stopAll();
});

test('delegation: a candidate keeps its own appends, although it has seen an earlier bid', async (t) => {
  const { cluster, elected } = await leaderlessCluster();
  cluster.network.link('c', 'b').set({ loss: 1 });
  cluster.bid('b', { retry: never }).catch(() => {});
  await cluster.clock.pass(100);
  cluster.network.link('c', 'b').set({ loss: 0 });
  const bid = cluster.bid('c');
  await cluster.clock.pass(1);
  const append = cluster.node('c').append(add());
  t.is(cluster.node('c').delegation.inFlight, 0);
  await cluster.clock.run(Promise.all([bid, append]));
  t.deepEqual(elected, ['c']);
  await cluster.stopAll();
});

test('delegation: an append that waits for a bid of its own node does not depose a new leader', async (t) => {
  const cluster = new TestCluster();
  for (const id of cluster.ids) await cluster.start(id, id === 'c' ? { tuning: { backoffMs: 1_000 } } : {});
  await cluster.lead('c');
  // A leader that steps down does not bid again for at least 500 ms.
  cluster.stepDown('c');
  const append = cluster.node('c').append(add());
  await cluster.clock.pass(100);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['c'],
  );
  await cluster.clock.run(Promise.all([cluster.bid('b'), append]));
  await cluster.clock.pass(3_000);
  t.is(cluster.node('b').status, 'leading');
  await cluster.stopAll();
});

test('delegation: a deposed leader names the candidate, even if the appender has not seen the bid', async (t) => {
  const cluster = await ledCluster();
  cluster.network.setAll({ delayMs: 10 });
  // Node b learns of its majority only later, and c hears from b later still.
  cluster.network.link('a', 'b').set({ delayMs: 80 });
  cluster.network.link('b', 'c').set({ delayMs: 100 });
  const bid = cluster.bid('b');
  await cluster.clock.pass(15);
  await cluster.append('c', add());
  await cluster.clock.run(bid);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['a', 'b'],
  );
  await cluster.stopAll();
});

for (const appender of ['a', 'c'])
  test(`delegation: a leader does not bid again for an append of ${appender} that arrives in the turn in which it is deposed`, async (t) => {
    const cluster = new TestCluster();
    await cluster.startAll();
    await cluster.lead('a');
    await cluster.append('c', add());
    // The frames for `a` are held, and then delivered in one turn.
    const held = cluster.hold('a');
    const early = appender === 'c' ? cluster.node('c').append(add()) : undefined;
    await cluster.clock.pass(5);
    cluster.network.cut('b', 'c');
    const bid = cluster.bid('b');
    await cluster.clock.pass(5);
    cluster.network.link('b', 'a').set({ delayMs: 100 });
    const append = early ?? cluster.node('a').append(add());
    held.deliver();
    await cluster.clock.pass(50);
    cluster.network.heal();
    await cluster.clock.run(Promise.all([bid, append]));
    await cluster.clock.pass(3_000);
    const prepares = cluster.events('c', 'directive').filter(({ kind }) => kind === 'prepare');
    t.is(new Set(prepares.filter(({ leader }) => leader === 'a').map(({ number }) => number.counter)).size, 1);
    await cluster.stopAll();
  });

test('delegation: an append does not go back and forth between a failed candidate and a dead leader', async (t) => {
  const { cluster, elected } = await leaderlessCluster();
  cluster.network.link('c', 'b').set({ loss: 1 });
  await cluster.clock.failure(cluster.bid('b', { retry: never }));
  cluster.network.link('c', 'b').set({ loss: 0 });
  await cluster.append('c', add(), { retry: never });
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['b', 'c'],
  );
  t.deepEqual(elected, ['c']);
  await cluster.stopAll();
});

test('delegation: an append does not go back and forth between a failed candidate and the leader that it has deposed', async (t) => {
  const cluster = await ledCluster();
  for (const id of ['a', 'c']) cluster.network.link(id, 'b').set({ loss: 1 });
  await cluster.clock.failure(cluster.bid('b', { retry: never }));
  cluster.stepDown('b');
  for (const id of ['a', 'c']) cluster.network.link(id, 'b').set({ loss: 0 });
  await cluster.append('c', add(), { retry: never });
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['b', 'a', 'c'],
  );
  await cluster.stopAll();
});
