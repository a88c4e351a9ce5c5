// Tests of how a founding and the log record the incarnations of nodes. Messages from former lives must not change these records
// (P10, P11).
import test from 'ava';
import { type Flight, World } from './support/world.ts';

const incarnationsOf = (world: World, id: string): string =>
  (world.node(id).protocol.view.founding?.incarnations ?? []).map(([, incarnation]) => incarnation).join(' ');

test('P11, H7: late rejoin requests from former lives have no effect', (t) => {
  const world = World.led('c', { founders: 'abc', volatile: 'abc', concurrency: 3 });
  const requests: Flight[] = [];
  world.onMessage = (flight) => {
    if (flight.message.type === 'rejoin' && flight.to === 'c') requests.push(flight);
  };
  for (const id of ['a', 'a', 'b', 'b']) {
    world.crash(id, true);
    world.start(id, 'newcomer');
    world.runFor(10_000);
    t.is(world.node(id).protocol.view.participation.type, 'active');
  }
  for (const request of requests) world.replay(request);
  const [key] = world.append('c', 'x');
  world.runFor(20_000);
  t.not(world.roundOf(key), undefined);
  t.deepEqual(
    ['a', 'b', 'c'].map((id) => world.node('c').protocol.view.window.incarnationOf(id)),
    ['a3', 'b3', 'c1'],
  );
});

test("P11: a rejoin request has no effect unless it names the round in which the member's record last changed", (t) => {
  const world = World.led('a', { founders: 'ac', volatile: 'c', concurrency: 1 });
  world.forge('c', 'a', { type: 'rejoin', incarnation: 'c0', since: undefined, attempt: 1 });
  const [key] = world.append('a', 'x2');
  world.runFor(10_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c1');
  t.not(world.roundOf(key), undefined);
});

test('P10: a founder stays bound to one founding, so a cluster is founded only once', (t) => {
  const world = new World({ founders: 'abc', volatile: 'c', concurrency: 3 });
  // Node a is bound to a founding with the incarnations a1, b1 and c1. Node c loses its data before b or c learns of any bond.
  world.loses = (_from, to, message) => message.type === 'meet' && message.bound && to !== 'a';
  world.start('abc');
  world.run();
  t.is(world.node('a').protocol.view.founding?.incarnations.length, 3);
  const late: Flight[] = [];
  world.onMessage = (flight) => {
    if (flight.to === 'b' && flight.message.type === 'meet') late.push(flight);
  };
  world.crash('c', true);
  world.loses = () => false;
  world.start('c', 'founder');
  world.runFor(10_000);
  for (const flight of late) world.replay(flight);
  world.runFor(10_000);
  t.deepEqual(
    ['a', 'b', 'c'].map((id) => incarnationsOf(world, id)),
    ['a1 b1 c1', 'a1 b1 c1', 'a1 b1 c1'],
  );
  t.is(world.node('c').protocol.view.participation.type, 'active');
  const [key] = world.append('b', 'x');
  world.runFor(10_000);
  t.not(world.roundOf(key), undefined);
});

test('P10: a founder tells the other founders of its bond only after the bond is durable', (t) => {
  const world = new World({ founders: 'ab', concurrency: 3 });
  world.node('a').holdWrites = true;
  world.start('ab');
  world.run();
  t.is(world.inFlight('meet', 'a').filter(({ message }) => message.type === 'meet' && message.bound).length, 0);
  t.is(world.node('b').protocol.view.founding, undefined);
  while (world.node('a').writes.length > 0) world.node('a').completeWrite();
  world.run();
  t.is(incarnationsOf(world, 'b'), 'a1 b1');
});

test('P10: a founder that crashed keeps its bond, even if another founder has lost its data', (t) => {
  const world = new World({ founders: 'ab', concurrency: 3 });
  world.loses = (_from, _to, message) => message.type === 'meet' && message.bound;
  world.start('ab');
  world.run();
  t.is(world.node('a').protocol.view.founding, undefined);
  world.crash('a');
  world.crash('b', true);
  world.lose();
  world.heal();
  world.start('ab');
  world.runUntil(() => world.node('a').protocol.view.founding !== undefined);
  t.is(incarnationsOf(world, 'a'), 'a1 b1');
});

/**
 * Returns a running cluster of nodes a and b. Node b is down and has lost its data. A second process runs under the id of node a,
 * with empty storage.
 */
function withEmptyFounders(): World {
  const world = new World({ founders: 'ab', tuning: { foundingDelayMs: 300 } });
  world.start('ab');
  world.runFor(1_000);
  world.append('a', 'x');
  world.runFor(1_000);
  world.crash('b', true);
  world.startTwin('a', undefined);
  world.run();
  return world;
}

test('P10: founders with empty storage do not form a second cluster, even if the running cluster answers late', (t) => {
  const world = withEmptyFounders();
  const since = world.now;
  // The first answer from the running cluster is lost.
  world.loses = (_from, to, message) => to === 'b' && message.type === 'founded' && world.now === since;
  world.start('b');
  world.runFor(10_000);
  t.is(incarnationsOf(world, 'b'), 'a1 b1');
});

test('P10: a founder that received an answer from a running cluster does not form another one after a restart', (t) => {
  const world = withEmptyFounders();
  world.start('b');
  world.runUntil(() => world.node('b').disk?.records.some(({ type }) => type === 'late') === true);
  world.crash('b');
  // The original process of node a is down, so b hears only from the second one.
  world.node('a').crash();
  world.start('b');
  world.runFor(9_000);
  t.is(world.node('b').protocol.view.founding, undefined);
  const reports = (): number => world.events.filter(([id, { type }]) => id === 'b' && type === 'difference').length;
  t.is(reports(), 0);
  world.runFor(60_000);
  t.is(reports(), 1);
  t.is(world.node('b').protocol.view.founding, undefined);
});

test('P15: two founders under one id do not make the other founders send an ever-growing number of messages', (t) => {
  const world = new World({ founders: 'abc', tuning: { foundingDelayMs: 300 } });
  world.startTwin('a', undefined);
  world.start('abc');
  const meetings = world.watch(': meet ');
  world.run();
  t.true(meetings() < 50);
  t.is(world.node('b').protocol.view.founding, undefined);
});

test('P10: the other founders can complete the founding even if a founder crashes after it has learned of the cluster', (t) => {
  const world = new World({ founders: 'abcde', tuning: { foundingDelayMs: 300 } });
  // All five founders are bound to the same founding. But only node a receives the bond of b, so only node a knows that the
  // cluster is founded.
  world.loses = (from, to, message) =>
    (message.type === 'meet' && message.bound && to !== 'a' && (from === 'b' || to === 'b')) ||
    (message.type === 'founded' && from === 'a');
  world.start('abcde');
  world.runUntil(() => world.node('a').protocol.view.founding !== undefined);
  // Node b loses its disk and restarts. Node a tells it that the cluster exists.
  world.crash('b', true);
  world.lose();
  world.partition('ab', 'cde');
  world.start('b');
  world.runUntil(() => world.node('b').disk?.records.some(({ type }) => type === 'late') === true);
  t.is(world.node('c').protocol.view.founding, undefined);
  // Node b restarts with its disk. Node a has lost its disk, and restarts with an empty one.
  world.crash('b');
  world.crash('a', true);
  world.lose();
  world.heal();
  world.start('ab');
  world.runFor(120_000);
  t.is(incarnationsOf(world, 'c'), 'a1 b1 c1 d1 e1');
  const [key] = world.append('c', 'x');
  world.runFor(20_000);
  t.not(world.roundOf(key), undefined);
});

test('P10: a founder asks to rejoin only after its disk has recorded the answer from a running cluster', (t) => {
  const world = World.led('a', { founders: 'abc', tuning: { foundingDelayMs: 300 } });
  world.crash('b', true);
  const b = world.node('b');
  b.holdWrites = true;
  world.start('b');
  world.runFor(20_000);
  // Node b has not stored yet that a cluster has answered. If b crashed now, it could found a second cluster after its restart.
  // So it must not ask to rejoin yet.
  t.is(world.node('a').protocol.view.window.incarnationOf('b'), 'b1');
  b.holdWrites = false;
  while (b.writes.length > 0) b.completeWrite();
  world.runFor(20_000);
  t.is(b.protocol.view.participation.type, 'active');
});
