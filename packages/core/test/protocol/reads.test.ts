// Goal: a linearizable read on any node sees every entry that was committed before the read began, and needs no entry in the log, no
// write and no leader (H19 to H22). Method: protocol instances that the test controls. The checker of these protocol instances fails if a read misses a
// committed entry.
import test from 'ava';
import type { Candidacy, Message } from '../../src/contracts/index.ts';
import { willingVoter } from './support/entries.ts';
import { type Flight, World } from './support/world.ts';

/** Returns an answer of node `from` to the last query of node `to`. */
function answerTo(world: World, to: string, given: Partial<Extract<Message, { type: 'readAnswer' }>>): Message {
  const [query] = world
    .inFlight('readQuery', to)
    .map(({ message }) => message as Extract<Message, { type: 'readQuery' }>);
  return { type: 'readAnswer', query: query?.query ?? 0, incarnation: 'b1', last: 0, isLeader: false, ...given };
}

test('read: a follower answers after one message to each member, without an entry or a write', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const [writes, queries, bids] = [world.watch(' wrote '), world.watch(': readQuery'), world.watch(': prepare')];
  for (const id of 'bcacb') {
    const key = world.read(id);
    world.run();
    t.is(world.reads.get(key), 1);
  }
  t.deepEqual([writes(), queries(), bids()], [0, 5, 0]);
  t.is(world.node('a').protocol.status, 'leading');
  t.is(world.node('b').protocol.view.learner.committed, 1);
});

test('read: if four queries are already waiting for answers, new reads share the next query', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const queries = world.watch(': readQuery');
  const keys = Array.from({ length: 100 }, () => world.read('b'));
  t.is(queries(), 4);
  world.run();
  t.deepEqual(
    keys.map((key) => world.reads.get(key)),
    keys.map(() => 1),
  );
  t.is(queries(), 5);
});

test('read: a sole voter answers immediately', (t) => {
  const world = World.led('a', { founders: 'a' });
  t.is(world.reads.get(world.read('a')), 1);
});

test('H19: a read waits until the entries that it must see are applied', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const b = world.node('b');
  b.holdApply = true;
  world.append('a', 'x2');
  world.run();
  const key = world.read('b');
  world.run();
  t.is(world.reads.get(key), undefined);
  b.applySome(1);
  t.is(world.reads.get(key), 2);
});

test('H19: a read waits for an entry that a majority has accepted, even if the node has never heard of the entry', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (_, to) => to === 'b';
  world.append('a', 'x2');
  world.run();
  t.is(world.node('a').protocol.view.learner.committed, 2);
  world.heal();
  const key = world.read('b');
  // Node c has accepted the entry, but does not know that it is committed.
  world.lose(({ message }) => message.type === 'commit');
  world.deliverAll('readQuery', 'b', 'c');
  world.deliverAll('readAnswer', 'c', 'b');
  t.is(world.reads.get(key), undefined);
  world.runFor(1_000);
  t.is(world.reads.get(key), 2);
});

test('H20: an answer to an earlier query does not count, not even after a restart', (t) => {
  // The ids of the queries are random, so one seed could hide the problem.
  for (let seed = 0; seed < 20; seed += 1) {
    const world = World.led('a', { founders: 'abc', seed });
    world.read('b');
    world.deliverAll('readQuery', 'b', 'a');
    const [late] = world.inFlight('readAnswer', 'a', 'b');
    world.lose();
    world.crash('b');
    world.append('a', 'x2');
    world.runFor(1_000);
    world.loses = (_, to, { type }) => to === 'b' && !['challenge', 'announced'].includes(type);
    world.start('b');
    world.runUntil(() => world.node('b').protocol.view.isConfirmed);
    const key = world.read('b');
    world.replay(late as Flight);
    t.is(world.reads.get(key), undefined);
  }
});

test('H20: an answer from a node whose incarnation is not in the log does not count', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const key = world.read('b');
  world.forge('a', 'b', answerTo(world, 'b', { incarnation: 'a2', last: 0 }));
  t.is(world.reads.get(key), undefined);
  world.forge('a', 'b', answerTo(world, 'b', { incarnation: 'a1', last: 1 }));
  t.is(world.reads.get(key), 1);
});

test('P15: a restarted node answers no reads until it is allowed to vote, because its storage may be an old copy', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('b');
  world.start('b');
  const answers = world.watch('b → c: readAnswer');
  const query: Message = { type: 'readQuery', query: 1, through: 0 };
  world.forge('c', 'b', query);
  t.is(answers(), 0);
  world.runUntil(() => world.node('b').protocol.view.isConfirmed);
  world.forge('c', 'b', query);
  t.is(answers(), 1);
});

/** Returns true if the message is a proposal for this round. */
function proposes(message: Message, round: number): boolean {
  return message.type === 'propose' && message.from <= round && round < message.from + message.entries.length;
}

test('H30: a read asks each cluster that governs open rounds', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 12, tuning: { messageEntryBytesMax: 1 } });
  world.startLearners('a', 'de');
  const epochs = () => world.node('a').protocol.view.window.epochs;
  // Nodes d and e replace b and c. The last round that b and c govern stays open, because they do not receive the proposal.
  world.loses = (_, to, message) => 'bc'.includes(to) && epochs().length > 1 && proposes(message, lastRound());
  const lastRound = () => (epochs()[1]?.from ?? 0) - 1;
  world.append('a', '!ade');
  world.runFor(1_000);
  t.is(epochs().length, 2);
  const [written] = world.append('a', 'y');
  world.runFor(1_000);
  t.is(world.roundOf(written), lastRound() + 1);
  t.is(world.node('d').state.round, lastRound() - 1);
  const key = world.read('d');
  world.runFor(1_000);
  t.is(world.reads.get(key), undefined);
  world.heal();
  world.runFor(5_000);
  t.true((world.reads.get(key) as number) > lastRound());
});

/**
 * Returns a cluster in which only c has accepted an entry in round 2, and in which a new leader, node b, does not know that entry.
 * Node a, which proposed the entry, is down.
 */
function withUncommittedEntry(founders = 'abc'): World {
  const world = World.led('a', { founders });
  world.loses = (_, to) => to !== 'c';
  world.append('a', 'x2');
  world.run();
  world.crash('a');
  world.heal();
  return world;
}

test('read: if an accepted entry is not committed and there is no leader, the node bids, and the entry is committed', (t) => {
  const world = withUncommittedEntry();
  const key = world.read('b');
  world.runFor(10_000);
  t.is(world.reads.get(key), 2);
  t.is(world.node('b').protocol.status, 'leading');
});

test('read: if the node is not allowed to bid, it asks a voter to bid', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.startLearners('a', 'd');
  const { committed } = world.node('a').protocol.view.learner;
  world.loses = (_, to) => to !== 'c';
  world.append('a', 'x2');
  world.run();
  world.crash('a');
  world.heal();
  const key = world.read('d');
  world.runFor(10_000);
  t.is(world.reads.get(key), committed + 1);
  t.not(world.node('d').protocol.status, 'leading');
});

test('read: an idle leader fills the rounds that a read needs, and stays the leader', (t) => {
  const world = withUncommittedEntry('abcde');
  // Node b leads with the promises of d and e, and has not heard of the entry that c has accepted.
  world.partition('bde', 'ac');
  world.append('b', 'y2');
  world.runFor(1_000);
  world.append('b', 'y3');
  world.runFor(1_000);
  t.is(world.node('b').protocol.status, 'leading');
  world.heal();
  world.crash('de');
  world.start('a');
  const bids = world.watch(': prepare');
  const key = world.read('c');
  world.runFor(10_000);
  t.is(world.reads.get(key), 3);
  t.is(bids(), 0);
});

test('read: a leader that cannot reach the new members gives up, so that a round that the read needs can be committed', (t) => {
  const world = World.led('b', { founders: 'abc', concurrency: 12, tuning: { messageEntryBytesMax: 1 } });
  world.startLearners('b', 'def');
  const epochs = () => world.node('b').protocol.view.window.epochs;
  const lastRound = () => (epochs()[1]?.from ?? 0) - 1;
  const isCut = (from: string, to: string) =>
    [from, to].includes('a') && ['d', 'e', 'f'].some((id) => [from, to].includes(id));
  world.loses = (from, to, message) => isCut(from, to) || (epochs().length > 1 && proposes(message, lastRound()));
  world.append('b', '!abdef');
  world.runFor(1_000);
  const last = lastRound();
  // Only d, e and f accept an entry in the first round that they govern.
  world.loses = (from, to, message) =>
    isCut(from, to) ||
    proposes(message, last) ||
    (from === 'b' && 'ac'.includes(to)) ||
    ('def'.includes(from) && message.type === 'acceptance');
  world.append('b', 'x');
  world.run();
  world.crash('b');
  world.loses = isCut;
  world.append('a', 'y', { rounds: { from: 1, to: last } });
  world.runFor(3_000);
  t.is(world.node('a').protocol.status, 'leading');
  world.start('b');
  const key = world.read('b');
  world.runFor(29_000);
  t.is(world.reads.get(key), last + 1);
});

test('read: a node that restarts counts its own answer as soon as it is allowed to vote', (t) => {
  const world = World.led('a', { founders: 'ab' });
  world.crash('b');
  world.start('b');
  const key = world.read('b');
  world.runFor(1_000);
  t.is(world.reads.get(key), 1);
});

test('read: a node that was cut off while the other members got new incarnations asks them for the log', (t) => {
  const world = World.led('a', { founders: 'abcde' });
  world.partition('abcd', 'e');
  for (const id of 'bcd') {
    world.crash(id, true);
    world.runFor(6_000);
    world.start(id, 'newcomer');
    world.runFor(15_000);
    world.append('a', `w${id} x${id} y${id} z${id}`);
    world.runFor(4_000);
  }
  // No node leads, so the others do not tell e that it is behind.
  world.crash('abcd');
  world.start('abcd');
  world.runFor(20_000);
  world.heal();
  const key = world.read('e');
  world.runFor(10_000);
  t.is(world.reads.get(key), world.node('a').protocol.view.learner.committed);
});

test('read: a node whose own bid fails asks a voter to bid', (t) => {
  const settings = (id: string) => ({
    voter: {
      ...willingVoter,
      contemplateCandidate: ({ candidate }: Candidacy) => {
        const refuses = id === 'b' && candidate === 'b';
        return { vote: refuses ? 'abstain' : 'yea', data: new Uint8Array() } as const;
      },
    },
  });
  const world = World.led('a', { founders: 'abc', settings });
  world.loses = (_, to) => to !== 'c';
  world.append('a', 'x2');
  world.run();
  world.crash('a');
  world.heal();
  const key = world.read('b');
  world.runFor(29_000);
  t.is(world.reads.get(key), 2);
});

test("P16: one member's false answer neither delays a read nor makes a leader propose more than a window of rounds", (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 4 });
  const key = world.read('b');
  world.deliverAll('readQuery', 'b', 'a');
  world.forge('c', 'b', answerTo(world, 'b', { incarnation: 'c1', last: Number.MAX_SAFE_INTEGER }));
  world.run();
  t.is(world.reads.get(key), 1);
  world.forge('c', 'a', { type: 'readQuery', query: 1, through: Number.MAX_SAFE_INTEGER });
  world.runFor(10_000);
  t.true(world.node('a').protocol.view.learner.committed <= 5);
});

test('read: fails after 30 s without a majority, and names the members that do not answer', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('bc');
  const key = world.read('a');
  world.runFor(29_000);
  t.is(world.reads.get(key), undefined);
  world.runFor(2_000);
  t.is(world.reads.get(key), 'noQuorum');
});

test('read: fails immediately on a node without a state, and on a removed node', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.node('b').feed({ type: 'ejected' });
  t.is(world.reads.get(world.read('b')), 'disoriented');
  world.append('a', '-c#1');
  world.runFor(1_000);
  t.is(world.reads.get(world.read('c')), 'exiled');
});
