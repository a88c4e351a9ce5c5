// Goal: heartbeats add nothing to the log and start no election, and a node that is cut off notices in time. Method: complete nodes
// on a virtual clock and an in-memory network.
import { createNode, flagsFromEnvironment, type NodeBuilder } from '@paxakos/core';
import { memoryNetwork } from '@paxakos/core/memory';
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
import { type Heartbeats, type HeartbeatsOptions, heartbeats } from '../src/index.ts';

type Apis = { readonly heartbeats: Heartbeats };

const intervalMs = 1_000;
const leaderIntervalMs = 200;
const pace = { intervalMs, leaderIntervalMs };

const cluster = (
  options: HeartbeatsOptions<TestState, TestEntry> = pace,
  given: Omit<DecoratedClusterOptions<Apis>, 'decorate'> = {},
): DecoratedCluster<Apis> => {
  const decorate = (builder: NodeBuilder<TestState, object>) => builder.with(heartbeats(options));
  return new DecoratedCluster<Apis>({ ...given, decorate });
};

const prepares = (nodes: DecoratedCluster<Apis>): number =>
  nodes.nodes.flatMap(({ id }) => nodes.events(id, 'directive')).filter(({ kind }) => kind === 'prepare').length;

/** The times at which a node received heartbeats. */
const beats = (nodes: DecoratedCluster<Apis>, id: string): readonly number[] =>
  nodes
    .events(id, 'directive')
    .filter(({ kind }) => kind === 'lead')
    .map(({ at }) => at);

test('heartbeats: never start an election, whether the cluster is new or its leader has died', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.clock.pass(intervalMs * 10);
  t.is(prepares(nodes), 0);
  t.deepEqual(
    nodes.nodes.map(({ status, round, heartbeats: { isCutOff } }) => [status, round, isCutOff]),
    [
      ['following', 0, false],
      ['following', 0, false],
      ['following', 0, false],
    ],
  );
  await nodes.append('a', add());
  const before = prepares(nodes);
  nodes.kill('a');
  await nodes.clock.pass(intervalMs * 10);
  t.is(prepares(nodes), nodes.events('b', 'directive').filter(({ kind }) => kind === 'prepare').length * 2);
  t.true(before > 0);
  t.deepEqual(
    nodes.nodes.map(({ status, heartbeats: { isCutOff } }) => [status, isCutOff]),
    [
      ['following', false],
      ['following', false],
    ],
  );
  await nodes.stopAll();
});

test('heartbeats: the leader sends a heartbeat every leaderIntervalMs, the followers only answer, and the log does not grow', async (t) => {
  const nodes = await cluster().startAll();
  nodes.network.setAll({ delayMs: 2 });
  await nodes.append('a', add());
  await nodes.clock.pass(1_000);
  const frames = new Map(nodes.frames);
  await nodes.clock.pass(leaderIntervalMs * 50);
  for (const id of ['a', 'b', 'c']) {
    const sent = (nodes.frames.get(id) ?? 0) - (frames.get(id) ?? 0);
    t.true(sent >= 49 && sent <= 51, `${id} has sent ${sent} frames`);
    t.is(nodes.node(id).round, 1);
  }
  t.is(prepares(nodes), 2);
  await nodes.stopAll();
});

test('heartbeats: every follower gets a heartbeat at least every leaderIntervalMs, even during appends', async (t) => {
  const nodes = await cluster().startAll();
  nodes.network.setAll({ delayMs: 20 });
  await nodes.append('a', add());
  await nodes.clock.pass(leaderIntervalMs);
  const from = nodes.clock.now;
  for (let times = 0; times < 40; times += 1) {
    await nodes.clock.pass(nodes.random() * 150);
    await nodes.append('a', add());
  }
  await nodes.clock.pass(leaderIntervalMs * 3);
  for (const id of ['b', 'c']) {
    const times = beats(nodes, id).filter((at) => at >= from);
    t.true(times.length > 10);
    times.forEach((at, index) => {
      const gap = at - (times[index - 1] ?? from);
      t.true(gap <= leaderIntervalMs + 1, `${id}: ${gap} ms without a heartbeat`);
    });
  }
  await nodes.stopAll();
});

test('heartbeats: leaderIntervalMs defaults to intervalMs', async (t) => {
  const nodes = await cluster({ intervalMs: 400 }).startAll();
  await nodes.append('a', add());
  await nodes.clock.pass(10);
  const before = beats(nodes, 'b').length;
  await nodes.clock.pass(4_000);
  t.is(beats(nodes, 'b').length - before, 10);
  await nodes.stopAll();
});

test('heartbeats: a follower notices within two intervals that both it and the leader are cut off', async (t) => {
  for (let seed = 1; seed <= 5; seed += 1) {
    const nodes = cluster({ intervalMs }, { ids: ['a', 'b', 'c', 'd', 'e'], seed });
    nodes.network.setAll({ delayMs: 2, jitterMs: 10 });
    await nodes.startAll();
    await nodes.append('a', add());
    await nodes.clock.pass(2_000 + nodes.random() * 1_000);
    nodes.network.partition(['a', 'b'], ['c', 'd', 'e']);
    await nodes.clock.until(() => nodes.node('b').heartbeats.isCutOff, intervalMs * 2 + 20);
    await nodes.clock.pass(intervalMs * 5);
    t.deepEqual(
      nodes.nodes.map(({ heartbeats: { isCutOff } }) => isCutOff),
      [true, true, false, false, false],
    );
    nodes.network.heal();
    await nodes.clock.until(() => nodes.nodes.every(({ heartbeats: { isCutOff } }) => !isCutOff), intervalMs * 2);
    await nodes.stopAll();
  }
});

for (const who of ['a', 'c']) {
  test(`heartbeats: ${who === 'a' ? 'a leader' : 'a follower'} notices a lost or restored connection within two intervals`, async (t) => {
    for (let seed = 1; seed <= 5; seed += 1) {
      const nodes = cluster(pace, { seed });
      nodes.network.setAll({ delayMs: 2, jitterMs: 10 });
      await nodes.startAll();
      await nodes.append('a', add());
      await nodes.clock.pass(2_000 + nodes.random() * 1_000);
      const { heartbeats: heart } = nodes.node(who);
      const heard: boolean[] = [];
      heart.onChange((isCutOff) => heard.push(isCutOff));
      t.false(heart.isCutOff);
      nodes.network.cut(who);
      const cutAt = nodes.clock.now;
      await nodes.clock.until(() => heart.isCutOff, intervalMs * 2 + 20);
      t.true((heart.lastAliveAt ?? 0) <= cutAt + 20);
      for (const other of nodes.ids) if (other !== who) t.false(nodes.node(other).heartbeats.isCutOff);
      await nodes.clock.pass(intervalMs * 8);
      t.true(heart.isCutOff);
      nodes.network.heal();
      await nodes.clock.until(() => !heart.isCutOff, intervalMs * 2);
      t.deepEqual(heard, [true, false]);
      await nodes.stopAll();
    }
  });
}

test('heartbeats: an applied entry updates lastAliveAt and sets isCutOff to false, even without a heartbeat', async (t) => {
  const nodes = await cluster({ intervalMs: 10_000, leaderIntervalMs: 100_000 }).startAll();
  const { heartbeats: heart } = nodes.node('c');
  for (let times = 0; times < 3; times += 1) {
    await nodes.clock.pass(3_000);
    const from = nodes.clock.now;
    await nodes.append('a', add());
    await nodes.clock.pass(100);
    t.true((heart.lastAliveAt ?? 0) >= from);
  }
  nodes.network.cut('c');
  await nodes.clock.until(() => heart.isCutOff);
  nodes.network.heal();
  await nodes.append('a', add());
  await nodes.clock.pass(500);
  t.false(heart.isCutOff);
  await nodes.stopAll();
});

test('heartbeats: isCutOff is true if a node cannot reach a majority, but not if a single message is lost', async (t) => {
  const nodes = await cluster(pace, { ids: ['a', 'b', 'c', 'd', 'e'] }).startAll();
  nodes.network.partition(['a', 'b'], ['c', 'd', 'e']);
  await nodes.clock.pass(intervalMs * 2);
  t.deepEqual(
    nodes.nodes.map(({ heartbeats: { isCutOff } }) => isCutOff),
    [true, true, false, false, false],
  );
  nodes.network.heal();
  nodes.network.setAll({ loss: 0.1 });
  await nodes.clock.pass(intervalMs * 2);
  let cutOff = 0;
  for (const { heartbeats: heart } of nodes.nodes) heart.onChange((isCutOff) => (cutOff += isCutOff ? 1 : 0));
  await nodes.clock.pass(intervalMs * 40);
  t.true(cutOff <= 2, `${cutOff} of 200 heartbeats`);
  await nodes.stopAll();
});

test('heartbeats: a leader notices that it is cut off even if its append queue is full', async (t) => {
  const given = { concurrency: 1, tuning: { queuedBytesMax: 500 } };
  const nodes = await cluster({ ...pace, entry: () => add() }, given).startAll();
  await nodes.append('a', add());
  nodes.network.cut('a');
  // The first entry takes the only open round, and the others fill the queue.
  const codes: unknown[] = [];
  for (let times = 0; times < 50; times += 1) {
    await nodes.clock.pass(1);
    nodes
      .node('a')
      .append(add())
      .catch(({ code }) => codes.push(code));
  }
  await nodes.clock.until(() => nodes.node('a').heartbeats.isCutOff, intervalMs * 2);
  t.true(codes.includes('PAXAKOS_OVERLOADED'));
  await nodes.stopAll();
});

test("heartbeats: stay on schedule if the node's own voter rejects them, and stop if the node has no state", async (t) => {
  let vote: 'yea' | 'nay' = 'yea';
  let votes = 0;
  const voter = {
    contemplateProposal: () => {
      votes += 1;
      return { vote };
    },
  };
  const nodes = await cluster(pace, { ids: ['a'] }).startAll({ voter });
  await nodes.append('a', add());
  vote = 'nay';
  votes = 0;
  await nodes.clock.pass(leaderIntervalMs * 5);
  t.true(votes >= 4 && votes <= 6, `${votes}`);
  await nodes.clock.run(nodes.node('a').eject('a test'));
  votes = 0;
  await nodes.clock.pass(intervalMs * 5);
  t.is(votes, 0);
  await nodes.stopAll();
});

test('heartbeats: a leader that is cut off pauses between its searches, although its appends fail at once', async (t) => {
  let searches = 0;
  const entry = (): TestEntry => {
    searches += 1;
    return add();
  };
  // The voter gives in at last, so that a loop ends.
  const voter = { contemplateProposal: () => ({ vote: searches < 100 ? 'nay' : 'yea' }) as const };
  const nodes = await cluster({ ...pace, entry }).startAll({ voter });
  nodes.network.cut('a');
  await nodes.clock.until(() => nodes.node('a').status === 'cutOff');
  nodes.network.heal();
  await t.throwsAsync(nodes.append('a', add()), { code: 'PAXAKOS_UNACCEPTABLE' });
  await nodes.clock.pass(intervalMs * 3);
  t.is(nodes.node('a').status, 'cutOff');
  t.true(searches < 30, `${searches}`);
  await nodes.stopAll();
});

test('heartbeats: a follower learns of a missed commit when it asks the others for their progress', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.network.cut('c');
  await nodes.append('a', add());
  nodes.kill('a');
  nodes.network.heal();
  await nodes.clock.until(() => nodes.node('c').round === nodes.node('b').round, intervalMs * 3);
  t.is(nodes.node('c').round, nodes.node('b').round);
  t.is(nodes.nodes.filter(({ status }) => status === 'leading').length, 0);
  await nodes.stopAll();
});

test('heartbeats: passive, disoriented and removed nodes never count as cut off', async (t) => {
  const nodes = await cluster(pace, { concurrency: 2 }).startAll();
  await nodes.append('a', add());
  await nodes.append('a', setMembers('a', 'b'));
  for (let times = 0; times < 3; times += 1) await nodes.append('a', add());
  await nodes.level('a', 'b');
  await nodes.clock.run(nodes.node('b').eject('a test'));
  nodes.kill('a');
  await nodes.clock.pass(10);
  await nodes.clock.pass(intervalMs);
  const passive = await nodes.start('a', { starting: { as: 'recover' } });
  await nodes.clock.pass(intervalMs * 5);
  t.is(passive.participation.type, 'passive');
  for (const { heartbeats: heart } of nodes.nodes) t.false(heart.isCutOff);
  t.is(nodes.nodes.filter(({ status }) => status === 'leading').length, 0);
  await nodes.stopAll();
});

test('heartbeats: the leader appends the entry that the application supplies, or a no-op if that entry is invalid', async (t) => {
  let made = 0;
  const entry = (): TestEntry => {
    made += 1;
    if (made === 2) throw new Error('no entry');
    if (made === 3) return { id: 7, type: 'add', value: 1n } as never;
    if (made === 4) return { id: freshId(), type: 'ad', value: 1 } as never;
    return { id: freshId(), type: 'add', value: 1 };
  };
  const nodes = await cluster({ ...pace, entry }, { ids: ['a'] }).startAll();
  const a = nodes.node('a');
  await nodes.append('a', set(0));
  await nodes.clock.pass(leaderIntervalMs * 5 + 50);
  t.is(a.round, 6);
  t.is(await a.read(({ sum }) => sum, { consistency: 'stale' }), 2);
  t.deepEqual(
    nodes.events('a', 'hookError').map(({ hook }) => hook),
    ['heartbeats: entry', 'heartbeats: entry', 'heartbeats: entry'],
  );
  await nodes.stopAll();
});

test('heartbeats: a new leaderIntervalMs from the state takes effect immediately', async (t) => {
  const intervalOf = ({ setting }: TestState): number => setting;
  const options = { leaderIntervalMs: intervalOf, entry: () => add() };
  const nodes = await cluster(options, { ids: ['a'], setting: 100_000 }).startAll();
  const a = nodes.node('a');
  await nodes.append('a', add());
  await nodes.clock.pass(50_000);
  t.is(a.round, 1);
  await nodes.append('a', set(100));
  await nodes.clock.pass(1_050);
  t.true(a.round >= 2 + 10 && a.round <= 3 + 10, `${a.round}`);
  const { round } = a;
  await nodes.append('a', set(20_000));
  await nodes.clock.pass(19_000);
  t.true(a.round <= round + 2, `${a.round - round}`);
  await nodes.stopAll();
});

test('heartbeats: an invalid leaderIntervalMs from the state is reported once, and the last valid one stays in use', async (t) => {
  const intervalOf = ({ setting }: TestState): number => setting;
  const options = { leaderIntervalMs: intervalOf, entry: () => add() };
  const nodes = await cluster(options, { ids: ['a'], setting: 100 }).startAll();
  await nodes.append('a', set(2 ** 31));
  await nodes.append('a', set(-5));
  const { round } = nodes.node('a');
  await nodes.clock.pass(1_050);
  const beats = nodes.node('a').round - round;
  t.true(beats >= 10 && beats <= 11, `${beats}`);
  t.deepEqual(
    nodes.events('a', 'hookError').map(({ hook, error }) => [hook, (error as { code?: string }).code]),
    [['heartbeats: leaderIntervalMs', 'PAXAKOS_INVALID']],
  );
  await nodes.stopAll();
});

test('heartbeats: onChange reports a listener that throws or rejects, and still calls the other listeners', async (t) => {
  const nodes = await cluster().startAll();
  const cause = new Error('listener broke');
  const { heartbeats: heart } = nodes.node('a');
  let count = 0;
  heart.onChange(() => {
    throw cause;
  });
  heart.onChange((async () => {
    throw cause;
  }) as never);
  heart.onChange(() => {
    count += 1;
  });
  heart.onChange(() => t.fail())();
  nodes.network.cut('a');
  await nodes.clock.until(() => heart.isCutOff);
  await nodes.clock.pass(1);
  t.deepEqual(
    nodes.events('a', 'hookError').map(({ hook, error }) => [hook, error]),
    [
      ['heartbeats: onChange', cause],
      ['heartbeats: onChange', cause],
    ],
  );
  t.is(count, 1);
  await nodes.stopAll();
});

test('heartbeats: a stopped node leaves no timer behind, even if it stops during a heartbeat', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.clock.run(nodes.node('b').stop());
  t.is(nodes.pending('b'), 0);
  nodes.network.cut('c');
  await nodes.clock.pass(intervalMs * 1.5);
  await nodes.clock.run(nodes.node('c').stop());
  t.is(nodes.pending('c'), 0);
  const frames = nodes.frames.get('c');
  await nodes.clock.pass(intervalMs * 5);
  t.is(nodes.frames.get('c'), frames);
  await nodes.stopAll();
});

test('heartbeats: a node leaves no timer behind if it stops after all its requests have failed', async (t) => {
  const slowMs = 16_000;
  const nodes = await cluster({ intervalMs: slowMs }).startAll();
  nodes.network.cut('c');
  await nodes.clock.pass(slowMs * 1.25 + 7_400);
  t.false(nodes.node('c').heartbeats.isCutOff);
  await nodes.clock.run(nodes.node('c').stop());
  t.is(nodes.pending('c'), 0);
  await nodes.stopAll();
});

test('heartbeats: do nothing if their flag is off, in code or in the environment', async (t) => {
  for (const flags of [{ heartbeats: false }, flagsFromEnvironment({ PAXAKOS_FLAG_HEARTBEATS: 'off' })]) {
    const nodes = await cluster(pace, { ids: ['a'] }).startAll({ flags });
    await nodes.append('a', add());
    await nodes.clock.pass(intervalMs * 10);
    const { heartbeats: heart } = nodes.node('a');
    t.is(nodes.node('a').round, 1);
    t.is(nodes.pending('a'), 0);
    t.false(heart.isCutOff);
    t.is(heart.lastAliveAt, undefined);
    heart.onChange(() => t.fail())();
    await nodes.stopAll();
  }
});

test('heartbeats: start() rejects if the decoration is installed twice', async (t) => {
  const twice = createNode({
    id: 'a',
    members: [{ id: 'a' }],
    state: testStates(),
    transport: memoryNetwork().transport('a'),
  })
    .with(heartbeats())
    .with(heartbeats() as never);
  await t.throwsAsync(twice.start(), { code: 'PAXAKOS_DECORATION_TWICE' });
});

test('heartbeats: throws if an option is unknown or invalid', (t) => {
  for (const name of ['intervalMs', 'leaderIntervalMs'])
    for (const value of [0, -1, Number.NaN, 2 ** 31, '5', null])
      t.throws(() => heartbeats({ [name]: value as number }), {
        code: 'PAXAKOS_INVALID',
        message: new RegExp(`^heartbeats\\.${name} is .*: pass a number of milliseconds from 1`),
      });
  t.throws(() => heartbeats({ entry: {} as never }), { code: 'PAXAKOS_INVALID', message: /^heartbeats\.entry is/ });
  t.throws(() => heartbeats({ interval: 5 } as never), { code: 'PAXAKOS_INVALID', message: /options are intervalMs/ });
});

test('heartbeats: the status is cutOff within two intervals, on a leader and on a follower, until a majority answers', async (t) => {
  const nodes = await cluster({ intervalMs }).startAll();
  await nodes.append('a', add());
  nodes.network.partition(['a'], ['b'], ['c']);
  await nodes.clock.pass(intervalMs * 2);
  t.deepEqual(
    nodes.nodes.map(({ status }) => status),
    ['cutOff', 'cutOff', 'cutOff'],
  );
  nodes.network.heal();
  await nodes.clock.until(() => nodes.nodes.every(({ status }) => status !== 'cutOff'), intervalMs * 3);
  await nodes.stopAll();
});

test('heartbeats: a node is not cut off if the answers of a majority arrive during a block of its event loop', async (t) => {
  const nodes = await cluster().startAll();
  const changes: boolean[] = [];
  nodes.node('a').heartbeats.onChange((isCutOff) => changes.push(isCutOff));
  nodes.network.pause('a');
  const sent = nodes.frames.get('a') ?? 0;
  // The others are silent, so the next frame belongs to a search for a majority.
  await nodes.clock.until(() => (nodes.frames.get('a') ?? 0) > sent);
  await nodes.block('a', 6_000);
  await nodes.clock.pass(intervalMs * 3);
  t.deepEqual(changes, []);
  await nodes.stopAll();
});
