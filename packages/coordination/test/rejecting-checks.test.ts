// AVA fails a file that leaves a rejection unhandled.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { validateWith } from '@paxakos/schemas/internal';
import test from 'ava';
import { z } from 'zod';
import * as mini from 'zod/mini';
import { z as z3 } from 'zod/v3';
import { z as oldest3 } from 'zod-3.24';
import { z as oldest4 } from 'zod-4.0';

const down = async (): Promise<boolean> => {
  throw new Error('the service is down');
};
const slow = () => nextTurn(true);
const fails = (): never => {
  throw new Error('the service is down');
};

function shapesOf(zod: typeof z): Record<string, [z.ZodType, unknown]> {
  const [bad, late] = [zod.string().refine(down), zod.string().refine(slow)];
  const pair = { a: 'x', b: 'y' };
  const tree = (): z.ZodType => zod.object({ a: late, b: bad, next: zod.lazy(tree).optional() });
  return {
    'two fields': [zod.object({ a: bad, b: bad }), pair],
    'a field after a slow one': [zod.object({ a: late, b: bad }), pair],
    'a record': [zod.record(zod.string(), bad), pair],
    'a map': [zod.map(bad, bad), new Map(Object.entries(pair))],
    'two transforms': [zod.object({ a: zod.string().transform(down), b: zod.string().transform(down) }), pair],
    'a transform that throws after a check': [zod.object({ a: bad, b: zod.preprocess(fails, zod.string()) }), pair],
    'a check that throws after another': [bad.refine(fails), 'x'],
    'two checks after a slow field': [zod.object({ a: late }).refine(down).refine(down), pair],
    'two fields after a slow pipe': [
      zod
        .any()
        .refine(slow)
        .pipe(zod.object({ a: bad.refine(down), b: bad, c: zod.preprocess(fails, zod.any()) })),
      { ...pair, c: 1 },
    ],
    'a check of its own form': [
      zod
        .string()
        .superRefine(down as never)
        .superRefine(down as never),
      'x',
    ],
    'a union': [zod.union([zod.object({ a: bad, b: bad }), zod.object({ b: bad })]), pair],
    'a schema that contains itself': [tree(), { ...pair, next: { ...pair, next: pair } }],
  };
}

test('H118: a lazy part may name a schema that does not exist yet, and a part that Zod has already built is covered', async (t) => {
  const schema = z.object({ a: z.string().refine(Boolean), list: z.array(z.lazy(() => later)) });
  t.deepEqual(validateWith(schema, { a: 'x', list: [] }), { value: { a: 'x', list: [] } });
  const later = z
    .object({ a: z.string().refine(slow) })
    .refine(down)
    .refine(down);
  await t.throwsAsync(async () => validateWith(schema, { a: 'x', list: [{ a: 'y' }] }), { message: /is down/ });
  const used = z.lazy(() =>
    z
      .object({ a: z.string().refine(slow) })
      .refine(down)
      .refine(down),
  );
  t.false(used.safeParse(1).success);
  await t.throwsAsync(async () => validateWith(used, { a: 'x' }), { message: /is down/ });
  await nextTurn();
});

test('H118: the copies that a lazy part makes for each value do not pile up wrappers', (t) => {
  const name = z3.string().refine(Boolean);
  const schema = z3.lazy(() => z3.object({ name: name.describe('a name') }));
  for (let count = 0; count < 20_000; count += 1) void validateWith(schema, { name: 'ada' });
  t.is(name.parse('ada'), 'ada');
});

test('a valid value passes an asynchronous part of Zod Mini, and a compiled check that returns a promise', async (t) => {
  const inner = mini.pipe(
    mini.string(),
    mini.transform(async (text) => text),
  );
  for (const schema of [z.object({ a: inner }), z.compile(z.object({ a: z.string().refine(() => slow()) }))])
    t.deepEqual(await validateWith(schema, { a: 'x' }), { value: { a: 'x' } });
});

const miniField = mini.string().check(mini.refine(slow));
const miniChecks = mini.object({ a: miniField }).check(mini.refine(down), mini.refine(down));
const byGetter = z.object({
  a: z.string().refine(down).refine(down),
  get next() {
    return byGetter.optional();
  },
});
const libraries = {
  'Zod 3.24': shapesOf(oldest3 as never),
  'Zod 3': shapesOf(z3 as never),
  'Zod 4.0': shapesOf(oldest4 as never),
  'Zod 4': {
    ...shapesOf(z),
    'a compiled schema': [z.compile(z.object({ a: z.string().refine(() => down()) })), { a: 'x' }],
    'a function as a check': [z.string().check(down as never, down as never), 'x'],
    'a check of a property': [z.string().check(z.property('length', z.number().refine(down).refine(down))), 'x'],
    'a property before one that throws': [
      z.any().check(z.properties({ a: z.any().refine(down), b: z.any().refine(fails) })),
      {},
    ],
    'a getter that contains its own object': [byGetter, { a: 'x', next: { a: 'x' } }],
    'a check before a condition that throws': [z.string().refine(down).refine(slow, { when: fails }), 'x'],
  },
  'Zod Mini': {
    'two checks after a slow field': [miniChecks, { a: 'x' }],
    'a compiled schema': [mini.compile(mini.object({ a: mini.string().check(mini.refine(() => down())) })), { a: 'x' }],
  },
};

for (const [library, shapes] of Object.entries(libraries))
  for (const [shape, [schema, value]] of Object.entries(shapes))
    test(`H118: with ${library}, a rejection in ${shape} reaches only the caller`, async (t) => {
      for (const _ of ['first', 'later'])
        await t.throwsAsync(async () => validateWith(schema, value), { message: 'the service is down' });
      await nextTurn();
    });

test('H118: an error in a variant of a union reaches the caller, although a later variant accepts the value', async (t) => {
  // Before Zod 4.7, a union returns a later variant without awaiting the earlier ones.
  for (const zod of [z, oldest4 as unknown as typeof z]) {
    const schema = zod.union([zod.string().refine(slow), zod.string().refine(fails), zod.string()]);
    await t.throwsAsync(schema.safeParseAsync('x'), { message: /is down/ });
    await t.throwsAsync(async () => validateWith(schema, 'x'), { message: /is down/ });
  }
});

test('H118: an asynchronous preprocess of Zod 3 is awaited', async (t) => {
  t.deepEqual(await validateWith(z3.preprocess(slow, z3.boolean()), 'x'), { value: true });
});
