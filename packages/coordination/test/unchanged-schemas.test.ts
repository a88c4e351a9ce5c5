// Goal: a run of a Zod schema changes nothing in it, and has Zod's own result. Method: each test records or freezes all that a schema
// reaches, and compares a run with one of Zod. AVA fails a file that leaves a rejection unhandled.
import { setImmediate as nextTurn } from 'node:timers/promises';
import { validateWith } from '@paxakos/schemas/internal';
import test from 'ava';
import { z } from 'zod';
import * as mini from 'zod/mini';
import { z as z3 } from 'zod/v3';
import { z as oldest3 } from 'zod-3.24';
import { z as oldest4 } from 'zod-4.0';
import * as oldestMini from 'zod-4.0/mini';

type Check = () => boolean | Promise<boolean>;

const classic = (zod: typeof z) => (check: Check) =>
  zod.object({
    name: zod.string().min(2).refine(check).refine(check),
    size: zod.enum(['s', 'm']).default('s'),
    at: zod.instanceof(Date),
    list: zod.array(zod.lazy(() => zod.discriminatedUnion('kind', [zod.object({ kind: zod.literal('a') })]))),
    text: zod.string().transform((text) => text.trim()),
  });

const small = (zod: typeof mini) => (check: Check) =>
  zod.object({
    name: zod.string().check(zod.minLength(2), zod.refine(check), zod.refine(check)),
    size: zod._default(zod.enum(['s', 'm']), 's'),
    at: zod.instanceof(Date),
  }) as never as z.ZodType;

const libraries = {
  'Zod 3.24': classic(oldest3 as never),
  'Zod 3': classic(z3 as never),
  'Zod 4.0': classic(oldest4 as never),
  'Zod 4': classic(z),
  'Zod Mini 4.0': small(oldestMini as never),
  'Zod Mini': small(mini),
};

const checks: Record<string, Check> = { synchronous: () => true, asynchronous: () => nextTurn(true) };
const valid = { name: 'ada', at: new Date(0), list: [{ kind: 'a' }], text: ' x ' };
const invalid = { name: 'a', size: 'l', at: 0, list: [{ kind: 'b' }], text: 1 };

/** Returns the own properties of each object that a schema reaches without a getter. */
function propertiesIn(schema: object): Map<object, unknown[]> {
  const found = new Map<object, unknown[]>([[schema, []]]);
  for (const [owner, values] of found)
    for (const key of Reflect.ownKeys(owner)) {
      const field = Object.getOwnPropertyDescriptor(owner, key) ?? {};
      const { value } = field;
      values.push(key, value ?? Reflect.get(field, 'get'));
      if (typeof value === 'object' && value !== null && !found.has(value)) found.set(value, []);
    }
  return found;
}

/** Zod fills its own caches in the first runs. */
async function resultsOfZod(schema: z.ZodType): Promise<unknown[]> {
  return [await schema['~standard'].validate(valid), await schema['~standard'].validate(invalid)];
}

for (const [library, schemaOf] of Object.entries(libraries)) {
  for (const [kind, check] of Object.entries(checks))
    test(`H118: with ${library}, a schema with ${kind} checks stays as it is, and gives the results of Zod`, async (t) => {
      const schema = schemaOf(check);
      const expected = await resultsOfZod(schema);
      const before = propertiesIn(schema);
      t.deepEqual([await validateWith(schema, valid), await validateWith(schema, invalid)], expected);
      const after = propertiesIn(schema);
      const changed = [...before].flatMap(([owner, former]) => {
        const now = after.get(owner) ?? [];
        return now.flatMap((value, at) => (Object.is(value, former[at]) ? [] : [now[at - (at % 2)]]));
      });
      t.deepEqual(changed, []);
    });

  test(`H118: two rejections in a frozen schema of ${library} reach only the caller`, async (t) => {
    let isDown = false;
    const schema = schemaOf(() => (isDown ? Promise.reject(new Error('the service is down')) : true));
    const expected = await resultsOfZod(schema);
    for (const owner of propertiesIn(schema).keys()) if (!(owner instanceof RegExp)) Object.freeze(owner);
    t.deepEqual([validateWith(schema, valid), validateWith(schema, invalid)], expected);
    isDown = true;
    for (const _ of ['first', 'later'])
      await t.throwsAsync(async () => validateWith(schema, valid), { message: 'the service is down' });
    await nextTurn();
  });

  test(`H118: a valid value passes each check of ${library} once`, async (t) => {
    for (const result of [true, Promise.resolve(true)]) {
      let calls = 0;
      const schema = schemaOf(() => {
        calls += 1;
        return result;
      });
      // The first run may have to find out that the schema is asynchronous.
      await validateWith(schema, valid);
      calls = 0;
      await validateWith(schema, valid);
      t.is(calls, 2);
    }
  });
}

test('H118: a frozen schema without a function of the application refuses a value', (t) => {
  const schema = z.object({ name: z.string() });
  const expected = schema['~standard'].validate({});
  t.deepEqual(validateWith(Object.freeze(schema), {}), expected);
});

test('H118: a run leaves the registry of Zod alone, and its messages find the metadata', (t) => {
  const error = ({ inst }: { inst?: unknown }) => `${z.globalRegistry.get(inst as never)?.title} is missing`;
  const name = z.string({ error }).check(z.meta({ id: 'name', title: 'The name' }));
  t.like(validateWith(z.object({ name }).refine(Boolean), {}), { issues: [{ message: 'The name is missing' }] });
  t.is(z.globalRegistry._idmap.get('name'), name);
});

test('H118: an object that occurs twice in a value does not count as a cycle', async (t) => {
  const tag = z.object({ name: z.string().refine(() => nextTurn(true)) });
  const inner = z.object({ tag, unread: z.object({}).optional() });
  const item = inner.transform((value) => value.tag.name);
  const shared = { tag: { name: 'ada' } };
  t.deepEqual(await validateWith(z.array(item), [shared, shared]), { value: ['ada', 'ada'] });
});

test('H118: a subclass of Zod 3 keeps its constructor and its private fields', (t) => {
  class Exactly extends z3.ZodType<string> {
    readonly #text: string;

    constructor(text: string) {
      super({});
      this.#text = text.toLowerCase();
    }

    _parse({ data }: z3.ParseInput) {
      return data === this.#text ? z3.OK(data) : z3.INVALID;
    }
  }
  t.deepEqual(validateWith(new Exactly('ADA').refine(Boolean), 'ada'), { value: 'ada' });
});

test('H118: a simple part of Zod 4 keeps a rule that a subclass has given it', (t) => {
  class Absent extends z.ZodAny {
    constructor() {
      super({ type: 'any' });
      this._zod.run = (payload, context) => z.undefined()._zod.run(payload, context);
    }
  }
  const schema = z.object({ name: new Absent() }).refine(Boolean);
  t.like(validateWith(schema, { name: 'ada' }), { issues: [{ path: ['name'] }] });
});

test('H118: a refinement may be a function of Zod, and a getter may name a schema that does not exist yet', (t) => {
  const isShort = z.function({ input: [z.string()] }).implement((text) => text.length < 4);
  const pending = z.object({
    get next() {
      return later;
    },
  });
  const schema = z.object({ name: z.string().refine(isShort), pending: pending.optional() });
  t.deepEqual(validateWith(schema, { name: 'ada' }), { value: { name: 'ada' } });
  const later = z.number();
  t.like(validateWith(schema, { name: 'ada', pending: { next: 1 } }), { value: { pending: { next: 1 } } });
});
