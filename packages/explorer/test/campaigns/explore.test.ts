// Goal: in each world, which is a small cluster, no order of events breaks a rule. Some worlds must also reach their goals, which
// are situations that have to occur. Method: explore the first states of each world, breadth-first, and all states of one very
// small world. `npm run explore` explores all states, or millions of them.
import { isVerifying } from '@paxakos/testing';
import test from 'ava';
import { type Exploration, Explorer } from '../../src/explorer.ts';
import { worlds } from '../../src/worlds.ts';

const explored = new Map<string, Exploration>();

/** In CI, only the worlds whose goals are checked below get all states. `npm run verify` explores them all that far. */
const withGoals = ['old promise', 'return to four', 'membership', 'late request'];

for (const world of worlds) {
  const statesMax = isVerifying || withGoals.includes(world.name) ? 30_000 : 3_000;
  test.serial(`P1 to P15 hold in the first states of the world "${world.name}"`, (t) => {
    const result = new Explorer(world).run({ states: statesMax });
    explored.set(world.name, result);
    const { isWhole, violation, states, depth } = result;
    t.is(violation, undefined, violation?.trace.join('\n'));
    // A small world may have fewer states than the limit.
    t.true((isWhole || states >= statesMax) && depth >= 4, `${states} states, ${depth} events deep`);
  });
}

test.serial('H70 world "old promise": the new incarnation votes before a promise from the old one arrives', (t) => {
  t.deepEqual(explored.get('old promise')?.unreached, []);
});

test.serial('H76 world "return to four": the cluster continues without the former incarnation', (t) => {
  t.deepEqual(explored.get('return to four')?.unreached, []);
});

test.serial('H68 world "membership": leaders use one mandate before and after the membership change', (t) => {
  const names = explored.get('membership')?.reached.map(({ name }) => name) ?? [];
  t.true(names.includes('a proposes under one number in rounds of c and of d'), names.join());
  t.true(names.includes('b proposes with a promise of c in the last round before d governs'), names.join());
  t.true(names.includes('b proposes under one number in rounds of c and of d'), names.join());
});

test.serial('P11 world "late request": a late rejoin entry is committed after its node was added again', (t) => {
  const names = explored.get('late request')?.reached.map(({ name }) => name) ?? [];
  t.true(names.includes('rejoin c c1 1 is committed after +c2'), names.join());
});

test('explorer: explores all states of a world with one proposer', (t) => {
  const world = {
    name: 'peace',
    founders: 'abc',
    concurrency: 1,
    appends: { a: ['x'] },
    lost: worlds[0]?.lost ?? [],
    goals: [],
  };
  const { isWhole, violation, states, depth } = new Explorer(world).run();
  t.true(isWhole);
  t.is(violation, undefined);
  t.deepEqual([states, depth], [325, 12]);
});

test('explorer: finds the same states in every run of a world', (t) => {
  const [duel] = worlds;
  if (duel === undefined) return t.fail();
  const [first, second] = [1, 2].map(() => new Explorer(duel).run({ states: isVerifying ? 5_000 : 1_000 }));
  t.deepEqual(first, second);
});
