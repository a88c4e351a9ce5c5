// Before a large entry is proposed, the appending node sends an `offer` with the entry to all members. The entry gets a round only
// after a majority has received the offer. A node does not count as dead while it receives a long message (H83).
import test from 'ava';
import type { NodeId } from '../../src/contracts/index.ts';
import { entryOf } from './support/entries.ts';
import { World } from './support/world.ts';

const large = (text: string) => entryOf(text, 'x'.repeat(300 * 1024));

/** Lets time pass while parts of a long message travel between the nodes `at` and `peer`. Only `at` is told of these parts. */
function transfer(world: World, at: NodeId, peer: NodeId, forMs: number): void {
  for (let ms = 0; ms < forMs; ms += 100) {
    world.node(at).feed({ type: 'transfer', node: peer });
    world.runFor(100);
  }
}

test('H83: a large entry gets its round once a majority has received it, and other entries do not wait', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (_from, _to, { type }) => type === 'received';
  const [key] = world.append('a', 'large', { entry: large('large') });
  const [small] = world.append('a', 'x2');
  transfer(world, 'a', 'b', 10_000);
  t.is(world.roundOf(small), 2);
  t.is(world.roundOf(key), undefined);
  world.heal();
  world.runFor(2_000);
  t.is(world.roundOf(key), 3);
});

test('H83: an offer is resent to members that have not received it, and the append fails if no majority receives it', (t) => {
  const world = World.led('a', { founders: 'abcde' });
  const to: string[] = [];
  world.onMessage = ({ message, to: receiver }) => message.type === 'offer' && to.push(receiver);
  world.loses = (_from, receiver, { type }) => type === 'offer' && receiver !== 'b';
  const [key] = world.append('a', 'large', { entry: large('large') });
  world.runFor(3_000);
  t.deepEqual(to.slice(0, 7), ['b', 'c', 'd', 'e', 'c', 'd', 'e']);
  t.like(world.settlements.get(key as number), { type: 'failed', failure: { code: 'noQuorum', effect: 'none' } });
  const { length } = to;
  world.runFor(3_000);
  t.is(to.length, length);
});

test('H83: large entries are offered one at a time', (t) => {
  const world = World.led('a', { founders: 'abc', tuning: { entryBytesMax: 400 * 1024 } });
  const offers = world.watch('offer');
  world.loses = (_from, _to, { type }) => type === 'received';
  const keys = ['l1', 'l2', 'l3'].map((text) => world.append('a', text, { entry: large(text) })[0]);
  world.run();
  t.is(offers(), 1);
  transfer(world, 'a', 'b', 500);
  world.heal();
  world.runFor(2_000);
  t.deepEqual(
    keys.map((key) => world.roundOf(key)),
    [2, 3, 4],
  );
});

test('H53: an append has no effect if it is abandoned, or if its node stops, before its offered entry is proposed', (t) => {
  for (const end of ['abandon', 'stop'] as const) {
    const world = World.led('a', { founders: 'abc' });
    world.loses = (_from, _to, { type }) => type === 'received';
    const [key = 0] = world.append('a', 'large', { entry: large('large') });
    world.run();
    world.node('a').feed(end === 'stop' ? { type: 'stop' } : { type: 'abandon', key });
    t.like(world.settlements.get(key), { failure: { effect: 'none' } });
    world.heal();
    world.runFor(5_000);
    t.false(world.textsOf('b').includes('large'));
  }
});

test("leadership 'require': a large append fails if its node no longer leads by the time a majority has the entry", (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (_from, _to, { type }) => type === 'received';
  const [key = 0] = world.append('a', 'large', { entry: large('large'), leadership: 'require' });
  world.run();
  world.append('b', 'x2');
  world.runFor(500);
  world.heal();
  world.runFor(2_000);
  t.like(world.settlements.get(key), { failure: { code: 'lost', effect: 'none', leader: 'b' } });
});

test('H83: a candidate waits for a promise that is still arriving', (t) => {
  const world = World.founded({ founders: 'abc' });
  world.loses = (_from, _to, { type }) => type === 'promise';
  const bids = world.watch('prepare 1.');
  const others = world.watch('prepare 2.');
  world.append('a', 'x1');
  transfer(world, 'a', 'b', 10_000);
  world.heal();
  const [key] = world.append('a', 'x2');
  world.runFor(2_000);
  t.true(bids() > 0);
  t.is(others(), 0);
  t.is(world.roundOf(key), 1);
});

test('H83: a leader keeps its mandate while a voter is still receiving a proposal', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (_from, _to, { type }) => type === 'acceptance';
  const prepares = world.watch('prepare');
  const [key] = world.append('a', 'x2');
  transfer(world, 'a', 'b', 10_000);
  world.heal();
  world.runFor(2_000);
  t.is(prepares(), 0);
  t.is(world.roundOf(key), 2);
});

test('H83: a node does not request entries again while it is still receiving them', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('ab', 'c');
  world.append('a', 'x2');
  world.runFor(100);
  world.loses = (_from, _to, { type }) => type === 'entries';
  const fetches = world.watch('fetch');
  world.runFor(200);
  transfer(world, 'c', 'a', 10_000);
  t.is(fetches(), 1);
  world.runFor(5_000);
  t.true(fetches() > 1);
  world.heal();
  world.runFor(5_000);
  t.is(world.textsOf('c'), 'x1 x2');
});

test('H83: a node waits longer before each new request for entries if no peer answers in time', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('ab', 'c');
  world.append('a', 'x2');
  world.runFor(100);
  world.loses = (_from, _to, { type }) => type === 'entries';
  const fetches = world.watch('fetch');
  world.runFor(60_000);
  t.true(fetches() < 30, `${fetches()}`);
});

test('H83: a leader does not resend proposals to a voter that is still accepting earlier ones', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 100, tuning: { messageEntryBytesMax: 100 } });
  const waiting = world.flights;
  world.append('a', Array.from({ length: 50 }, (_, index) => `entry-with-a-long-name-${index}`).join(' '));
  world.flights = [];
  const proposals = waiting.filter(({ message }) => message.type === 'propose');
  t.true(proposals.length >= 20);
  const sent = world.watch('propose');
  for (const flight of proposals) {
    // The link needs 100 ms for each proposal.
    world.replay(flight);
    for (const { message, ...way } of world.flights.splice(0))
      if (message.type !== 'propose') world.replay({ message, ...way });
    world.wake(world.now + 100);
  }
  t.true(sent() <= 2, `${sent()}`);
});

test('H123: the later appends of a sequence wait behind its offers, and all others overtake them', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const own = { sequence: 'own', keepsOrder: true };
  const first = large('l1');
  // The second offer is received first.
  world.loses = (_from, _to, message) => message.type === 'offer' && message.entry === first;
  const keys = [
    ...world.append('a', 'l1', { ...own, entry: first }),
    ...world.append('a', 'y1', own),
    ...world.append('a', 'l2', { ...own, entry: large('l2') }),
    ...world.append('a', 'y2', own),
    ...world.append('a', 'y3', { sequence: 'other', keepsOrder: true }),
    ...world.append('a', 'y4', { sequence: 'own' }),
  ];
  transfer(world, 'a', 'b', 3_000);
  world.heal();
  transfer(world, 'a', 'b', 3_000);
  t.deepEqual(
    keys.map((key) => world.roundOf(key)),
    [4, 5, 6, 7, 2, 3],
  );
});

test('H123: if an offer is abandoned, the appends behind it keep their order, and if it fails, they fail too', (t) => {
  for (const isHealed of [true, false]) {
    const world = World.led('a', { founders: 'abc' });
    const own = { sequence: 'own', keepsOrder: true };
    world.loses = (_from, _to, { type }) => type === 'received';
    const keys = ['l1', 'y1', 'l2', 'y2', 'y3'].flatMap((text) =>
      world.append('a', text, { ...own, ...(text[0] === 'l' && { entry: large(text) }) }),
    );
    for (const at of [2, 4]) world.node('a').feed({ type: 'abandon', key: keys[at] as number });
    world.runFor(500);
    if (isHealed) world.heal();
    world.runFor(3_000);
    const results = keys.map((key) => world.roundOf(key) ?? Object(world.settlements.get(key)).failure.code);
    t.deepEqual(
      results,
      isHealed ? [2, 3, 'aborted', 4, 'aborted'] : ['noQuorum', 'noQuorum', 'aborted', 'noQuorum', 'aborted'],
    );
  }
});
