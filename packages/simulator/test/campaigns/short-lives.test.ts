// Goal: snapshots are stored, and are right, although a node's lives are short and its state shares objects with its frozen form. Method:
// the seeds whose plans have such lives and such a state.
import test from 'ava';
import { simulate } from '../../src/index.ts';

for (const [hazard, seed, what] of [
  ['H103', 19, 'lives that are too short for a snapshot'],
  ['H102', 51, 'short lives, and a state that shares objects with its frozen form'],
] as const)
  test(`${hazard}: a run passes with ${what}`, async (t) => {
    const { violation, coverage, committed } = await simulate({ seed });
    t.is(violation, undefined);
    t.true((coverage.get('fault: crash') ?? 0) >= 20);
    t.true(committed > 100);
  });
