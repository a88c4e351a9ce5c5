// If the code of a node does not handle an entry, the node applies neither this entry nor any later one. It still votes, and
// keeps its state and the log.
import test from 'ava';
import type { Entry } from '../../src/contracts/message.ts';
import { textOf } from './support/entries.ts';
import type { TestSnapshot } from './support/test-state.ts';
import { World, type WorldOptions } from './support/world.ts';

/** Starts a cluster in which the code of the nodes `old` does not handle entries that begin with "new". */
function mixed(leader: string, old: string, options: Partial<WorldOptions> = {}): World {
  const world = World.led(leader, { founders: 'abc', ...options });
  for (const id of old) world.node(id).handles = (text) => !text.startsWith('new');
  return world;
}

/** Restarts these nodes with code that handles every entry. */
function upgrade(world: World, ids: string): void {
  for (const id of ids) {
    world.crash(id);
    world.node(id).handles = () => true;
    world.start(id);
  }
}

test('P12, H85: a node stops before an entry that its code does not handle, and reports the entry once', (t) => {
  const world = mixed('a', 'b');
  world.append('a', 'x2 new x3');
  world.runFor(1_000);
  world.append('a', 'x4');
  world.runFor(1_000);
  const { protocol } = world.node('b');
  t.is(world.textsOf('a'), 'x1 x2 new x3 x4');
  t.is(world.textsOf('b'), 'x1 x2');
  t.is(protocol.status, 'outdated');
  t.is(protocol.view.learner.committed, 5);
  t.deepEqual(
    world.events.filter(([, { type }]) => type === 'outdated'),
    [['b', { type: 'outdated', round: 3, entryType: 'new' }]],
  );
  world.checker.finish();
});

test('P10: a majority of outdated nodes votes in every round, however far the window moves', (t) => {
  const world = mixed('a', 'bc', { concurrency: 2, tuning: { openBytesMax: 100, recentBytesMax: 100 } });
  world.append('a', 'new');
  for (let count = 0; count < 40; count += 1) {
    world.append('a', `y${count}`);
    world.runFor(200);
  }
  t.is(world.node('a').state.round, 42);
  for (const id of ['b', 'c']) {
    const { acceptor, learner } = world.node(id).protocol.view;
    t.is(learner.committed, 42);
    t.deepEqual(acceptor.accepted, [], 'accepted proposals of committed rounds are dropped');
    t.is(learner.slice(3, 42, 10_000).length, 0, 'only the disk keeps the oldest entries');
  }
  world.checker.finish();
});

test('P14: an outdated node votes for a member that joined later', (t) => {
  const world = mixed('a', 'bc');
  world.append('a', 'new');
  world.runFor(1_000);
  world.startLearners('a', 'd');
  world.append('a', '!abcd');
  world.runFor(5_000);
  world.crash('a');
  const [key] = world.append('d', 'x2');
  world.runFor(5_000);
  t.truthy(world.roundOf(key));
  t.is(world.node('d').protocol.status, 'leading');
  world.checker.finish();
});

test('a leader that becomes outdated steps down, and its waiting appends fail without effect', (t) => {
  const world = mixed('a', 'a', { concurrency: 2 });
  const keys = world.append('a', 'new x2 x3 x4');
  world.runFor(5_000);
  t.is(world.node('a').protocol.status, 'outdated');
  t.is(world.node('a').protocol.mandate, undefined);
  const failures = keys.map((key) => world.settlements.get(key));
  t.like(failures[0], { type: 'committed', round: 2 });
  t.like(failures[3], { type: 'failed', failure: { code: 'outdated', effect: 'none', round: 2, entryType: 'new' } });
  const [later] = world.append('a', 'x5');
  t.like(world.settlements.get(later as number), { type: 'failed', failure: { code: 'outdated', effect: 'none' } });
  const prepares = world.watch('a → b: prepare');
  world.append('b', 'x6');
  world.runFor(5_000);
  t.is(world.node('b').protocol.status, 'leading');
  t.is(prepares(), 0, 'an outdated node does not bid');
  world.checker.finish();
});

test('appends that wait for the next bid fail as soon as their node is outdated', (t) => {
  const world = mixed('a', 'b');
  const b = world.node('b');
  b.holdApply = true;
  world.append('a', 'new');
  world.run();
  // Node b promises the number of c. After that, b waits for a while before it bids itself.
  world.append('c', 'x2');
  world.run();
  const [key] = world.append('b', 'x3');
  t.false(world.settlements.has(key as number));
  b.applySome(1);
  t.like(world.settlements.get(key as number), { type: 'failed', failure: { code: 'outdated', effect: 'none' } });
});

test('H8: a restarted outdated node does not bid in order to complete rounds in which it has accepted entries', (t) => {
  const world = mixed('a', 'b');
  world.append('a', 'new');
  world.runFor(1_000);
  world.loses = (_from, _to, { type }) => type === 'acceptance';
  world.append('a', 'x2');
  world.run();
  t.is(world.node('b').protocol.view.acceptor.accepted.length, 1);
  world.crash('ab');
  world.heal();
  world.start('b');
  const prepares = world.watch('b → c: prepare');
  world.runFor(20_000);
  t.is(prepares(), 0);
  t.is(world.node('b').protocol.status, 'outdated');
});

test('a node that has ejected its state continues from an older snapshot, and becomes outdated again at the same entry', (t) => {
  const world = mixed('a', 'b');
  const early = world.node('a').takeSnapshot() as TestSnapshot;
  world.append('a', 'x2 x3 new x4');
  world.runFor(1_000);
  const b = world.node('b');
  b.feed({ type: 'ejected' });
  t.is(b.protocol.status, 'disoriented');
  b.install(early);
  world.runFor(5_000);
  t.is(world.textsOf('b'), 'x1 x2 x3');
  t.is(b.protocol.status, 'outdated');
});

test('an outdated node has the whole log on disk, and applies it after a restart with newer code', (t) => {
  const world = mixed('a', 'bc', { tuning: { recentBytesMax: 100 } });
  world.append('a', 'new x2');
  world.runFor(1_000);
  for (let count = 0; count < 20; count += 1) world.append('a', `y${count}`);
  world.runFor(1_000);
  world.crash('b');
  world.start('b');
  t.is(world.node('b').protocol.status, 'outdated', 'a restart with the same code changes nothing');
  t.is(world.textsOf('b'), 'x1');
  world.crash('a', true);
  upgrade(world, 'bc');
  world.runFor(5_000);
  const log = Array.from({ length: 23 }, (_, index) => textOf(world.checker.log.get(index + 1) as Entry));
  t.deepEqual(world.node('b').state.texts.slice(0, 23), log);
  t.not(world.node('c').protocol.status, 'outdated');
  world.checker.finish();
});

test('P3: an outdated node takes a snapshot only if the snapshot can contain the entries that its state lacks', (t) => {
  const world = mixed('a', 'b', { tuning: { recentBytesMax: 400 } });
  world.append('a', 'new x2');
  world.runFor(1_000);
  const image = world.node('b').takeSnapshot() as TestSnapshot;
  t.is(image.round, 1);
  t.deepEqual(
    image.committed.map(({ round }) => round),
    [2, 3],
  );
  for (let count = 0; count < 20; count += 1) world.append('a', `y${count}`);
  world.runFor(1_000);
  t.is(world.node('b').takeSnapshot(), undefined);
  upgrade(world, 'b');
  world.runFor(1_000);
  t.is(world.textsOf('b'), world.textsOf('a'));
  world.checker.finish();
});

test('if all nodes are outdated, the log stalls until one of them is upgraded', (t) => {
  const world = mixed('a', 'abc');
  world.append('a', 'new');
  world.runFor(1_000);
  const [refused] = world.append('b', 'x2');
  world.runFor(5_000);
  t.like(world.settlements.get(refused as number), { type: 'failed', failure: { code: 'outdated', effect: 'none' } });
  t.is(world.textsOf('a') + world.textsOf('b') + world.textsOf('c'), 'x1x1x1');
  upgrade(world, 'b');
  world.runFor(1_000);
  const [key] = world.append('b', 'x3');
  world.runFor(5_000);
  t.truthy(world.roundOf(key));
  upgrade(world, 'ac');
  world.runFor(5_000);
  t.is(world.textsOf('a'), world.textsOf('b'));
  t.is(world.textsOf('c'), world.textsOf('b'));
  world.checker.finish();
});
