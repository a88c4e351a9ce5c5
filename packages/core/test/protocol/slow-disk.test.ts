// Goal: if a disk is slow, a node accepts fewer appends instead of using more and more memory (H87). Method: delay the writes of
// a node, and count the bytes that are waiting to be written.
import test from 'ava';
import type { NodeId } from '../../src/contracts/index.ts';
import type { ProtocolEvent, Settlement } from '../../src/protocol/terms/effect.ts';
import { entryOf } from './support/entries.ts';
import { World, type WorldOptions } from './support/world.ts';

const entryBytes = 1_000;
const openBytesMax = 50_000;
const queuedBytesMax = 100_000;
/** The writes of a single step may exceed the limit by this number of bytes. */
const slackBytes = 10_000;

let entries = 0;

/** Returns a cluster of three nodes, led by node a. The checker is off, because it would take most of the time of these tests. */
function worldOf(tuning?: WorldOptions['tuning']): World {
  const world = World.led('a', {
    founders: 'abc',
    concurrency: 1_000,
    tuning: { openBytesMax, queuedBytesMax, ...tuning },
  });
  world.checker.idle = true;
  return world;
}

/** Appends entries of 1,000 bytes, each in a step of its own. */
function appendLarge(world: World, id: NodeId, count: number): number[] {
  return Array.from({ length: count }, () => {
    entries += 1;
    const [key = 0] = world.append(id, '', { entry: entryOf(`e${entries}`, 'x'.repeat(entryBytes)) });
    return key;
  });
}

/** Returns the size of all entries in the pending writes of a node. */
function waitingBytes(world: World, id: NodeId): number {
  let bytes = 0;
  for (const write of world.node(id).writes) {
    for (const record of write.type === 'records' ? write.records : []) {
      if (record.type === 'accept') for (const entry of record.entries) bytes += entry.bytes.length;
      if (record.type === 'entries') for (const { entry } of record.entries) bytes += entry.bytes.length;
    }
  }
  return bytes;
}

const codeOf = (settlement: Settlement | undefined): string | undefined =>
  settlement?.type === 'failed' ? `${settlement.failure.code} ${settlement.failure.effect}` : settlement?.type;

const reportsOf = (world: World, id: NodeId): Extract<ProtocolEvent, { type: 'disk' }>[] =>
  world.events.flatMap(([node, event]) => (node === id && event.type === 'disk' ? [event] : []));

test('H87: a leader with a slow disk proposes only as much as the disk can store, and immediately refuses further appends', (t) => {
  const world = worldOf();
  const a = world.node('a');
  a.holdWrites = true;
  const keys: number[] = [];
  // The disk of node a completes one write every 200 ms, but an entry arrives every 20 ms. The other nodes commit the entries
  // without this disk.
  for (let turn = 0; turn < 500; turn += 1) {
    const [key = 0] = appendLarge(world, 'a', 1);
    keys.push(key);
    // An append is refused either immediately or not at all.
    const code = codeOf(world.settlements.get(key));
    t.true(code === undefined || code === 'overloaded none', code);
    world.runFor(20);
    if (turn % 10 === 0) a.completeWrite();
    t.true(waitingBytes(world, 'a') <= openBytesMax + slackBytes);
  }
  t.is(a.protocol.status, 'leading');
  a.holdWrites = false;
  a.completeWrite();
  world.runFor(1_000);
  const codes = keys.map((key) => codeOf(world.settlements.get(key)));
  t.deepEqual(new Set(codes), new Set(['committed', 'overloaded none']));
  t.true(codes.filter((code) => code === 'committed').length > 100);
  t.is(world.node('b').state.round, world.node('a').state.round);
});

test('H87: every append that a leader does not immediately refuse is committed, even if all disks are slow', (t) => {
  const world = worldOf();
  for (const id of 'abc') world.node(id).holdWrites = true;
  const failures = world.watch('failed: noQuorum');
  const keys: number[] = [];
  // Each disk completes one write every 100 ms. In the same time, two entries arrive.
  for (let turn = 0; turn < 600; turn += 1) {
    if (turn < 500) keys.push(...appendLarge(world, 'a', 2));
    for (const id of 'abc') world.node(id).completeWrite();
    world.runFor(100);
  }
  for (const id of 'abc') world.node(id).holdWrites = false;
  for (const id of 'abc') world.node(id).completeWrite();
  world.runFor(1_000);
  t.is(failures(), 0);
  t.is(world.node('a').protocol.status, 'leading');
  const codes = keys.map((key) => codeOf(world.settlements.get(key)));
  t.deepEqual(new Set(codes), new Set(['committed', 'overloaded none']));
});

test('H87: a member that has lost its disk rejoins while the leader refuses appends', (t) => {
  const world = worldOf({ openBytesMax: 2_000, queuedBytesMax: 4_000 });
  const [a, c] = [world.node('a'), world.node('c')];
  a.holdWrites = true;
  world.crash('c');
  c.loseMemory();
  world.start('c', 'newcomer');
  for (let turn = 0; turn < 300; turn += 1) {
    a.completeWrite();
    world.runFor(0);
    const key = appendLarge(world, 'a', 6).at(-1) as number;
    // Small appends take the space that the large ones have left.
    for (let small = 0; small < 3; small += 1) world.append('a', `small ${turn} ${small}`);
    if (turn > 0) t.is(codeOf(world.settlements.get(key)), 'overloaded none');
    world.runFor(100);
  }
  t.is(c.protocol.view.participation.type, 'active');
});

test("H87: a large entry waits for the leader's disk before it is queued", (t) => {
  const world = worldOf({ openBytesMax: 500_000, queuedBytesMax: 2_000_000, entryBytesMax: 400_000 });
  const appendHuge = (text: string) =>
    world.append('a', '', { entry: entryOf(text, 'x'.repeat(300 * 1_024)) })[0] as number;
  world.node('a').holdWrites = true;
  const keys = ['h1', 'h2', 'h3', 'h4'].map(appendHuge);
  world.runFor(4_000);
  t.deepEqual(
    keys.map((key) => codeOf(world.settlements.get(key))),
    ['committed', 'committed', undefined, undefined],
  );
  // The small entry gets a round before the large entries that still wait.
  const [small] = world.append('a', 'small');
  world.node('a').holdWrites = false;
  world.node('a').completeWrite();
  world.runFor(1_000);
  t.deepEqual(
    [...keys.slice(0, 2), small, ...keys.slice(2)].map((key) => world.roundOf(key)),
    [2, 3, 4, 5, 6],
  );
});

test('H87: a voter whose disk hangs stops accepting proposals, and catches up later', (t) => {
  const world = worldOf();
  const c = world.node('c');
  c.holdWrites = true;
  for (let turn = 0; turn < 300; turn += 1) {
    appendLarge(world, 'a', 1);
    world.runFor(100);
    t.true(c.protocol.view.writes.bytes <= openBytesMax * 2 + slackBytes, `${c.protocol.view.writes.bytes}`);
    t.true(waitingBytes(world, 'c') <= openBytesMax * 2 + slackBytes);
  }
  t.is(world.node('a').state.round, 301);
  t.is(c.protocol.status, 'lagging');
  c.holdWrites = false;
  c.completeWrite();
  world.runUntil(() => c.state.round === 301);
  t.is(world.textsOf('c'), world.textsOf('a'));
});

test('H87: a voter accepts each proposal of a small window, although its last write is still pending', (t) => {
  const world = worldOf({ openBytesMax: 400 });
  const [b, c] = [world.node('b'), world.node('c')];
  b.holdWrites = true;
  c.holdWrites = true;
  const keys = ['one', 'two', 'three'].flatMap((text) => {
    const appended = world.append('a', text);
    world.runFor(1);
    return appended;
  });
  for (const voter of [b, c]) {
    voter.holdWrites = false;
    while (voter.writes.length > 0) voter.completeWrite();
  }
  // This is too short for a retransmission.
  world.runFor(10);
  t.deepEqual(
    keys.map((key) => world.roundOf(key)),
    [2, 3, 4],
  );
});

test('H87: a voter whose disk hangs keeps a limited number of bytes in memory, whatever messages arrive', (t) => {
  const world = worldOf({ openBytesMax: 5_000 });
  const c = world.node('c');
  c.holdWrites = true;
  const number = { counter: 9, node: 'b', life: 'B1' };
  const entry = entryOf('y', 'x'.repeat(entryBytes));
  for (let index = 0; index < 1_000; index += 1) {
    world.forge('b', 'c', { type: 'progress', committed: 1, retained: 1, reply: true });
    world.forge('b', 'c', { type: 'prepare', number: { ...number, counter: 9 + index }, from: 900 });
    world.forge('b', 'c', { type: 'propose', number: { ...number, counter: 9 + index }, from: 2, entries: [entry] });
    world.forge('a', 'c', { type: 'entries', entries: [{ round: 2 + index, number, entry }], committed: 2 + index });
  }
  t.true(c.protocol.view.writes.bytes < 20_000, `${c.protocol.view.writes.bytes}`);
  t.true(c.writes.length < 50, `${c.writes.length}`);
});

test('H87: an append error reports a voter with a slow disk as unreachable, not as rejecting the entry', (t) => {
  const world = worldOf();
  world.crash('c');
  world.node('b').holdWrites = true;
  const [key = 0] = appendLarge(world, 'a', 1);
  world.runFor(3_000);
  const settlement = world.settlements.get(key);
  t.is(codeOf(settlement), 'noQuorum unknown');
  const failure = settlement?.type === 'failed' ? settlement.failure : undefined;
  t.like(failure, { rejections: [], abstentions: [], unreachable: [{ node: 'b' }, { node: 'c' }] });
  world.node('b').holdWrites = false;
  world.node('b').completeWrite();
  world.runUntil(() => world.roundOf(key) !== undefined);
  t.pass();
});

test('H87: a node reports once that its disk is slow, and once that the disk has been keeping up again for a while', (t) => {
  const world = worldOf();
  const b = world.node('b');
  b.holdWrites = true;
  for (let turn = 0; turn < 200; turn += 1) {
    appendLarge(world, 'a', 1);
    world.runFor(100);
  }
  const [slow, ...others] = reportsOf(world, 'b');
  t.deepEqual(others, []);
  t.like(slow, { isSlow: true, ms: 5_000 });
  t.true((slow?.bytes ?? 0) > entryBytes * 40, `${slow?.bytes}`);
  // The disk needs 6 s for each write, so it is still too slow.
  for (let turn = 0; turn < 10; turn += 1) {
    b.completeWrite();
    world.runFor(6_000);
  }
  t.is(reportsOf(world, 'b').length, 1);
  b.holdWrites = false;
  b.completeWrite();
  world.runFor(9_000);
  t.is(reportsOf(world, 'b').length, 1);
  world.runFor(2_000);
  const [, recovered, ...more] = reportsOf(world, 'b');
  t.like(recovered, { isSlow: false });
  t.true((recovered?.ms ?? 0) >= 60_000, `${recovered?.ms}`);
  t.deepEqual(more, []);
  t.deepEqual(reportsOf(world, 'a'), []);
});

test('H47: a leader whose slow disk is storing a large entry does not assume that the disk has hung', (t) => {
  const world = worldOf();
  const a = world.node('a');
  a.holdWrites = true;
  world.append('a', '', { entry: entryOf('large', 'x'.repeat(10_000_000)) });
  // A disk that writes 1 MB/s needs 10 s for this entry.
  world.runFor(14_000);
  t.is(a.protocol.status, 'leading');
  world.runFor(2_000);
  t.is(a.protocol.status, 'following');
});

test('H47: a leader that can propose nothing ends its heartbeats before it steps down, and resumes them with its disk', (t) => {
  const world = worldOf();
  const a = world.node('a');
  const beats = world.watch('b → a: support');
  const beatsAfter = (ms: number): number => {
    const before = beats();
    world.runFor(ms);
    a.feed({ type: 'lead', to: undefined });
    world.run();
    return beats() - before;
  };
  a.holdWrites = true;
  appendLarge(world, 'a', 1);
  t.is(beatsAfter(3_000), 1, 'the others commit without this disk');
  a.completeWrite();
  appendLarge(world, 'a', 60);
  t.deepEqual([beatsAfter(2_000), beatsAfter(1_000), a.protocol.status], [1, 0, 'leading']);
  a.completeWrite();
  t.is(beatsAfter(0), 1);
});
