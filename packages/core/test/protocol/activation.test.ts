// Goal: a node that has lost its data votes again, whatever happens after its rejoin entry is proposed. Method: protocol instances without I/O.
import test from 'ava';
import type { CoordNum } from '../../src/contracts/index.ts';
import { World } from './support/world.ts';

const participationOf = (world: World, id: string): string => world.node(id).protocol.view.participation.type;

/** Returns a cluster in which the rejoin entry of c is committed in round 2. The acceptances of all later rounds are lost. */
function halfRejoined(concurrency: number): World {
  const world = World.led('a', { founders: 'abc', concurrency });
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.loses = (_from, _to, message) => message.type === 'acceptance' && message.from > 2;
  world.runUntil(() => participationOf(world, 'c') === 'partiallyActive');
  return world;
}

test('P10: a node whose rejoin entry is committed becomes active, even if the leader gives up before the change governs', (t) => {
  const world = halfRejoined(8);
  world.runUntil(() => world.node('a').protocol.status !== 'leading');
  world.runFor(30_000);
  world.heal();
  world.runFor(30_000);
  t.is(participationOf(world, 'c'), 'active');
});

test('P10: a node that waits for its rejoin entry to govern does not depose a leader that makes progress', (t) => {
  const world = halfRejoined(40);
  const c = world.node('c');
  const bids = world.watch('c → a: prepare');
  // Only one acceptance arrives per second, so the rounds before the change are committed slowly.
  const number = world.node('a').protocol.bid as CoordNum;
  for (let round = 3; round < 20; round += 1) {
    const vote = {
      type: 'acceptance',
      number,
      incarnation: 'b1',
      from: round,
      to: round,
      committed: 0,
      data: [],
    } as const;
    world.forge('b', 'a', vote);
    world.runFor(1_000);
  }
  t.is(c.protocol.view.learner.committed, 19);
  t.is(bids(), 0);
});

test('P10: a partially active node that restarts while it is cut off does not depose the leader when it returns', (t) => {
  const world = halfRejoined(8);
  world.runFor(1_500);
  world.crash('c');
  world.partition('ab', 'c');
  world.start('c', 'newcomer');
  t.is(participationOf(world, 'c'), 'partiallyActive');
  const bids = world.watch('c → a: prepare');
  world.runFor(10_000);
  world.heal();
  world.runFor(10_000);
  t.is(participationOf(world, 'c'), 'active');
  t.is(bids(), 0);
});

test('P15: a forced node announces itself again before it votes under its own incarnation', (t) => {
  const settings = () => ({ createdIncarnation: (incarnation: string) => incarnation === 'b2' });
  const world = World.led('a', { founders: 'abc', concurrency: 4, settings: (id) => (id === 'b' ? settings() : {}) });
  world.crash('bc', true);
  world.start('b', 'newcomer');
  world.runFor(10_000);
  // After this restart, the life of b has already been announced once.
  world.crash('b');
  world.start('b', 'newcomer');
  world.runUntil(() => world.node('b').protocol.view.isConfirmed);
  world.loses = (_from, _to, message) => message.type === 'announce';
  world.node('b').feed({ type: 'forceActive' });
  world.append('b', 'x2');
  world.runFor(10_000);
  world.forge('a', 'b', { type: 'announced', life: world.node('b').sender.life });
  world.runFor(1_000);
  t.like(world.node('b').protocol.view, { incarnation: 'b2', isConfirmed: false });
  world.heal();
  world.runFor(1_000);
  t.true(world.node('b').protocol.view.isConfirmed);
});
