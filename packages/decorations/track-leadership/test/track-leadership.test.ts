// Goal: both views of `trackLeadership` show which node leads which rounds. Method: complete nodes on a virtual
// clock and an in-memory network.

import { createNode, flagsFromEnvironment, type NodeBuilder, required } from '@paxakos/core';
import { defineInternalDecoration } from '@paxakos/core/internal';
import { memoryNetwork } from '@paxakos/core/memory';
import { add, DecoratedCluster, setMembers, type TestState, testStates } from '@paxakos/testing';
import test from 'ava';
import { type LeaderRange, type LeadershipView, type TrackLeadership, trackLeadership } from '../src/index.ts';

type Apis = { readonly trackLeadership: TrackLeadership };

const cluster = (options: { ids?: readonly string[]; concurrency?: number; rangesMax?: number } = {}) => {
  const { rangesMax, ...given } = options;
  const decorate = (builder: NodeBuilder<TestState, object>) =>
    builder.with(trackLeadership(rangesMax === undefined ? {} : { rangesMax }));
  return new DecoratedCluster<Apis>({ ...given, decorate });
};

const single = () => ({
  id: 'a',
  members: [{ id: 'a' }],
  state: testStates(),
  transport: memoryNetwork().transport('a'),
});

const brief = ({ ranges }: LeadershipView): string =>
  ranges.map(({ leader, from, to }: LeaderRange) => `${leader} ${from}-${to ?? ''}`).join(', ');

const views = (nodes: DecoratedCluster<Apis>, id: string): LeadershipView[] => {
  const { lax, strict } = nodes.node(id).trackLeadership;
  return [lax, strict];
};

test('trackLeadership: names no leader before there is one', async (t) => {
  const nodes = await cluster().startAll();
  for (const view of views(nodes, 'a')) {
    t.false(view.isSuspended);
    t.deepEqual(view.ranges, []);
    t.is(view.leader ?? view.leaderOf(1), undefined);
  }
  await nodes.stopAll();
});

test('trackLeadership: every node names the leader once the first entry is committed', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('b', add());
  await nodes.append('b', add());
  for (const id of nodes.ids) {
    for (const view of views(nodes, id)) {
      t.is(brief(view), 'b 1-', id);
      t.is(view.leader, 'b');
      t.is(view.leaderOf(1), 'b');
      t.is(view.leaderOf(1_000_000), 'b');
      t.is(view.ranges[0]?.number.node, 'b');
    }
  }
  await nodes.stopAll();
});

test('trackLeadership: a new leader gets the uncommitted rounds; earlier rounds keep their leader', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.append('a', add());
  await nodes.clock.pass(1_000);
  await nodes.append('c', add());
  for (const id of nodes.ids) {
    for (const view of views(nodes, id)) {
      t.is(brief(view), 'a 1-2, c 3-', id);
      t.is(view.leader, 'c');
      t.is(view.leaderOf(2), 'a');
      t.is(view.leaderOf(3), 'c');
      t.is(view.leaderOf(0), undefined);
    }
  }
  await nodes.stopAll();
});

test('trackLeadership: lastDirectiveAt is the time of the last directive from a leader', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.clock.pass(700);
  const before = nodes.clock.now;
  await nodes.append('a', add());
  await nodes.clock.pass(2_500);
  for (const id of nodes.ids) {
    for (const view of views(nodes, id)) {
      const at = view.ranges[0]?.lastDirectiveAt ?? 0;
      t.true(at >= before && at < before + 200, `${id}: ${at}`);
    }
  }
  await nodes.stopAll();
});

test('trackLeadership: the lax view follows candidates, and the strict view follows only senders of proposals and commits', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.clock.pass(500);
  // The messages from `b` reach `c`, but no answer comes back, so `b` gets no majority.
  for (const [from, to] of [
    ['c', 'b'],
    ['a', 'b'],
    ['b', 'a'],
  ] as const)
    nodes.network.link(from, to).set({ isCut: true });
  const append = nodes.node('b').append(add(), { retry: () => undefined });
  append.catch(() => {});
  await nodes.clock.until(() => nodes.node('c').trackLeadership.lax.leader === 'b');
  t.is(brief(nodes.node('c').trackLeadership.lax), 'a 1-1, b 2-');
  t.is(brief(nodes.node('c').trackLeadership.strict), 'a 1-');
  t.is(nodes.node('b').trackLeadership.strict.leader, 'a');
  t.is(nodes.node('c').trackLeadership.strict.leader, 'a');
  await nodes.stopAll();
});

test('trackLeadership: a node that stops leading no longer names itself as the leader', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.network.cut('a');
  const changes: (string | undefined)[] = [];
  nodes.node('a').trackLeadership.strict.onChange(({ leader }) => changes.push(leader));
  const append = nodes.node('a').append(add());
  append.catch(() => {});
  await nodes.clock.until(() => nodes.node('a').status !== 'leading');
  t.is(nodes.node('a').trackLeadership.strict.leader, undefined);
  t.deepEqual(changes.filter((leader) => leader === undefined).length > 0, true);
  await nodes.append('b', add());
  nodes.network.heal();
  await nodes.clock.run(append);
  await nodes.level();
  t.is(nodes.node('a').trackLeadership.strict.leaderOf(1), 'a');
  await nodes.stopAll();
});

test('trackLeadership: suspends both views while the node lags, and resumes them once it has caught up', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.network.cut('c');
  await nodes.append('a', add());
  await nodes.clock.pass(500);
  await nodes.append('b', add());
  await nodes.append('b', add());
  const suspended: boolean[] = [];
  const c = nodes.node('c');
  const leave = c.trackLeadership.strict.onChange((view) => {
    suspended.push(view.isSuspended);
    if (!view.isSuspended) return;
    t.is(c.status, 'lagging');
    t.deepEqual(view.ranges, []);
    t.is(view.leader, undefined);
    t.is(view.leaderOf(1), undefined);
  });
  t.is(c.trackLeadership.strict.leader, 'a');
  nodes.network.heal();
  await nodes.append('b', add());
  await nodes.level();
  t.true(suspended.includes(true));
  t.is(suspended.at(-1), false);
  leave();
  t.is(brief(c.trackLeadership.strict), 'a 1-2, b 3-');
  t.is(brief(c.trackLeadership.lax), 'a 1-2, b 3-');
  await nodes.stopAll();
});

test('trackLeadership: after a snapshot, names no leader until the node receives a message from one', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.level();
  nodes.network.cut('c');
  for (let index = 0; index < 4; index += 1) await nodes.append('b', add());
  const c = nodes.node('c');
  await nodes.clock.run(
    nodes
      .node('b')
      .takeSnapshot({ consistency: 'stale' })
      .then((snapshot) => c.installSnapshot(snapshot)),
  );
  await nodes.clock.pass(1);
  for (const view of views(nodes, 'c')) {
    t.false(view.isSuspended);
    t.deepEqual(view.ranges, []);
    t.is(view.leader, undefined);
  }
  nodes.network.heal();
  const round = await nodes.append('b', add());
  await nodes.level();
  for (const view of views(nodes, 'c')) t.is(brief(view), `b ${round}-`);
  await nodes.stopAll();
});

test('trackLeadership: a heartbeat names the leader of the next rounds, even if the log is idle', async (t) => {
  const beating = defineInternalDecoration()({
    name: 'beating',
    install: ({ sendHeartbeat }) => ({ beat: async () => sendHeartbeat() }),
  });
  const nodes = await new DecoratedCluster<Apis & { readonly beating: { beat(): Promise<void> } }>({
    decorate: (builder) => builder.with(trackLeadership()).with(beating),
  }).startAll();
  nodes.network.cut('c');
  await nodes.append('b', add());
  const c = nodes.node('c');
  await nodes.clock.run(
    nodes
      .node('b')
      .takeSnapshot({ consistency: 'stale' })
      .then((snapshot) => c.installSnapshot(snapshot)),
  );
  nodes.network.heal();
  await nodes.clock.pass(1);
  for (const view of views(nodes, 'c')) t.is(view.leader, undefined);
  const sentAt = nodes.clock.now;
  await nodes.clock.run(nodes.node('b').beating.beat());
  await nodes.clock.pass(1);
  for (const view of views(nodes, 'c')) {
    t.is(brief(view), 'b 2-');
    t.is(view.leader, 'b');
    t.is(view.ranges[0]?.lastDirectiveAt, sentAt);
  }
  await nodes.stopAll();
});

test('trackLeadership: suspends both views while the node has no state', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  const c = nodes.node('c');
  await nodes.clock.run(c.eject('a test'));
  t.is(c.status, 'disoriented');
  for (const view of views(nodes, 'c')) {
    t.true(view.isSuspended);
    t.deepEqual(view.ranges, []);
    t.is(view.leader, undefined);
  }
  await nodes.append('a', add());
  await nodes.clock.run(
    nodes
      .node('a')
      .takeSnapshot({ consistency: 'stale' })
      .then((snapshot) => c.installSnapshot(snapshot)),
  );
  await nodes.append('a', add());
  await nodes.level();
  for (const view of views(nodes, 'c')) {
    t.false(view.isSuspended);
    t.is(brief(view), 'a 3-');
  }
  await nodes.stopAll();
});

test('trackLeadership: a removed leader leads no round that the new members govern', async (t) => {
  const nodes = await cluster({ concurrency: 4 }).startAll();
  await nodes.append('a', add());
  const round = await nodes.append('a', setMembers('b', 'c'));
  await nodes.clock.until(() => nodes.node('b').committed >= round + 3);
  await nodes.clock.pass(5_000);
  for (const id of ['b', 'c']) {
    for (const view of views(nodes, id)) {
      // This is the last round of the window, which has 4 rounds.
      t.is(brief(view), `a 1-${round + 4 - 1}`, id);
      t.is(view.leaderOf(round + 4 - 1), 'a');
      t.is(view.leaderOf(round + 4), undefined);
      t.is(view.leader, undefined);
    }
  }
  const next = await nodes.append('b', add());
  await nodes.level('b', 'c');
  for (const view of views(nodes, 'c')) {
    t.is(view.leader, 'b');
    t.is(brief(view), `a 1-${round + 4 - 1}, b ${next}-`);
  }
  await nodes.stopAll();
});

test('trackLeadership: ignores a bid from a removed member', async (t) => {
  const nodes = await cluster({ concurrency: 2 }).startAll();
  await nodes.append('a', add());
  nodes.network.cut('c');
  await nodes.append('a', setMembers('a', 'b'));
  for (let index = 0; index < 4; index += 1) await nodes.append('a', add());
  nodes.network.heal();
  // The messages from the other nodes are lost, so `c` does not learn that it was removed.
  nodes.network.link('a', 'c').set({ isCut: true });
  nodes.network.link('b', 'c').set({ isCut: true });
  const seen = nodes.events('b', 'directive').length;
  nodes
    .node('c')
    .append(add())
    .catch(() => {});
  await nodes.clock.pass(3_000);
  t.true(
    nodes
      .events('b', 'directive')
      .slice(seen)
      .some(({ leader, kind }) => leader === 'c' && kind === 'prepare'),
  );
  for (const view of views(nodes, 'b')) t.is(brief(view), 'a 1-');
  await nodes.stopAll();
});

test('trackLeadership: keeps only the latest rangesMax ranges', async (t) => {
  const nodes = await cluster({ rangesMax: 3 }).startAll();
  for (let index = 0; index < 6; index += 1) {
    await nodes.append(nodes.ids[index % 3] as string, add());
    await nodes.clock.pass(1_000);
  }
  for (const view of views(nodes, 'b')) t.is(brief(view), 'a 4-4, b 5-5, c 6-');
  await nodes.stopAll();
});

test('trackLeadership: onChange reports each change to the ranges, but not each directive', async (t) => {
  const nodes = await cluster().startAll();
  const heard: string[] = [];
  const { strict } = nodes.node('b').trackLeadership;
  const leave = strict.onChange((view) => heard.push(brief(view)));
  await nodes.append('a', add());
  await nodes.append('a', add());
  await nodes.append('a', add());
  await nodes.clock.pass(1_000);
  t.deepEqual(heard, ['a 1-']);
  await nodes.append('c', add());
  await nodes.level();
  t.deepEqual(heard, ['a 1-', 'a 1-3, c 4-']);
  leave();
  await nodes.append('b', add());
  t.is(heard.length, 2);
  await nodes.stopAll();
});

test('trackLeadership: onChange reports a listener that throws or rejects, and still calls the other listeners', async (t) => {
  const nodes = await cluster().startAll();
  const { lax, strict } = nodes.node('b').trackLeadership;
  const cause = new Error('listener broke');
  let count = 0;
  lax.onChange(() => {
    throw cause;
  });
  strict.onChange((async () => {
    throw cause;
  }) as never);
  strict.onChange(() => {
    count += 1;
  });
  await nodes.append('a', add());
  await nodes.clock.pass(1);
  t.deepEqual(
    nodes.events('b', 'hookError').map(({ hook, error }) => [hook, error]),
    [
      ['trackLeadership: onChange', cause],
      ['trackLeadership: onChange', cause],
    ],
  );
  t.is(count, 1);
  t.is(nodes.node('b').status, 'following');
  await nodes.stopAll();
});

test('trackLeadership: a restarted node names no leader until it receives a message from one', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  nodes.kill('c');
  nodes.network.cut('c');
  await nodes.start('c', { starting: { as: 'recover' } });
  for (const view of views(nodes, 'c')) t.is(view.leader, undefined);
  nodes.network.heal();
  await nodes.clock.until(() => nodes.node('c').participation.type !== 'passive');
  await nodes.append('a', add());
  await nodes.level();
  for (const view of views(nodes, 'c')) t.is(view.leader, 'a');
  await nodes.stopAll();
});

test('trackLeadership: stop() suspends both views, notifies listeners once, and leaves no timer behind', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  const { lax, strict } = nodes.node('a').trackLeadership;
  const heard: boolean[] = [];
  lax.onChange(({ isSuspended }) => heard.push(isSuspended));
  await nodes.clock.run(nodes.node('a').stop());
  t.is(nodes.pending('a'), 0);
  t.is(heard.filter((isSuspended) => isSuspended).length, 1);
  t.true(lax.isSuspended);
  t.is(strict.leader, undefined);
  await nodes.stopAll();
});

test('trackLeadership: sends no messages and sets no timers', async (t) => {
  const nodes = await cluster().startAll();
  await nodes.append('a', add());
  await nodes.clock.pass(10_000);
  const frames = [...nodes.frames.values()].join();
  for (const id of nodes.ids) t.is(nodes.pending(id), 0);
  await nodes.clock.pass(60_000);
  t.is([...nodes.frames.values()].join(), frames);
  await nodes.stopAll();
});

test('trackLeadership: both views stay suspended if the flag is off, in code or in the environment', async (t) => {
  for (const flags of [{ trackLeadership: false }, flagsFromEnvironment({ PAXAKOS_FLAG_TRACK_LEADERSHIP: 'off' })]) {
    const node = await createNode({ ...single(), flags })
      .with(trackLeadership())
      .start();
    for (const view of [node.trackLeadership.lax, node.trackLeadership.strict]) {
      view.onChange(() => t.fail());
      t.true(view.isSuspended);
      t.deepEqual(view.ranges, []);
      t.is(view.leader, undefined);
      t.is(view.leaderOf(1), undefined);
    }
    await node.append(add());
    await node.stop();
  }
});

test('trackLeadership: start() rejects if the decoration is installed twice, or is missing but needed by another decoration', async (t) => {
  const twice = createNode(single())
    .with(trackLeadership())
    .with(trackLeadership() as never);
  await t.throwsAsync(twice.start(), { code: 'PAXAKOS_DECORATION_TWICE' });
  const user = defineInternalDecoration()({
    name: 'user',
    needs: { trackLeadership: required<TrackLeadership>() },
    install: () => ({}),
  });
  const alone = createNode(single()).with(user as never);
  await t.throwsAsync(alone.start(), { code: 'PAXAKOS_DECORATION_MISSING', message: /needs "trackLeadership"/ });
});

test('trackLeadership: throws if an option is unknown or invalid', (t) => {
  t.throws(() => trackLeadership({ rangesMax: 0 }), { code: 'PAXAKOS_INVALID', message: /rangesMax is 0: pass/ });
  t.throws(() => trackLeadership({ rangesMax: 1.5 }), { code: 'PAXAKOS_INVALID' });
  t.throws(() => trackLeadership({ ranges: 3 } as never), {
    code: 'PAXAKOS_INVALID',
    message: /ranges .*the options are rangesMax/,
  });
});

test('trackLeadership: a leader sees itself as the leader again after it was cut off', async (t) => {
  const link = defineInternalDecoration()({
    name: 'link',
    inert: { reportCutOff: (_isCutOff: boolean) => {} },
    install: ({ reportCutOff }) => ({ reportCutOff }),
  });
  const decorate = (builder: NodeBuilder<TestState, object>) => builder.with(trackLeadership()).with(link);
  const nodes = await new DecoratedCluster({ decorate }).startAll();
  await nodes.append('a', add());
  const a = nodes.node('a');
  a.link.reportCutOff(true);
  t.is(a.status, 'cutOff');
  a.link.reportCutOff(false);
  t.deepEqual([a.trackLeadership.lax.leader, a.trackLeadership.strict.leader], ['a', 'a']);
  await nodes.stopAll();
});
