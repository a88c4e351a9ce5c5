// Goal: a `RoundSet` returns the same answers as a plain set of rounds. Method: make random calls to both.
import test from 'ava';
import * as fc from 'fast-check';
import type { RoundNum } from '../../src/contracts/index.ts';
import { RoundSet } from '../../src/protocol/collections/round-set.ts';

const last = 24;

function check(set: RoundSet, plain: ReadonlySet<RoundNum>): void {
  const gaps = set.gaps(last).flatMap(({ from, to }) => Array.from({ length: to - from + 1 }, (_, at) => from + at));
  const greatest = Math.max(...plain);
  const lacking = Array.from({ length: greatest }, (_, round) => round).filter((round) => !plain.has(round));
  if (set.last !== greatest || gaps.join() !== lacking.join()) throw new Error(`gaps ${gaps.join()}`);
  if (set.gaps(1).length !== Math.min(set.gapCount, 1)) throw new Error('gaps() ignores the limit');
  for (let round = 0; round <= last + 2; round += 1) {
    let next = round;
    while (plain.has(next)) next += 1;
    let previous = round;
    while (plain.has(previous)) previous -= 1;
    let known = round;
    while (!plain.has(known)) known -= 1;
    const answers = [set.has(round), set.firstMissing(round), set.lastMissing(round), set.lastUpTo(round)];
    if (answers.join() !== [plain.has(round), next, previous, known].join())
      throw new Error(`${answers.join()} for ${round}`);
  }
}

test('RoundSet: contains the rounds that were added', async (t) => {
  const step = fc.record({ round: fc.integer({ min: 1, max: last }), more: fc.integer({ min: 0, max: last }) });
  const alike = fc.property(fc.array(step, { maxLength: 30 }), (steps) => {
    const set = new RoundSet();
    const plain = new Set([0]);
    for (const [index, { round, more }] of steps.entries()) {
      // Only every fifth step may add many rounds at once. Otherwise, no gaps would remain.
      const from = Math.max(0, round - (index % 5 === 0 ? more : 0));
      set.add(from, round);
      for (let added = from; added <= round; added += 1) plain.add(added);
      check(set, plain);
    }
    const copy = new RoundSet(set);
    copy.add(0, last);
    check(set, plain);
  });
  await t.notThrowsAsync(() => fc.assert(alike, { numRuns: 500 }));
});
