import test from 'ava';
import * as fc from 'fast-check';
import type { Proposal, RoundNum } from '../../src/contracts/index.ts';
import { readEntry } from '../../src/formats/proposals.ts';
import { EffectBuffer } from '../../src/protocol/state/effect-buffer.ts';
import { Learner } from '../../src/protocol/state/learner.ts';
import { BrokenInvariant } from '../../src/protocol/terms/invariant.ts';
import { entryOf } from './support/entries.ts';

const number = { counter: 1, node: 'a', life: 'A1' };
const last = 20;
const proposalOf = (round: RoundNum): Proposal => ({ round, number, entry: entryOf(`x${round}`) });

function appliedBy(effects: EffectBuffer): RoundNum[] {
  return effects.end().flatMap((effect) => (effect.type === 'apply' ? effect.proposals.map(({ round }) => round) : []));
}

test('P12: Learner: passes on each learned round once, in order', async (t) => {
  const order = fc.array(fc.integer({ min: 1, max: last }), { maxLength: 60 });
  const once = fc.property(order, fc.constantFrom(0, 200, 100_000), (learned, bytesMax) => {
    const learner = new Learner(bytesMax, readEntry);
    const effects = new EffectBuffer();
    const known = new Set<RoundNum>();
    const applied: RoundNum[] = [];
    for (const round of learned) {
      const { entry } = proposalOf(round);
      if (learner.learn(round, number, entry) !== !known.has(round))
        throw new Error(`learn() must return true if, and only if, round ${round} is new`);
      known.add(round);
      learner.flush(effects, applied.length);
      applied.push(...appliedBy(effects));
      let committed = 0;
      while (known.has(committed + 1)) committed += 1;
      if (learner.committed !== committed || applied.length !== committed)
        throw new Error(`committed ${learner.committed}, passed on ${applied.length}, not ${committed}`);
      if (applied.some((value, index) => value !== index + 1)) throw new Error(`applied ${applied.join()}`);
      const gaps = learner.known
        .gaps(last)
        .flatMap(({ from, to }) => Array.from({ length: to - from + 1 }, (_, at) => from + at));
      const greatest = Math.max(0, ...known);
      const lacking = Array.from({ length: greatest }, (_, at) => at + 1).filter((value) => !known.has(value));
      if (gaps.join() !== lacking.join() || learner.greatest !== greatest) throw new Error(`gaps ${gaps.join()}`);
      if (learner.missing !== committed + 1) throw new Error(`missing is ${learner.missing}, not ${committed + 1}`);
    }
  });
  await t.notThrowsAsync(() => fc.assert(once, { numRuns: 500 }));
});

test('P12: Learner: continues with the round after an installed state, and passes on nothing while there is no state', async (t) => {
  const step = fc.oneof(
    fc.record({ what: fc.constant('learn' as const), round: fc.integer({ min: 1, max: last }) }),
    fc.record({ what: fc.constant('orient' as const), round: fc.integer({ min: 1, max: last }) }),
    fc.record({ what: fc.constant('disorient' as const), round: fc.constant(0) }),
  );
  const follows = fc.property(fc.array(step, { maxLength: 60 }), (steps) => {
    const learner = new Learner(100_000, readEntry);
    const effects = new EffectBuffer();
    let next: RoundNum | undefined = 1;
    for (const { what, round } of steps) {
      const before = learner.committed;
      if (what === 'learn') learner.learn(round, number, proposalOf(round).entry);
      if (what === 'disorient') {
        learner.disorient();
        next = undefined;
      }
      if (what === 'orient') {
        learner.orient(round);
        next = round + 1;
      }
      learner.flush(effects, (next ?? 1) - 1);
      for (const applied of appliedBy(effects)) {
        if (applied !== next) throw new Error(`round ${applied} was passed on instead of ${next}`);
        next = applied + 1;
      }
      if (learner.committed < before) throw new Error('committed must not decrease');
      if (learner.disoriented !== (next === undefined)) throw new Error(`disoriented is ${learner.disoriented}`);
    }
  });
  await t.notThrowsAsync(() => fc.assert(follows, { numRuns: 500 }));
});

test('H16: Learner: throws if a different entry is learned for a known round', (t) => {
  const learner = new Learner(100_000, readEntry);
  learner.learn(1, number, entryOf('x'));
  learner.learn(3, number, entryOf('z'));
  t.throws(() => learner.learn(1, number, entryOf('y')), { instanceOf: BrokenInvariant });
  t.throws(() => learner.learn(3, number, entryOf('y')), { instanceOf: BrokenInvariant });
  t.false(learner.learn(3, { ...number, counter: 2 }, entryOf('z')));
});

test('Learner: keeps a limited number of committed entries in memory, but never drops one that is not applied', (t) => {
  const learner = new Learner(1_000, readEntry);
  const effects = new EffectBuffer();
  for (let round = 1; round <= 100; round += 1) learner.learn(round, number, proposalOf(round).entry);
  learner.flush(effects, 40);
  t.is(learner.recall(40), undefined);
  for (let round = 41; round <= 100; round += 1) t.not(learner.recall(round), undefined);
  learner.flush(effects, 100);
  const kept = learner.slice(learner.inMemoryFrom, 100, Number.POSITIVE_INFINITY);
  t.true(kept.length > 0 && kept.length < 20);
});
