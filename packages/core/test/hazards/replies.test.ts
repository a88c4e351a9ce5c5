// Goal: an answer counts only for the attempt that it answers, even if its sender was removed and added again (H12, H31). Method:
// protocol instances without I/O. The test records their answers and delivers them again later.
import test from 'ava';
import { type Flight, World } from '../protocol/support/world.ts';

const answers = new Set([
  'promise',
  'acceptance',
  'support',
  'supplanted',
  'converged',
  'abstention',
  'rejection',
  'progress',
]);

/** Records the answers from the nodes in `from`. */
function answersOf(world: World, from: string): Flight[] {
  const kept: Flight[] = [];
  world.onMessage = (flight) => {
    if (from.includes(flight.from.id) && answers.has(flight.message.type)) kept.push(flight);
  };
  return kept;
}

function replayAll(world: World, flights: readonly Flight[]): void {
  for (let time = 0; time < 2; time += 1) for (const flight of flights) world.replay(flight);
  for (const flight of [...flights].reverse()) world.replay(flight);
}

test('H12: old answers from a member do not count after it was removed and added again', (t) => {
  const world = World.founded({ founders: 'abc', concurrency: 2 });
  const kept = answersOf(world, 'bc');
  world.append('a', 'x1 x2');
  world.runFor(2_000);
  world.append('a', '-c');
  world.runFor(5_000);
  world.append('a', 'x3 x4');
  world.runFor(2_000);
  world.append('a', '+c');
  world.runFor(5_000);
  t.is(world.node('c').protocol.view.participation.type, 'active');
  t.true(kept.length > 20);
  // Nodes b and c accept one more entry, but their answers to node a are lost. Then node a crashes, restarts and bids again.
  world.loses = (from) => from !== 'a';
  const [last] = world.append('a', 'y');
  world.run();
  const former = [...kept];
  world.crash('a');
  world.start('a');
  world.partition('a', 'bc');
  world.append('a', 'z');
  replayAll(world, former);
  t.not(world.node('a').protocol.status, 'leading', 'old promises do not add up to a majority');
  world.loses = (from, _to, { type }) => from !== 'a' && !['promise', 'announced', 'challenge'].includes(type);
  world.runUntil(() => world.node('a').protocol.status === 'leading');
  const { committed } = world.node('a').protocol.view.learner;
  replayAll(world, former);
  t.is(world.node('a').protocol.view.learner.committed, committed, 'old acceptances of the same round commit nothing');
  t.is(world.roundOf(last), undefined);
  world.heal();
  world.runFor(20_000);
  world.append('a', 'end');
  world.runFor(5_000);
  replayAll(world, kept);
  world.runFor(5_000);
  t.is(world.textsOf('c'), world.textsOf('a'));
  t.is(world.textsOf('b'), world.textsOf('a'));
  world.checker.finish();
});

test('H12: late answers from a former incarnation do not delay the leader', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  const kept = answersOf(world, 'c');
  world.append('a', 'x2 x3');
  world.runFor(2_000);
  world.append('a', '-c');
  world.runFor(5_000);
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.append('a', '+c');
  world.runFor(10_000);
  t.is(world.node('a').protocol.view.window.incarnationOf('c'), 'c2');
  // While b is cut off, a majority needs the acceptance of c's new incarnation. Acceptances of its former incarnation must not
  // count.
  world.partition('ac', 'b');
  world.loses = (from, to) => from === 'b' || to === 'b' || from === 'c';
  const [held] = world.append('a', 'y');
  replayAll(world, kept);
  t.is(world.roundOf(held), undefined);
  world.partition('ac', 'b');
  replayAll(world, kept);
  const keys = world.append('a', 'y1 y2 y3');
  world.runFor(3_000);
  t.true(
    [held, ...keys].every((key) => world.roundOf(key) !== undefined),
    'node a sends c the entries that its new incarnation lacks',
  );
  t.is(world.textsOf('c'), world.textsOf('a'));
  const asked = world.watch('a → c');
  world.runFor(60_000);
  t.true(asked() <= 3, `node a sent ${asked()} messages to c, although c had caught up`);
  world.checker.finish();
});

test("H31: a node with a member's id but an empty disk does not help to elect a leader", (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.append('a', 'x2 x3');
  world.runFor(2_000);
  // The impostor, which runs under the id of c, starts as a founder and reaches only b. Node a is cut off.
  world.crash('c', true);
  world.start('c', 'founder');
  world.partition('bc', 'a');
  const keys = [...world.append('c', 'y1'), ...world.append('b', 'y2')];
  world.runFor(30_000);
  t.deepEqual(
    keys.map((key) => world.roundOf(key)),
    [undefined, undefined],
  );
  t.is(world.node('c').protocol.view.participation.type, 'passive');
  world.heal();
  world.runFor(20_000);
  t.is(world.node('c').protocol.view.participation.type, 'active');
  world.checker.finish();
});
