// Goal: a leader proposes only entries that its promises permit, and commits an entry only with a majority (rules P4 to P7 and
// P9). Method: protocol instances without I/O. The test decides which writes complete and which messages arrive.
import test from 'ava';
import type { CoordNum, Message } from '../../src/contracts/index.ts';
import { entryOf } from './support/entries.ts';
import { World } from './support/world.ts';

const number = (counter: number, node: string): CoordNum => ({ counter, node, life: `${node.toUpperCase()}1` });

test('P4, H13: a proposer that crashes after any write never reuses its number', (t) => {
  // The node crashes after 0 to 3 durable writes. So its disk contains nothing, some, or all of the records of its bid and its
  // proposal.
  for (let writes = 0; writes <= 3; writes += 1) {
    const world = World.founded({ founders: 'abc' });
    const a = world.node('a');
    a.holdWrites = true;
    world.loses = (_from, to, { type }) => (to === 'b' && type === 'propose') || type === 'acceptance';
    world.append('a', 'x');
    world.run();
    for (let count = 0; count < writes; count += 1) {
      a.completeWrite();
      world.run();
    }
    world.crash('a');
    a.holdWrites = false;
    world.partition('ab', 'c');
    world.start('a');
    world.run();
    const [key] = world.append('a', 'y');
    world.runFor(5_000);
    t.truthy(world.roundOf(key), `after ${writes} writes`);
    world.crash('a');
    world.heal();
    const [after] = world.append('c', 'z');
    world.runFor(5_000);
    t.truthy(world.roundOf(after), `after ${writes} writes`);
    t.is(world.textsOf('c'), world.textsOf('b'), `after ${writes} writes`);
  }
});

test('P4, H13: appends that wait for the same election are committed once, in consecutive rounds', (t) => {
  const world = World.founded({ founders: 'abc' });
  const first = world.append('a', 'x1 x2');
  const second = world.append('a', 'x3');
  world.run();
  const rounds = [...first, ...second].map((key) => world.roundOf(key));
  t.deepEqual(rounds, [1, 2, 3]);
});

test('P4, H80: an acceptor refuses a second entry under the same number and reports the proposer', (t) => {
  const world = World.founded({ founders: 'abc' });
  world.checker.toleratesViolations = true;
  const propose = (text: string): Message => ({
    type: 'propose',
    number: number(5, 'a'),
    from: 1,
    entries: [entryOf(text)],
  });
  world.forge('a', 'b', propose('x'));
  const acceptances = world.watch('b → a: acceptance');
  world.forge('a', 'b', propose('y'));
  t.is(acceptances(), 0);
  t.is(world.events.filter(([, { type }]) => type === 'distrust').length, 1);
});

/**
 * Returns a cluster led by node a. Nodes a, b and c govern the rounds before `from`. Nodes a, d and e govern `from` and all later
 * rounds. No `prepare` message reaches d or e.
 */
function changedUnderLeader(): { readonly world: World; readonly from: number } {
  const world = World.led('a', { founders: 'abc', concurrency: 3 });
  world.startLearners('a', 'de');
  world.append('a', '!ade');
  world.loses = (_from, to, { type }) => 'de'.includes(to) && type === 'prepare';
  world.runFor(100);
  return { world, from: world.node('a').protocol.view.window.latest?.from ?? 0 };
}

test("P5: a leader proposes in a round only after a majority of that round's voters has promised", (t) => {
  const { world, from } = changedUnderLeader();
  const proposed: number[] = [];
  world.onMessage = ({ message }) => {
    if (message.type === 'propose') proposed.push(message.from + message.entries.length - 1);
  };
  const keys = world.append('a', 'y1 y2 y3 y4');
  world.runFor(500);
  t.true(
    proposed.every((round) => round < from),
    `proposed in rounds ${proposed.join()}, but the new voters govern from ${from}`,
  );
  t.true(keys.some((key) => world.roundOf(key) === undefined));
  world.heal();
  world.runFor(5_000);
  t.true(keys.every((key) => world.roundOf(key) !== undefined));
});

test('P5: a leader proposes the entries that new voters report in their promises', (t) => {
  const { world, from } = changedUnderLeader();
  for (const id of ['d', 'e']) {
    const accepted = { type: 'propose', number: number(0, 'b'), from, entries: [entryOf('chosen')] } as const;
    world.forge('b', id, accepted);
  }
  world.append('a', 'y1 y2 y3 y4');
  world.heal();
  world.runFor(5_000);
  t.is(world.node('a').state.texts[from - 1], 'chosen');
});

/**
 * Returns a cluster of five nodes. Node a has proposed x in round 2 under the number 1.A1, and has received no acceptance from
 * another node.
 */
function unansweredProposal(): { readonly world: World; readonly key: number } {
  const world = World.led('a', { founders: 'abcde' });
  world.loses = (_from, _to, { type }) => type === 'acceptance';
  const [key] = world.append('a', 'x');
  world.run();
  return { world, key: key as number };
}

const acceptance = (voter: string, by: CoordNum, from = 2, incarnation = `${voter}1`): Message => ({
  type: 'acceptance',
  number: by,
  incarnation,
  from,
  to: from,
  committed: 1,
  data: [],
});

test('P6, H10, H12: acceptances that are repeated, come from strangers or do not match the proposal do not count', (t) => {
  const { world, key } = unansweredProposal();
  const own = number(1, 'a');
  for (let count = 0; count < 3; count += 1) world.forge('b', 'a', acceptance('b', own));
  world.forge('z', 'a', acceptance('z', own));
  world.forge('c', 'a', acceptance('c', own, 2, 'c0'));
  world.forge('d', 'a', acceptance('d', number(2, 'a')));
  world.forge('d', 'a', acceptance('d', { ...own, life: 'A0' }));
  world.forge('e', 'a', acceptance('e', own, 3));
  t.is(world.roundOf(key), undefined);
  world.forge('c', 'a', acceptance('c', own));
  t.is(world.roundOf(key), 2);
});

test('P6, H10, H12: acceptances for an earlier mandate do not count', (t) => {
  const { world, key } = unansweredProposal();
  world.forge('c', 'a', { type: 'supplanted', refused: number(1, 'a'), greatest: number(2, 'c') });
  world.node('a').feed({ type: 'retry', key });
  world.runFor(300);
  t.is(world.node('a').protocol.status, 'leading');
  for (const voter of ['b', 'c', 'd', 'e']) world.forge(voter, 'a', acceptance(voter, number(1, 'a')));
  t.is(world.roundOf(key), undefined);
  for (const voter of ['b', 'c']) world.forge(voter, 'a', acceptance(voter, number(3, 'a')));
  t.is(world.roundOf(key), 2);
});

test('P7: a leader sends its proposals immediately, but its own acceptance counts only after it is durable', (t) => {
  const world = World.led('a', { founders: 'abc' });
  const a = world.node('a');
  a.holdWrites = true;
  world.loses = (from) => from === 'c';
  const [key] = world.append('a', 'x2');
  t.is(world.inFlight('propose', 'a').length, 2);
  world.run();
  t.is(world.roundOf(key), undefined);
  const [next] = world.append('a', 'x3');
  world.run();
  while (a.writes.length > 0 && world.roundOf(key) === undefined) a.completeWrite();
  t.is(world.roundOf(key), 2);
  t.is(world.roundOf(next), undefined, 'the acceptance of the next entry is not durable yet');
  a.completeWrite();
  t.is(world.roundOf(next), 3);
});

test('P7: other voters can form the majority while the leader is still writing', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.node('a').holdWrites = true;
  const [key] = world.append('a', 'x2');
  world.run();
  t.is(world.roundOf(key), 2);
});

test('P9: a leader proposes only inside the window, which grows as entries are applied', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  const a = world.node('a');
  a.holdApply = true;
  const keys = world.append('a', 'x2 x3 x4 x5');
  world.run();
  t.deepEqual(
    keys.map((key) => world.roundOf(key)),
    [2, 3, undefined, undefined],
  );
  a.applySome(1);
  world.run();
  t.deepEqual(
    keys.map((key) => world.roundOf(key)),
    [2, 3, 4, undefined],
  );
  a.holdApply = false;
  a.applySome(2);
  world.run();
  t.is(world.roundOf(keys[3]), 5);
});

test('P9: the window grows immediately, but shrinks only as its rounds are used up', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 2 });
  const reach = (): number => world.node('a').protocol.view.window.reach;
  t.is(reach(), 3);
  world.append('a', '=6');
  world.run();
  t.is(reach(), 8);
  world.append('a', '=1');
  world.run();
  t.is(reach(), 8);
  world.append('a', 'x4 x5 x6 x7');
  world.run();
  t.is(reach(), 8);
  world.append('a', 'x8');
  world.run();
  t.is(reach(), 9);
});

test('H14: a new leader proposes the reported entries again, and proposes no-ops only in rounds without a reported entry', (t) => {
  const world = World.founded({ founders: 'abcde', concurrency: 8 });
  const accept = (to: string, by: CoordNum, from: number, text: string): void =>
    world.forge(by.node, to, { type: 'propose', number: by, from, entries: [entryOf(text)] });
  accept('b', number(0, 'd'), 2, 'low');
  accept('c', number(0, 'e'), 2, 'high');
  accept('b', number(0, 'd'), 4, 'only');
  accept('c', number(0, 'e'), 6, 'last');
  world.partition('abc', 'de');
  world.append('a', 'mine');
  world.runFor(1_000);
  t.is(world.textsOf('a'), 'noop high noop only noop last mine');
});

test('H51, H53: a proposed append fails with an unknown effect, and a retry does not commit its entry twice', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.loses = (_from, to, { type }) => to === 'a' || type === 'commit';
  const [key] = world.append('a', 'x2') as [number];
  world.runFor(5_000);
  const failed = world.settlements.get(key);
  t.is(failed?.type === 'failed' && failed.failure.effect, 'unknown');
  world.heal();
  for (let count = 0; count < 3; count += 1) {
    world.node('a').feed({ type: 'retry', key });
    world.runFor(3_000);
  }
  t.is(world.roundOf(key), 2);
  world.append('a', 'x3');
  world.runFor(1_000);
  t.is(world.textsOf('b'), 'x1 x2 x3');
});

test('H53: an append that was never proposed fails without effect, and is never committed', (t) => {
  const world = World.founded({ founders: 'abc' });
  world.partition('a', 'bc');
  const [key] = world.append('a', 'x') as [number];
  world.runFor(5_000);
  const failed = world.settlements.get(key);
  t.is(failed?.type === 'failed' && failed.failure.effect, 'none');
  world.heal();
  world.append('a', 'y');
  world.runFor(5_000);
  t.is(world.textsOf('b'), 'y');
});

test('H51: a retried append fails without effect if its round contains a different entry', (t) => {
  const world = World.led('a', { founders: 'abc' });
  world.partition('a', 'bc');
  const [key] = world.append('a', 'x2') as [number];
  world.runFor(5_000);
  world.append('b', 'y');
  world.runFor(5_000);
  world.heal();
  world.node('a').feed({ type: 'retry', key });
  world.runFor(5_000);
  const settled = world.settlements.get(key);
  t.is(settled?.type === 'failed' && settled.failure.code, 'railroaded');
  t.false(world.textsOf('a').includes('x2'));
});

test('H53: an abandoned append has an unknown effect only if it was proposed', (t) => {
  for (const end of ['abandon', 'stop'] as const) {
    const world = World.led('a', { founders: 'abc' });
    world.loses = (_from, to) => to === 'a';
    const [placed] = world.append('a', 'x2') as [number];
    world.run();
    const [waiting] = world.append('a', 'x3', { rounds: { from: 90, to: 99 } }) as [number];
    if (end === 'stop') world.node('a').feed({ type: 'stop' });
    else for (const key of [placed, waiting]) world.node('a').feed({ type: 'abandon', key });
    const effects = [placed, waiting].map((key) => {
      const settlement = world.settlements.get(key);
      return settlement?.type === 'failed' && settlement.failure.effect;
    });
    t.deepEqual(effects, ['unknown', 'none'], end);
  }
});

test('liveness: a leader does not propose further ahead than voters will accept', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 64, tuning: { acceptAheadMax: 4 } });
  const before = world.now;
  const keys = world.append('a', Array.from({ length: 60 }, (_, index) => `y${index}`).join(' '));
  world.run();
  t.true(keys.every((key) => world.roundOf(key) !== undefined));
  t.is(world.now, before, 'the appends must not wait for a timer');
});

test('liveness: a voter fetches missing entries if proposals are too far ahead', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 64, tuning: { acceptAheadMax: 4 } });
  const isCommitToC = (_: string, to: string, { type }: { type: string }) => to === 'c' && type === 'commit';
  world.loses = isCommitToC;
  for (let index = 0; index < 12; index += 1) {
    world.append('a', `y${index}`);
    world.run();
  }
  world.loses = (from, to, message) => to === 'b' || isCommitToC(from, to, message);
  const before = world.now;
  const [key = 0] = world.append('a', 'z');
  world.runFor(400);
  t.not(world.roundOf(key), undefined, 'nodes a and c must accept the entry');
  t.true(world.now - before <= 400);
});

test('liveness: a voter that lags by more than acceptAheadMax votes as soon as it has caught up, without a resend', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 64, tuning: { acceptAheadMax: 4 } });
  world.loses = (_, to, { type }) => to === 'b' || type === 'commit';
  const keys = world.append('a', 'y1 y2 y3 y4 y5 y6 y7 y8');
  world.run();
  t.true(keys.every((key) => world.roundOf(key) !== undefined));
});

test('P2: a proposal that has waited for earlier commits is refused if the voter has promised a greater number since', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 64, tuning: { acceptAheadMax: 4 } });
  world.loses = (_, to, { type }) => to === 'b' || type === 'commit' || type === 'entries';
  world.append('a', 'y1 y2 y3 y4 y5');
  world.run();
  world.forge('b', 'c', { type: 'prepare', number: { counter: 9, node: 'b', life: 'B1' }, from: 2 });
  world.run();
  world.loses = (_, to, { type }) => to === 'b' || type === 'propose';
  world.runFor(1_000);
  const { acceptor, learner } = world.node('c').protocol.view;
  t.deepEqual([learner.committed, acceptor.acceptedIn(6)], [5, undefined]);
});

test('P11: a proposal gets through a link that flaps in step with the longest interval of resends', (t) => {
  for (const phase of [0, 500, 1_000, 1_500]) {
    // The leader never gives up here. A real one would not either, because it hears its voters half of the time.
    const world = World.led('a', { founders: 'abc', tuning: { attemptMs: 60_000 } });
    world.loses = () => true;
    const [key] = world.append('a', 'y');
    world.runFor(10_000);
    world.loses = (_from, _to, { type }) => type === 'propose' && (world.now + phase) % 2_000 < 1_000;
    world.runFor(10_000);
    t.truthy(world.roundOf(key), `phase ${phase}`);
  }
});

test('H57: a proposal that finds the voters full gets their votes once the gap before it is closed', (t) => {
  const world = World.led('a', { founders: 'abc', concurrency: 64, tuning: { openBytesMax: 400 } });
  world.loses = (_from, _to, message) => message.type === 'propose' && message.from === 2;
  world.append('a', 'gap');
  world.run();
  let key: number | undefined;
  // The rounds behind the gap are committed, but the voters must keep their entries.
  for (let count = 0; count < 20 && (key === undefined || world.roundOf(key) !== undefined); count += 1) {
    [key] = world.append('a', `${count}${'x'.repeat(100)}`);
    world.run();
  }
  t.is(world.roundOf(key), undefined);
  world.loses = (_from, _to, message) => message.type === 'propose' && message.from !== 2;
  world.runFor(200);
  t.truthy(world.roundOf(key));
});
