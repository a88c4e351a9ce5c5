// Goal: the linearizability checker tells good histories from bad ones. Method: small histories with known verdicts, then random
// histories that are linearizable by construction, unchanged and with one outcome changed.
import type { AnyLogEntry } from '@paxakos/core/contracts';
import test from 'ava';
import { type Call, isLinearizable } from '../../src/checkers/linearizability-checker.ts';
import { SeededRandom } from '../../src/engine/seeded-random.ts';
import { counterModel, registerModel, type SequentialModel, setModel } from '../../src/testbed/sequential-model.ts';

const never = Number.POSITIVE_INFINITY;
let ids = 0;

function call(from: number, to: number, fields: object, outcome: unknown): Call {
  ids += 1;
  return { entry: { id: `c${ids}`, ...fields } as unknown as AnyLogEntry, from, to, outcome };
}

const write = (from: number, to: number, value: number): Call =>
  call(from, to, { type: 'write', key: 'x', value }, null);
const read = (from: number, to: number, value: number): Call => call(from, to, { type: 'read', key: 'x' }, value);
const swap = (from: number, to: number, [a, b]: [number, number], outcome: boolean): Call =>
  call(from, to, { type: 'compareAndSet', key: 'x', from: a, to: b }, outcome);
const add = (from: number, to: number, amount: number, sum: number): Call =>
  call(from, to, { type: 'add', amount }, sum);
const element = (type: string, from: number, to: number, outcome: boolean): Call =>
  call(from, to, { type, element: 1 }, outcome);

const histories: readonly (readonly [string, SequentialModel, boolean, readonly Call[]])[] = [
  ['an empty history', registerModel, true, []],
  ['a read of the written value', registerModel, true, [write(1, 2, 7), read(3, 4, 7)]],
  ['a read of the initial value', registerModel, true, [read(1, 2, 0)]],
  ['a stale read', registerModel, false, [write(1, 2, 7), read(3, 4, 0)]],
  [
    'a read of the old value and then of the new one during a write',
    registerModel,
    true,
    [write(1, 10, 7), read(2, 3, 0), read(4, 5, 7)],
  ],
  [
    'a read of the new value and then of the old one during a write',
    registerModel,
    false,
    [write(1, 10, 7), read(2, 3, 7), read(4, 5, 0)],
  ],
  ['a read of a value that no client wrote', registerModel, false, [write(1, 2, 7), read(3, 4, 8)]],
  ['a write in doubt that takes effect', registerModel, true, [write(1, never, 7), read(3, 4, 7)]],
  ['a write in doubt that has no effect', registerModel, true, [write(1, never, 7), read(3, 4, 0)]],
  ['a write in doubt that takes effect late', registerModel, true, [write(1, never, 7), read(3, 4, 0), read(5, 6, 7)]],
  [
    'a write in doubt whose effect disappears',
    registerModel,
    false,
    [write(1, never, 7), read(3, 4, 7), read(5, 6, 0)],
  ],
  ['a read of a value before its write begins', registerModel, false, [read(1, 2, 7), write(3, never, 7)]],
  [
    'a compareAndSet of one value that succeeds twice',
    registerModel,
    false,
    [swap(1, 5, [0, 1], true), swap(2, 6, [0, 2], true)],
  ],
  [
    'a compareAndSet of one value that succeeds once',
    registerModel,
    true,
    [swap(1, 5, [0, 1], true), swap(2, 6, [0, 2], false)],
  ],
  ['a compareAndSet that fails although the value matches', registerModel, false, [swap(1, 2, [0, 1], false)]],
  [
    'a pair of concurrent writes that is read in one order',
    registerModel,
    true,
    [write(1, 9, 1), write(1, 9, 2), read(3, 4, 2), read(5, 6, 1)],
  ],
  [
    'a pair of concurrent writes that is read in both orders',
    registerModel,
    false,
    [write(1, 3, 1), write(1, 3, 2), read(4, 5, 2), read(6, 7, 1), read(8, 9, 2)],
  ],
  ['a sequence of correct sums', counterModel, true, [add(1, 2, 1, 1), add(3, 4, 2, 3)]],
  ['a pair of additions that return the same sum', counterModel, false, [add(1, 4, 1, 1), add(2, 3, 1, 1)]],
  ['a sum that lacks an earlier addition', counterModel, false, [add(1, 2, 1, 1), add(3, 4, 1, 1)]],
  ['a sum that includes an addition in doubt', counterModel, true, [add(1, never, 5, 0), add(2, 3, 1, 6)]],
  ['a sum that includes an addition twice', counterModel, false, [add(1, 2, 5, 5), add(3, 4, 1, 11)]],
  ['a sum that includes a later addition', counterModel, false, [add(1, 2, 1, 3), add(3, 4, 2, 2)]],
  [
    'a correct history of a set',
    setModel,
    true,
    [element('include', 1, 2, true), element('has', 3, 4, true), element('exclude', 5, 6, true)],
  ],
  [
    'an element that is new for two clients',
    setModel,
    false,
    [element('include', 1, 5, true), element('include', 2, 6, true)],
  ],
  [
    'an element that disappears without an exclude',
    setModel,
    false,
    [element('include', 1, 2, true), element('has', 3, 4, false)],
  ],
  [
    'an element that disappears during an exclude',
    setModel,
    true,
    [
      element('include', 1, 2, true),
      element('exclude', 3, 9, true),
      element('has', 4, 5, true),
      element('has', 6, 7, false),
    ],
  ],
  [
    'an element that reappears after an exclude',
    setModel,
    false,
    [element('include', 1, 2, true), element('exclude', 3, 4, true), element('has', 5, 6, true)],
  ],
];

for (const [title, model, expected, calls] of histories) {
  test(`${title} is ${expected ? '' : 'not '}linearizable`, (t) => {
    t.is(isLinearizable(model, calls), expected);
    t.is(isLinearizable(model, calls.toReversed()), expected);
  });
}

/**
 * Returns a history whose operations take effect in the order in which they are created, each between its call and its answer.
 */
function randomHistory(random: SeededRandom, length: number): Call[] {
  let state: number | string | boolean = 0;
  return Array.from({ length }, (_, index) => {
    const moment = index * 10;
    const from = moment - random.below(40);
    const to = random.chance(0.1) ? never : moment + 1 + random.below(40);
    const made = random.chance(0.5) ? write(from, to, random.below(5)) : read(from, to, 0);
    const step = registerModel.step(state, made.entry);
    state = step.state;
    return { ...made, outcome: step.outcome };
  });
}

test('isLinearizable: accepts random histories that are linearizable by construction', (t) => {
  for (let seed = 0; seed < 300; seed += 1)
    t.is(isLinearizable(registerModel, randomHistory(new SeededRandom(seed, 'history'), 40)), true, `seed ${seed}`);
});

test('isLinearizable: reaches a verdict on long histories with many in-doubt operations only if the order is known', (t) => {
  let undecided = 0;
  for (let seed = 0; seed < 20; seed += 1) {
    const random = new SeededRandom(seed, 'long history');
    let state: number | string | boolean = 0;
    const calls = Array.from({ length: 200 }, (_, index): Call => {
      const moment = index * 10;
      const from = moment - random.below(400);
      const to = random.chance(0.2) ? never : moment + 1 + random.below(400);
      const made = random.chance(0.7) ? write(from, to, random.below(3)) : read(from, to, 0);
      const step = registerModel.step(state, made.entry);
      state = step.state;
      return { ...made, outcome: step.outcome, place: index };
    });
    t.is(isLinearizable(registerModel, calls), true, `seed ${seed}`);
    const unordered = calls.map(({ entry, from, to, outcome }) => ({ entry, from, to, outcome }));
    const verdict = isLinearizable(registerModel, unordered);
    t.not(verdict, false, `seed ${seed}`);
    if (verdict === undefined) undecided += 1;
    if (undecided === 1) break;
  }
  t.is(undecided, 1);
});

test('isLinearizable: rejects random histories with a value that no client wrote', (t) => {
  for (let seed = 0; seed < 300; seed += 1) {
    const random = new SeededRandom(seed, 'history');
    const calls = randomHistory(random, 40);
    const answered = calls.filter(({ entry, to }) => entry.type === 'read' && to !== never);
    random.pick(answered).outcome = 77;
    t.is(isLinearizable(registerModel, calls), false, `seed ${seed}`);
  }
});

test('a history that is deeper than the call stack gets its verdict', (t) => {
  const writes = Array.from({ length: 12_000 }, (_, at) => write(2 * at, 2 * at + 1, at));
  t.true(isLinearizable(registerModel, [...writes, read(24_000, 24_001, 11_999)]));
  t.false(isLinearizable(registerModel, [...writes, read(24_000, 24_001, 11_998)]));
});
