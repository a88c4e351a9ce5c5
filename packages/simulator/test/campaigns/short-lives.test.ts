// Goal: snapshots are stored, and are right, although a node's lives are short and its state shares objects with its frozen form. Method:
// the seeds whose plans have such lives and such a state.
import test, { type ExecutionContext } from 'ava';
import { simulate } from '../../src/index.ts';

async function passes(t: ExecutionContext, seed: number): Promise<void> {
  const { violation, coverage, committed } = await simulate({ seed });
  t.is(violation, undefined);
  t.true((coverage.get('fault: crash') ?? 0) >= 20);
  t.true(committed > 100);
}

test('H103: a run passes with lives that are too short for a snapshot', (t) => passes(t, 19));
test('H102: a run passes with short lives, and a state that shares objects with its frozen form', (t) => passes(t, 51));
