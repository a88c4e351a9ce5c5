// Goal: appends that overtake a large entry pass in their order, and none waits for ever (H123). Method: tickets arrive in a given order,
// and the test decides when the transfers end.
import test from 'ava';
import { Resequencer } from '../src/index.ts';

function arriving() {
  const [passed, barriers]: [string[], (() => void)[]] = [[], []];
  const resequencer = new Resequencer((_peer, callback) => void barriers.push(callback));
  const add = (number: number, follows?: number, session = 's'): void =>
    resequencer.add(
      'peer',
      { session, since: 0, number, settled: 0, keepsOutcome: false, ...(follows && { follows }) },
      () => passed.push(session + number),
    );
  return { add, barriers, passed, resequencer };
}

test('H123 Resequencer: an append waits for its predecessor, but not for that of another session', (t) => {
  const { add, barriers, passed } = arriving();
  for (const number of [3, 2, 5]) add(number, 1);
  add(1, undefined, 't');
  add(2, 1, 't');
  t.deepEqual(passed.splice(0), ['t1', 't2']);
  add(1);
  t.deepEqual(passed.splice(0), ['s1', 's2', 's3']);
  add(4, 1);
  for (const barrier of barriers) barrier();
  t.deepEqual(passed, ['s4', 's5']);
});

test('H124 Resequencer: if a predecessor never comes, its successors pass in order once the transfers have ended', (t) => {
  const { add, barriers, passed } = arriving();
  for (const number of [3, 2]) add(number, 1);
  barriers[0]?.();
  t.deepEqual(passed, []);
  barriers[1]?.();
  t.deepEqual(passed, ['s2', 's3']);
});

test('H123 Resequencer: two appends that name the same predecessor both wait for it', (t) => {
  const { add, barriers, passed } = arriving();
  add(2, 1);
  add(3, 2);
  add(1);
  for (const barrier of barriers) barrier();
  t.deepEqual(passed, ['s1', 's2', 's3']);
});

test('H124 Resequencer: after a failure, an append waits only if its predecessor must come again', (t) => {
  const { add, passed, resequencer } = arriving();
  add(1);
  for (const number of [2, 3, 4]) add(number, 1);
  for (const number of [2, 3, 4])
    resequencer.onFailure({ session: 's', since: 0, number, settled: 0, keepsOutcome: false });
  passed.length = 0;
  add(4, 1);
  add(3, 2);
  t.deepEqual(passed, ['s3', 's4']);
});
