// Goal: voters that permanently reject some entries do not stop the log, and no entry is dropped that may be committed. Method:
// some voter hooks reject every entry of one kind. The tests lose or delay the messages on which the decision of the leader
// depends.
import test from 'ava';
import type { CoordNum, NodeId } from '../../src/contracts/index.ts';
import type { Entry } from '../../src/contracts/message.ts';
import type { VoterHooks } from '../../src/protocol/index.ts';
import type { AttemptFailure, ProtocolEvent } from '../../src/protocol/terms/effect.ts';
import { changeEntry, noop, textOf, willingVoter } from './support/entries.ts';
import { World, type WorldOptions } from './support/world.ts';

const encoder = new TextEncoder();
const decoder = new TextDecoder();

/** Returns a voter hook that rejects each entry for which `judges` returns a reason. */
function voterOf(judges: (text: string, number: CoordNum) => string | undefined): VoterHooks {
  return {
    ...willingVoter,
    contemplateProposal(_round: number, number: CoordNum, entry: Entry) {
      const reason = judges(textOf(entry), number);
      return { vote: reason === undefined ? 'yea' : 'nay', data: encoder.encode(reason ?? '') };
    },
  };
}

const againstBad = voterOf((text) => (text.startsWith('bad') ? 'bad type' : undefined));
const againstAll = voterOf(() => 'never');

/**
 * Returns a cluster led by node a. The nodes in `rejecters` have the given voter hook. By default, it rejects entries that begin
 * with `bad`.
 */
function contested(rejecters: string, options: Partial<WorldOptions> = {}, voter: VoterHooks = againstBad): World {
  const settings = (id: NodeId) => (rejecters.includes(id) ? { voter } : {});
  return World.led('a', { founders: 'abc', concurrency: 64, settings, ...options });
}

function failureOf(world: World, key: number | undefined): AttemptFailure | undefined {
  const settlement = world.settlements.get(key ?? 0);
  return settlement?.type === 'failed' ? settlement.failure : undefined;
}

/** Returns the voters that rejected an append, each with its reason. */
function reasonsOf(failure: AttemptFailure | undefined): string[] {
  if (failure?.code !== 'noQuorum') return [];
  return failure.rejections.map(
    ({ node, data }) => `${node}: ${typeof data === 'string' ? data : decoder.decode(data)}`,
  );
}

function eventsOf<Type extends ProtocolEvent['type']>(world: World, type: Type) {
  return world.events.flatMap(([node, event]) =>
    event.type === type ? [{ node, event: event as Extract<ProtocolEvent, { type: Type }> }] : [],
  );
}

const texts = (prefix: string, count: number): string =>
  Array.from({ length: count }, (_, index) => `${prefix}${index}`).join(' ');

test('H84: the log continues if two of three voters always reject one entry type', (t) => {
  const world = contested('bc', { concurrency: 1_024 });
  const [bad] = world.append('a', 'bad');
  const keys = world.append('a', texts('y', 1_023));
  world.runFor(1_000);
  t.is(keys.filter((key) => world.roundOf(key) !== undefined).length, 1_023);
  t.like(failureOf(world, bad), { code: 'noQuorum', effect: 'none' });
  t.deepEqual(reasonsOf(failureOf(world, bad)), ['b: bad type', 'c: bad type']);
  for (const id of ['a', 'b', 'c']) {
    t.is(world.node(id).state.round, 1_025);
    t.is(world.node(id).state.texts[1], 'noop(bad)');
  }
  world.checker.finish();
});

test('H84: if a no-op replaces a rejected entry, every node reports that entry and the voters that rejected it', (t) => {
  const world = contested('bc');
  world.partition('abc', '');
  world.append('a', 'bad');
  world.runFor(1_000);
  const replaced = { type: 'replaced', round: 2, id: 'bad', entryType: '', rejectedBy: ['b', 'c'] } as const;
  t.deepEqual(
    eventsOf(world, 'replaced'),
    ['a', 'b', 'c'].map((node) => ({ node, event: replaced })),
  );
});

test('H84: a node that was down learns from the log which entry was replaced', (t) => {
  const world = contested('bce', { founders: 'abcde' });
  world.crash('d');
  world.append('a', 'bad');
  world.runFor(5_000);
  world.start('d');
  world.runFor(5_000);
  t.deepEqual(world.node('d').state.texts, world.node('a').state.texts);
  t.is(eventsOf(world, 'replaced').filter(({ node }) => node === 'd').length, 1);
});

test('H53, H84: the effect of a rejected append is unknown until a different entry is committed in its round', (t) => {
  const world = contested('bc');
  let isRejected = false;
  world.onMessage = ({ message }) => {
    if (message.type === 'rejection') isRejected = true;
  };
  world.loses = (_from, _to, { type }) => type === 'propose' && isRejected;
  const [key] = world.append('a', 'bad') as [number];
  world.runFor(2_500);
  t.like(failureOf(world, key), { code: 'noQuorum', effect: 'unknown' });
  t.deepEqual(reasonsOf(failureOf(world, key)), ['b: bad type', 'c: bad type']);
  world.heal();
  for (let count = 0; count < 3 && failureOf(world, key)?.effect === 'unknown'; count += 1) {
    world.node('a').feed({ type: 'retry', key });
    world.runFor(3_000);
  }
  t.like(failureOf(world, key), { code: 'noQuorum', effect: 'none' });
  t.deepEqual(reasonsOf(failureOf(world, key)), ['b: bad type', 'c: bad type']);
  t.is(world.textsOf('a'), 'x1 noop(bad)');
});

test('P4, H84: an entry is proposed again if a voter accepted it after rejecting it', (t) => {
  let isAgainst = true;
  const voter = voterOf((text) => (text.startsWith('bad') && isAgainst ? 'not yet' : undefined));
  const settings = (id: NodeId) => (id === 'b' ? { voter: againstBad } : id === 'c' ? { voter } : {});
  const world = World.led('a', { founders: 'abc', settings });
  // Node c first rejects the entry, and accepts it when the proposal arrives again. Neither answer reaches node a in time.
  world.loses = (from, to) => from === 'c' && to === 'a';
  const late: Parameters<World['replay']>[0][] = [];
  world.onMessage = (flight) => {
    if (flight.message.type === 'rejection' && flight.from.id === 'c') late.push(flight);
  };
  const [key] = world.append('a', 'bad');
  world.run();
  isAgainst = false;
  world.runFor(160);
  t.truthy(world.node('c').protocol.view.acceptor.acceptedIn(2), 'c and a have accepted the entry, so it is chosen');
  t.is(world.roundOf(key), undefined);
  world.heal();
  for (const flight of late) world.replay(flight);
  world.runFor(1_000);
  t.is(world.roundOf(key), 2);
  t.is(world.textsOf('b'), 'x1 bad', 'b could not reject the entry a second time');
  world.checker.finish();
});

test('H84: voters can reject a new entry that shares a message with a re-proposed no-op', (t) => {
  const settings = (id: NodeId) => (id === 'a' ? {} : { voter: againstBad });
  const world = World.founded({ founders: 'abc', settings });
  const number = { counter: 0, node: 'c', life: 'C1' };
  world.forge('c', 'b', { type: 'propose', number, from: 1, entries: [noop] });
  world.loses = (from, _to, { type }) => from === 'c' && type === 'promise';
  const together = world.watch('a → b c: propose 1.A1 1-2: noop bad');
  const [key] = world.append('a', 'bad');
  world.run();
  t.is(together(), 1);
  world.heal();
  world.runFor(1_000);
  t.like(failureOf(world, key), { code: 'noQuorum', effect: 'none' });
  t.is(world.textsOf('b'), 'noop noop(bad)');
});

test('H84: if some voters reject an entry and others are down, the leader proposes the entry again, and it is committed', (t) => {
  const world = contested('cd', { founders: 'abcde' });
  world.crash('e');
  const [key] = world.append('a', 'bad');
  const [next] = world.append('a', 'x2');
  world.runFor(1_000);
  t.is(world.roundOf(key), 2);
  t.is(world.roundOf(next), 3);
  t.is(world.textsOf('c'), 'x1 bad x2');
});

test('H84: the leader waits for promises from the voters that rejected an entry', (t) => {
  const world = contested('bc');
  // Nodes a and b are a majority, but node a has accepted the entry and reports it. Only the promise of c allows the leader to
  // drop the entry.
  world.loses = (from, _to, { type }) => from === 'c' && type === 'promise';
  const [bad] = world.append('a', 'bad');
  world.run();
  const [good] = world.append('a', 'x2');
  world.runFor(300);
  t.is(world.roundOf(good), undefined);
  world.heal();
  world.runFor(1_000);
  t.like(failureOf(world, bad), { code: 'noQuorum', effect: 'none' });
  t.is(world.textsOf('b'), 'x1 noop(bad) x2');
});

test('H84: if a voter dies after rejecting an entry, the leader proposes the entry again after a bounded wait', (t) => {
  const world = contested('bc');
  const [bad] = world.append('a', 'bad');
  for (const type of ['propose', 'rejection'] as const) world.deliverAll(type);
  world.crash('c');
  world.run();
  const [good] = world.append('a', 'x2');
  world.runFor(900);
  t.is(world.roundOf(good), undefined);
  world.runFor(200);
  t.not(world.roundOf(good), undefined);
  t.is(world.textsOf('b'), 'x1 bad x2', 'node a cannot know whether c accepted the entry before the crash');
  t.is(world.roundOf(bad), 2);
});

test('H84: a stream of rejected entries does not keep other entries from being committed', (t) => {
  const world = contested('bc');
  const voters = [world.node('b'), world.node('c')];
  // A voter accepts an entry only after a write to its disk, but rejects one immediately. So the rejections arrive first.
  for (const voter of voters) voter.holdWrites = true;
  const good: number[] = [];
  for (let step = 0; step < 200; step += 1) {
    good.push(...world.append('a', `y${step} bad${step}`).slice(0, 1));
    for (const flight of world.flights.slice()) world.deliver(flight);
    for (const voter of voters) while (voter.writes.length > 0) voter.completeWrite();
  }
  const applied = world.node('a').state.texts.filter((text) => text.startsWith('y')).length;
  t.true(applied >= 150, `only ${applied} of 200 good entries are applied while bad ones arrive`);
  for (const voter of voters) voter.holdWrites = false;
  world.runFor(5_000);
  t.true(good.every((key) => world.roundOf(key) !== undefined));
  world.checker.finish();
});

test('H84: the leader keeps its status and its queue while it bids again', (t) => {
  const world = contested('bc');
  const a = world.node('a');
  world.append('a', 'bad');
  while (world.inFlight('prepare').length === 0) world.deliver(world.flights[0] as never);
  t.is(a.protocol.status, 'leading');
  const [key] = world.append('a', 'x2', { leadership: 'require' });
  world.run();
  t.is(world.roundOf(key), 3);
});

test('H84: two voters that reject everything cannot stop membership changes or no-ops', (t) => {
  const world = contested('bc', { concurrency: 4 }, againstAll);
  const [refused] = world.append('a', 'x2');
  const change = { type: 'add', member: { id: 'd', votes: false } } as const;
  const [added] = world.append('a', 'd', { entry: changeEntry(change) });
  world.runFor(1_000);
  t.like(failureOf(world, refused), { code: 'noQuorum', effect: 'none' });
  t.truthy(world.roundOf(added));
  t.true(world.node('b').protocol.view.window.members.some(({ id }) => id === 'd'));
});

test('H84: a voter that always rejects is reported once for each reason, and does not delay the log', (t) => {
  const voter = voterOf((text) => (text.startsWith('y') ? 'why' : 'never'));
  const world = contested('b', {}, voter);
  const before = world.now;
  const keys = ['x2', 'x3', 'y4', 'y5'].flatMap((text) => world.append('a', text));
  world.run();
  t.true(keys.every((key) => world.roundOf(key) !== undefined));
  t.is(world.now, before, 'the appends must not wait for a timer');
  const reports = (): string[] =>
    eventsOf(world, 'rejects').map(({ node, event }) => `${node} ${event.peer} ${decoder.decode(event.data)}`);
  t.deepEqual(reports(), ['a b never']);
  world.runFor(11_000);
  world.append('a', 'x6 y7 y8');
  world.run();
  t.deepEqual(reports(), ['a b never', 'a b why']);
});

test('H84: a restarted node commits an entry that it has accepted, even if its voter hook would now reject the entry', (t) => {
  const world = contested(
    'a',
    { founders: 'a' },
    voterOf((_text, { counter }) => (counter > 1 ? 'never' : undefined)),
  );
  world.node('a').holdWrites = true;
  const [key] = world.append('a', 'x2');
  t.is(world.roundOf(key), undefined);
  // Complete writes until the acceptance is on the disk, but the commit is not.
  const { records } = world.node('a').disk ?? { records: [] };
  while (!records.some((record) => record.type === 'accept' && record.from === 2)) world.node('a').completeWrite();
  world.crash('a');
  world.node('a').holdWrites = false;
  world.start('a');
  world.runFor(5_000);
  t.is(world.textsOf('a'), 'x1 x2');
});
