// Goal: heartbeats prove that a node leads, without an entry in the log and without a write to a disk. Method: protocol instances that the
// test controls.
import test from 'ava';
import type { CoordNum, Message } from '../../src/contracts/index.ts';
import { supportedAt } from '../../src/protocol/lead/heartbeat.ts';
import { World } from './support/world.ts';

const number = (counter: number, node: string): CoordNum => ({ counter, node, life: `${node.toUpperCase()}1` });
const lead = (by: CoordNum, beat = 1): Message => ({ type: 'lead', number: by, beat });

function beat(world: World, id: string): void {
  world.node(id).feed({ type: 'lead', to: undefined });
  world.run();
}

/** Returns the time at which a majority last supported the leader. */
function supportOf(world: World, id: string): number {
  const { mandate, view } = world.node(id).protocol;
  return mandate === undefined ? Number.NaN : supportedAt(mandate, view);
}

test('heartbeat: a majority answers, no entry is added, and nothing is written', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const writes = world.watch(' wrote ');
  const answers = world.watch('support 1.A1');
  for (let times = 0; times < 100; times += 1) {
    beat(world, 'a');
    t.is(supportOf(world, 'a'), world.now);
    world.runFor(1_000);
  }
  t.is(answers(), 200);
  t.is(writes(), 0);
  t.is(world.node('a').protocol.view.learner.committed, 1);
});

test('heartbeat: a node that does not lead sends no heartbeats', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const sent = world.watch(' lead ');
  beat(world, 'b');
  t.is(sent(), 0);
});

test('P2: a former leader steps down when a voter answers that it has promised a greater number', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('a', 'bc');
  world.append('b', 'x2');
  world.runFor(1_000);
  t.is(world.node('b').protocol.status, 'leading');
  beat(world, 'a');
  t.is(world.node('a').protocol.status, 'leading', 'node a cannot know yet that b has replaced it');
  t.true(supportOf(world, 'a') < world.now);
  world.heal();
  const answers = world.watch('support 1.A1');
  beat(world, 'a');
  t.is(world.node('a').protocol.status, 'following');
  t.is(answers(), 0);
});

test("P1: a voter answers a heartbeat only after it has durably promised the heartbeat's number", (t) => {
  const world = World.founded({ founders: 'abc' });
  world.loses = (_, to) => to === 'c';
  world.append('a', 'x1');
  world.run();
  world.heal();
  const c = world.node('c');
  c.holdWrites = true;
  const answers = world.watch('c → a: support');
  beat(world, 'a');
  beat(world, 'a');
  t.is(answers(), 0);
  while (c.writes.length > 0) c.completeWrite();
  t.is(answers(), 2);
  t.deepEqual(c.protocol.view.acceptor.promised, number(1, 'a'));
});

test("P10: an answer to a heartbeat does not count unless the sender's incarnation is in the log", (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  world.loses = (from) => from !== 'a';
  beat(world, 'a');
  const by = number(1, 'a');
  const answer = { type: 'support', number: by, committed: 1, data: new Uint8Array() } as const;
  world.forge('b', 'a', { ...answer, beat: 1, incarnation: 'b9' });
  t.is(supportOf(world, 'a'), Number.NEGATIVE_INFINITY);
  world.forge('b', 'a', { ...answer, beat: 7, incarnation: 'b1' });
  t.is(supportOf(world, 'a'), Number.NEGATIVE_INFINITY, 'node a never sent heartbeat 7');
  world.forge('b', 'a', { ...answer, beat: 1, incarnation: 'b1' });
  t.is(supportOf(world, 'a'), world.now);
});

test('P16, H80: a heartbeat is dropped if its number belongs to another node', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const answers = world.watch('b → c: support');
  world.forge('c', 'b', lead(number(7, 'a')));
  t.is(answers(), 0);
  t.deepEqual(world.node('b').protocol.view.acceptor.promised, number(1, 'a'));
  t.true(world.events.some(([, event]) => event.type === 'distrust' && /the lead message/.test(event.reason)));
});

test('heartbeat: a node does not answer if its voter hook votes nay', (t) => {
  const votes = { contemplateCandidate: () => ({ vote: 'yea' as const, data: new Uint8Array() }), observeCommit() {} };
  let vote: 'yea' | 'nay' = 'yea';
  const voter = { ...votes, contemplateProposal: () => ({ vote, data: new Uint8Array() }) };
  const world = World.led('a', { founders: 'abc', settings: (id) => (id === 'a' ? {} : { voter }) });
  beat(world, 'a');
  const since = supportOf(world, 'a');
  vote = 'nay';
  world.runFor(1_000);
  beat(world, 'a');
  t.is(supportOf(world, 'a'), since);
});

test('heartbeat: a leader that is the only voter always has the support of a majority', (t) => {
  const world = World.led('a', { founders: 'a' });
  t.is(supportOf(world, 'a'), Number.POSITIVE_INFINITY);
});

test('leader: an unsuccessful bid does not change which node counts as the leader', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const leaders = () => ['a', 'b', 'c'].map((id) => world.node(id).protocol.view.leader);
  t.deepEqual(leaders(), ['a', 'a', 'a']);
  // Node c cannot hear the answers, so its bid fails. The others have seen its greater number.
  world.loses = (_, to) => to === 'c';
  world.append('c', 'x2');
  world.run();
  t.is(world.node('b').protocol.view.acceptor.greatest?.node, 'c');
  t.deepEqual(leaders(), ['a', 'a', 'a']);
  world.heal();
  world.runFor(5_000);
  t.deepEqual(leaders(), ['c', 'c', 'c']);
});

test('heartbeat: a voter whose promise is durable answers while its disk is busy with entries', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.node('c').holdWrites = true;
  world.append('a', 'x2');
  world.run();
  const answers = world.watch('c → a: support');
  beat(world, 'a');
  t.is(answers(), 1);
});
