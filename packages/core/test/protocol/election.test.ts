// Goal: a candidate leads only with durable promises for its present number, and waits for other candidates. Method: protocol instances
// without I/O. The test decides which messages arrive.
import test from 'ava';
import { entryOf } from './support/entries.ts';
import { World } from './support/world.ts';

test('P6: a promise for an earlier bid does not count towards the current one', (t) => {
  const world = World.founded({ founders: 'abc' });
  world.append('a', 'x');
  world.deliverAll('prepare');
  const late = world.inFlight('promise');
  t.is(late.length, 2);
  world.lose();
  world.partition('a', 'bc');
  world.runFor(10_000);
  const bids = world.watch('a → b: prepare 2.A1');
  world.append('a', 'y');
  t.is(bids(), 1);
  for (const flight of late) world.replay(flight);
  t.is(world.node('a').protocol.status, 'following');
});

test('P1: a candidate that needs its own promise stores it before it proposes', (t) => {
  const world = World.founded({ founders: 'abc' });
  const a = world.node('a');
  a.holdWrites = true;
  world.partition('ab', 'c');
  const proposals = world.watch(': propose');
  world.append('a', 'x');
  world.run();
  while (proposals() === 0 && a.writes.length > 0) a.completeWrite();
  t.is(proposals(), 1);
  t.deepEqual(a.disk?.records.at(-1), { type: 'promise', number: { counter: 1, node: 'a', life: 'A1' } });
});

test('H18: a node delays its own bid if it has just voted for another candidate', (t) => {
  const world = World.founded({ founders: 'abc' });
  world.append('a', 'x');
  world.deliverAll('prepare');
  const [key] = world.append('b', 'y');
  t.deepEqual(world.inFlight('prepare', 'b'), []);
  world.runFor(1_000);
  t.is(world.roundOf(key), 2);
});

test('P5: a leader fills a gap only after a majority has promised for its round', (t) => {
  const world = World.founded({ founders: 'abc', concurrency: 8, tuning: { messageEntryBytesMax: 1 } });
  // Nodes a and b accept three entries. Node c learns only that the third one is committed.
  world.loses = (_from, to, { type }) => to === 'c' || type === 'commit';
  world.append('a', 'x1 x2 x3');
  world.run();
  world.partition('a', 'bc');
  const third = { round: 3, number: { counter: 1, node: 'a', life: 'A1' }, entry: entryOf('x3') };
  world.forge('a', 'c', { type: 'entries', entries: [third], committed: 0 });
  // Each promise of b has room for one entry, so the mandate of c grows by one round at a time.
  world.append('c', 'y');
  world.runFor(1_000);
  t.is(world.textsOf('c'), 'x1 x2 x3 y');
});
