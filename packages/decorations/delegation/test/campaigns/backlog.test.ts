// Goal: a change of leader costs the same, however many appends are waiting. Method: count the attempts of a backlog on a virtual clock.
import { type AppendError, type AppendOptions, backoff, never } from '@paxakos/core';
import test from 'ava';
import { ledCluster, type StartOptions, type TestCluster } from '../test-cluster.ts';
import { add } from '../test-state.ts';

/** Returns a cluster in which `c` has sent 1,000 appends to the dead leader `a`. Messages take 50 ms. */
async function clusterWithBacklog(options: AppendOptions = {}, start: StartOptions = {}) {
  const cluster = await ledCluster(start);
  await cluster.append('c', add());
  cluster.kill('a');
  cluster.network.setAll({ delayMs: 50 });
  cluster.landed.length = 0;
  const entries = Array.from({ length: 1_000 }, () => add());
  const appends = Promise.allSettled(entries.map((entry) => cluster.node('c').append(entry, options)));
  await cluster.clock.pass(1);
  return { appends, cluster, ids: entries.map(({ id }) => id) };
}

/** Lets `c` learn of a bid that cannot win, so that its appends move to `b`, and stay there. */
async function stall(cluster: TestCluster): Promise<void> {
  cluster.network.link('c', 'b').set({ loss: 1 });
  cluster.bid('b').catch(() => {});
  await cluster.clock.pass(100);
}

const errorsOf = (results: readonly PromiseSettledResult<unknown>[]): AppendError[] =>
  results.flatMap((result) => (result.status === 'rejected' ? [result.reason as AppendError] : []));

test('backlog: after a change of leader, 128 appends move at first, and two more for each commit', async (t) => {
  const { appends, cluster, ids } = await clusterWithBacklog();
  const { delegation } = cluster.node('c');
  t.is(delegation.inFlight, 1_000);
  const bid = cluster.bid('b');
  const counts: number[] = [];
  for (let step = 0; step < 150; step += 1) {
    await cluster.clock.pass(10);
    if (delegation.inFlight !== counts.at(-1)) counts.push(delegation.inFlight);
  }
  t.deepEqual(counts, [1_000, 128, 256, 512, 104, 0]);
  t.deepEqual(errorsOf(await appends), []);
  t.deepEqual((await cluster.log('c')).slice(2), ids, 'each entry takes effect once, and in order');

  const more = Array.from({ length: 3_000 }, () => cluster.node('c').append(add()));
  t.is(delegation.inFlight, 3_000, 'the limit has ended');
  await cluster.clock.run(Promise.all([bid, ...more]));
  await cluster.stopAll();
});

test('backlog: an append that waits for its turn is not sent again if its entry is applied in the meantime', async (t) => {
  const cluster = await ledCluster();
  await cluster.append('c', add());
  cluster.network.setAll({ delayMs: 50 });
  cluster.landed.length = 0;
  const appends = Array.from({ length: 500 }, () => cluster.node('c').append(add()));
  // The leader dies after it has proposed the entries.
  await cluster.clock.pass(75);
  cluster.kill('a');
  await cluster.clock.pass(50);
  await cluster.clock.run(Promise.all([cluster.bid('b'), ...appends]));
  await cluster.clock.pass(1_000);
  t.true(cluster.landed.filter(({ at }) => at === 'b').length <= 128);
  t.is((await cluster.log('c')).length, 502);
  await cluster.stopAll();
});

test('backlog: after a second change of leader, the interrupted appends go before the later ones', async (t) => {
  const { appends, cluster, ids } = await clusterWithBacklog();
  await stall(cluster);
  cluster.network.link('c', 'b').set({ loss: 0 });
  cluster.stepDown('b');
  await cluster.clock.run(Promise.all([cluster.bid('c'), appends]));
  const log = await cluster.log('c');
  t.is(log.length, 1_002);
  t.true(log.indexOf(ids[0] as string) < log.indexOf(ids[300] as string));
  await cluster.stopAll();
});

test('backlog: if the likely leader refuses all appends, their node bids itself', async (t) => {
  const { appends, cluster } = await clusterWithBacklog();
  // Node b gives up its bid, but c does not learn of that.
  cluster.bid('b', { retry: never }).catch(() => {});
  await cluster.clock.pass(10);
  cluster.stepDown('b');
  t.deepEqual(errorsOf(await cluster.clock.run(appends)), []);
  t.is(cluster.node('c').status, 'leading');
  t.true(cluster.landed.filter(({ at }) => at === 'b').length <= 1_000);
  await cluster.stopAll();
});

// The length of the outage decides in which step of their retries the appends are when it ends.
for (const outageMs of [2_000, 7_000, 10_000])
  test(`backlog: appends that have waited while their node was cut off for ${outageMs} ms go to the leader afterwards`, async (t) => {
    const cluster = await ledCluster();
    const node = cluster.node('c');
    cluster.network.cut('c');
    const appends = Array.from({ length: 1_000 }, () => node.append(add()));
    await cluster.clock.pass(outageMs);
    cluster.landed.length = 0;
    // The bids of c are lost, but the leader answers its requests again.
    cluster.onFrame = (from, _to, frame) => from !== 'c' || Buffer.from(frame).includes('delegation');
    cluster.network.heal();
    await cluster.clock.run(Promise.all(appends));
    t.is(cluster.landed.filter(({ at }) => at === 'c').length, 0);
    await cluster.stopAll();
  });

test('backlog: many entries that cannot be encoded all fail, and do not limit other appends', async (t) => {
  const cluster = await ledCluster();
  const node = cluster.node('c');
  const invalid = Array.from({ length: 1_000 }, () => node.append(add(1n as never)));
  const errors = errorsOf(await cluster.clock.run(Promise.allSettled(invalid)));
  t.is(errors.filter(({ code }) => (code as string) === 'PAXAKOS_INVALID').length, 1_000);
  const valid = Array.from({ length: 1_000 }, () => node.append(add()));
  t.is(node.delegation.inFlight, 1_000);
  await cluster.clock.run(Promise.all(valid));
  await cluster.stopAll();
});

test('backlog: without a majority, the appends that wait for their turn end when their retry policy gives up', async (t) => {
  const { appends, cluster } = await clusterWithBacklog({ retry: backoff({ elapsedMsMax: 3_000 }) });
  await stall(cluster);
  cluster.network.cut('c');
  const startedAt = cluster.clock.now;
  const errors = errorsOf(await cluster.clock.run(appends));
  t.true(cluster.clock.now - startedAt < 7_000);
  t.is(errors.length, 1_000);
  t.deepEqual([...new Set(errors.map(({ effect }) => effect))], ['unknown'], 'the dead leader may have proposed them');
  await cluster.stopAll();
});

test('backlog: a signal ends the wait for a turn, and the effect is unknown only if the entry was sent before', async (t) => {
  const aborting = new AbortController();
  const { signal } = aborting;
  const { appends, cluster } = await clusterWithBacklog({ signal });
  await stall(cluster);
  const unsent = cluster.node('c').append(add(), { signal });
  aborting.abort();
  t.like(await cluster.clock.failure(unsent), { code: 'PAXAKOS_ABORTED', effect: 'none' });
  const errors = errorsOf(await cluster.clock.run(appends));
  t.deepEqual([...new Set(errors.map(({ code, effect }) => `${code} ${effect}`))], ['PAXAKOS_ABORTED unknown']);
  t.is(errors.length, 1_000);
  await cluster.stopAll();
});

test('backlog: the waiting appends are limited by queuedBytesMax, and end when the node stops', async (t) => {
  const { appends, cluster } = await clusterWithBacklog({}, { delegation: { queuedBytesMax: 100_000 } });
  await stall(cluster);
  t.like(await cluster.clock.failure(cluster.node('c').append(add())), { code: 'PAXAKOS_OVERLOADED', effect: 'none' });
  await cluster.clock.run(cluster.node('c').stop());
  t.deepEqual([...new Set(errorsOf(await appends).map(({ effect }) => effect))], ['unknown']);
  t.is(cluster.pending('c'), 0);
  await cluster.stopAll();
});

test('backlog: an append for particular rounds, or one that must not bid, does not wait for its turn', async (t) => {
  const { cluster } = await clusterWithBacklog();
  await stall(cluster);
  const appending = cluster.node('c').append(add(), { round: { from: 5_000 } });
  appending.catch(() => {});
  t.is(cluster.node('c').delegation.inFlight, 129);
  const requiring = cluster.node('c').append(add(), { leadership: 'require' });
  requiring.catch(() => {});
  t.is(cluster.node('c').delegation.inFlight, 130);
  await cluster.stopAll();
});
