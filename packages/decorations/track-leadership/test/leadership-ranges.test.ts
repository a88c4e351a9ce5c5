// Goal: the ranges of rounds that each leader leads are correct, in whatever order a node sees the coordination numbers. Method:
// record coordination numbers directly, also in random orders.
import test from 'ava';
import * as fc from 'fast-check';
import { compareNumbers, LeadershipRanges, lastRoundOfMember } from '../src/leadership-ranges.ts';

const number = (counter: number, node = 'a', life = '0') => ({ counter, node, life });

const brief = (ranges: LeadershipRanges): string =>
  ranges
    .list([])
    .map(({ number: { counter }, from, to }) => `${counter}: ${from}-${to ?? ''}`)
    .join(', ');

test('LeadershipRanges: a greater coordination number takes over all rounds from its first round onwards', (t) => {
  const ranges = new LeadershipRanges(8);
  t.true(ranges.note(number(3), 10, 9, 1));
  t.true(ranges.note(number(5), 20, 20, 2));
  t.is(brief(ranges), '3: 10-19, 5: 20-');
  t.true(ranges.note(number(4), 15, 16, undefined));
  t.is(brief(ranges), '3: 10-14, 4: 15-19, 5: 20-');
  t.true(ranges.note(number(6), 12, 12, 3));
  t.is(brief(ranges), '3: 10-11, 6: 12-');
});

test('LeadershipRanges: a lower number does not affect rounds that belong to a higher one', (t) => {
  const ranges = new LeadershipRanges(8);
  ranges.note(number(5), 20, 20, 2);
  t.false(ranges.note(number(4), 20, 30, 3));
  t.false(ranges.note(number(4), 25, 30, 3));
  t.is(brief(ranges), '5: 20-');
});

test('LeadershipRanges: seeing a number again changes its range only if the range now starts earlier', (t) => {
  const ranges = new LeadershipRanges(8);
  ranges.note(number(5), 20, 20, 2);
  t.false(ranges.note(number(5), 22, 25, 7));
  t.false(ranges.note(number(5), 23, 23, undefined));
  t.is(ranges.list([])[0]?.lastDirectiveAt, 7);
  t.true(ranges.note(number(5), 18, 18, 8));
  t.is(brief(ranges), '5: 18-');
});

test('compareNumbers: orders numbers by counter, then node, then life', (t) => {
  const ascending = [number(1, 'b', '9'), number(2, 'a', '1'), number(2, 'a', '2'), number(2, 'b', '0')];
  const shuffled = [2, 0, 3, 1].map((index) => ascending[index] as (typeof ascending)[number]);
  t.deepEqual(shuffled.sort(compareNumbers), ascending);
  t.is(compareNumbers(number(1), number(1)), 0);
});

test('lastRoundOfMember: returns the last round of the last cluster that contains the node', (t) => {
  const cluster = (from: number, ...ids: string[]) => ({
    from,
    members: ids.map((id) => ({ id })),
    incarnations: new Map<string, string>(),
  });
  const clusters = [cluster(1, 'a', 'b'), cluster(10, 'b', 'c'), cluster(20, 'c', 'd')];
  t.deepEqual(
    ['a', 'b', 'c', 'd', 'e'].map((id) => lastRoundOfMember(id, clusters)),
    [9, 19, Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY, 0],
  );
  t.is(lastRoundOfMember('a', []), Number.POSITIVE_INFINITY);
});

test('LeadershipRanges: forgetVoid drops a removed candidate that has led no round', (t) => {
  const cluster = (...ids: string[]) => [{ from: 1, members: ids.map((id) => ({ id })), incarnations: new Map() }];
  const ranges = new LeadershipRanges(8);
  ranges.note(number(3, 'b'), 10, 12, 1);
  ranges.note(number(5, 'a'), 13, 12, 2);
  t.false(ranges.forgetVoid(cluster('a', 'b')));
  t.is(ranges.leaderOf(14, cluster('a', 'b')), 'a');
  t.true(ranges.forgetVoid(cluster('b', 'c')));
  t.is(ranges.leaderOf(14, cluster('b', 'c')), 'b');
  t.deepEqual(
    ranges.list(cluster('b', 'c')).map(({ leader, to }) => [leader, to]),
    [['b', undefined]],
  );
  // The node keeps the rounds that it was seen to lead.
  ranges.note(number(5, 'a'), 13, 13, 3);
  t.false(ranges.forgetVoid(cluster('b', 'c')));
  t.is(ranges.leaderOf(14, cluster('b', 'c')), undefined);
});

test('LeadershipRanges: the rounds of a dropped candidate go to a leader with a lower number', (t) => {
  const cluster = (...ids: string[]) => [{ from: 1, members: ids.map((id) => ({ id })), incarnations: new Map() }];
  const ranges = new LeadershipRanges(8);
  ranges.note(number(3, 'b'), 20, 22, 1);
  ranges.note(number(5, 'a'), 18, 17, 2);
  t.is(ranges.leaderOf(23, cluster('a', 'b')), 'a');
  t.true(ranges.forgetVoid(cluster('b')));
  t.true(ranges.note(number(3, 'b'), 23, 23, 3));
  t.is(ranges.leaderOf(24, cluster('b')), 'b');
});

test('LeadershipRanges: each round belongs to the greatest number that began at or before it, regardless of call order', async (t) => {
  const seen = fc.array(fc.record({ counter: fc.integer({ min: 1, max: 9 }), from: fc.integer({ min: 1, max: 40 }) }));
  await fc.assert(
    fc.property(seen, (notes) => {
      const ranges = new LeadershipRanges(64);
      for (const { counter, from } of notes) ranges.note(number(counter, `n${counter}`), from, from, undefined);
      for (let round = 1; round <= 45; round += 1) {
        const begun = notes.filter(({ from }) => from <= round).map(({ counter }) => counter);
        const expected = begun.length === 0 ? undefined : `n${Math.max(...begun)}`;
        if (ranges.leaderOf(round, []) !== expected) return false;
      }
      const list = ranges.list([]);
      return list.every(({ from }, index) => index === 0 || list[index - 1]?.to === from - 1);
    }),
  );
  t.pass();
});
