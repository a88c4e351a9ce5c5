// Goal: certain sequences of events do not lead to two different entries in one round (H68, H70). Method: protocol instances without I/O go
// through these sequences step by step. The stored transcripts show each step.
import test from 'ava';
import type { Message } from '../../src/contracts/index.ts';
import { assertPinned } from './support/pinned.ts';
import { type Flight, World } from './support/world.ts';

/**
 * Returns a cluster led by node a. The entry of round k replaces the member c with d, and all nodes know this entry. The
 * proposals of node a for later rounds are lost.
 */
function changeUnderWay(): { readonly world: World; readonly k: number } {
  const world = World.led('a', { founders: 'abc', concurrency: 3 });
  world.startLearners('a', 'd');
  const [change] = world.append('a', '~cd');
  world.loses = (sender, _to, { type, ...rest }) =>
    sender === 'a' &&
    type === 'propose' &&
    'from' in rest &&
    rest.from > (world.roundOf(change) ?? Number.MAX_SAFE_INTEGER);
  world.run();
  const k = world.roundOf(change) ?? 0;
  const votersOf = (round: number) =>
    [...(world.node('b').protocol.view.window.epochOf(round)?.incarnations.keys() ?? [])].join();
  if (votersOf(k + 2) !== 'a,b,c' || votersOf(k + 3) !== 'a,b,d') throw new Error('c must vote up to round k+2 only');
  return { world, k };
}

test('H68: a new leader proposes in a round only with promises from the cluster that governs it', (t) => {
  const { world, k } = changeUnderWay();
  const from = world.transcript.length;
  // Nodes a and d accept an entry in round k+3 under the coordination number 1.A1. They are a majority there, so the entry is
  // chosen. Nodes b and c do not learn of it.
  world.loses = (sender, to) => [sender, to].some((id) => id === 'b' || id === 'c');
  world.append('a', 'chosen');
  world.run();
  t.is(world.checker.log.size, k);
  world.runFor(700);
  const chosen = world.node('d').protocol.view.acceptor.acceptedIn(k + 3);
  t.is(chosen?.number.counter, 1);
  // Node b bids for leadership, and gets promises from itself and c for the rounds from k+1 on.
  world.partition('ad', 'bc');
  const proposed: number[] = [];
  world.onMessage = ({ from: sender, message }) => {
    if (sender.id === 'b' && message.type === 'propose') proposed.push(message.from + message.entries.length - 1);
  };
  const keys = world.append('b', 'y1 y2 y3 y4');
  world.runFor(200);
  for (let count = 0; count < 10 && proposed.length === 0; count += 1) {
    world.append('b', `again${count}`);
    world.runFor(500);
  }
  t.true(proposed.length > 0 && proposed.every((round) => round <= k + 2), `rounds ${proposed.join()}, k is ${k}`);
  t.true(keys.length > 0);
  assertPinned(t, 'h68', world, from);
  world.heal();
  world.runFor(20_000);
  world.append('b', 'end');
  world.runFor(10_000);
  world.checker.finish();
  t.is(world.node('b').state.texts[k + 2], 'chosen');
  t.is(world.textsOf('a'), world.textsOf('b'));
});

/**
 * Returns a cluster of five nodes without storage, with a window of one round. Node a leads, and all nodes have applied six
 * rounds.
 */
function fiveOfOne(): World {
  const world = World.led('a', { founders: 'abcde', volatile: 'abcde', concurrency: 1 });
  world.append('a', 'x2 x3 x4 x5 x6');
  world.runFor(3_000);
  return world;
}

test('H70: a voter that has lost its acceptance of a committed entry does not help to commit a different one in that round', (t) => {
  const world = fiveOfOne();
  const from = world.transcript.length;
  // Nodes a, b and c accept the entries of rounds 7 and 8. Node a commits and applies both entries, but its commit messages are
  // lost.
  world.loses = (_from, to, { type }) => 'de'.includes(to) || type === 'commit' || type === 'progress';
  world.append('a', 'x7 x8');
  world.run();
  t.is(world.textsOf('a'), 'x1 x2 x3 x4 x5 x6 x7 x8');
  t.is(world.node('b').state.round, 6);
  t.is(world.node('c').protocol.view.acceptor.acceptedIn(8)?.round, 8);
  // Node a is cut off. Node c restarts without its data, finds the cluster, and remains passive. Node b gets promises from
  // itself, d and e, and proposes the entry of round 7 again.
  const isRejoin = (message: Message): boolean => message.type === 'rejoin' && message.since !== undefined;
  world.loses = (sender, to, message) => [sender, to].includes('a') || isRejoin(message);
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.runFor(2_500);
  world.append('b', 'y');
  // Node c receives the proposal and the commit of round 7 under the new number. Node b also proposes the entry of round 8 again, but
  // these messages are lost, and b crashes.
  world.loses = (sender, to, message) =>
    [sender, to].includes('a') || isRejoin(message) || (message.type === 'propose' && message.from === 8);
  world.run();
  t.is(world.node('d').state.round, 7);
  t.is(world.node('c').state.round, 7);
  world.crash('b');
  world.lose();
  // Node d reaches only c and e. The new incarnation of c has no vote, so d gets only two votes of five.
  world.partition('cde', 'a');
  const [bad] = world.append('d', 'z');
  world.runFor(3_000);
  t.is(world.roundOf(bad), undefined);
  t.is(world.node('d').state.round, 7);
  assertPinned(t, 'h70-acceptance', world, from);
  // Once node a is back, there is a majority again, and node a knows the entry of round 8.
  world.heal();
  world.runFor(10_000);
  const [good] = world.append('d', 'z2');
  world.runFor(20_000);
  t.truthy(world.roundOf(good));
  t.true(world.textsOf('d').startsWith('x1 x2 x3 x4 x5 x6 x7 x8 '));
  world.checker.finish();
});

test('H70: a voter that loses its data after a promise does not help any leader commit an entry until it has rejoined', (t) => {
  const world = fiveOfOne();
  const from = world.transcript.length;
  // Node d bids for leadership, and c promises the number. This promise is still on its way when c restarts without its data.
  world.loses = (sender, to, { type }) => (type === 'prepare' && 'ab'.includes(to)) || sender === 'e' || to === 'e';
  world.append('d', 'z');
  world.deliverAll('prepare', 'd', 'c');
  const late = world.inFlight('promise', 'c', 'd')[0] as Flight;
  t.truthy(late);
  world.lose(({ message }) => message.type === 'promise');
  world.crash('c', true);
  world.start('c', 'newcomer');
  // Node a proposes an entry to b and c. If the new incarnation of c could vote, it would accept the entry.
  world.partition('abc', 'de');
  const [bad] = world.append('a', 'x7');
  world.runFor(1_000);
  t.is(world.roundOf(bad), undefined, 'nodes a and b must not commit the entry with the new incarnation of c');
  // Node d receives the old promise of c. The promises of c, d and e are still a majority.
  world.partition('cde', 'ab');
  world.replay(late);
  const [good] = world.append('d', 'z2');
  world.runFor(1_000);
  t.is(world.roundOf(good), undefined, 'd and e must not commit the entry with the lost incarnation of c');
  assertPinned(t, 'h70-promise', world, from);
  world.heal();
  world.runFor(10_000);
  const [end] = world.append('e', 'end');
  world.runFor(20_000);
  t.truthy(world.roundOf(end));
  world.checker.finish();
});

test("H70: a promise from a lost incarnation does not count in the new incarnation's rounds", (t) => {
  const world = World.founded({ founders: 'abc', volatile: 'abc', concurrency: 1 });
  const from = world.transcript.length;
  // Node b bids for leadership, and c promises the number 1.B1 for all rounds. This promise is late, and b gives up.
  world.loses = (_from, to, { type }) => type === 'prepare' && to === 'a';
  world.append('b', 'y');
  world.deliverAll('prepare', 'b', 'c');
  const [late] = world.inFlight('promise', 'c', 'b');
  world.lose(({ message }) => message.type === 'promise');
  // Node c restarts without its data. Node a leads under a different number. Together with b, it commits the `rejoin` entry of c.
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.heal();
  world.append('a', 'x');
  world.runFor(10_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c2');
  const before = world.textsOf('a');
  // Now the late promise of the lost incarnation arrives, twice.
  world.replay(late as Flight);
  world.replay(late as Flight);
  world.runFor(3_000);
  t.is(world.textsOf('a'), before);
  world.checker.finish();
  assertPinned(t, 'h70-late-promise', world, from);
});

test('H57, P11: answers that arrive twice do not make a node send more requests for entries', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 64, tuning: { messageEntryBytesMax: 1 } });
  world.partition('ab', 'c');
  for (let count = 0; count < 40; count += 1) world.append('a', `y${count}`);
  world.run();
  world.onMessage = (flight) => {
    if (flight.message.type === 'entries' || flight.message.type === 'fetch') world.flights.push(flight);
  };
  const fetches = world.watch('c → a: fetch');
  world.heal();
  world.append('a', 'last');
  world.runFor(3_000);
  t.is(world.textsOf('c'), world.textsOf('a'));
  t.true(fetches() <= 45, `${fetches()} requests for 40 rounds`);
});
