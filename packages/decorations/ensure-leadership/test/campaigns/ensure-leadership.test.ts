// Goal: a cluster replaces a dead leader in time, and its nodes do not duel for leadership. Method: complete nodes on a virtual
// clock, an in-memory network with delays, and many seeds.
import { createNode, flagsFromEnvironment, type NodeBuilder } from '@paxakos/core';
import { memoryNetwork, volatileStorage } from '@paxakos/core/memory';
import {
  add,
  DecoratedCluster,
  type DecoratedClusterOptions,
  freshId,
  set,
  setMembers,
  type TestEntry,
  type TestState,
  testStates,
} from '@paxakos/testing';
import test from 'ava';
import { type EnsureLeadership, type EnsureLeadershipOptions, ensureLeadership } from '../../src/index.ts';

type Apis = { readonly ensureLeadership: EnsureLeadership };

const intervalMs = 1_000;

const cluster = (
  options: EnsureLeadershipOptions<TestState, TestEntry> = { intervalMs },
  given: Omit<DecoratedClusterOptions<Apis>, 'decorate'> = {},
): DecoratedCluster<Apis> => {
  const decorate = (builder: NodeBuilder<TestState, object>) => builder.with(ensureLeadership(options));
  return new DecoratedCluster<Apis>({ ...given, decorate });
};

const leaderOf = (nodes: DecoratedCluster<Apis>): string | undefined =>
  nodes.nodes.find(({ status }) => status === 'leading')?.id;

/** The coordination numbers of all bids for leadership. */
const bids = (nodes: DecoratedCluster<Apis>): Set<string> => {
  const numbers = new Set<string>();
  for (const { id } of nodes.nodes)
    for (const { kind, number } of nodes.events(id, 'directive'))
      if (kind === 'prepare') numbers.add(`${number.counter} ${number.node}`);
  return numbers;
};

for (const size of [3, 5, 7]) {
  test(`ensureLeadership: ${size} nodes replace a dead leader within two intervals, with at most two bids`, async (t) => {
    const ids = ['a', 'b', 'c', 'd', 'e', 'f', 'g'].slice(0, size);
    for (let seed = 1; seed <= 36 / size; seed += 1) {
      const nodes = cluster({ intervalMs }, { ids, seed });
      nodes.network.setAll({ delayMs: 2, jitterMs: 10 });
      await nodes.startAll();
      await nodes.clock.until(() => leaderOf(nodes) !== undefined, intervalMs * 2);
      await nodes.clock.pass(nodes.random() * 5_000);
      // Kills one leader after another, until the cluster cannot lose any more nodes.
      for (let gone = 0; gone < (size - 1) / 2; gone += 1) {
        const leader = leaderOf(nodes) ?? (nodes.nodes[0]?.id as string);
        const before = bids(nodes).size;
        const killedAt = nodes.clock.now;
        nodes.kill(leader);
        await nodes.clock.until(() => leaderOf(nodes) !== undefined, intervalMs * 2);
        t.true(nodes.clock.now - killedAt <= intervalMs * 2, `seed ${seed}: ${nodes.clock.now - killedAt} ms`);
        await nodes.clock.pass(intervalMs * 3);
        t.true(bids(nodes).size - before <= 2, `seed ${seed}: ${bids(nodes).size - before} bids`);
      }
      await nodes.stopAll();
    }
  });
}

test('ensureLeadership: a node that has voted for a candidate waits for it, even if the election is slow', async (t) => {
  for (let seed = 1; seed <= 8; seed += 1) {
    const nodes = await cluster({ intervalMs }, { seed }).startAll();
    await nodes.append('a', add());
    await nodes.level();
    const before = bids(nodes).size;
    // The turn of c ends before its promise reaches b.
    nodes.network.link('c', 'b').set({ delayMs: intervalMs * 0.35 });
    nodes.kill('a');
    await nodes.clock.pass(intervalMs * 5);
    t.deepEqual([leaderOf(nodes), bids(nodes).size - before], ['b', 1], `seed ${seed}`);
    await nodes.stopAll();
  }
});

test('ensureLeadership: a node with one slow write does not wait for a candidate whose bid has failed', async (t) => {
  const nodes = cluster();
  const storage = volatileStorage();
  const append = storage.append.bind(storage);
  let syncMs = 0;
  storage.append = (records) =>
    Promise.all([append(records), new Promise((end) => nodes.clock.view().after(syncMs, end as () => void))]).then();
  await Promise.all([nodes.start('a'), nodes.start('b'), nodes.start('c', { storage })]);
  await nodes.append('a', add());
  await nodes.clock.pass(intervalMs * 2);
  syncMs = 4_000;
  await nodes.append('a', add());
  await nodes.clock.pass(syncMs - 1);
  syncMs = 0;
  await nodes.clock.pass(intervalMs);
  // The promise of c is lost until b has given up.
  nodes.node('c').on('directive', ({ kind }) => {
    if (kind === 'prepare' && nodes.node('b').ensureLeadership.attempts === 1)
      nodes.network.link('c', 'b').set({ loss: 1 });
  });
  nodes.kill('a');
  await nodes.clock.until(() => nodes.node('b').ensureLeadership.lastError !== undefined);
  t.is(leaderOf(nodes), undefined);
  nodes.network.link('c', 'b').set({ loss: 0 });
  await nodes.clock.pass(intervalMs * 3);
  t.not(leaderOf(nodes), undefined);
  await nodes.stopAll();
});

test('ensureLeadership: two nodes whose bids have failed at the same time do not wait for each other', async (t) => {
  const nodes = cluster({ intervalMs }, { tuning: { attemptMs: 500 } });
  const slow = new Set<string>();
  let abstains = false;
  const voter = { contemplateCandidate: () => ({ vote: abstains ? 'abstain' : 'yea' }) as const };
  for (const id of nodes.ids) {
    const storage = volatileStorage();
    const append = storage.append.bind(storage);
    const sync = () => new Promise<void>((end) => nodes.clock.view().after(slow.has(id) ? 4_000 : 0, end));
    storage.append = (records) => Promise.all([append(records), sync()]).then();
    await nodes.clock.run(nodes.start(id, { storage, voter }));
  }
  nodes.network.setAll({ delayMs: 1 });
  await nodes.append('a', add());
  await nodes.clock.pass(intervalMs * 2);
  // After its slow write, each of the two gives a candidate 12 s to win.
  for (const id of ['b', 'c']) {
    slow.add(id);
    await nodes.append('a', add());
    await nodes.clock.pass(10);
    slow.clear();
    await nodes.clock.pass(4_000);
  }
  abstains = true;
  nodes.kill('a');
  const failures = ['b', 'c'].map((id) => nodes.node(id).append(add(), { retry: () => undefined }));
  await nodes.clock.run(Promise.allSettled(failures));
  t.is(leaderOf(nodes), undefined);
  abstains = false;
  await nodes.clock.pass(intervalMs * 3);
  t.not(leaderOf(nodes), undefined);
  await nodes.stopAll();
});

test('ensureLeadership: a candidate that cannot win delays the election only for a while', async (t) => {
  const tuning = { retransmitMsMax: 150 };
  const nodes = await cluster({ intervalMs }, { ids: ['a', 'b', 'c', 'd', 'e'], tuning }).startAll();
  await nodes.append('a', add());
  await nodes.level();
  // Node b hears nothing, so it repeats its bid every 150 ms.
  for (const id of ['c', 'd', 'e']) nodes.network.link(id, 'b').set({ loss: 1 });
  nodes.kill('a');
  await nodes.clock.until(() => leaderOf(nodes) !== undefined, intervalMs * 2.5);
  t.not(leaderOf(nodes), 'b');
  await nodes.stopAll();
});

test('ensureLeadership: a leader that dies just after an entry ends a long idle period is replaced as fast as under load', async (t) => {
  for (let seed = 1; seed <= 8; seed += 1) {
    const nodes = await cluster({ intervalMs }, { seed }).startAll();
    nodes.network.setAll({ delayMs: 2 });
    await nodes.append('a', add());
    await nodes.clock.pass(intervalMs * (5 + 2 * nodes.random()));
    await nodes.append('a', add());
    await nodes.level();
    nodes.kill('a');
    // `b` begins to ask for the leader within 0.83 intervals. If no leader answers for half an interval, `b` bids for leadership.
    await nodes.clock.until(() => leaderOf(nodes) === 'b', intervalMs * 1.35);
    await nodes.stopAll();
  }
  t.pass();
});

test('ensureLeadership: a new cluster elects a leader by itself', async (t) => {
  const nodes = await cluster().startAll();
  t.is(leaderOf(nodes), undefined);
  await nodes.clock.pass(intervalMs * 2);
  t.not(leaderOf(nodes), undefined);
  t.is(bids(nodes).size, 1);
  await nodes.stopAll();
});

test('ensureLeadership: every two intervals, each follower asks whether there is a leader, and no node appends anything', async (t) => {
  for (const ids of [
    ['a', 'b', 'c'],
    ['a', 'b', 'c', 'd', 'e'],
  ]) {
    const nodes = await cluster({ intervalMs }, { ids }).startAll();
    nodes.network.setAll({ delayMs: 2 });
    await nodes.append('a', add());
    await nodes.clock.pass(intervalMs * 4);
    const before = new Map(nodes.broadcasts);
    await nodes.clock.pass(intervalMs * 100);
    for (const id of ids) {
      const questions = (nodes.broadcasts.get(id) ?? 0) - (before.get(id) ?? 0);
      t.is(questions, id === 'a' ? 0 : 50, id);
      t.is(nodes.node(id).ensureLeadership.attempts, 0);
      t.is(nodes.node(id).round, 1);
    }
    t.is(leaderOf(nodes), 'a');
    await nodes.stopAll();
  }
});

test('ensureLeadership: a lost message does not cause an election', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  const before = bids(nodes).size;
  nodes.network.setAll({ delayMs: 2, loss: 0.05 });
  await nodes.clock.pass(intervalMs * 200);
  t.is(bids(nodes).size, before);
  await nodes.stopAll();
});

test('ensureLeadership: a node that is cut off bids at most once per interval, and later follows the leader again', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.network.cut('c');
  await nodes.clock.pass(intervalMs * 20);
  const { attempts, lastError } = nodes.node('c').ensureLeadership;
  t.true(attempts >= 4 && attempts <= 20, `${attempts}`);
  t.is((lastError as { code?: string }).code, 'PAXAKOS_NO_QUORUM');
  t.is(leaderOf(nodes), 'a');
  nodes.network.heal();
  await nodes.clock.pass(intervalMs * 4);
  await nodes.level();
  t.deepEqual(nodes.nodes.filter(({ status }) => status === 'leading').length, 1);
  await nodes.stopAll();
});

test('ensureLeadership: a leader that was replaced while it was cut off stops leading once a peer queries it', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.network.cut('a');
  await nodes.clock.pass(intervalMs * 5);
  t.true(['b', 'c'].some((id) => nodes.node(id).status === 'leading'));
  nodes.network.heal();
  await nodes.clock.until(() => nodes.node('a').status === 'following', intervalMs * 2);
  t.is(nodes.nodes.filter(({ status }) => status === 'leading').length, 1);
  await nodes.stopAll();
});

test("ensureLeadership: an entry is committed even if one member rejects it and another member's vote is lost", async (t) => {
  const nodes = cluster();
  await Promise.all([nodes.start('a'), nodes.start('c')]);
  // `b` rejects the entry `x`, and `a` does not receive the vote of `c`. So `x` can be committed only if `b` leads.
  const vote = (id: string | undefined) => (id === 'x' ? 'nay' : 'yea');
  await nodes.start('b', { voter: { contemplateProposal: (proposal) => ({ vote: vote(proposal.entry()?.id) }) } });
  await nodes.append('a', add());
  nodes.network.link('c', 'a').set({ isCut: true });
  const commit = nodes.node('a').append(add(1, 'x'));
  await nodes.clock.run(commit);
  t.true(nodes.clock.now < intervalMs * 30, `${nodes.clock.now}`);
  await nodes.stopAll();
});

test('ensureLeadership: passive, disoriented and removed nodes append nothing', async (t) => {
  const nodes = await cluster({ intervalMs }, { concurrency: 2 }).startAll();
  await nodes.append('a', add());
  await nodes.append('a', setMembers('a', 'b'));
  for (let times = 0; times < 3; times += 1) await nodes.append('a', add());
  await nodes.level('a', 'b');
  await nodes.clock.run(nodes.node('b').eject('a test'));
  nodes.kill('a');
  await nodes.clock.pass(intervalMs * 10);
  t.is(nodes.node('b').status, 'disoriented');
  t.is(nodes.node('b').ensureLeadership.attempts, 0);
  t.is(nodes.node('c').ensureLeadership.attempts, 0);
  // Node a has lost its storage, and there is no majority that could let it vote again.
  const passive = await nodes.start('a', { starting: { as: 'recover' } });
  await nodes.clock.pass(intervalMs * 10);
  t.is(passive.participation.type, 'passive');
  t.is(passive.ensureLeadership.attempts, 0);
  await nodes.stopAll();
});

test('ensureLeadership: an outdated node does not try to lead', async (t) => {
  const nodes = cluster();
  const old = { state: testStates(0, ['add', 'members']) };
  await Promise.all([nodes.start('a'), nodes.start('b'), nodes.start('c', old)]);
  await nodes.append('a', add());
  await nodes.append('a', set(1));
  await nodes.clock.until(() => nodes.node('c').status === 'outdated');
  const { attempts } = nodes.node('c').ensureLeadership;
  nodes.kill('a');
  nodes.kill('b');
  await nodes.clock.pass(intervalMs * 10);
  t.is(nodes.node('c').ensureLeadership.attempts, attempts);
  await nodes.stopAll();
});

test('ensureLeadership: a learner never tries to lead, even if there is no leader', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.clock.run(nodes.node('a').members.add({ id: 'd', votes: false }));
  const learner = await nodes.start('d');
  await nodes.level();
  for (const id of ['a', 'b']) nodes.kill(id);
  await nodes.clock.pass(intervalMs * 10);
  t.true(nodes.node('c').ensureLeadership.attempts > 0);
  t.is(learner.ensureLeadership.attempts, 0);
  await nodes.stopAll();
});

test('ensureLeadership: a node appends nothing before the cluster is founded', async (t) => {
  const nodes = cluster();
  const a = await nodes.start('a');
  await nodes.clock.pass(intervalMs * 10);
  t.is(a.ensureLeadership.attempts, 0);
  await nodes.stopAll();
});

test('ensureLeadership: pausing all processes does not cause an election', async (t) => {
  const nodes = cluster();
  nodes.network.setAll({ delayMs: 2, jitterMs: 5 });
  await nodes.startAll();
  await nodes.append('a', add());
  await nodes.clock.pass(intervalMs * 3);
  const before = bids(nodes).size;
  for (let times = 0; times < 5; times += 1) {
    await nodes.clock.jump(30_000);
    await nodes.clock.pass(intervalMs * 3);
  }
  t.is(bids(nodes).size, before);
  t.is(leaderOf(nodes), 'a');
  await nodes.stopAll();
});

test('ensureLeadership: a dead leader is replaced even if all timers are late', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.clock.lateMs = intervalMs / 3;
  await nodes.clock.pass(intervalMs * 3);
  nodes.kill('a');
  await nodes.clock.pass(intervalMs * 20);
  t.not(leaderOf(nodes), undefined);
  await nodes.stopAll();
});

test('ensureLeadership: appends the entry that the application supplies, or a no-op if that entry is invalid', async (t) => {
  const invalid: readonly (() => TestEntry)[] = [
    () => {
      throw new Error('no entry');
    },
    () => ({ id: 7, type: 'add', value: 1n }) as never,
    () => ({ id: freshId(), type: 'ad', value: 1 }) as never,
  ];
  for (const entry of [() => add(), ...invalid]) {
    const nodes = await cluster({ intervalMs, entry }, { ids: ['a'] }).startAll();
    const a = nodes.node('a');
    await nodes.clock.until(() => a.round === 1);
    t.is(a.status, 'leading');
    const isValid = !invalid.includes(entry);
    t.is(await a.read(({ sum }) => sum, { consistency: 'stale' }), isValid ? 1 : 0);
    t.deepEqual(
      nodes.events('a', 'hookError').map(({ hook }) => hook),
      isValid ? [] : ['ensureLeadership: entry'],
    );
    await nodes.stopAll();
  }
});

test('ensureLeadership: appends a no-op while a member runs a version that is too old for the entry', async (t) => {
  const nodes = cluster({ intervalMs, entry: () => add() });
  const second = { version: 2, entryVersions: { add: 2 } };
  const [a] = await Promise.all([nodes.start('a', second), nodes.start('b', second), nodes.start('c')]);
  await nodes.clock.until(() => nodes.nodes.every(({ participation }) => participation.type === 'active'));
  nodes.kill('c');
  const sum = await a.read((state) => state.sum, { consistency: 'stale' });
  await nodes.clock.until(() => leaderOf(nodes) !== undefined);
  t.is(await a.read((state) => state.sum, { consistency: 'stale' }), sum);
  await nodes.stopAll();
});

test('ensureLeadership: a new intervalMs from the state takes effect immediately', async (t) => {
  const ids = ['a', 'b', 'c', 'd', 'e'];
  const nodes = await cluster(
    { intervalMs: ({ setting }: TestState) => setting },
    { ids, setting: 100_000 },
  ).startAll();
  await nodes.append('a', add());
  await nodes.clock.pass(10_000);
  await nodes.append('a', set(100));
  await nodes.level();
  nodes.kill('a');
  await nodes.clock.until(() => leaderOf(nodes) !== undefined, 200);
  const leader = leaderOf(nodes) as string;
  await nodes.append(leader, set(20_000));
  await nodes.level();
  nodes.kill(leader);
  await nodes.clock.pass(19_000);
  t.is(leaderOf(nodes), undefined);
  await nodes.stopAll();
});

test('ensureLeadership: reports an invalid intervalMs from the state once, and keeps the last valid one', async (t) => {
  const intervalOf = ({ setting }: TestState): number => {
    if (setting === 13) throw new Error('unlucky');
    return setting;
  };
  const nodes = await cluster({ intervalMs: intervalOf }, { setting: 100 }).startAll();
  await nodes.append('a', set(-5));
  await nodes.clock.pass(1_050);
  t.deepEqual(
    nodes.events('b', 'hookError').map(({ hook, error }) => [hook, (error as { code?: string }).code]),
    [['ensureLeadership: intervalMs', 'PAXAKOS_INVALID']],
  );
  await nodes.append('a', set(100));
  await nodes.append('a', set(13));
  await nodes.clock.pass(250);
  t.is(nodes.events('b', 'hookError').length, 2);
  nodes.kill('a');
  await nodes.clock.until(() => leaderOf(nodes) !== undefined, 200);
  t.pass();
  await nodes.stopAll();
});

test('ensureLeadership: a stopped node leaves no timer behind, even if it stops during an attempt', async (t) => {
  const nodes = cluster({ intervalMs });
  await nodes.startAll();
  await nodes.append('a', add());
  await nodes.clock.run(nodes.node('b').stop());
  t.is(nodes.pending('b'), 0);
  nodes.network.partition(['a'], ['c']);
  await nodes.clock.until(() => nodes.node('c').ensureLeadership.attempts === 1);
  await nodes.clock.run(nodes.node('c').stop());
  t.is(nodes.pending('c'), 0);
  await nodes.clock.pass(intervalMs * 5);
  t.is(nodes.node('c').ensureLeadership.attempts, 1);
  await nodes.stopAll();
});

const single = () => ({
  id: 'a',
  members: [{ id: 'a' }],
  state: testStates(),
  transport: memoryNetwork().transport('a'),
});

test('ensureLeadership: does nothing if its flag is off, in code or in the environment', async (t) => {
  for (const flags of [{ ensureLeadership: false }, flagsFromEnvironment({ PAXAKOS_FLAG_ENSURE_LEADERSHIP: 'off' })]) {
    const nodes = await cluster({ intervalMs }, { ids: ['a'] }).startAll({ flags });
    await nodes.clock.pass(intervalMs * 10);
    t.is(nodes.node('a').round, 0);
    t.is(nodes.pending('a'), 0);
    t.is(nodes.node('a').ensureLeadership.attempts, 0);
    t.is(nodes.node('a').ensureLeadership.lastError, undefined);
    await nodes.stopAll();
  }
});

test('ensureLeadership: start() rejects if the decoration is installed twice', async (t) => {
  const twice = createNode(single())
    .with(ensureLeadership())
    .with(ensureLeadership() as never);
  await t.throwsAsync(twice.start(), { code: 'PAXAKOS_DECORATION_TWICE' });
});

test('ensureLeadership: throws if an option is unknown or invalid', (t) => {
  for (const value of [0, -1, Number.NaN, 2 ** 31, '5', null])
    t.throws(() => ensureLeadership({ intervalMs: value as number }), {
      code: 'PAXAKOS_INVALID',
      message: /^ensureLeadership\.intervalMs is .*: pass a number of milliseconds from 1/,
    });
  t.throws(() => ensureLeadership({ entry: {} as never }), {
    code: 'PAXAKOS_INVALID',
    message: /^ensureLeadership\.entry is/,
  });
  t.throws(() => ensureLeadership({ interval: 5 } as never), {
    code: 'PAXAKOS_INVALID',
    message: /the options are intervalMs/,
  });
});
