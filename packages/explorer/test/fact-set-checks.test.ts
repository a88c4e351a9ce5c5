// Goal: `FactSetChecks` detects each kind of violation. Method: sets of facts that cannot all be true together.
import type { Message } from '@paxakos/core/contracts';
import test from 'ava';
import { entryOf } from '../src/entry-of.ts';
import type { ExploredWorld } from '../src/explored-world.ts';
import type { Fact } from '../src/fact.ts';
import { FactRegistry } from '../src/fact-registry.ts';
import { FactSetChecks } from '../src/fact-set-checks.ts';
import { FactSets } from '../src/fact-sets.ts';

const world: ExploredWorld = { name: 'test', founders: 'abc', concurrency: 2, appends: {}, lost: [], goals: [] };
const numbers = { a: { counter: 1, node: 'a', life: 'a1' }, b: { counter: 2, node: 'b', life: 'b1' } };

const sent = (id: string, message: Message): Fact => {
  return { type: 'sent', sender: { id, life: `${id}1`, cluster: 'test' }, to: 'abc', message };
};
const accepted = (node: string, round: number, text: string, number: string, incarnation = `${node}1`): Fact => {
  return { type: 'accepted', node, incarnation, number, round, text };
};
const promise = (incarnation: string, number: keyof typeof numbers, from = 1): Fact =>
  sent(incarnation.slice(0, 1), {
    type: 'promise',
    number: numbers[number],
    incarnation,
    from,
    through: Number.MAX_SAFE_INTEGER,
    accepted: [],
    committed: 0,
  });
const propose = (number: keyof typeof numbers, from: number, text: string): Fact =>
  sent(number, { type: 'propose', number: numbers[number], from, entries: [entryOf(text)] });
const known = (round: number, text: string): Fact => ({ type: 'known', round, text });

/**
 * Adds these facts one by one. Returns the rule that the last one breaks, or `'none'`. The other facts must not break any rule.
 */
function objection(facts: readonly Fact[]): string {
  const registry = new FactRegistry();
  const factSets = new FactSets(registry, new FactSetChecks(world, registry));
  let set = 0;
  for (const fact of facts.slice(0, -1)) set = factSets.with(set, [registry.add(fact).index]);
  try {
    factSets.with(set, [registry.add(facts.at(-1) as Fact).index]);
    return 'none';
  } catch (error) {
    return (error as Error).message;
  }
}

const promises = [promise('a1', 'a'), promise('b1', 'a')];
const chosenX = [accepted('a', 1, 'x', '1.a1'), accepted('b', 1, 'x', '1.a1')];

const cases: readonly (readonly [string, readonly Fact[], RegExp])[] = [
  ['a correct run passes', [...promises, propose('a', 1, 'x'), ...chosenX, known(1, 'x')], /^none$/],
  ['P6 an entry must not be committed without a majority', [accepted('a', 1, 'x', '1.a1'), known(1, 'x')], /^P6/],
  [
    'P6 acceptances under different numbers do not add up to a majority',
    [accepted('a', 1, 'x', '1.a1'), accepted('b', 1, 'x', '2.b1'), known(1, 'x')],
    /^P6/,
  ],
  [
    'P10 an acceptance from an incarnation that is not in the log does not count',
    [accepted('a', 1, 'x', '1.a1'), accepted('b', 1, 'x', '1.a1', 'b2'), known(1, 'x')],
    /^P6/,
  ],
  [
    'agreement: two entries must not be chosen in one round',
    [...chosenX, accepted('b', 1, 'y', '2.b1'), accepted('c', 1, 'y', '2.b1')],
    /^agreement/,
  ],
  [
    'agreement: two entries must not be committed in one round',
    [...chosenX, known(1, 'x'), known(1, 'y')],
    /^agreement/,
  ],
  [
    'P4 a number must not be used for two entries in one round',
    [...promises, propose('a', 1, 'x'), propose('a', 1, 'y')],
    /^P4/,
  ],
  ['P5 a proposal needs promises from a majority', [promise('a1', 'a'), propose('a', 1, 'x')], /^P5/],
  [
    'P5 a promise does not count in rounds before the first one that it covers',
    [promise('a1', 'a'), promise('b1', 'a', 2), propose('a', 1, 'x')],
    /^P5/,
  ],
  ['P9 correctly derived voters break no rule', [{ type: 'governs', from: 2, voters: 'a1,b1,c1' }], /^none$/],
  [
    'P9 a node must not derive voters that differ from those in the log',
    [{ type: 'governs', from: 2, voters: 'a1,b1' }],
    /^P9/,
  ],
  ['P9 a proposal must not be beyond the window', [...promises, propose('a', 3, 'x')], /^P9/],
  [
    'H53 an entry must not be chosen after it was reported as never committed',
    [{ type: 'denied', text: 'x' }, ...chosenX],
    /^H53/,
  ],
  [
    'H53 a committed entry must not be reported as never committed',
    [...chosenX, known(1, 'x'), { type: 'denied', text: 'x' }],
    /^H53/,
  ],
];

for (const [title, facts, expected] of cases) test(title, (t) => t.regex(objection(facts), expected));

test('P9 a membership change takes effect at the end of the window', (t) => {
  const change = [accepted('a', 1, '~cd', '1.a1'), accepted('b', 1, '~cd', '1.a1'), known(1, '~cd')];
  const rejoin = 'rejoin d d1 1';
  const asked = [accepted('a', 2, rejoin, '1.a1'), accepted('b', 2, rejoin, '1.a1'), known(2, rejoin)];
  const votes = (...nodes: string[]): Fact[] => nodes.map((node) => accepted(node, 4, 'x', '1.a1'));
  t.regex(objection([...change, ...asked, ...votes('a', 'c'), known(4, 'x')]), /^P6/, 'c is no longer a voter');
  t.is(objection([...change, ...asked, ...votes('a', 'd'), known(4, 'x')]), 'none');
});
