// Goal: only the right nodes vote, even if members change or lose their data (rules P6 and P10). Method: protocol instances without I/O.
// The test decides which nodes crash and which messages arrive.
import test from 'ava';
import * as fc from 'fast-check';
import type { Message } from '../../src/contracts/index.ts';
import { idsIn } from './support/entries.ts';
import { type Flight, World } from './support/world.ts';

const promised = Number.MAX_SAFE_INTEGER;

/**
 * Returns a cluster of nodes a, b and c, led by node a. Node c has restarted without its data, and its first messages are lost.
 */
function withoutMemory(concurrency = 3): World {
  const world = World.led('a', { founders: 'abc', concurrency });
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.lose();
  return world;
}

test('P10, H6, H31: a node that has lost its data does not vote until its new incarnation is in the log', (t) => {
  const world = withoutMemory();
  world.partition('ac', 'b');
  const votes = [world.watch('c → a: promise'), world.watch('c → a: acceptance')];
  const [key] = world.append('a', 'x2');
  world.runFor(10_000);
  t.is(votes[0]?.(), 0);
  t.is(votes[1]?.(), 0);
  t.is(world.roundOf(key), undefined, 'node a must not commit an entry without a vote from b or c');
  t.is(world.node('c').protocol.view.participation.type, 'passive');
  world.heal();
  world.runUntil(() => world.node('c').protocol.view.participation.type === 'active');
  t.is(world.node('c').state.round, world.node('a').state.round);
});

test('P10: a new incarnation votes only in rounds that enter the window after its rejoin entry is applied', (t) => {
  const world = withoutMemory(3);
  const a = world.node('a');
  a.holdApply = true;
  world.runUntil(() => a.toApply.some(({ entry }) => entry.kind === 'rejoin'));
  const round = a.toApply.find(({ entry }) => entry.kind === 'rejoin')?.round ?? 0;
  a.holdApply = false;
  a.applySome(1);
  const { window } = a.protocol.view;
  t.is(window.epochOf(round + 2)?.incarnations.get('c'), 'c1');
  t.is(window.epochOf(round + 3)?.incarnations.get('c'), 'c2');
  // In earlier rounds, the voter is still the old incarnation of c. A vote of the new one must not commit an entry there.
  world.partition('a', 'b', 'c');
  world.lose();
  const acceptance = (from: number) =>
    ({
      type: 'acceptance',
      number: { counter: 1, node: 'a', life: 'A1' },
      incarnation: 'c2',
      from,
      to: from,
      committed: 0,
      data: [],
    }) as const;
  world.forge('c', 'a', acceptance(round + 1));
  t.is(a.protocol.view.learner.committed, round);
});

test('P10, H7: votes from a former incarnation do not count once a later one is in the log', (t) => {
  const world = World.founded({ founders: 'abc', concurrency: 2 });
  const old: Flight[] = [];
  world.onMessage = (flight) => {
    if (flight.from.id === 'c' && ['promise', 'acceptance'].includes(flight.message.type)) old.push(flight);
  };
  world.loses = (from, _to, { type }) => from === 'b' && type === 'promise';
  world.append('a', 'x1');
  world.runFor(1_000);
  t.true(old.length > 0);
  world.onMessage = () => {};
  world.crash('c', true);
  world.start('c', 'newcomer');
  world.loses = (from, _to, { type }) => ['b', 'c'].includes(from) && type === 'promise';
  world.runUntil(() => world.node('c').protocol.view.participation.type !== 'passive');
  const { window } = world.node('a').protocol.view;
  const from = window.latest?.from ?? 0;
  t.is(window.latest?.incarnations.get('c'), 'c2');
  const [key] = world.append('a', 'x2');
  for (const flight of old) world.replay(flight);
  for (const flight of old) {
    const { message } = flight;
    if (message.type === 'promise') world.replay({ ...flight, message: { ...message, from, through: promised } });
  }
  world.run();
  t.is(world.roundOf(key), undefined, 'node a must not commit an entry with old votes from c');
  world.heal();
  world.runFor(2_000);
  t.truthy(world.roundOf(key));
});

test('P10: a founder that learns of a running cluster rejoins it instead of founding a new one', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.crash('c', true);
  world.start('c', 'founder');
  world.runUntil(() => world.node('c').protocol.view.participation.type === 'active');
  t.is(world.node('c').protocol.view.founding?.incarnations.find(([id]) => id === 'c')?.[1], 'c1');
  t.is(world.node('c').protocol.view.window.incarnationOf('c'), 'c2');
  t.is(world.textsOf('c').split(' ')[0], 'x1');
});

test('P10: founders do not form a cluster while one of them is missing', (t) => {
  const world = new World({ founders: 'abc' });
  world.start('ab');
  world.runFor(30_000);
  const [key] = world.append('a', 'x');
  world.runFor(10_000);
  t.is(world.roundOf(key), undefined);
  t.deepEqual([...world.checker.foundedIn], []);
  world.start('c');
  world.runFor(5_000);
  t.deepEqual([...world.checker.foundedIn].sort(), ['a', 'b', 'c']);
});

test('P10: a node can rejoin even if it loses its data again while it is rejoining', (t) => {
  const world = withoutMemory();
  for (let count = 0; count < 3; count += 1) {
    world.runFor(200);
    world.crash('c', true);
    world.start('c', 'newcomer');
  }
  world.runUntil(() => world.node('c').protocol.view.participation.type === 'active');
  t.is(world.node('c').protocol.view.incarnation, 'c5');
});

test('H28: concurrent membership changes by two leaders take effect in log order', (t) => {
  for (let seed = 0; seed < 20; seed += 1) {
    const world = World.founded({ founders: 'abc', seed, concurrency: 2 });
    world.start('de', 'newcomer');
    world.runFor(5_000);
    world.append('a', '+d -b');
    world.append('c', '+e -a');
    while (world.flights.length > 0) world.deliver(world.random.pick(world.flights) as Flight);
    world.runFor(10_000);
    t.notThrows(() => world.checker.finish());
  }
});

test('H32: adding members that never start does not reduce availability', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.append('a', '+d +e');
  world.runFor(1_000);
  world.crash('c');
  const keys = world.append('a', 'x2 x3 x4 x5 x6');
  world.runFor(1_000);
  t.true(keys.every((key) => world.roundOf(key) !== undefined));
});

test('H34: a removed leader stops leading, and its appends fail with the code exiled', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.append('a', '-a');
  world.runFor(5_000);
  t.is(world.node('a').protocol.status, 'following');
  const [key] = world.append('a', 'x');
  const settlement = world.settlements.get(key as number);
  t.is(settlement?.type === 'failed' && settlement.failure.code, 'exiled');
  const [other] = world.append('b', 'y');
  world.runFor(1_000);
  t.truthy(world.roundOf(other));
});

test('passive: a member cannot append until it has learned from the log that it is a member', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  world.append('a', '+d');
  world.runFor(1_000);
  world.start('d', 'newcomer');
  world.runUntil(() => {
    world.lose(({ to, message }) => to === 'd' && message.type === 'entries');
    return world.node('d').protocol.view.founding !== undefined && world.node('d').protocol.status === 'lagging';
  });
  const [key] = world.append('d', 'x');
  const settlement = world.settlements.get(key as number);
  t.is(settlement?.type === 'failed' && settlement.failure.code, 'passive');
});

test('H34: removed members vote in the rounds that they still govern', (t) => {
  for (const founders of ['ab', 'abc']) {
    const world = World.led('a', { founders, concurrency: 3 });
    world.append(
      'a',
      idsIn(founders.slice(1))
        .map((id) => `-${id}`)
        .join(' '),
    );
    world.run();
    const [key] = world.append('a', 'x');
    world.runFor(5_000);
    t.truthy(world.roundOf(key), founders);
  }
});

test('H34: a removed member helps to elect a leader for the rounds that it still governs', (t) => {
  const world = World.led('b', { founders: 'abc', concurrency: 3 });
  const [change] = world.append('b', '-c') as [number];
  // All nodes know the change, but not the no-ops after it.
  world.loses = (_from, _to, { type, ...rest }) =>
    type === 'propose' && 'from' in rest && rest.from > (world.roundOf(change) ?? Number.POSITIVE_INFINITY);
  world.run();
  t.true(world.textsOf('c').endsWith('-c'));
  world.crash('b');
  world.heal();
  const [key] = world.append('a', 'x') as [number];
  world.runFor(1_000);
  t.true(world.node('a').protocol.view.learner.committed >= 4, 'node a commits the rounds that a, b and c govern');
  world.start('b');
  world.runUntil(() => world.roundOf(key) !== undefined || world.settlements.has(key));
  t.truthy(world.roundOf(key));
});

test('H30: new members commit nothing while the old members are cut off', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 1 });
  world.start('de', 'newcomer');
  world.runFor(5_000);
  world.append('a', '+d');
  world.append('a', '+e');
  world.runFor(5_000);
  const before = world.checker.log.size;
  world.partition('abc', 'de');
  const [minority] = world.append('d', 'y');
  world.runFor(10_000);
  t.is(world.roundOf(minority), undefined);
  t.is(world.checker.log.size, before);
  const [majority] = world.append('b', 'z');
  world.runFor(5_000);
  t.truthy(world.roundOf(majority));
});

test('H33, H69: no two nodes use the same number while members join and leave', async (t) => {
  const change = fc.tuple(
    fc.constantFrom('a', 'b', 'c', 'd'),
    fc.constantFrom('+a', '+b', '+c', '+d', '-a', '-b', '-c', '-d'),
  );
  const runs = fc.property(fc.array(change, { maxLength: 10 }), (changes) => {
    const world = World.founded({ founders: 'abc', concurrency: 2 });
    world.start('d', 'newcomer');
    world.runFor(2_000);
    const owners = new Map<string, string>();
    world.onMessage = ({ from, message }) => {
      if (message.type !== 'prepare' && message.type !== 'propose') return;
      const { counter, node, life } = message.number;
      const owner = owners.get(`${counter} ${node} ${life}`) ?? from.id;
      if (owner !== from.id) throw new Error(`${from.id} uses the number ${counter} of ${owner}`);
      owners.set(`${counter} ${node} ${life}`, owner);
    };
    changes.forEach(([id, command], index) => {
      world.append(id, `${command}#${index}`);
      if (index % 2 === 0) world.runFor(300);
    });
    world.runFor(3_000);
    world.checker.finish();
  });
  await t.notThrowsAsync(() => fc.assert(runs, { numRuns: 60 }));
});

test('H55: a node that can reach a majority can append, even if two others cannot communicate', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (from, to) => from !== 'b' && to !== 'b';
  for (const id of ['b', 'a', 'c', 'b']) {
    const [key] = world.append(id, `from-${id}-${world.now}`);
    world.runFor(3_000);
    t.truthy(world.roundOf(key), id);
  }
});

test('H55: a leader that receives no messages steps down in bounded time, and other nodes can append', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (_from, to) => to === 'a';
  const [lost] = world.append('a', 'x2');
  world.runFor(10_000);
  t.is(world.node('a').protocol.status, 'following');
  const [key] = world.append('b', 'y');
  world.runFor(3_000);
  t.truthy(world.roundOf(key));
  world.heal();
  world.runFor(10_000);
  t.is(world.textsOf('a'), world.textsOf('b'));
  t.not(world.settlements.get(lost as number), undefined);
});

test('H56: a node that returns after being cut off does not disturb a healthy leader', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('ab', 'c');
  world.append('c', 'lonely');
  world.runFor(10_000);
  world.heal();
  const bids = world.watch('a → b: prepare');
  const [key] = world.append('a', 'x2');
  world.runFor(3_000);
  t.is(world.roundOf(key), 2);
  t.is(bids(), 0);
  t.is(world.node('a').protocol.status, 'leading');
  t.is(world.node('c').protocol.view.acceptor.promised?.node, 'a');
});

test('P6: an acceptance of several rounds counts separately in each round, according to the voters of that round', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 3 });
  world.startLearners('a', 'de');
  const [change] = world.append('a', '!abcde');
  // Acceptances for rounds after the change are lost. So there are open rounds both before and after the new voters take over.
  let voters = '';
  const isLost = (from: string, message: Message): boolean =>
    message.type === 'acceptance' && message.to > (world.roundOf(change) ?? 1e9) && !voters.includes(from);
  world.loses = (from, _to, message) => isLost(from, message);
  world.runFor(30);
  const from = world.node('a').protocol.view.window.latest?.from as number;
  world.append('a', 'y1 y2');
  world.runFor(50);
  world.crash('a');
  // The promise of c is late, so b proposes all open rounds in one message. Only the acceptance of c arrives.
  voters = 'c';
  world.loses = (sender, _to, message) => isLost(sender, message) || (sender === 'c' && message.type === 'promise');
  world.append('b', 'z');
  world.runFor(100);
  world.loses = (sender, _to, message) => isLost(sender, message);
  world.runFor(1_000);
  const { committed } = world.node('b').protocol.view.learner;
  t.is(committed, from - 1, 'b and c are a majority of the three old voters, but not of the five new ones');
});

test("P6: an append with leadership: 'check' needs answers only from a majority of the current members", (t) => {
  const world = World.led('a', { founders: 'abcde' });
  world.append('a', '!ab');
  world.runFor(5_000);
  world.crash('cde');
  const [key] = world.append('b', 'x2', { leadership: 'check' });
  world.runFor(5_000);
  t.like(world.settlements.get(key as number), { type: 'failed', failure: { code: 'lost', leader: 'a' } });
});
