// Goal: the calculator, which is the state of the demonstration, is deterministic, applies each operation only once, and is the same
// after freezing and thawing.
import test from 'ava';
import * as fc from 'fast-check';
import { Calculator } from '../src/demo/calculator/calculator.ts';
import { calculatorCodec } from '../src/demo/calculator/calculator-codec.ts';
import { type CalculatorOperation, calculate, operationTypes } from '../src/demo/calculator/calculator-operation.ts';
import { type StateDocument, stateText } from '../src/demo/calculator/state-text.ts';

const textOf = (calculator: Calculator) => [...stateText(calculator.freeze())].join('');
const thawed = (calculator: Calculator, rememberedMax?: number) => {
  const image = calculatorCodec.decode(calculatorCodec.encode(calculator.freeze()));
  return new Calculator(image as never, rememberedMax);
};
const operations = fc.array(
  fc.record({
    id: fc.oneof(fc.integer({ min: 0, max: 30 }).map(String), fc.string({ minLength: 1, unit: 'binary' })),
    type: fc.constantFrom(...operationTypes),
    value: fc.double({ noNaN: true, noDefaultInfinity: true }).map((value) => value + 0),
  }),
  { maxLength: 60 },
);

test('calculator: returns the round and the new value of each operation', (t) => {
  const calculator = new Calculator();
  const apply = (type: CalculatorOperation['type'], value: number, round: number) =>
    calculator.apply({ id: `${round}`, type, value }, { round });
  t.deepEqual(apply('add', 12, 1), { round: 1, value: 12 });
  t.deepEqual(apply('sub', 2, 2), { round: 2, value: 10 });
  t.deepEqual(apply('mul', 3, 3), { round: 3, value: 30 });
  t.deepEqual(apply('div', 4, 4), { round: 4, value: 7.5 });
  t.is(calculator.value, 7.5);
  t.is(calculator.applied, 4);
});

test('calculator: applies an operation once per id, and returns the first outcome if it is repeated', (t) => {
  const calculator = new Calculator();
  calculator.apply({ id: 'a', type: 'add', value: 5 }, { round: 1 });
  calculator.apply({ id: 'b', type: 'mul', value: 5 }, { round: 2 });
  const again = calculator.apply({ id: 'a', type: 'add', value: 5 }, { round: 3 });
  t.deepEqual(again, { round: 1, value: 5, repeated: true });
  t.is(calculator.value, 25);
  t.is(calculator.applied, 2);
});

test('calculator: refuses a different operation under an id that is already taken', (t) => {
  const calculator = new Calculator();
  calculator.apply({ id: 'a', type: 'add', value: 5 }, { round: 1 });
  const other = calculator.apply({ id: 'a', type: 'add', value: 6 }, { round: 2 });
  t.deepEqual(other, { round: 2, value: 5, refused: 'id taken' });
  t.is(calculator.value, 5);
});

test('calculator: refuses a division by zero and an overflow, and keeps its value', (t) => {
  const calculator = new Calculator();
  calculator.apply({ id: 'a', type: 'add', value: 1e308 }, { round: 1 });
  const refused = [
    calculator.apply({ id: 'b', type: 'div', value: 0 }, { round: 2 }),
    calculator.apply({ id: 'c', type: 'mul', value: 10 }, { round: 3 }),
    calculator.apply({ id: 'b', type: 'div', value: 0 }, { round: 4 }),
  ];
  t.deepEqual(refused, [
    { round: 2, value: 1e308, refused: 'division by zero' },
    { round: 3, value: 1e308, refused: 'overflow' },
    { round: 2, value: 1e308, refused: 'division by zero', repeated: true },
  ]);
});

test('calculate: never returns negative zero or a value that is not finite', async (t) => {
  const check = (type: CalculatorOperation['type'], before: number, operand: number) => {
    const { value, refused } = calculate(type, before, operand);
    if (refused === undefined) t.true(Number.isFinite(value) && !Object.is(value, -0));
  };
  await fc.assert(fc.property(fc.constantFrom(...operationTypes), fc.double(), fc.double(), check));
});

test('calculator: behaves the same after freezing and thawing, and freezes to the same bytes', async (t) => {
  await fc.assert(
    fc.property(operations, operations, fc.integer({ min: 1, max: 20 }), (before, after, rememberedMax) => {
      const plain = new Calculator(undefined, rememberedMax);
      let round = 0;
      for (const operation of before) plain.apply(operation, { round: ++round });
      const copy = thawed(plain, rememberedMax);
      t.is(textOf(copy), textOf(plain));
      for (const operation of after) {
        round += 1;
        t.deepEqual(copy.apply(operation, { round }), plain.apply(operation, { round }));
      }
      t.is(textOf(copy), textOf(plain));
      t.deepEqual(calculatorCodec.encode(copy.freeze()), calculatorCodec.encode(plain.freeze()));
    }),
  );
});

test('calculator: remembers a limited number of operations, and counts the forgotten ones', (t) => {
  const calculator = new Calculator(undefined, 3);
  for (let round = 1; round <= 5; round += 1) {
    calculator.apply({ id: `${round}`, type: 'add', value: round }, { round });
  }
  const { value, base, forgotten, operations: rows } = JSON.parse(textOf(calculator)) as StateDocument;
  t.deepEqual({ value, base, forgotten }, { value: 15, base: 3, forgotten: 2 });
  t.deepEqual(rows, [
    ['3', 3, 'add', 3, 6],
    ['4', 4, 'add', 4, 10],
    ['5', 5, 'add', 5, 15],
  ]);
  t.is(calculator.applied, 5);
});

test('stateText: writes JSON with one operation per line', (t) => {
  const calculator = new Calculator();
  t.deepEqual(JSON.parse(textOf(calculator)), { value: 0, base: 0, forgotten: 0, operations: [] });
  for (let round = 1; round <= 4_500; round += 1) {
    calculator.apply({ id: `"${round}\n`, type: 'add', value: 1 }, { round });
  }
  const document = JSON.parse(textOf(calculator)) as StateDocument;
  t.is(document.operations.length, 4_500);
  t.deepEqual(document.operations[4_499], ['"4500\n', 4_500, 'add', 1, 4_500]);
  t.is(textOf(calculator).split('\n').length, 4_502);
});

test('calculatorCodec: rejects a frozen state that is too short or too long', (t) => {
  const calculator = new Calculator();
  calculator.apply({ id: 'a', type: 'add', value: 5 }, { round: 1 });
  const bytes = calculatorCodec.encode(calculator.freeze());
  t.throws(() => calculatorCodec.decode(bytes.subarray(0, -1)), { code: 'PAXAKOS_INVALID' });
  t.throws(() => calculatorCodec.decode(Buffer.concat([bytes, Buffer.of(0)])), { code: 'PAXAKOS_INVALID' });
});

test('calculatorCodec: writes numbers as little-endian', (t) => {
  const calculator = new Calculator();
  calculator.apply({ id: 'a', type: 'add', value: 1.5 }, { round: 2 });
  const bytes = Buffer.from(calculatorCodec.encode(calculator.freeze()));
  const [round, operand, kind] = ['0000000000000040', '000000000000f83f', '00'];
  t.is(bytes.subarray(-25).toString('hex'), [round, operand, operand, kind].join(''));
});
