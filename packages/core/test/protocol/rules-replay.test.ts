// Goal: after a restart, a node knows everything that it knew before, and nothing that is false. Method: nodes crash at chosen
// moments. Then the tests check the data of these nodes, their messages, and the entries that they apply.
import test from 'ava';
import type { CoordNum, Message } from '../../src/contracts/index.ts';
import type { Entry } from '../../src/contracts/message.ts';
import type { DurableRecord } from '../../src/protocol/index.ts';
import { entryOf, textOf, willingVoter } from './support/entries.ts';
import { World } from './support/world.ts';

const number = (counter: number, node: string): CoordNum => ({ counter, node, life: `${node.toUpperCase()}1` });
const propose = (by: CoordNum, from: number, text: string): Message => ({
  type: 'propose',
  number: by,
  from,
  entries: [entryOf(text)],
});

/** Crashes a node, and restarts it while it is cut off from the others. */
function restartAlone(world: World, id: string): void {
  world.crash(id);
  world.partition(id, 'abc'.replace(id, ''));
  world.start(id);
  world.run();
}

test('P8: a leader stores the entries that it commits, even if its own votes do not count yet', (t) => {
  const world = World.led('b', { founders: 'abc', concurrency: 8 });
  // The proposals with which b would fill the next rounds are lost. So node a can lead while its own votes do not count yet.
  world.loses = (from, _to, message) => from === 'b' && message.type === 'propose' && message.from > 2;
  world.crash('a', true);
  world.start('a');
  let isAppended = false;
  world.onMessage = () => {
    if (isAppended || world.node('a').protocol.view.participation.type !== 'partiallyActive') return;
    isAppended = true;
    world.append('a', 'X');
  };
  world.runFor(60_000);
  const texts = world.textsOf('a');
  t.true(texts.endsWith('X'));
  restartAlone(world, 'a');
  t.is(world.textsOf('a'), texts);
});

test('P8, H17: a restarted node does not mistake another accepted proposal for the committed one', (t) => {
  const voter = {
    ...willingVoter,
    contemplateProposal: (_round: number, _number: CoordNum, entry: Entry) =>
      ({ vote: textOf(entry) === 'X' ? 'nay' : 'yea', data: new Uint8Array() }) as const,
  };
  const world = World.founded({ founders: 'abc', settings: (id) => (id === 'b' ? { voter } : {}) });
  // Node b has accepted Y. But node a leads with the promise of c, which does not report Y. So node a commits X. The voter hook
  // of b rejects X.
  world.forge('c', 'b', propose(number(0, 'c'), 1, 'Y'));
  world.loses = (from, _to, { type }) => from === 'b' && type === 'promise';
  world.append('a', 'X');
  world.run();
  world.heal();
  world.append('a', 'Z');
  world.runFor(3_000);
  t.is(world.textsOf('b'), 'X Z');
  const held = world.node('b').protocol.view.acceptor;
  t.false(
    held.accepted.some(({ entry }) => textOf(entry) === 'X'),
    'the voter hook of b has rejected X',
  );
  t.true(world.node('b').disk?.records.some(({ type }) => type === 'commit'));
  // Remove X from the disk of b. What remains is a record that a proposal under this number was committed.
  const { disk } = world.node('b');
  if (disk !== undefined)
    disk.records = disk.records.flatMap((record): DurableRecord[] => {
      if (record.type !== 'entries') return [record];
      return record.entries.map(({ number: by, round }) => ({ type: 'commit', number: by, from: round, to: round }));
    });
  restartAlone(world, 'b');
  t.is(world.textsOf('b'), '', 'b must not apply Y, which was not committed');
  world.heal();
  world.runFor(5_000);
  t.is(world.textsOf('b'), 'X Z');
  world.checker.finish();
});

test('P7: a restarted leader still has the proposals that it had made and accepted', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (from) => from !== 'a';
  world.append('a', 'x2');
  world.run();
  restartAlone(world, 'a');
  const held = world.node('a').protocol.view.acceptor.acceptedIn(2);
  t.is(held && textOf(held.entry), 'x2');
  t.deepEqual(held?.number, number(1, 'a'));
});

test('P4, H13: a new life never reuses a number from an earlier life, even with the same counter', (t) => {
  const world = World.founded({ founders: 'abc' });
  world.partition('a', 'bc');
  const before = world.watch('prepare 1.A1');
  world.append('a', 'x');
  world.run();
  t.true(before() > 0);
  restartAlone(world, 'a');
  world.heal();
  const again = world.watch('prepare 1.A1');
  const next = world.watch('prepare 1.A2');
  const [key] = world.append('a', 'y');
  world.runFor(1_000);
  t.is(again(), 0);
  t.true(next() > 0);
  t.truthy(world.roundOf(key));
});

test('P10: a restarted node recovers the founding from its storage', (t) => {
  const world = World.founded({ founders: 'abc' });
  const { founding } = world.node('c').protocol.view;
  t.truthy(founding);
  restartAlone(world, 'c');
  t.deepEqual(world.node('c').protocol.view.founding, founding);
  t.deepEqual(world.node('c').protocol.view.participation, { type: 'active' });
});

test('P1, H1: a promise that is stored only in the snapshot survives a restart', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.forge('c', 'b', { type: 'prepare', number: number(9, 'c'), from: 2 });
  world.node('b').takeSnapshot();
  t.deepEqual(world.node('b').disk?.records, [], 'only the snapshot contains the promise');
  restartAlone(world, 'b');
  t.deepEqual(world.node('b').protocol.view.acceptor.promised, number(9, 'c'));
});

test('P3, H36: no snapshot is taken while the state lacks entries whose proposals were dropped', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const early = world.node('a').takeSnapshot();
  const c = world.node('c');
  c.feed({ type: 'ejected' });
  world.append('a', 'x2');
  world.append('a', 'x3');
  world.runFor(1_000);
  t.is(c.protocol.view.learner.committed, 3);
  t.deepEqual(c.protocol.view.acceptor.accepted, [], 'a node without a state drops the proposals of committed rounds');
  world.partition('ab', 'c');
  c.holdApply = true;
  if (early !== undefined) c.install(early);
  t.is(c.state.round, 1);
  t.is(c.takeSnapshot(), undefined);
  c.applySome(2);
  t.is(c.state.round, 3);
  t.is(c.takeSnapshot()?.round, 3);
});

test('P3, H36: a node that installs a snapshot drops no accepted proposal', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 8 });
  const image = world.node('a').takeSnapshot();
  for (const round of [3, 5]) world.forge('c', 'b', propose(number(5, 'c'), round, `y${round}`));
  const { acceptor } = world.node('b').protocol.view;
  const before = acceptor.accepted;
  t.deepEqual(
    before.map(({ round }) => round),
    [3, 5],
  );
  if (image !== undefined) world.node('b').install(image);
  t.deepEqual(acceptor.accepted, before);
  t.deepEqual(acceptor.promised, number(5, 'c'));
  restartAlone(world, 'b');
  t.deepEqual(world.node('b').protocol.view.acceptor.accepted, before);
});

test('H9: a node whose disk was rolled back to a state before its last vote learns this from a peer', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  const disk = world.node('c').disk;
  const between = [...(disk?.records ?? [])];
  t.true(between.some((record) => record.type === 'promise' && record.number.counter === 1));
  // Node a becomes the leader again, under a greater number, and c votes for it again.
  world.append('b', 'x2');
  world.runFor(3_000);
  world.append('a', 'x3');
  world.runFor(3_000);
  const seen = world.node('a').protocol.view.peers.get('c')?.seen;
  t.true((seen?.number.counter ?? 0) > 1);
  world.crash('c');
  if (disk !== undefined) disk.records = between;
  world.partition('ac', 'b');
  world.start('c');
  world.runFor(10_000);
  const { conflict } = world.node('c');
  t.is(conflict?.kind, 'rolledBack');
  t.regex(String(conflict), /has seen a vote under counter \d+, in life C1/);
});

test('H9: a leader whose disk was rolled back learns this from a peer, even if it never voted for another node', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  const disk = world.node('a').disk;
  const before = [...(disk?.records ?? [])];
  // Node c does not learn of x2. So nodes a and c could commit a different entry in that round.
  world.partition('ab', 'c');
  const [key] = world.append('a', 'x2');
  world.runFor(1_000);
  t.not(world.roundOf(key), undefined);
  world.crash('a');
  if (disk !== undefined) disk.records = before;
  world.heal();
  world.start('a');
  world.runFor(10_000);
  t.is(world.node('a').conflict?.kind, 'rolledBack');
});

test('H9: a node whose disk was rolled back stops before it votes, although it has fetched the entries that it lost', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  const disk = world.node('c').disk;
  const before = [...(disk?.records ?? [])];
  world.append('a', 'x2');
  world.runFor(1_000);
  world.crash('c');
  if (disk !== undefined) disk.records = before;
  world.loses = (_from, to, { type }) => to === 'c' && (type === 'progress' || type === 'announced');
  world.start('c');
  const votes = world.watch('c → a: acceptance');
  world.append('a', 'x3');
  world.runFor(5_000);
  t.is(world.textsOf('c'), world.textsOf('a'));
  world.heal();
  world.append('a', 'x4');
  world.runFor(5_000);
  t.is(world.node('c').conflict?.kind, 'rolledBack');
  t.is(votes(), 0);
});

/** Node b accepts x in round 3, promises a greater number, and accepts y there. Then b restarts, and hears of its vote for x or y. */
function conflictAfterSecondAcceptance(losesIt: boolean, reported: 'x' | 'y'): string | undefined {
  const world = World.led('a', { founders: 'abc', concurrency: 8 });
  world.checker.idle = true;
  world.partition('b', 'ac');
  const numbers = { x: number(5, 'a'), y: number(6, 'c') };
  world.forge('a', 'b', propose(numbers.x, 3, 'x'));
  // An acceptance in another round also promises the number.
  world.forge('c', 'b', propose(numbers.y, 2, 'w'));
  world.run();
  const { disk, protocol } = world.node('b');
  const { incarnation } = protocol.view;
  const before = [...(disk?.records ?? [])];
  world.forge('c', 'b', propose(numbers.y, 3, 'y'));
  world.run();
  world.crash('b');
  if (losesIt && disk !== undefined) disk.records = before;
  world.start('b');
  world.run();
  const seen = { incarnation, life: 'B1', number: numbers[reported], accepted: 3 };
  world.forge('c', 'b', { type: 'progress', committed: 1, retained: 1, reply: false, seen });
  return world.node('b').conflict?.kind;
}

test('H9: a node that lost its second acceptance in a round learns this from a peer, although it holds the first one', (t) => {
  t.is(conflictAfterSecondAcceptance(true, 'y'), 'rolledBack');
});

test('H9: a node that holds a reported acceptance, or a later one in the same round, keeps running', (t) => {
  t.is(conflictAfterSecondAcceptance(false, 'y'), undefined);
  t.is(conflictAfterSecondAcceptance(false, 'x'), undefined);
});
