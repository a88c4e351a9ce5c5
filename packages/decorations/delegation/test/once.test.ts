// Goal (H51-H54): whatever messages are lost, late or repeated, and whichever node dies, an entry takes effect at most once, and
// `append` reports the correct effect.
// Method: faults at each step of a delegated append; the log then shows what was committed.
import { AppendError, isPaxakosError, never } from '@paxakos/core';
import { TestDisk } from '@paxakos/testing';
import test from 'ava';
import { NoAnswerError } from '../src/index.ts';
import { ledCluster, TestCluster } from './test-cluster.ts';
import { add } from './test-state.ts';

/** Starts a cluster that `a` leads, and in which `b` has a session with `a`. */
async function clusterWithSession(seed = 1): Promise<TestCluster> {
  const cluster = await ledCluster({}, ['a', 'b', 'c'], seed);
  await cluster.append('b', add());
  cluster.landed.length = 0;
  return cluster;
}

/** Resolves to the round of a commit, or to the error of the append. */
function ending(promise: Promise<{ readonly round: number }>): Promise<number | AppendError> {
  return promise.then(
    ({ round }) => round,
    (error: unknown) => {
      if (error instanceof AppendError) return error;
      throw error;
    },
  );
}

test('H51: the node asks again for a lost answer, and the entry is committed once', async (t) => {
  const cluster = await clusterWithSession();
  const back = cluster.network.link('a', 'b');
  const entry = add();
  const append = cluster.node('b').append(entry);
  back.set({ isCut: true });
  await cluster.clock.until(() => cluster.node('c').round >= 3);
  await cluster.clock.pass(600);
  t.is(cluster.node('b').delegation.inFlight, 1);
  back.set({ isCut: false });
  const { round } = await cluster.clock.run(append);
  t.is(round, 3);
  await cluster.level();
  t.is(await cluster.count('b', entry.id), 1);
  t.is(cluster.landed.length, 1);
  await cluster.stopAll();
});

test('H53: without an answer, the effect is unknown, and the entry is not appended again', async (t) => {
  const cluster = await clusterWithSession();
  const entry = add();
  const append = ending(cluster.node('b').append(entry, { retry: never }));
  cluster.network.link('a', 'b').set({ isCut: true });
  cluster.network.link('c', 'b').set({ isCut: true });
  const error = (await cluster.clock.run(append)) as AppendError;
  t.is(error.code, 'PAXAKOS_DECORATION');
  t.is(error.effect, 'unknown');
  t.true(error.cause instanceof NoAnswerError);
  t.true(isPaxakosError(error.cause, 'PAXAKOS_NO_ANSWER'));
  t.is((error.cause as NoAnswerError).delegatee, 'a');
  cluster.network.heal();
  await cluster.clock.pass(5_000);
  await cluster.level();
  t.is(await cluster.count('b', entry.id), 1);
  t.is(cluster.landed.length, 1);
  await cluster.stopAll();
});

test('delegation: an append succeeds without an answer if its entry appears in the log', async (t) => {
  const cluster = await clusterWithSession();
  const entry = add(3);
  // Only the leader sends answers, and they are lost. But `b` also receives the log from `c`.
  const append = cluster.node('b').append(entry);
  cluster.network.link('a', 'b').set({ isCut: true });
  await cluster.clock.until(() => cluster.node('c').round >= 3);
  cluster.kill('a');
  const next = add();
  const [commit] = await cluster.clock.run(Promise.all([append, cluster.node('c').append(next)]));
  t.is(commit.round, 3);
  t.is(await cluster.clock.run(commit.applied()), 5);
  t.is(await cluster.count('b', entry.id), 1);
  await cluster.stopAll();
});

test('H54: an entry is never committed twice, even if the leader dies before it proposes the entry', async (t) => {
  const cluster = await clusterWithSession();
  const entry = add();
  cluster.network.link('a', 'c').set({ isCut: true });
  const append = ending(cluster.node('b').append(entry));
  await cluster.clock.until(() => cluster.landed.length === 1);
  cluster.network.link('a', 'b').set({ isCut: true });
  cluster.kill('a');
  const came = await cluster.clock.run(append);
  if (came instanceof AppendError) t.is(came.effect, 'unknown');
  await cluster.append('c', add());
  await cluster.level();
  t.is(await cluster.count('b', entry.id), came instanceof AppendError ? 0 : 1);
  await cluster.stopAll();
});

test('delegation: an entry takes effect once if the leader restarts after it has proposed the entry', async (t) => {
  const cluster = new TestCluster();
  const disk = new TestDisk();
  await Promise.all([cluster.start('a', { storage: disk.storage() }), cluster.start('b'), cluster.start('c')]);
  await cluster.lead('a');
  await cluster.append('b', add());
  cluster.landed.length = 0;
  cluster.network.link('a', 'b').set({ isCut: true });
  cluster.network.link('a', 'c').set({ isCut: true });
  const entry = add();
  const append = ending(cluster.node('b').append(entry));
  await cluster.clock.until(() => cluster.landed.length === 1);
  cluster.kill('a');
  disk.crash();
  cluster.network.heal();
  await cluster.start('a', { storage: disk.storage() });
  // The restarted node may commit the proposal from its disk before it is asked about the request.
  t.is(await cluster.clock.run(append), 3);
  await cluster.clock.pass(3_000);
  // Another append succeeds in a new session with the restarted node.
  const after = add();
  await cluster.append('b', after);
  await cluster.level();
  t.is(await cluster.count('b', after.id), 1);
  // The restarted node has found the entry on its disk.
  t.is(await cluster.count('b', entry.id), 1);
  await cluster.stopAll();
});

test('delegation: a request that is cancelled before it arrives is appended locally, once', async (t) => {
  const cluster = await clusterWithSession();
  const there = cluster.network.link('b', 'a');
  const entry = add();
  there.set({ delayMs: 20_000 });
  const append = cluster.node('b').append(entry);
  await cluster.clock.pass(0);
  there.set({ isCut: true, delayMs: 0 });
  // After this time, `b` has cancelled the request, but still waits for the result.
  await cluster.clock.pass(2_300);
  there.set({ isCut: false });
  const { round } = await cluster.clock.run(append);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['b'],
  );
  t.true(round > 2);
  await cluster.clock.pass(30_000);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['b'],
  );
  t.is(await cluster.count('c', entry.id), 1);
  await cluster.stopAll();
});

test('delegation: a node that has not sent an entry yet appends it locally if the leader is silent', async (t) => {
  const cluster = await clusterWithSession();
  cluster.kill('a');
  const sent = add();
  const doubtful = ending(cluster.node('b').append(sent));
  await cluster.clock.pass(700);
  const waiting = add();
  const { round } = await cluster.clock.run(cluster.node('b').append(waiting));
  t.true(round > 2);
  t.true(Number(await cluster.clock.run(doubtful)) < round);
  await cluster.level();
  t.is(await cluster.count('c', waiting.id), 1);
  t.deepEqual(
    cluster.landed.map(({ at, id }) => [at, id]),
    [
      ['b', waiting.id],
      ['b', sent.id],
      // Its first copy has come out of turn.
      ['b', waiting.id],
    ],
  );
  await cluster.stopAll();
});

test('delegation: an append waiting on a silent leader goes to the next leader', async (t) => {
  const cluster = await clusterWithSession();
  cluster.kill('a');
  const doubtful = ending(cluster.node('b').append(add()));
  await cluster.clock.pass(700);
  const waiting = add();
  const append = cluster.node('b').append(waiting);
  // `c` does not know that `b` waits for a leader.
  const direct = cluster.clock.now;
  await cluster.clock.pass(100);
  const taken = cluster.node('c').append(add());
  await cluster.clock.run(append);
  t.true(cluster.clock.now - direct < 5_000);
  await cluster.clock.run(Promise.allSettled([taken, doubtful]));
  t.is(await cluster.count('b', waiting.id), 1);
  await cluster.stopAll();
});

test('delegation: an append that was sent to a dead leader succeeds soon after another node becomes the leader', async (t) => {
  const cluster = await ledCluster({ delegation: { answerMs: 20_000 } });
  await cluster.append('b', add());
  cluster.kill('a');
  const doubtful = ending(cluster.node('b').append(add()));
  await cluster.clock.pass(100);
  await cluster.elect('c');
  const from = cluster.clock.now;
  t.is(typeof (await cluster.clock.run(doubtful)), 'number');
  t.true(cluster.clock.now - from < 100, `${cluster.clock.now - from} ms`);
  await cluster.stopAll();
});

test('delegation: an entry that a replaced leader could not commit goes to the next leader', async (t) => {
  const cluster = await clusterWithSession();
  // `a` proposes the entry, but no node receives the proposal.
  cluster.onFrame = (from, to, frame) => from !== 'a' || (to === 'b' && frame.length < 300);
  const entry = { id: 'many', type: 'bytes', bytes: new Uint8Array(500) } as const;
  const append = cluster.node('b').append(entry);
  await cluster.clock.until(() => cluster.landed.length === 1);
  await cluster.clock.pass(10);
  // `c` becomes the leader without `a`, and commits another entry in the same round.
  await cluster.elect('c');
  await cluster.append('c', add());
  await cluster.clock.pass(2_100);
  cluster.onFrame = () => true;
  const { round } = await cluster.clock.run(append);
  t.true(round > 3, 'the round is later than the one in which `a` proposed the entry');
  await cluster.level();
  t.is(await cluster.count('b', 'many'), 1);
  t.deepEqual(
    cluster.landed.filter(({ id }) => id === 'many').map(({ at }) => at),
    ['a', 'c'],
  );
  await cluster.stopAll();
});

test('delegation: a lost request is sent again, and appended once', async (t) => {
  const cluster = await clusterWithSession();
  const there = cluster.network.link('b', 'a');
  there.set({ isCut: true });
  const entry = add();
  const append = cluster.node('b').append(entry);
  await cluster.clock.pass(300);
  t.is(cluster.landed.length, 0);
  there.set({ isCut: false });
  await cluster.clock.run(append, 500);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['a'],
  );
  await cluster.stopAll();
});

test('delegation: a delayed request is appended only once, even though it was resent', async (t) => {
  const cluster = await clusterWithSession();
  const there = cluster.network.link('b', 'a');
  there.set({ delayMs: 1_000 });
  const entry = add();
  const append = cluster.node('b').append(entry);
  await cluster.clock.pass(0);
  there.set({ delayMs: 0 });
  await cluster.clock.run(append, 600);
  await cluster.clock.pass(2_000);
  t.deepEqual(
    cluster.landed.map(({ at }) => at),
    ['a'],
  );
  t.is(await cluster.count('a', entry.id), 1);
  await cluster.stopAll();
});

test('delegation: two successive appends with the same id are not mixed up', async (t) => {
  const cluster = await clusterWithSession();
  const b = cluster.node('b');
  // Answers are short and proposals are long, so `b` receives only the answers.
  cluster.onFrame = (from, to, frame) => to !== 'b' || (from === 'a' && frame.length < 300);
  const entry = { id: 'many', type: 'bytes', bytes: new Uint8Array(500) } as const;
  const first = await cluster.clock.run(b.append(entry));
  cluster.onFrame = (_, to) => to !== 'b';
  const second = b.append(entry);
  await cluster.clock.until(() => cluster.node('c').committed === 4);
  t.is(b.round, 2);
  // Now `b` receives everything except the answer.
  cluster.onFrame = (from, to, frame) => to !== 'b' || from !== 'a' || frame.length >= 300;
  await cluster.clock.run(first.applied());
  cluster.onFrame = () => true;
  const rounds = [first.round, (await cluster.clock.run(second)).round];
  t.deepEqual(rounds, [3, 4]);
  await cluster.stopAll();
});

test('delegation: an append does not count as successful just because an earlier append with the same id succeeded', async (t) => {
  const cluster = await clusterWithSession();
  // `b` lacks the entry of `c`, whose append has succeeded.
  cluster.onFrame = (_, to) => to !== 'b';
  const first = await cluster.clock.run(cluster.node('c').append(add(1, 'same')));
  // The requests of `b` are long, and are lost.
  cluster.onFrame = (from, to, frame) => from !== 'b' || to !== 'a' || frame.length < 300;
  const append = cluster.node('b').append({ id: 'same', type: 'bytes', bytes: new Uint8Array(500) });
  await cluster.clock.until(() => cluster.node('b').round === first.round);
  cluster.onFrame = () => true;
  const second = await cluster.clock.run(append);
  t.is(second.round, first.round + 1);
  t.is(await cluster.clock.run(second.applied() as Promise<unknown>), 500);
  t.is(await cluster.count('b', 'same'), 2);
  await cluster.stopAll();
});

test('delegation: on a faulty network, an entry is committed at most once, and the reported effect is correct', async (t) => {
  for (let seed = 1; seed <= 5; seed += 1) {
    const cluster = await clusterWithSession(seed);
    cluster.network.setAll({ loss: 0.2, duplication: 0.3, delayMs: 2, jitterMs: 60 });
    const appends: { readonly id: string; readonly came: Promise<number | AppendError> }[] = [];
    for (let count = 0; count < 60; count += 1) {
      const entry = add();
      const node = cluster.node(['a', 'b', 'c'][count % 3] as string);
      appends.push({ id: entry.id, came: ending(node.append(entry)) });
      await cluster.clock.pass(20);
    }
    const all = await cluster.clock.run(Promise.all(appends.map(({ came }) => came)));
    cluster.network.setAll({ loss: 0, duplication: 0, delayMs: 0, jitterMs: 0 });
    await cluster.clock.pass(10_000);
    await cluster.append('b', add());
    await cluster.level();
    const log = await cluster.log('c');
    for (const [index, { id }] of appends.entries()) {
      const times = log.filter((other) => other === id).length;
      const came = all[index] as number | AppendError;
      if (typeof came === 'number') t.is(times, 1, id);
      else if (came.effect === 'none') t.is(times, 0, id);
      else t.true(times <= 1, id);
    }
    await cluster.stopAll();
  }
});
