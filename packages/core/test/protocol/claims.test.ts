// Goal: a message with a false coordination number or round cannot harm its receiver, even if a member sends the message. At most,
// the receiver concludes that it is behind. Method: send forged messages to one of three nodes without I/O.
import test from 'ava';
import type { CoordNum, Message, Proposal } from '../../src/contracts/index.ts';
import { entryOf } from './support/entries.ts';
import { World } from './support/world.ts';

const number = (counter: number, node = 'c'): CoordNum => ({ counter, node, life: `${node.toUpperCase()}1` });
const greatest = number(Number.MAX_SAFE_INTEGER);
const incarnation = 'c1';
const nothing = new Uint8Array();

/** Returns messages of many types. Each of them contains the coordination number `by`. */
const naming = (by: CoordNum): readonly Message[] => [
  { type: 'prepare', number: by, from: 2 },
  { type: 'promise', number: by, incarnation, from: 2, through: 9, accepted: [], committed: 1 },
  {
    type: 'promise',
    number: number(1, 'a'),
    incarnation,
    from: 2,
    through: 9,
    accepted: [{ round: 2, number: by, entry: entryOf('y') }],
    committed: 1,
  },
  { type: 'supplanted', refused: number(1, 'b'), greatest: by },
  { type: 'converged', refused: number(1, 'b'), greatest: by, round: 1, committed: 1 },
  { type: 'abstention', number: by, incarnation, data: nothing },
  { type: 'propose', number: by, from: 2, entries: [entryOf('y')] },
  { type: 'acceptance', number: by, incarnation, from: 2, to: 2, committed: 1, data: [] },
  { type: 'rejection', number: by, incarnation, round: 2, data: nothing },
  { type: 'commit', number: by, from: 2, ids: [entryOf('y').id] },
  { type: 'entries', entries: [{ round: 2, number: by, entry: entryOf('y') }], committed: 2 },
  { type: 'inquire', number: by, round: 2 },
];

for (const sender of ['c', 'z']) {
  test(`H77: a message from ${sender === 'c' ? 'a member' : 'a stranger'} with the greatest possible counter is dropped`, (t) => {
    for (const message of naming(greatest)) {
      const world = World.led('a', { founders: 'abc' });
      world.checker.toleratesViolations = true;
      const { view } = world.node('b').protocol;
      world.forge(sender, 'b', message);
      t.deepEqual(view.acceptor.greatest, number(1, 'a'), message.type);
      t.is(view.learner.committed, 1, message.type);
      const reports = world.events.filter(
        ([id, event]) => id === 'b' && event.type === 'distrust' && event.peer === sender,
      );
      t.is(reports.length, sender === 'c' ? 1 : 0, message.type);
      const [key] = world.append('b', 'x2');
      world.runFor(2_000);
      t.is(world.roundOf(key), 2, message.type);
    }
  });
}

test('H77: a node ignores a counter that is more than 2^32 above the greatest one that it has seen', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const { acceptor } = world.node('b').protocol.view;
  world.forge('c', 'b', { type: 'supplanted', refused: number(1, 'b'), greatest: number(2 ** 32 + 2) });
  t.is(acceptor.greatest?.counter, 1);
  world.forge('c', 'b', { type: 'supplanted', refused: number(1, 'b'), greatest: number(2 ** 32 + 1) });
  t.is(acceptor.greatest?.counter, 2 ** 32 + 1);
});

test('H77: entries that a node has requested may carry any counter', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('ac', 'b');
  world.append('a', 'x2');
  world.runFor(500);
  world.heal();
  // Node b only learns that node a has the entry. So b requests the entry from node a, and from no other node.
  world.loses = (from, to, { type }) => from === 'c' || (to === 'b' && type !== 'progress');
  const fetches = world.watch('b → a: fetch');
  world.runFor(3_000);
  t.true(fetches() > 0);
  world.forge('a', 'b', {
    type: 'entries',
    entries: [{ round: 2, number: number(2 ** 40, 'a'), entry: entryOf('x2') }],
    committed: 2,
  });
  const { acceptor, learner } = world.node('b').protocol.view;
  t.is(learner.committed, 2);
  t.is(acceptor.greatest?.counter, 2 ** 40);
});

test("H77: an entry that a node already knows does not raise the node's counter", (t) => {
  const world = World.led('a', { founders: 'abc' });
  const { acceptor, learner } = world.node('b').protocol.view;
  world.forge('c', 'b', { type: 'progress', committed: 2 ** 40, retained: 1, reply: false });
  const [known] = learner.slice(1, 1, 1_000);
  world.forge('c', 'b', { type: 'entries', entries: [{ ...known, number: greatest } as Proposal], committed: 2 ** 40 });
  t.deepEqual(acceptor.greatest, number(1, 'a'));
});

test('H91: a voter fetches entries if it receives a bid for rounds beyond its window', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.partition('ac', 'b');
  for (let round = 2; round <= 6; round += 1) {
    world.append('a', `x${round}`);
    world.runFor(500);
  }
  t.is(world.node('c').protocol.view.learner.committed, 6);
  t.is(world.node('b').protocol.view.learner.committed, 1);
  // Node a is down. Only the bid from c shows b that there are later rounds.
  world.crash('a');
  world.heal();
  world.loses = (_from, to, { type }) => to === 'b' && type !== 'prepare' && type !== 'entries' && type !== 'propose';
  const [key] = world.append('c', 'x7');
  world.runFor(20_000);
  t.is(world.node('b').protocol.view.learner.committed >= 6, true);
  t.is(world.roundOf(key), 7);
});

test('H78: a node that receives an entry for a distant round fetches entries instead of filling the log with no-ops', (t) => {
  for (const sender of ['c', 'z']) {
    const world = World.led('a', { founders: 'abc', concurrency: 3 });
    const proposal = { round: 60_000, number: number(1), entry: entryOf('y') };
    const fetches = world.watch(`a → ${sender}: fetch`);
    for (let times = 0; times < 100; times += 1)
      world.forge(sender, 'a', { type: 'entries', entries: [proposal], committed: 60_000 });
    t.false(world.node('a').protocol.view.learner.hasGap);
    t.is(fetches() > 0, sender === 'c');
    const [key] = world.append('a', 'x2');
    world.runFor(5_000);
    t.is(world.roundOf(key), 2);
    t.true(world.checker.log.size <= 3, `the log has ${world.checker.log.size} rounds`);
  }
});

test('H78: a node that receives a false commit for a distant round fetches entries, but does not count as lagging', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 3 });
  world.forge('c', 'b', { type: 'commit', number: number(1), from: 60_000, ids: [entryOf('y').id] });
  world.runFor(2_000);
  t.is(world.node('b').protocol.status, 'following');
  const [key] = world.append('b', 'x2');
  world.runFor(5_000);
  t.is(world.roundOf(key), 2);
});

test("H79, H81: a stranger's rejoin request does not change a member's incarnation", (t) => {
  const world = World.led('a', { founders: 'abc' });
  for (let count = 0; count < 1_000; count += 1)
    for (const to of ['a', 'c'])
      world.forge(`z${count}`, to, { type: 'rejoin', incarnation: `z${count}`, since: 0, attempt: 9 });
  world.runFor(5_000);
  const { window } = world.node('a').protocol.view;
  t.is(window.incarnationOf('b'), 'b1');
  t.is(window.facts.nodes.length, 3);
  t.is(world.checker.log.size, 1);
});

test('H81: made-up sender ids do not grow the peer table', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const { peers } = world.node('b').protocol.view;
  for (let count = 0; count < 5_000; count += 1)
    world.forge(`stranger ${count}`, 'b', { type: 'progress', committed: 1, retained: 1, reply: false });
  t.deepEqual([...peers.all()].map(({ info }) => info.id).sort(), ['a', 'c']);
});

test('H81: a node that is behind fetches from members, no matter how many strangers claim to know more entries', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('ac', 'b');
  world.append('a', 'x2 x3');
  world.runFor(500);
  for (let count = 0; count < 100; count += 1)
    world.forge(`stranger ${count}`, 'b', { type: 'progress', committed: 900, retained: 1, reply: false });
  world.lose();
  world.heal();
  world.forge('c', 'b', { type: 'progress', committed: 3, retained: 1, reply: false });
  world.runFor(2_000);
  t.is(world.node('b').protocol.view.learner.committed, 3);
});

test('H81: a voter that is flooded with proposals stores a limited number of bytes, and the log continues', (t) => {
  const world = World.led('a', { founders: 'abc', tuning: { openBytesMax: 1_000 } });
  const { acceptor } = world.node('b').protocol.view;
  const by = number(2);
  for (let round = 3; round < 2_000; round += 1)
    world.forge('c', 'b', { type: 'propose', number: by, from: round, entries: [entryOf(`y${round}`)] });
  t.true(acceptor.bytes > 1_000 && acceptor.bytes < 2_100, `${acceptor.bytes} bytes`);
  world.append('a', 'x2');
  world.runFor(3_000);
  const [key] = world.append('a', 'next');
  world.runFor(3_000);
  t.true((world.roundOf(key) ?? 0) > 2, 'node a must bid again and commit all proposals that b has accepted');
  t.is(acceptor.bytes, 0);
});

test('H81: a voter that is full accepts all rounds of the proposal that closes its gap', (t) => {
  const world = World.led('a', { founders: 'abc', tuning: { openBytesMax: 100 } });
  const { acceptor } = world.node('b').protocol.view;
  const propose = (from: number, texts: string[]): void =>
    world.forge('c', 'b', { type: 'propose', number: number(2), from, entries: texts.map((text) => entryOf(text)) });
  for (let round = 5; round < 100; round += 1) propose(round, [`y${round}`]);
  propose(3, ['y3', 'y4']);
  t.is(acceptor.acceptedIn(3), undefined);
  propose(2, ['y2', 'y3', 'y4']);
  t.truthy(acceptor.acceptedIn(4));
});

test('H18: repeated calls to step down do not keep a node from bidding', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('a');
  const stepDown = (): void => world.node('b').feed({ type: 'stepDown' });
  for (let call = 0; call < 20; call += 1) stepDown();
  const [key] = world.append('b', 'x2');
  world.runFor(100);
  t.is(world.roundOf(key), 2);
});

test('H57: a proposal that was lost and overtaken does not delay the resend of a later one', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const appendLost = (text: string) => {
    world.loses = (_from, _to, { type }) => type === 'propose';
    const [key] = world.append('a', text);
    world.run();
    world.loses = () => false;
    return key;
  };
  const first = appendLost('x');
  world.append('a', 'y');
  world.runFor(160);
  t.truthy(world.roundOf(first));
  const second = appendLost('z');
  world.runFor(160);
  t.truthy(world.roundOf(second));
});

test('H57: a request for a round that the peer lacks does not delay the next request', (t) => {
  const world = World.led('a', { founders: 'abc', tuning: { acceptAheadMax: 4 } });
  const fetches = world.watch('b → a: fetch');
  const led = world.node('b').protocol.view.acceptor.promised as never;
  world.forge('a', 'b', { type: 'propose', number: led, from: 20, entries: [entryOf('far')] });
  world.run();
  t.is(fetches(), 1);
  world.loses = (_from, to, { type }) => to === 'b' && type === 'propose';
  world.append('a', 'x2');
  world.run();
  t.is(world.textsOf('b'), world.textsOf('a'));
});

test('H79, H81: rejoin requests for made-up ids add nothing to the log', (t) => {
  const world = World.led('a', { founders: 'abc' });
  for (let count = 0; count < 5_000; count += 1)
    world.forge(`z${count}`, 'a', { type: 'rejoin', incarnation: `z${count}`, since: 1, attempt: 100 });
  world.runFor(1_000);
  t.is(world.checker.log.size, 1);
});

test('H81: a node never adopts an address from a message', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const { view } = world.node('b').protocol;
  const addresses = (): unknown => ['a', 'c', 'z'].map((id) => view.nodeOf(id));
  const before = addresses();
  const members = ['a', 'b', 'c', 'z'].map((id) => ({ id, address: `tcp://elsewhere/${id}` }));
  const founding = { members, concurrency: 8, incarnations: [['a', 'a1']] } as const;
  for (const sender of ['c', 'z'])
    for (let count = 0; count < 300; count += 1) {
      world.forge(sender, 'b', { type: 'founded', founding, receiver: undefined, committed: 9 });
      world.forge(sender, 'b', { type: 'meet', incarnation: 'c1', founding, bound: true });
    }
  t.deepEqual(addresses(), before);
  t.true(view.audience.every(({ address }) => address === undefined));
});

test("H79: a message is dropped if its sender uses the receiver's id", (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const a = world.node('a');
  a.holdWrites = true;
  world.loses = (from) => from === 'c';
  const [key] = world.append('a', 'x2');
  world.run();
  t.is(world.roundOf(key), undefined);
  const own = {
    type: 'acceptance',
    number: number(1, 'a'),
    incarnation: 'a1',
    from: 2,
    to: 2,
    committed: 1,
    data: [],
  } as const;
  for (let times = 0; times < 100; times += 1) world.forge('a', 'a', own);
  t.is(world.roundOf(key), undefined);
  t.is(world.events.filter(([id, event]) => id === 'a' && event.type === 'distrust').length, 1);
  while (a.writes.length > 0) a.completeWrite();
  world.run();
  t.is(world.roundOf(key), 2);
});

test('H78: a promise that reports an entry in a distant round does not make the leader fill the log with no-ops', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 3 });
  world.checker.toleratesViolations = true;
  const number = world.node('a').protocol.view.acceptor.promised as CoordNum;
  const accepted = [{ round: 2 ** 40, number, entry: entryOf('y') }];
  const through = Number.MAX_SAFE_INTEGER;
  world.forge('c', 'a', { type: 'promise', number, incarnation: 'c1', from: 2, through, committed: 1, accepted });
  const [key] = world.append('a', 'x2');
  world.runFor(5_000);
  t.is(world.roundOf(key), 2);
});

test('H80: a message with two entries for one round does not stop its receiver', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.checker.toleratesViolations = true;
  const number = world.node('a').protocol.view.acceptor.promised as CoordNum;
  const entries = ['x', 'y'].map((text) => ({ round: 3, number, entry: entryOf(text) }));
  t.notThrows(() => world.forge('c', 'b', { type: 'entries', committed: 2, entries }));
});
