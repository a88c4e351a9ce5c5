// Only one life of an incarnation may vote at a time (P15). These tests cover clones of a disk, second processes under one id,
// and ordinary restarts.
import test from 'ava';
import type { Flight } from './support/world.ts';
import { World } from './support/world.ts';

/**
 * Returns a cluster led by node a, in which every node has voted. The checker is off, because it would report the votes of clones
 * as violations.
 */
function ledWithClones(): World {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  world.checker.toleratesViolations = true;
  return world;
}

const reportsOf = (world: World, peer: string): string[] =>
  world.events.flatMap(([, event]) => (event.type === 'distrust' && event.peer === peer ? [event.reason] : []));

test('P15: a restarted node votes only after a majority of the members has answered its announcement', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('c');
  world.loses = (_from, to, { type }) => to === 'c' && type === 'announced';
  world.start('c');
  const votes = [world.watch('c → a: acceptance'), world.watch('c → a: promise')];
  world.append('a', 'x2');
  world.runFor(5_000);
  t.deepEqual(
    votes.map((count) => count()),
    [0, 0],
  );
  world.heal();
  world.partition('ac', 'b');
  const [key] = world.append('a', 'x3');
  world.runFor(5_000);
  t.truthy(world.roundOf(key), 'c can vote once a majority has answered');
});

test('P15: restarted members answer one another before they may vote, so a whole cluster can restart', (t) => {
  const world = World.led('a', { founders: 'abcde' });
  world.crash('abcde');
  world.start('abc');
  const [key] = world.append('b', 'x2');
  world.runFor(5_000);
  t.truthy(world.roundOf(key));
});

test('P15, H73: a clone that starts alongside its original stops before it votes', (t) => {
  const world = ledWithClones();
  const c = world.node('c');
  const clone = world.startTwin('c', c.disk);
  const votes = world.watch(`${clone.sender.life} votes`);
  world.runFor(5_000);
  t.is(clone.conflict?.kind, 'cloned');
  t.is(votes(), 0);
  t.true(c.up);
  t.is(c.conflict, undefined);
  t.true(reportsOf(world, 'c').some((reason) => /copies of one storage \(incarnation c1\)/.test(reason)));
  world.crash('b');
  const [key] = world.append('a', 'x2');
  world.runFor(5_000);
  t.is(world.settlements.get(key as number)?.type, 'committed', 'the votes of the original still count');
});

test('P15, H73: if a stopped node has two clones, one stops before voting and the other votes', (t) => {
  const world = ledWithClones();
  const { disk } = world.node('c');
  world.crash('c');
  const clones = [world.startTwin('c', disk), world.startTwin('c', disk)];
  world.runFor(5_000);
  t.is(clones.filter(({ conflict }) => conflict?.kind === 'cloned').length, 1);
  world.crash('b');
  const [key] = world.append('a', 'x2');
  world.runFor(5_000);
  t.is(world.settlements.get(key as number)?.type, 'committed');
});

test('P15, H73: a restarted node waits a while for answers from other lives before it votes', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('c');
  world.loses = (_from, _to, { type }) => type === 'announce';
  world.start('c');
  world.runFor(1_000);
  const times = new Map<string, number>();
  world.onMessage = ({ from, message, to }) => {
    if ([from.id, to].includes('c') && !times.has(message.type)) times.set(message.type, world.now);
  };
  world.heal();
  for (let count = 0; count < 100; count += 1) {
    world.append('a', `y${count}`);
    world.runFor(10);
  }
  const waitedMs = (times.get('acceptance') ?? 0) - (times.get('announced') ?? 0);
  t.true(waitedMs >= 150, `c voted only ${waitedMs} ms after the first answer`);
});

test('P15, H73: if a joining node has two lives, at most one of them votes', (t) => {
  const world = ledWithClones();
  const c = world.node('c');
  world.crash('c');
  c.loseMemory();
  world.start('c', 'newcomer');
  world.runFor(1_000);
  const clone = world.startTwin('c', c.disk);
  const voters = new Set<string>();
  world.onMessage = ({ from, message }) => {
    if (from.id === 'c' && ['promise', 'acceptance'].includes(message.type)) voters.add(from.life);
  };
  for (let count = 0; count < 200; count += 1) {
    world.append('a', `y${count}`);
    world.runFor(100);
  }
  t.true([c.conflict?.kind, clone.conflict?.kind].includes('cloned'));
  t.true(voters.size < 2);
});

test('P15, H73: if two lives of an incarnation have both voted, both stop, and their votes no longer count', (t) => {
  const world = ledWithClones();
  const c = world.node('c');
  // The clone is detected only after both lives have voted. Until then, the messages that would reveal the clone are lost.
  const isolates = ({ type }: Flight['message']): boolean => ['challenge', 'overlap', 'progress'].includes(type);
  world.loses = (_from, _to, message) => isolates(message);
  world.crash('c');
  const clone = world.startTwin('c', c.disk);
  world.runFor(1_000);
  world.append('a', 'x2');
  world.runFor(1_000);
  world.start('c');
  world.runFor(1_000);
  for (const { protocol } of [c, clone]) (protocol.view as { isConfirmed: boolean }).isConfirmed = true;
  world.append('a', 'x3');
  world.runFor(1_000);
  t.true(c.protocol.view.hasVoted && clone.protocol.view.hasVoted);
  world.heal();
  world.append('a', 'x4 x5');
  world.runFor(2_000);
  world.append('a', 'x6');
  world.runFor(6_000);
  t.deepEqual([c.conflict?.kind, clone.conflict?.kind], ['cloned', 'cloned']);
  const { view } = world.node('a').protocol;
  t.deepEqual([...view.finished], ['c1']);
  t.true(reportsOf(world, 'c').some((reason) => /their votes no longer count/.test(reason)));
  world.crash('b');
  const [key] = world.append('a', 'x7');
  world.runFor(1_000);
  t.is(world.settlements.get(key as number), undefined);
  // With an empty disk, the node creates a new incarnation.
  world.start('b');
  world.node('c').loseMemory();
  world.start('c', 'newcomer');
  world.runUntil(() => world.node('c').protocol.view.participation.type === 'active');
});

test('P11, P15: late frames from a former life do not count as a second life', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const kept: Flight[] = [];
  world.onMessage = (flight) => {
    if (flight.from.id === 'c') kept.push(flight);
  };
  world.append('a', 'x2 x3');
  world.runFor(1_000);
  for (let count = 0; count < 3; count += 1) {
    world.crash('c');
    world.start('c');
    for (let turn = 0; turn < 20; turn += 1) {
      for (const flight of kept.slice(0, 40)) world.replay(flight);
      world.append('a', `y${count}-${turn}`);
      world.runFor(100);
    }
  }
  t.is(world.node('c').conflict, undefined);
  t.is(world.node('a').protocol.view.finished.size, 0);
  world.runFor(2_000);
  t.is(world.textsOf('c'), world.textsOf('a'));
});

test('P15, H74: a second process with the same id but its own storage stops, and the first process keeps its vote', (t) => {
  const world = ledWithClones();
  const second = world.startTwin('c', undefined);
  world.runFor(25_000);
  const rounds = world.node('a').protocol.view.learner.committed;
  t.is(rounds, 1, 'the log does not grow');
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c1');
  t.true(second.up);
  world.runFor(25_000);
  t.is(second.conflict?.kind, 'occupied');
  t.true(world.node('c').up);
});

test('P10: an answer to a challenge proves nothing once the node has restarted, because it may have lost its disk', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const a = world.node('a');
  const proven = (): unknown => a.protocol.view.peers.get('c')?.proven;
  a.feed({ type: 'probe', node: 'c' });
  world.runFor(100);
  t.like(proven(), { incarnation: 'c1' });
  world.crash('c', true);
  world.loses = (_from, _to, { type }) => type === 'rejoin';
  world.start('c');
  world.runFor(1_000);
  t.is(a.protocol.view.peers.get('c')?.committed, 1);
  t.is(proven(), undefined);
});

test('P15: a new incarnation replaces one that does not answer', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.runFor(4_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c1', 'the old incarnation has five seconds to answer');
  world.runFor(6_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c2');
});

test('P15, H74: an old unanswered challenge does not let a later rejoin request replace a running incarnation', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  world.checker.toleratesViolations = true;
  world.crash('c');
  world.loses = (from, to, { type }) => from === 'a' && to === 'c' && type === 'challenge';
  world.start('c');
  world.runFor(1_000);
  world.heal();
  world.append('a', 'x2');
  world.runFor(60_000);
  world.startTwin('c', undefined, 'newcomer');
  world.runFor(64_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c1');
  t.is(world.node('c').conflict, undefined);
});

test('P15, H74: if two new processes share an id, the second does not replace the first', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  world.checker.toleratesViolations = true;
  world.append('a', '+d');
  world.runFor(1_000);
  world.start('d', 'newcomer');
  world.startTwin('d', undefined, 'newcomer');
  const named = new Set<string | undefined>();
  for (let count = 0; count < 250; count += 1) {
    world.runFor(100);
    named.add(world.node('a').protocol.view.window.incarnationOf('d'));
  }
  // The log names none until the first one has caught up.
  t.deepEqual([...named], [undefined, 'd1']);
});

test('P15: an old unanswered challenge does not let a new leader replace a running incarnation', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.idle = true;
  world.checker.toleratesViolations = true;
  world.loses = (from, to, { type }) => from === 'c' && to === 'b' && type === 'response';
  const second = world.startTwin('c', undefined, 'newcomer');
  // Long enough for b to give its challenge up, but not for its turn to append.
  world.runFor(7_000);
  world.heal();
  second.crash();
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c1');
  world.runFor(3_600_000);
  world.append('b', 'x2');
  world.runFor(5_000);
  second.start('newcomer');
  world.runFor(10_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c1');
});
