// Goal: no result depends on a private part of Zod. Method: each test removes or changes one part that paxakos reads, in a way that Zod itself
// survives, and compares the results.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { runSchema, validateWith, zodPartsOf } from '@paxakos/schemas/internal';
import test from 'ava';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { type Zod, zodVersions } from './zod-versions.ts';

const values = [{ name: ' ada ', list: [{}] }, { name: '', list: [{ size: 'l' }] }, {}];

function schemaOf(zod: Zod): Zod {
  const item = zod.object({ size: zod.enum(['s', 'm']).default('s') }).refine(Boolean);
  const name = zod
    .string()
    .min(1)
    .refine(Boolean)
    .transform((text: string) => text.trim());
  return zod.object({ name, list: zod.array(zod.lazy(() => item)) });
}

const without = (owner: object | undefined, key: string): unknown =>
  owner && Object.defineProperty(owner, key, { value: undefined });

const changes: Record<string, [Zod, (part: Zod) => unknown]> = {
  'constr is missing': [z, ({ _zod }) => without(_zod, 'constr')],
  'constr takes other parameters': [z, ({ _zod }) => Object.assign(_zod ?? {}, { constr: Map })],
  'constr builds something else': [z, ({ _zod }) => Object.assign(_zod ?? {}, { constr: Date })],
  'bag is missing': [z, ({ _zod }) => without(_zod, 'bag')],
  'onattach is missing': [z, ({ _zod }) => without(_zod, 'onattach')],
  'def.type is missing': [z, ({ _zod }) => without(_zod?.def, 'type')],
  'def.check is missing': [z, ({ _zod }) => without(_zod?.def, 'check')],
  'def is missing': [z, ({ _zod }) => _zod?.def.type === 'array' && without(_zod, 'def')],
  'typeName is missing': [z3, ({ _def }) => without(_def, 'typeName')],
  'the classes have other names': [z3, (part) => part._def && Object.assign(part, { constructor: Object })],
};

for (const [title, [zod, change]] of Object.entries(changes))
  test(`H118: a schema has the results of Zod if ${title}`, (t) => {
    const schema = schemaOf(zod);
    const resultsOfZod = () => values.map((value) => schema['~standard'].validate(value));
    const expected = resultsOfZod();
    for (const part of zodPartsOf(schema, true).parts) change(part);
    t.deepEqual(resultsOfZod(), expected);
    t.deepEqual(
      values.map((value) => validateWith(schema, value)),
      expected,
    );
  });

for (const [version, zod] of zodVersions) {
  if (zod.ZodType !== undefined)
    test(`H118: a schema of ${version} has its results if all private parts are missing`, (t) => {
      const { '~standard': standard, refine, safeParse, safeParseAsync } = schemaOf(zod);
      const schema = { '~standard': standard, refine, safeParse, safeParseAsync };
      for (const value of values) t.deepEqual(validateWith(schema, value), standard.validate(value));
    });

  if (zod.partialRecord !== undefined)
    test(`H118: a partial record of ${version} neither needs nor adds keys, wherever the refinement is`, (t) => {
      const [key, flag, check] = [zod.enum(['mail', 'sms']), zod.boolean(), zod.refine(Boolean)];
      for (const value of [flag, zod._default(flag, false)])
        for (const schema of [
          zod.partialRecord(key, value).check(check),
          zod.partialRecord(key.check(check), value),
          zod.partialRecord(key, value.check(check)),
        ])
          t.deepEqual(validateWith(schema, { mail: true }), { value: { mail: true } });
    });
}

test('H118: a part without a function of the application runs as it is, with rules that no copy would have', (t) => {
  const list = z.array(z.string());
  list._zod.run = (payload) => ({ ...payload, value: ['own'] });
  t.deepEqual(validateWith(z.object({ list }).refine(Boolean), { list: [] }), { value: { list: ['own'] } });
});

test('H118: a subclass with a refined inner part keeps its private fields', (t) => {
  class OrElse extends z3.ZodOptional<z3.ZodTypeAny> {
    readonly #fallback = 'ada';

    override _parse(input: z3.ParseInput) {
      return input.data === undefined ? z3.OK(this.#fallback) : super._parse(input);
    }
  }
  t.deepEqual(validateWith(new OrElse(z3.string().refine(Boolean).optional()._def), undefined), { value: 'ada' });
});

test('H118: a subclass that cannot be copied can have asynchronous checks, also inside another schema', async (t) => {
  class OrElse extends z3.ZodOptional<z3.ZodTypeAny> {
    readonly #fallback = 'ada';

    override _parse(input: z3.ParseInput) {
      return input.data === undefined ? z3.OK(this.#fallback) : super._parse(input);
    }
  }
  const name = new OrElse(
    z3
      .string()
      .refine(async () => true)
      .optional()._def,
  );
  t.deepEqual(await validateWith(name, 'bob'), { value: 'bob' });
  t.deepEqual(await validateWith(z3.array(name), ['bob', undefined]), { value: ['bob', 'ada'] });
});

test.serial("H118: an asynchronous check works if the class of Zod's error has another name", async (t) => {
  const type = z.core.$ZodAsyncError;
  const { name } = type;
  Object.defineProperty(type, 'name', { value: 'e' });
  t.teardown(() => void Object.defineProperty(type, 'name', { value: name }));
  const { '~standard': standard, safeParse, safeParseAsync } = (z as Zod).string().refine(async () => true);
  const schema = { '~standard': standard, safeParse, safeParseAsync };
  t.deepEqual(await validateWith(schema, 'ada'), { value: 'ada' });
});

test('H118: an asynchronous check of Zod 3 works if typeName is missing', async (t) => {
  const schema = z3.object({ name: z3.string().refine(async () => true) });
  for (const { _def } of zodPartsOf(schema, true).parts) without(_def, 'typeName');
  t.deepEqual(await validateWith(schema, { name: 'ada' }), { value: { name: 'ada' } });
});

test('H118: a compiled schema has the results of Zod if __originalRun is missing', (t) => {
  const postProcessor = ({ _zod }: Zod): void => {
    const { run } = _zod;
    if (run !== undefined) _zod.run = (payload: object, context: object) => run(payload, context);
  };
  const schema = z.compile(schemaOf(z));
  const expected = values.map((value) => schema['~standard'].validate(value));
  const former = Reflect.get(globalThis, '__zod_globalConfig');
  Reflect.set(globalThis, '__zod_globalConfig', { postProcessor });
  const actual = values.map((value) => validateWith(schema, value));
  Reflect.set(globalThis, '__zod_globalConfig', former);
  t.deepEqual(actual, expected);
});

test('H118: a refined schema accepts a value as deep as the default codec allows', (t) => {
  const value = Array.from({ length: 499 }).reduce((next) => ({ next }), {});
  for (const zod of [z, z3] as Zod[]) {
    const list: Zod = zod.lazy(() => zod.object({ next: list.optional() }).refine(Boolean));
    t.true('value' in validateWith<object>(list, value));
  }
});

test('H118: a refinement or a transform can catch the error of another validation', async (t) => {
  const throwing = z.string().refine((text) => JSON.parse(text));
  const slow = z.string().refine(async () => true);
  for (const inner of [throwing, z.tuple([slow, throwing])]) {
    const validate = async () => await validateWith<object>(inner, inner === throwing ? '{' : ['', '{']);
    const caught = () => validate().catch(() => 'ada');
    for (const name of [z.string().refine(caught), z.custom(caught), z.string().transform(caught)]) {
      const value = { slow: '', name: 'ada' };
      t.deepEqual(await validateWith(z.object({ slow, name }), value), { value });
    }
  }
});

test('H118: a subclass whose private fields take no part in parsing can have asynchronous checks', async (t) => {
  for (const zod of [z3, z] as Zod[]) {
    const Labelled: Zod = class extends zod.ZodObject {
      readonly #label = 'user';

      get label(): string {
        return (this as Zod).safeParse({}).success ? (this as Zod)._zod.def.description : this.#label;
      }
    };
    const slow = zod.string().refine(() => new Promise(setImmediate).then(() => true));
    const schema = new Labelled(zod.object({ id: slow.refine(async (id: string) => JSON.parse(id)) })._def);
    t.deepEqual(await validateWith(schema, { id: '1' }), { value: { id: '1' } });
    await t.throwsAsync(async () => await validateWith(schema, { id: '{' }), { instanceOf: SyntaxError });
  }
});

// Zod 4.5 and 4.6 take a shared part for a cycle.
for (const [version, zod] of zodVersions.filter(([version]) => !/^zod-4\.[56]\b/.test(version))) {
  const isKnown = async (name: string) => (await nextTurn(name)) !== 'unknown';
  const name = zod.string().refine?.(isKnown) ?? zod.string().check(zod.refine(isKnown));
  const tree: Zod = zod.lazy(() => zod.object({ name, next: zod.optional(tree) }));
  const [long, short] = [zod.object({ tree, note: zod.string() }), zod.object({ tree })];
  const schemas = { union: zod.union([long, short]), intersection: zod.intersection(short, zod.object({ tree })) };

  for (const [kind, schema] of Object.entries(schemas))
    test(`H118: the parts of each ${kind} of ${version} may share a recursive schema with an asynchronous check`, async (t) => {
      for (let write = 0; write < 3; write += 1) {
        const value = { tree: { name: 'a', next: { name: 'b' } } };
        t.deepEqual(structuredClone(await validateWith(schema, value)), { value });
        const { issues } = await validateWith<Zod>(schema, { tree: { name: 'a', next: { name: 'unknown' } } });
        t.true(issues?.length > 0);
      }
    });

  if (version !== 'zod') continue;
  test(`H118: the variants of a union of ${version} check a shared part once, and each may be the one that fits`, async (t) => {
    let checks = 0;
    const leaf = zod.object({ id: zod.string().refine(async () => ++checks) });
    const arg: Zod = zod.lazy(() => term);
    const term = zod.union([...['+', '-', '*'].map((op) => zod.object({ op: zod.literal(op), arg })), leaf]);
    const value = '+-*+-*+-'.split('').reduce<object>((inner, op) => ({ op, arg: inner }), { id: 'x' });
    t.deepEqual(structuredClone(await runSchema(term, value, true)), { value });
    t.true(checks <= 3, `${checks} checks`);
  });

  test(`H118: an asynchronous schema of ${version} still accepts a circular value`, async (t) => {
    const later: Zod = zod.object({
      name,
      next: zod.preprocess(
        (next: Zod) => nextTurn(next),
        zod.lazy(() => later),
      ),
    });
    const ring: Zod = { name: 'a' };
    ring.next = ring;
    for (const schema of [tree, later]) {
      const { value } = await validateWith<Zod>(schema, ring);
      t.is(value.next, value);
    }
  });

  test(`H118: a schema of ${version} ends if an asynchronous step closes the cycle`, async (t) => {
    const nodes: Zod = {
      a: { name: 'a', links: ['b', 'c'] },
      b: { name: 'b', links: ['c', 'a'] },
      c: { name: 'c', links: ['b'] },
    };
    const link = zod.preprocess(
      async (id: string) => nodes[id],
      zod.lazy(() => node),
    );
    const node: Zod = zod.object({ name, links: zod.array(link) });
    const { value } = await validateWith<Zod>(node, nodes.a);
    const [b, c] = value.links;
    t.true(b.links[0] === c && b.links[1] === value && c.links[0] === b);
  });

  test(`H118: a check of ${version} may validate with another recursive schema`, async (t) => {
    const isValid = async (name: string) => !(await tree['~standard'].validate({ name })).issues;
    const node: Zod = zod.object({ name: zod.string().refine(isValid), next: zod.lazy(() => node).optional() });
    const short = zod.object({ node });
    for (const second of [
      short,
      zod.preprocess((value: Zod) => nextTurn(value).then(nextTurn).then(nextTurn), short),
    ]) {
      const schema = zod.union([zod.object({ node, note: zod.string() }), second]);
      const value = { node: { name: 'a' } };
      t.deepEqual(structuredClone(await runSchema(schema, value, true)), { value });
      t.truthy((await runSchema(schema, { node: { name: 'unknown' } }, true)).issues);
    }
  });

  test(`H118: a synchronous check of ${version} may catch the error of another recursive schema`, async (t) => {
    const other: Zod = zod.object({ json: zod.string().refine(JSON.parse), next: zod.lazy(() => other).optional() });
    const isJson = (json: string): boolean => {
      try {
        return other.safeParse({ json }).success;
      } catch {
        return false;
      }
    };
    const node: Zod = zod.object({ json: zod.string().refine(isJson), next: zod.lazy(() => node).optional() });
    const schema = zod.object({ draft: node.catch(undefined), final: node });
    const shared = { json: '{' };
    for (const isAsync of [false, true]) {
      t.truthy((await runSchema(schema, { draft: shared, final: shared }, isAsync)).issues);
    }
  });

  test(`H118: ${version} checks an object again if its check has thrown in a variant that a union has dropped`, async (t) => {
    const node: Zod = zod.object({ json: zod.string().refine(JSON.parse), next: zod.lazy(() => node).optional() });
    const [early, late] = [async (value: Zod) => value, (value: Zod) => nextTurn(value)];
    const draft = zod.union([zod.preprocess(early, node), zod.unknown()]);
    const schema = zod.object({ draft, final: zod.preprocess(late, node) });
    const shared = { json: '{' };
    const run = async () => await runSchema(schema, { draft: shared, final: shared }, true);
    await t.throwsAsync(run, { instanceOf: SyntaxError });
  });

  test(`H118: the variants of a union of ${version} do not repeat a check that has thrown, or has caught a throw`, async (t) => {
    const other: Zod = zod.object({ json: zod.string().refine(JSON.parse), next: zod.lazy(() => other).optional() });
    const catching = (): boolean => t.throws(() => other.parse({ json: '{' })) !== undefined;
    // Zod throws if the first, synchronous run meets an asynchronous check.
    for (const check of [async () => true, catching]) {
      let checks = 0;
      const leaf = zod.object({ id: zod.string().refine(() => ++checks && check()) });
      const arg: Zod = zod.lazy(() => term);
      const term = zod.union([...['+', '-'].map((op) => zod.object({ op: zod.literal(op), arg })), leaf]);
      const value = Array.from({ length: 10 }).reduce<object>((inner) => ({ op: '-', arg: inner }), { id: 'x' });
      t.deepEqual(structuredClone(await validateWith(term, value)), { value });
      t.true(checks <= 4, `${checks} checks`);
    }
  });

  test(`H118: a variant of ${version} that reaches the shared part later refuses an invalid value too`, async (t) => {
    const late = zod.preprocess(async (value: Zod) => value, short);
    const schema = zod.union([long, late]);
    const { issues } = await validateWith<Zod>(schema, { tree: { name: 'a', next: { name: 'unknown' } } });
    t.true(issues?.length > 0);
  });
}
