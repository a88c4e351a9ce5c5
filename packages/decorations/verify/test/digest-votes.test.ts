// Goal: only the digests of the voters decide which state is wrong. Method: unit tests of the classes that make this decision.
import test from 'ava';
import { CheckpointSchedule } from '../src/checkpoint-schedule.ts';
import { DigestVotes } from '../src/digest-votes.ts';

const voters = ['a', 'b', 'c'];

const votesOf = (
  own: string,
  others: Readonly<Record<string, string | undefined>>,
  ids: readonly string[] = voters,
): DigestVotes => {
  const votes = new DigestVotes('a');
  votes.own(10, own, ids);
  for (const [id, digest] of Object.entries(others)) votes.other(id, 10, digest);
  return votes;
};

test('DigestVotes: a majority of the voters decides, with one vote each', (t) => {
  t.is(votesOf('x', {}).judge(10), 'open');
  t.is(votesOf('x', { b: 'x' }).judge(10), 'equal');
  t.is(votesOf('x', { b: 'y', c: 'y' }).judge(10), 'diverged');
  t.is(votesOf('x', { b: 'y' }).judge(10), 'open');
  t.is(votesOf('x', { b: 'y', c: 'z' }).judge(10), 'undecided');
  t.is(votesOf('x', { b: 'y' }, ['a', 'b']).judge(10), 'undecided');
  t.is(votesOf('x', {}, ['a']).judge(10), 'equal');
  t.is(votesOf('x', { b: 'y', d: 'x', e: 'x' }).judge(10), 'open', 'strangers do not count');
  t.is(votesOf('x', { d: 'y', e: 'y' }).judge(10), 'open', 'strangers do not outvote the voters');
  t.is(votesOf('x', { b: 'y', c: 'y' }, ['b', 'c']).judge(10), 'diverged', 'a node without a vote can still be wrong');
  t.is(votesOf('x', { b: 'x' }, ['b', 'c']).judge(10), 'open', 'a node without a vote does not count');
  t.is(votesOf('x', { b: undefined, c: undefined }).judge(10), 'open');
  t.is(new DigestVotes('a').judge(10), 'open');
});

test('DigestVotes: a state is unopposed if every voter has answered and none has a different state', (t) => {
  t.true(votesOf('x', { b: undefined, c: undefined }).isUnopposed(10));
  t.true(votesOf('x', { b: undefined, c: 'x' }).isUnopposed(10));
  t.false(votesOf('x', { b: undefined }).isUnopposed(10));
  t.false(votesOf('x', { b: undefined, c: 'y' }).isUnopposed(10));
  t.false(votesOf('x', { b: undefined, c: undefined }, ['b', 'c']).isUnopposed(10));
  t.false(new DigestVotes('a').isUnopposed(10));
});

test('DigestVotes: silent() lists the voters without an answer, and views() counts different states', (t) => {
  t.deepEqual(votesOf('x', {}).silent(10), ['b', 'c']);
  t.deepEqual(votesOf('x', { b: undefined, d: 'x' }).silent(10), ['c']);
  t.deepEqual(new DigestVotes('a').silent(10), []);
  t.is(votesOf('x', { b: 'y', c: undefined, d: 'z' }).views(10), 2);
});

test('DigestVotes: keeps the digests of at most 64 checkpoints and 256 nodes', (t) => {
  const votes = new DigestVotes('a');
  for (let round = 1; round <= 100; round += 1) {
    votes.own(round, 'x', voters);
    votes.other('b', round, 'x');
  }
  t.is(votes.judge(36), 'open');
  t.is(votes.judge(37), 'equal');
  t.deepEqual(votes.last, { round: 100, digest: 'x' });
  votes.forgetOwn();
  votes.own(36, 'x', voters);
  votes.own(37, 'x', voters);
  t.is(votes.judge(36), 'open');
  t.is(votes.judge(37), 'equal');
  for (let node = 0; node < 1_000; node += 1) votes.other(`node ${node}`, 37, 'y');
  t.is(votes.judge(37), 'equal');
  votes.own(
    37,
    'x',
    Array.from({ length: 1_000 }, (_, node) => `node ${node}`),
  );
  t.is(votes.silent(37).length, 1_000 - 255);
});

test("DigestVotes: digests from non-voters never displace a voter's digests", (t) => {
  const votes = votesOf('x', {});
  for (let node = 0; node < 256; node += 1) votes.other(`node ${node}`, 10, 'y');
  votes.other('b', 10, 'x');
  t.is(votes.judge(10), 'equal');
  // Nodes that send their digests later do not displace b.
  for (let node = 256; node < 1_000; node += 1) votes.other(`node ${node}`, 10, 'y');
  t.deepEqual(votes.silent(10), ['c']);
});

test('CheckpointSchedule: contains announced rounds and multiples of everyRounds, and drops past ones', (t) => {
  let every = 10;
  const schedule = new CheckpointSchedule(() => every);
  schedule.skip(3);
  t.is(schedule.due, 10);
  t.false(schedule.announce(3, 3));
  t.true(schedule.announce(7, 3));
  t.is(schedule.due, 7);
  t.false(schedule.announce(3 + 2 ** 18, 3));
  t.false(schedule.reach(6));
  t.true(schedule.reach(7));
  t.true(schedule.reach(10));
  t.is(schedule.due, 20);
  for (let round = 31; round < 47; round += 1) t.true(schedule.announce(round, 10));
  t.false(schedule.announce(47, 10));
  schedule.skip(40);
  t.is(schedule.due, 41);
  t.true(schedule.announce(60, 40));
  every = Number.POSITIVE_INFINITY;
  schedule.skip(46);
  t.is(schedule.due, 60);
  schedule.skip(60);
  t.is(schedule.due, Number.POSITIVE_INFINITY);
});
