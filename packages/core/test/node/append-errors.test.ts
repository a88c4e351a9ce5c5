// An append that fails rejects with the right class of `AppendError`, and with the correct effect (H53). The effect is `none` only if
// the entry is certain never to be committed.
import test from 'ava';
import {
  AbortedError,
  ConvergedError,
  DisorientedError,
  ExiledError,
  isPaxakosError,
  LostError,
  NoQuorumError,
  never,
  OverloadedError,
  PassiveError,
  RailroadedError,
  ShutDownError,
  UnacceptableError,
} from '../../src/index.ts';
import { startedCluster, TestCluster } from './test-cluster.ts';
import { add, type Op, setMembers } from './test-state.ts';

test('converged: an append fails if the requested rounds already contain other entries', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { round: { from: 1, to: 1 } }));
  t.true(error instanceof ConvergedError);
  t.like(error, { code: 'PAXAKOS_CONVERGED', effect: 'none', caughtUp: true, name: 'ConvergedError' });
  await cluster.stopAll();
});

test('lost: a follower rejects an append that requires leadership, and names the likely leader', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('c', add());
  const error = await cluster.clock.failure(cluster.node('b').append(add(), { leadership: 'require', retry: never }));
  t.true(error instanceof LostError);
  t.like(error, { code: 'PAXAKOS_LOST', effect: 'none', leader: 'c' });
  t.regex(String(error), /call append on "c", which seems to lead/);
  await cluster.stopAll();
});

/** Returns a cluster in which node a leads, is cut off from the others, and has just proposed `entry`. */
async function overtaken(): Promise<{
  cluster: TestCluster;
  appended: Promise<unknown>;
  entry: ReturnType<typeof add>;
}> {
  const cluster = await startedCluster({ tuning: { attemptMs: 600 } });
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('a');
  const entry = add(1_000);
  const appended = cluster.node('a').append(entry, { retry: never });
  appended.catch(() => {});
  return { cluster, appended, entry };
}

test('H53: no quorum: the effect is unknown if the entry was proposed', async (t) => {
  const { cluster, appended, entry } = await overtaken();
  const error = await cluster.clock.failure(appended);
  t.true(isPaxakosError(error, 'PAXAKOS_NO_QUORUM'));
  t.like(error, { effect: 'unknown' });
  // So far, only node a has accepted the entry. It is committed only if the next leader learns of it from node a.
  cluster.network.heal();
  await cluster.append('a', add());
  await cluster.level();
  t.true(cluster.ledger('b').log.includes(entry.id));
  await cluster.stopAll();
});

test('railroaded: an append fails without effect if a different entry is committed in its round', async (t) => {
  const cluster = await startedCluster({ tuning: { attemptMs: 5_000 } });
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('a');
  const entry = add(1_000);
  const appended = cluster.node('a').append(entry, { retry: never });
  await cluster.clock.pass(10);
  t.is(await cluster.append('b', add()), 2);
  cluster.network.heal();
  const error = await cluster.clock.failure(appended);
  t.true(error instanceof RailroadedError);
  t.like(error, { code: 'PAXAKOS_RAILROADED', effect: 'none', round: 2 });
  await cluster.level();
  for (const log of cluster.logs()) t.false(log.includes(entry.id));
  await cluster.stopAll();
});

test('H51: an append whose round went to another entry is retried and takes effect once', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('a');
  const entry = add(1_000);
  const appended = cluster.node('a').append(entry);
  await cluster.clock.pass(10);
  await cluster.append('b', add());
  cluster.network.heal();
  const commit = await cluster.clock.run(appended);
  t.is(await cluster.clock.run(commit.applied()), 1_002);
  await cluster.level();
  for (const log of cluster.logs()) t.is(log.filter((id) => id === entry.id).length, 1);
  await cluster.stopAll();
});

test('H51: an append is retried, but takes effect once, if all answers to the leader were lost', async (t) => {
  const cluster = await startedCluster({ tuning: { attemptMs: 500 } });
  await cluster.append('a', add());
  for (const id of ['b', 'c']) cluster.network.link(id, 'a').set({ isCut: true });
  const entry = add(1_000);
  const appended = cluster.node('a').append(entry);
  await cluster.clock.pass(3_000);
  cluster.network.heal();
  const commit = await cluster.clock.run(appended);
  t.is(await cluster.clock.run(commit.applied()), 1_001);
  await cluster.level();
  for (const log of cluster.logs()) t.is(log.filter((id) => id === entry.id).length, 1);
  await cluster.stopAll();
});

test('no quorum: the error names the members that did not answer', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('b');
  cluster.network.cut('c');
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { retry: never }));
  t.true(error instanceof NoQuorumError);
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none', abstentions: [], rejections: [], discards: [] });
  t.deepEqual((error as NoQuorumError).communicationErrors, [
    { node: 'b', data: 'no answer in time' },
    { node: 'c', data: 'no answer in time' },
  ]);
  t.regex(String(error), /no majority of a, b, c \(2 needed\): no answer from b, c for 2\.0 s$/);
  await cluster.stopAll();
});

test('no quorum: the error lists no reasons if the log has not reached the requested round', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  const error = await cluster.clock.failure(
    cluster.node('a').append(add(), { round: { from: 100_000 }, retry: never }),
  );
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none', discards: [], communicationErrors: [] });
  t.regex(String(error), /the log did not reach the round of this entry in time$/);
  await cluster.stopAll();
});

test('no quorum: the error names the members that abstained, with the data from their voter hooks', async (t) => {
  const cluster = new TestCluster();
  const abstains = { contemplateCandidate: () => ({ vote: 'abstain', data: { until: 5 } }) as const };
  await cluster.start('a');
  await cluster.start('b', { voter: abstains });
  await cluster.start('c', { voter: abstains });
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { retry: never }));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  t.deepEqual((error as NoQuorumError).abstentions, [
    { node: 'b', data: { until: 5 } },
    { node: 'c', data: { until: 5 } },
  ]);
  t.regex(String(error), /no majority of a, b, c \(2 needed\): abstained: b, c$/);
  await cluster.stopAll();
});

test('H84: no quorum: the error names the members that rejected the entry, and the log continues without it', async (t) => {
  const cluster = new TestCluster();
  const rejects = {
    contemplateProposal: (proposal: { entry(): Op | undefined }) =>
      proposal.entry()?.id === 'too large' ? ({ vote: 'nay', data: 'too much' } as const) : ({ vote: 'yea' } as const),
  };
  await cluster.start('a');
  await cluster.start('b', { voter: rejects });
  await cluster.start('c', { voter: rejects });
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  const entry = add(1_000, 'too large');
  const error = await cluster.clock.failure(cluster.node('a').append(entry, { retry: never }));
  t.like(error, { code: 'PAXAKOS_NO_QUORUM', effect: 'none' });
  t.deepEqual((error as NoQuorumError).rejections, [
    { node: 'b', data: 'too much' },
    { node: 'c', data: 'too much' },
  ]);
  t.regex(String(error), /no majority of a, b, c \(2 needed\): rejected by b, c$/);
  t.is(await cluster.append('b', add()), 1);
  await cluster.level();
  for (const id of cluster.ids) {
    t.false(cluster.ledger(id).log.includes(entry.id));
    t.deepEqual(cluster.events(id, 'replaced'), [
      { type: 'replaced', round: 1, id: entry.id, entryType: entry.type, rejectedBy: ['b', 'c'] },
    ]);
  }
  const reports = cluster.events('a', 'trouble').filter(({ trouble }) => trouble.type === 'rejects');
  t.deepEqual(
    reports.map(({ trouble }) => `${trouble.peer}: ${trouble.reason}`),
    ['b', 'c'].map((id) => `${id}: the peer's voter hook rejects proposals of this node: too much`),
  );
  await cluster.stopAll();
});

test('no quorum: the error names the members whose incarnation is not in the log', async (t) => {
  const cluster = await startedCluster({ window: 1 });
  await cluster.append('a', setMembers('a', 'b', 'c', 'd'));
  await cluster.level();
  for (const id of ['b', 'c']) cluster.network.cut(id);
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { retry: never }));
  const data = 'the log does not know the incarnation of this member';
  t.deepEqual((error as NoQuorumError).discards, [{ node: 'd', data }]);
  await cluster.stopAll();
});

test('no quorum: the error names a promoted learner that does not vote on the round yet, but no other learners', async (t) => {
  const cluster = await startedCluster({ window: 8 });
  await cluster.clock.run(cluster.node('a').members.add({ id: 'd', votes: false }));
  await cluster.start('d');
  await cluster.append('a', add());
  await cluster.level();
  const cut = (): void => {
    for (const id of ['a', 'c']) cluster.network.cut(id);
  };
  const discards = async (): Promise<unknown> => {
    const error = await cluster.clock.failure(cluster.node('b').append(add(), { retry: never }));
    return (error as NoQuorumError).discards;
  };
  cut();
  t.deepEqual(await discards(), []);
  cluster.network.heal();
  // Cut the leader off as soon as b applies the promotion. Otherwise, the leader would fill the rounds on which d does not vote
  // yet.
  cluster.ledger('b').onApply = ({ type }) => type === 'members' && cut();
  await cluster.append('a', setMembers('a', 'b', 'c', 'd'));
  await cluster.clock.until(() => cluster.node('b').members.all.every(({ votes }) => votes !== false));
  t.deepEqual(await discards(), [{ node: 'd', data: 'this member does not vote on this round yet' }]);
  await cluster.stopAll();
});

test("unacceptable: the appending node's voter hook rejects the entry, and nothing is proposed", async (t) => {
  const cluster = new TestCluster();
  await cluster.start('a', { voter: { contemplateProposal: () => ({ vote: 'nay', data: ['no'] }) } });
  await cluster.start('b');
  await cluster.start('c');
  await cluster.clock.until(() => cluster.node('a').participation.type === 'active');
  const error = await cluster.clock.failure(cluster.node('a').append(add()));
  t.true(error instanceof UnacceptableError);
  t.like(error, { code: 'PAXAKOS_UNACCEPTABLE', effect: 'none', data: ['no'] });
  t.is(await cluster.append('b', add(7)), 7);
  await cluster.stopAll();
});

test('passive: a node cannot append until its incarnation is in the log', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  cluster.kill('c');
  cluster.network.cut('c');
  await cluster.start('c', { starting: { as: 'recover' } });
  const error = await cluster.clock.failure(cluster.node('c').append(add(), { retry: never }));
  t.true(error instanceof PassiveError);
  t.like(error, { code: 'PAXAKOS_PASSIVE', effect: 'none' });
  await cluster.stopAll();
});

test('disoriented: a node without a state cannot append', async (t) => {
  const cluster = await startedCluster();
  await cluster.append('a', add());
  await cluster.clock.run(cluster.node('a').eject('wrong'));
  const error = await cluster.clock.failure(cluster.node('a').append(add()));
  t.true(error instanceof DisorientedError);
  t.like(error, { code: 'PAXAKOS_DISORIENTED', effect: 'none' });
  await cluster.stopAll();
});

test('exiled: a removed node cannot append', async (t) => {
  const cluster = await startedCluster({ window: 4 });
  await cluster.append('a', setMembers('a', 'b'));
  await cluster.append('a', add());
  await cluster.level();
  const error = await cluster.clock.failure(cluster.node('c').append(add()));
  t.true(error instanceof ExiledError);
  t.like(error, { code: 'PAXAKOS_EXILED', effect: 'none' });
  t.deepEqual(cluster.node('c').participation, { type: 'passive' });
  await cluster.stopAll();
});

test('overloaded: an append fails if too many bytes are waiting', async (t) => {
  const cluster = await startedCluster({ tuning: { queuedBytesMax: 2_000 } });
  cluster.network.cut('a');
  const appended = Array.from({ length: 100 }, () =>
    cluster
      .node('a')
      .append(add(), { retry: never })
      .catch((error: unknown) => error),
  );
  const errors = await cluster.clock.run(Promise.all(appended));
  const overloaded = errors.filter((error) => error instanceof OverloadedError);
  t.true(overloaded.length > 30);
  t.like(overloaded[0], { code: 'PAXAKOS_OVERLOADED', effect: 'none' });
  t.regex(String(overloaded[0]), /more than 2000 bytes are waiting.*raise queuedBytesMax/);
  await cluster.stopAll();
});

test('aborted: an append whose signal is already aborted proposes nothing', async (t) => {
  const cluster = await startedCluster();
  const error = await cluster.clock.failure(cluster.node('a').append(add(), { signal: AbortSignal.abort('why') }));
  t.true(error instanceof AbortedError);
  t.like(error, { code: 'PAXAKOS_ABORTED', effect: 'none', name: 'AbortError', cause: 'why' });
  t.is(cluster.node('a').committed, 0);
  await cluster.stopAll();
});

test('aborted: the effect is none if the abort comes right after the call, while the append is queued, or between attempts', async (t) => {
  const cluster = await startedCluster({ tuning: { attemptMs: 500 } });
  const abortAfter = async (ms: number): Promise<unknown> => {
    const controller = new AbortController();
    const appended = cluster.node('a').append(add(), { signal: controller.signal, retry: () => 1_000 });
    appended.catch(() => {});
    if (ms > 0) await cluster.clock.pass(ms);
    controller.abort('enough');
    return cluster.clock.failure(appended);
  };
  cluster.network.cut('a');
  let error: unknown;
  for (const ms of [0, 100, 700]) {
    error = await abortAfter(ms);
    t.like(error, { code: 'PAXAKOS_ABORTED', effect: 'none', cause: 'enough' });
  }
  t.regex(String(error), /aborted by its signal; its last attempt failed: no majority of a, b, c/);
  cluster.network.heal();
  t.is(await cluster.append('a', add(3)), 3);
  t.is(cluster.ledger('a').log.length, 1);
  await cluster.stopAll();
});

test('H53: aborted: the effect is unknown once the entry was proposed', async (t) => {
  for (const ms of [100, 700]) {
    const cluster = await startedCluster({ tuning: { attemptMs: 500 } });
    await cluster.append('a', add());
    for (const id of ['b', 'c']) cluster.network.link(id, 'a').set({ isCut: true });
    const controller = new AbortController();
    const entry = add();
    const appended = cluster.node('a').append(entry, { signal: controller.signal, retry: () => 1_000 });
    appended.catch(() => {});
    await cluster.clock.pass(ms);
    controller.abort();
    const error = await cluster.clock.failure(appended);
    t.like(error, { code: 'PAXAKOS_ABORTED', effect: 'unknown' });
    cluster.network.heal();
    await cluster.append('b', add());
    await cluster.level();
    t.true(cluster.ledger('b').log.includes(entry.id), 'the entry was committed');
    await cluster.stopAll();
  }
});

test('shut down: the effect is none for queued appends and unknown for proposed ones', async (t) => {
  const cluster = await startedCluster();
  cluster.network.cut('a');
  const queued = cluster.node('a').append(add());
  queued.catch(() => {});
  await cluster.clock.pass(10);
  await cluster.stop('a').catch(() => {});
  t.like(await cluster.clock.failure(queued), { code: 'PAXAKOS_SHUT_DOWN', effect: 'none' });

  await cluster.append('b', add());
  cluster.network.cut('b');
  const b = cluster.node('b');
  const placed = b.append(add());
  placed.catch(() => {});
  await cluster.clock.pass(10);
  await cluster.stop('b');
  const error = await cluster.clock.failure(placed);
  t.true(error instanceof ShutDownError);
  t.like(error, { code: 'PAXAKOS_SHUT_DOWN', effect: 'unknown' });
  t.like(await cluster.clock.failure(b.append(add())), { code: 'PAXAKOS_SHUT_DOWN', effect: 'none' });
  await cluster.stopAll();
});

test('converged: the effect is unknown, and the append is not retried, if the node installs a snapshot of a later round', async (t) => {
  const cluster = await startedCluster({ tuning: { attemptMs: 500 } });
  await cluster.append('a', add());
  await cluster.level();
  cluster.network.cut('a');
  const appended = cluster.node('a').append(add(), { retry: () => 10 });
  appended.catch(() => {});
  await cluster.clock.pass(10);
  await cluster.append('b', add());
  await cluster.append('b', add());
  const snapshot = await cluster.clock.run(cluster.node('b').takeSnapshot({ consistency: 'stale' }));
  await cluster.clock.run(cluster.node('a').installSnapshot(snapshot));
  const error = await cluster.clock.failure(appended);
  t.like(error, { code: 'PAXAKOS_CONVERGED', effect: 'unknown', caughtUp: false });
  await cluster.stopAll();
});
