// Messages from other clusters (P13), from strangers (P14) and with impossible claims (P16) change nothing.
import test from 'ava';
import type { CoordNum, Founding, Message, Sender } from '../../src/contracts/index.ts';
import { clusterIdOf } from '../../src/protocol/index.ts';
import { entryOf } from './support/entries.ts';
import { type Flight, World } from './support/world.ts';

const nothing = new Uint8Array();
const founding: Founding = { members: [{ id: 'z' }], concurrency: 3, incarnations: [['z', 'z1']] };

/** Returns messages that would change something if their sender were a member. */
const effective = (by: string): readonly Message[] => {
  const number: CoordNum = { counter: 7, node: by, life: `${by.toUpperCase()}1` };
  const proposal = { round: 2, number, entry: entryOf('y') };
  return [
    { type: 'prepare', number, from: 2 },
    {
      type: 'promise',
      number: { counter: 1, node: 'a', life: 'A1' },
      incarnation: 'c1',
      from: 2,
      through: 9,
      accepted: [proposal],
      committed: 1,
    },
    { type: 'supplanted', refused: { counter: 1, node: 'a', life: 'A1' }, greatest: number },
    { type: 'converged', refused: { counter: 1, node: 'a', life: 'A1' }, greatest: number, round: 2, committed: 9 },
    { type: 'abstention', number, incarnation: 'c1', data: nothing },
    { type: 'propose', number, from: 2, entries: [entryOf('y')] },
    { type: 'offer', entry: entryOf('y') },
    { type: 'received', id: entryOf('y').id },
    { type: 'acceptance', number, incarnation: 'c1', from: 2, to: 2, committed: 9, data: [] },
    { type: 'commit', number, from: 2, ids: [entryOf('y').id] },
    { type: 'lead', number, beat: 1 },
    {
      type: 'support',
      number: { counter: 1, node: 'a', life: 'A1' },
      incarnation: 'c1',
      beat: 1,
      committed: 9,
      data: nothing,
    },
    { type: 'entries', entries: [proposal], committed: 2 },
    { type: 'progress', committed: 9, retained: 1, reply: false, seen: { incarnation: 'b1', life: 'B1', number } },
    { type: 'meet', incarnation: 'z1', founding, bound: true },
    { type: 'founded', founding, receiver: undefined, committed: 9 },
    { type: 'rejoin', incarnation: 'c9', since: 0, attempt: 20 },
    { type: 'announce', incarnation: 'c1' },
    { type: 'announced', life: 'B1' },
    { type: 'response', incarnation: 'c1', nonce: 1, voted: true },
    { type: 'overlap', incarnation: 'b1', nonce: 1, life: 'B9', voted: true },
    { type: 'occupied', incarnation: 'b0' },
  ];
};

/** Returns the parts of a node that the messages above could change. */
function stateOf(world: World, id: string): unknown {
  const {
    acceptor,
    audience,
    finished,
    founding: known,
    learner,
    participation,
    peers,
    window,
  } = world.node(id).protocol.view;
  return [
    [acceptor.promised, acceptor.greatest, acceptor.accepted.length, learner.committed, learner.hasGap, participation],
    [
      window.facts.members,
      window.facts.nodes,
      known,
      audience,
      [...finished],
      [...peers.all()].map(({ committed }) => committed),
    ],
  ];
}

for (const [what, sender] of [
  ['P13, H71: a message from another cluster with the same name', { id: 'c', life: 'C1', cluster: 'another' }],
  ['P13: a message from a node without a cluster', { id: 'c', life: 'C9', cluster: undefined }],
  ['P14, H79: a message from a stranger', { id: 'z', life: 'Z1', cluster: 'this' }],
] as const) {
  test(`H79: ${what} changes nothing`, (t) => {
    for (const message of effective(sender.id)) {
      const world = World.led('a', { founders: 'abc' });
      world.checker.toleratesViolations = true;
      const before = ['a', 'b'].map((id) => stateOf(world, id));
      const from: Sender = { ...sender, cluster: sender.cluster === 'this' ? world.cluster : sender.cluster };
      for (let times = 0; times < 3; times += 1) for (const to of ['a', 'b']) world.replay({ from, to, message });
      t.deepEqual(
        ['a', 'b'].map((id) => stateOf(world, id)),
        before,
        message.type,
      );
      const [key] = world.append('b', 'x2');
      world.runFor(2_000);
      t.is(world.roundOf(key), 2, message.type);
    }
  });
}

test('P13, H71: a node reports another cluster of the same name, with both ids', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  for (let times = 0; times < 100; times += 1)
    world.replay({
      from: { id: 'c', life: 'C1', cluster: 'another' },
      to: 'b',
      message: { type: 'fetch', from: 1, to: 1 },
    });
  const reports = world.events.flatMap(([id, event]) => (event.type === 'distrust' ? [[id, event.reason]] : []));
  t.is(reports.length, 1);
  t.regex(
    String(reports[0]),
    new RegExp(`^b,another cluster named "test" uses this bus.* is another, and this one is ${world.cluster}`),
  );
});

test('P16, H80: a proposal is dropped if its number belongs to another node', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const own: CoordNum = { counter: 1, node: 'a', life: 'A1' };
  world.forge('c', 'a', { type: 'propose', number: own, from: 2, entries: [entryOf('forged')] });
  const [key] = world.append('a', 'x2');
  world.runFor(2_000);
  t.is(world.roundOf(key), 2);
  t.true(
    world.events.some(
      ([, event]) => event.type === 'distrust' && /coordination number of another node/.test(event.reason),
    ),
  );
});

test('P13, H79: a false answer from a stranger does not keep a node from joining', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('c', true);
  world.start('c', 'newcomer');
  const receiver = { since: Number.MAX_SAFE_INTEGER, incarnation: 'c9' };
  const from: Sender = { id: 'z', life: 'Z1', cluster: undefined };
  world.replay({ from, to: 'c', message: { type: 'founded', founding, receiver, committed: 9 } });
  world.runFor(20_000);
  t.is(world.node('c').protocol.view.participation.type, 'active');
});

test("P16, H9: a false report about a node's votes does not stop that node", (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const number: CoordNum = { counter: 50, node: 'a', life: 'A1' };
  for (const life of ['B1', 'Q7'])
    world.forge('c', 'b', {
      type: 'progress',
      committed: 1,
      retained: 1,
      reply: false,
      seen: { incarnation: 'b1', life, number },
    });
  t.true(world.node('b').up);
  t.is(world.node('b').conflict, undefined);
});

test('P13: the cluster id depends on all the founding facts, but not on their order', (t) => {
  const base: Founding = {
    members: [{ id: 'a' }, { id: 'b', address: 'x' }],
    concurrency: 3,
    incarnations: [
      ['a', 'a1'],
      ['b', 'b1'],
    ],
  };
  const id = clusterIdOf('name', base);
  t.regex(id, /^[0-9a-f]{32}$/);
  t.is(
    clusterIdOf('name', { ...base, members: base.members.toReversed(), incarnations: base.incarnations.toReversed() }),
    id,
  );
  const others = [
    clusterIdOf('other', base),
    clusterIdOf('name', { ...base, concurrency: 4 }),
    clusterIdOf('name', { ...base, members: [{ id: 'a' }, { id: 'b' }] }),
    clusterIdOf('name', { ...base, members: [{ id: 'a' }, { id: 'b', address: 'x', votes: false }] }),
    clusterIdOf('name', {
      ...base,
      incarnations: [
        ['a', 'a1'],
        ['b', 'b2'],
      ],
    }),
    clusterIdOf('name', { ...base, snapshot: { round: 5, checksum: 1 } }),
  ];
  t.is(new Set([id, ...others]).size, others.length + 1);
});

test('P11: a late frame from a former life does not stop a waiting founder', (t) => {
  const world = new World({ founders: 'abc' });
  let late: Flight | undefined;
  world.onMessage = (flight) => {
    if (flight.from.id === 'a' && flight.to === 'b' && flight.message.type === 'meet') late ??= flight;
  };
  world.start('ab');
  world.runFor(1_000);
  world.crash('a', true);
  world.start('a');
  world.runFor(40_000);
  world.replay(late as Flight);
  world.runFor(1_000);
  t.is(world.node('a').conflict, undefined);
  const stranger = { id: 'z', life: 'Z1', cluster: undefined };
  world.replay({ from: stranger, to: 'a', message: { type: 'occupied', incarnation: 'zz' } });
  t.is(world.node('a').conflict, undefined, 'an occupied message from a stranger does not stop node a either');
});

test('P13: a late answer from another cluster does not keep a node with a lost disk from rejoining', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  world.checker.toleratesViolations = true;
  const { founding, settings } = world.node('a').protocol.view;
  world.crash('c', true);
  world.start('c');
  const other = { ...(founding as Founding), incarnations: [['a', 'A9'] as const] };
  world.replay({
    from: { id: 'b', life: 'B9', cluster: clusterIdOf(settings.cluster, other) },
    to: 'c',
    message: { type: 'founded', founding: other, receiver: { since: 50, incarnation: 'C9' }, committed: 60 },
  });
  world.runFor(60_000);
  t.is(world.node('c').protocol.view.participation.type, 'active');
});
