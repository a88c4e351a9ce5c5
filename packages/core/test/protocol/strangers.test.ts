// A node learns entries from a stranger only while no majority of the members that it knows answers (P14). The only voter of a
// cluster never learns entries from a stranger.
import test from 'ava';
import type { CoordNum, Founding, Message } from '../../src/contracts/index.ts';
import { clusterIdOf } from '../../src/protocol/terms/cluster-id.ts';
import { entryOf } from './support/entries.ts';
import { type Flight, World } from './support/world.ts';

const number: CoordNum = { counter: 7, node: 'z', life: 'Z1' };
const forged = (round: number): Message => ({
  type: 'entries',
  entries: [{ round, number, entry: entryOf('forged') }],
  committed: round,
});

/** Sends messages from the stranger z until the node requests entries from z. Then z claims to know a million rounds. */
function makeNodeAskStranger(world: World, id: string): void {
  let hasAsked = false;
  world.onMessage = ({ to, message }) => {
    if (to === 'z' && message.type === 'fetch') hasAsked = true;
  };
  for (let count = 0; count < 40 && !hasAsked; count += 1) {
    world.runFor(200);
    world.forge('z', id, { type: 'progress', committed: 9, retained: 1, reply: true });
  }
  if (!hasAsked) throw new Error(`${id} never requested entries from the stranger`);
  world.forge('z', id, { type: 'progress', committed: 1_000_000, retained: 1, reply: false });
}

const reasonsOf = (world: World, node: string): string[] =>
  world.events.flatMap(([id, event]) => (id === node && event.type === 'difference' ? [event.reason] : []));

test('P14, H91: a node whose known members are all gone fetches from a stranger, and reports the stranger', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.partition('abdef', 'c');
  world.startLearners('a', 'def');
  world.append('a', '!def');
  world.runFor(5_000);
  world.append('d', 'x');
  world.runFor(2_000);
  world.crash('ab');
  world.heal();
  const { learner } = world.node('c').protocol.view;
  t.is(learner.committed, 1);
  world.runFor(20_000);
  t.is(learner.committed, world.node('d').protocol.view.learner.committed);
  const notes = reasonsOf(world, 'c');
  t.regex(
    notes[0] ?? '',
    /no majority of the known members answers, so this node fetches the log from the unknown node "d"/,
  );
});

test('P14: a node does not fetch from a stranger while its members answer', (t) => {
  const world = World.led('a', { founders: 'abc' });
  for (let count = 0; count < 20; count += 1) {
    world.runFor(1_000);
    world.forge('z', 'b', { type: 'progress', committed: 9, retained: 1, reply: true });
  }
  t.deepEqual(
    world.events.filter(([, event]) => event.type === 'difference'),
    [],
  );
});

test("P14, H79: a cluster's sole voter learns nothing from a stranger, and reports the stranger", (t) => {
  const world = World.led('a', { founders: 'a' });
  const { learner } = world.node('a').protocol.view;
  const { committed } = learner;
  for (let count = 0; count < 20; count += 1) {
    world.runFor(500);
    world.forge('z', 'a', { type: 'progress', committed: 9, retained: 1, reply: true });
    world.forge('z', 'a', forged(committed + 1));
  }
  t.is(learner.committed, committed);
  const notes = reasonsOf(world, 'a');
  t.is(notes.length, 1);
  t.regex(notes[0] ?? '', /"z" acts as a member, but the log of this node lists no other voter/);
});

test('P14: a node that has fetched from a stranger fetches only from members once they answer again', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  world.partition('ac', 'b');
  makeNodeAskStranger(world, 'b');
  world.heal();
  world.runFor(10_000);
  world.append('a', 'x2');
  world.runFor(10_000);
  const sources: string[] = [];
  world.onMessage = ({ from, to, message }) => {
    if (from.id === 'b' && message.type === 'fetch') sources.push(to);
  };
  world.runFor(10_000);
  t.deepEqual(sources, []);
  t.is(world.node('b').protocol.status, 'following');
  world.forge('z', 'b', forged(3));
  t.is(world.node('b').protocol.view.learner.committed, 2);
});

test('P14, H79: the sole voter learns nothing from a stranger, even if it asked that stranger while there were other voters', (t) => {
  const world = World.led('a', { founders: 'ab' });
  world.checker.toleratesViolations = true;
  world.partition('a', 'b');
  makeNodeAskStranger(world, 'a');
  world.heal();
  world.runFor(10_000);
  world.append('a', '-b');
  world.runFor(10_000);
  const { learner } = world.node('a').protocol.view;
  const { committed } = learner;
  world.forge('z', 'a', forged(committed + 1));
  t.is(learner.committed, committed);
});

for (const leader of ['a', 'b'])
  test(`H9: a former sole voter does not continue alone on an old copy of its disk (later leader: ${leader})`, (t) => {
    const world = World.led('a', { founders: 'a' });
    const { disk } = world.node('a');
    const copy = disk && { ...disk, records: [...disk.records] };
    world.startLearners('a', 'bc');
    world.append('a', '!abc');
    world.runFor(5_000);
    for (const text of ['x2', 'x3']) {
      world.append(leader, text);
      world.runFor(5_000);
    }
    world.crash('a');
    world.node('a').disk = copy;
    world.checker.idle = true;
    world.append('b', 'x4');
    world.runFor(20_000);
    world.start('a');
    world.runFor(20_000);
    const { conflict, up } = world.node('a');
    if (up) world.append('a', 'y');
    world.runFor(20_000);
    t.true(conflict?.kind === 'rolledBack' || world.textsOf('a') === world.textsOf('b'));
  });

test('H79: a removed member that is still running does not make the sole voter advise operators to delete data', (t) => {
  const world = World.led('a', { founders: 'ab' });
  world.append('a', '-b');
  world.runFor(5_000);
  world.crash('a');
  world.start('a');
  world.runFor(10_000);
  const { conflict, up } = world.node('a');
  t.deepEqual([up, conflict], [true, undefined]);
  t.deepEqual(
    reasonsOf(world, 'a').filter((reason) => /delete|empty/.test(reason)),
    [],
  );
});

test('P14, P11: a late answer from a former member does not stop the sole voter', (t) => {
  const world = World.founded({ founders: 'abc' });
  // Node a leads with the votes of b and c. It crashes before its own votes are durable.
  world.node('a').holdWrites = true;
  world.append('a', 'x1');
  world.run();
  t.is(world.node('b').protocol.view.learner.committed, 1);
  world.crash('a');
  world.node('a').holdWrites = false;
  // From now on, node a receives no proposals, so it fetches all entries. Then b makes node a the only voter.
  world.loses = (_from, to, { type }) => to === 'a' && (type === 'propose' || type === 'prepare');
  const late: Flight[] = [];
  world.onMessage = (flight) => {
    if (flight.to === 'a' && flight.from.id === 'b' && flight.message.type === 'entries') late.push(flight);
  };
  world.start('a');
  world.runFor(5_000);
  world.append('b', '!a');
  world.runFor(20_000);
  world.crash('a');
  world.start('a');
  let hasAsked = false;
  world.onMessage = ({ to, message }) => {
    if (to === 'b' && message.type === 'fetch') hasAsked = true;
  };
  for (let count = 0; count < 400 && !hasAsked; count += 1) world.runFor(50);
  t.true(hasAsked && late.length > 0);
  for (const flight of late) world.replay(flight);
  t.is(world.node('a').conflict, undefined);
});

test('H91: two members that fell behind together fetch from the new members, and vote again', (t) => {
  const world = World.led('c', { founders: 'abcde', concurrency: 2 });
  world.partition('cdefgh', 'ab');
  world.startLearners('c', 'fgh');
  world.append('c', '!abfgh');
  world.runFor(5_000);
  world.append('f', 'x');
  world.runFor(5_000);
  world.crash('cde');
  world.heal();
  world.runFor(60_000);
  world.crash('h');
  // The members are now a, b, f, g and h. Only h is down.
  const [key] = world.append('f', 'y');
  world.runFor(60_000);
  t.not(world.roundOf(key), undefined);
});

test('H91: a member that fetched from a removed member continues with the new members', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.partition('abdef', 'c');
  world.startLearners('a', 'def');
  world.append('a', '!cdef');
  // Node c learns from node a that it is behind. Then node a goes down.
  world.loses = (from, to, { type }) => (from === 'c' || to === 'c') && !(from === 'a' && type === 'progress');
  world.runFor(5_000);
  world.append('d', 'x');
  world.runFor(2_000);
  world.crash('ab');
  world.heal();
  world.runFor(120_000);
  t.is(world.node('c').protocol.view.learner.committed, world.node('d').protocol.view.learner.committed);
});

test('H9: a former sole voter stops if its disk is an old copy, even if it commits entries before it hears from other nodes', (t) => {
  const world = World.led('a', { founders: 'a' });
  const { disk } = world.node('a');
  const copy = disk && { ...disk, records: [...disk.records] };
  world.startLearners('a', 'bc');
  world.append('a', '!abc');
  world.runFor(5_000);
  world.append('b', 'x2');
  world.runFor(5_000);
  world.crash('a');
  world.node('a').disk = copy;
  world.checker.idle = true;
  world.append('b', 'x3');
  world.runFor(5_000);
  world.start('a');
  world.append('a', 'y1 y2 y3 y4 y5 y6 y7 y8 y9 y10 y11 y12 y13 y14 y15 y16');
  world.runFor(60_000);
  t.is(world.node('a').conflict?.kind, 'rolledBack');
  t.false(world.textsOf('b').includes('y'), 'the other members learn none of these entries');
});

test('H9: the sole voter detects that its disk was rolled back if it receives an entry that it proposed but now lacks', (t) => {
  const world = World.led('a', { founders: 'a' });
  world.checker.toleratesViolations = true;
  const { acceptor, learner } = world.node('a').protocol.view;
  const own = acceptor.greatest as CoordNum;
  const round = learner.committed + 1;
  world.crash('a');
  world.start('a');
  makeNodeAskStranger(world, 'a');
  const entry = entryOf('lost');
  world.forge('z', 'a', { type: 'entries', entries: [{ round, number: own, entry }], committed: round });
  t.is(world.node('a').conflict?.kind, 'rolledBack');
});

test('P14: a node that has fetched from a removed founder fetches only from members once they answer again', (t) => {
  const world = World.led('a', { founders: 'abcd' });
  world.append('a', '-d');
  world.runFor(10_000);
  world.crash('bd');
  world.start('b');
  world.runFor(10_000);
  world.partition('ac', 'b');
  let hasAsked = false;
  world.onMessage = ({ to, message }) => {
    if (to === 'd' && message.type === 'fetch') hasAsked = true;
  };
  for (let count = 0; count < 60 && !hasAsked; count += 1) {
    world.runFor(200);
    world.forge('d', 'b', { type: 'progress', committed: 900, retained: 1, reply: true });
  }
  t.true(hasAsked);
  world.forge('d', 'b', { type: 'progress', committed: 1_000_000, retained: 1, reply: false });
  world.heal();
  world.runFor(10_000);
  world.append('a', 'x2');
  world.runFor(10_000);
  t.is(world.node('b').protocol.status, 'following');
});

test('P14: the sole voter reports its progress to a removed member, even if it has requested entries from that member before', (t) => {
  const world = World.led('a', { founders: 'ab' });
  world.append('a', '-b');
  world.runFor(5_000);
  world.crash('ab');
  world.start('a');
  world.runFor(5_000);
  const { committed } = world.node('a').protocol.view.learner;
  const ask = (): void => world.forge('b', 'a', { type: 'progress', committed, retained: 1, reply: true });
  ask();
  world.runFor(100);
  let answers = 0;
  world.onMessage = ({ from, to, message }) => {
    if (from.id === 'a' && to === 'b' && message.type === 'progress') answers += 1;
  };
  ask();
  world.runFor(100);
  t.is(answers, 1);
});

for (const [kind, suffix] of [
  ['real', 1],
  ['invented', 9],
] as const)
  test(`P13, P14: waiting founders ignore a stranger that reports a founding with ${kind} incarnations`, (t) => {
    const world = new World({ founders: 'abc' });
    world.start('ab');
    world.runFor(1_000);
    const members = ['a', 'b', 'c', 'z'].map((id) => ({ id }));
    const founding: Founding = {
      members,
      concurrency: 2,
      incarnations: members.map(({ id }) => [id, `${id}${suffix}`]),
    };
    // The id of the cluster matches the founding, so only the sender reveals the forgery.
    const from = { id: 'z', life: 'Z1', cluster: clusterIdOf('test', founding) };
    for (const to of 'ab')
      world.replay({ from, to, message: { type: 'founded', founding, receiver: undefined, committed: 0 } });
    world.runFor(5_000);
    t.is(world.cluster, undefined);
    world.start('c');
    world.runFor(5_000);
    world.append('a', 'x');
    world.runFor(5_000);
    for (const id of 'abc') {
      t.deepEqual(
        world.node(id).protocol.view.founding?.incarnations.map(([, incarnation]) => incarnation),
        ['a1', 'b1', 'c1'],
      );
      t.is(world.textsOf(id), 'x');
    }
  });
