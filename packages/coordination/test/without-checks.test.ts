// Goal: a read gets the defaults of an asynchronous schema if a private part of Zod is missing or changed. Method: each test changes one part, in a
// way that Zod itself survives, and reads a stored value.
import { zodPartsOf } from '@paxakos/schemas/internal';
import test, { type ExecutionContext } from 'ava';
import { z } from 'zod';
import { z as z3 } from 'zod/v3';
import { MapSchema } from '../src/maps/schemas/map-schema.ts';
import { withoutChecks } from '../src/maps/schemas/without-checks.ts';
import type { Zod } from './zod-versions.ts';

const stored = { name: 'ada', box: { size: 20 } };
const bytes = Buffer.from(JSON.stringify(stored));

/** This clock stands still, so no read exceeds its time limit. */
const clock = { now: () => 0, after: () => () => {} } as never;

function open(schema: Zod) {
  const warnings: string[] = [];
  const decode = (given: Uint8Array): unknown => JSON.parse(Buffer.from(given).toString());
  const onProblem = (reason: string): void => void warnings.push(reason);
  return { warnings, map: new MapSchema(schema, { clock, onProblem, decode }) };
}

async function assertReads(t: ExecutionContext, schema: Zod, expected: object): Promise<void> {
  const { map, warnings } = open(schema);
  t.deepEqual(await schema.parseAsync(stored), expected);
  t.deepEqual([await map.read(bytes), await map.read(bytes)], [expected, expected]);
  t.deepEqual(warnings, []);
}

const nameOf = (zod: Zod): Zod => zod.string().refine(async () => true);
const boxOf = (zod: Zod, kind: string, check: (size: number) => boolean): Zod =>
  zod.object({ size: zod.number().refine(check), kind: zod.string().default(kind) });
const large = { name: 'ada', box: { size: 20, kind: 'large' } };

const set = (owner: object | undefined, key: string, value?: unknown): unknown =>
  owner && Object.defineProperty(owner, key, { value });
const refuse = (): never => {
  throw new TypeError('other parameters');
};

const changes: Record<string, [Zod, (part: Zod) => unknown]> = {
  'def.type is missing': [z, ({ _zod }) => set(_zod?.def, 'type')],
  'a union has another def.type': [z, ({ _zod }) => _zod?.def.type === 'union' && set(_zod.def, 'type', 'anyOf')],
  'a union has no def': [z, ({ _zod }) => _zod?.def.type === 'union' && set(_zod, 'def')],
  'a union has another typeName': [z3, ({ _def }) => _def?.typeName === 'ZodUnion' && set(_def, 'typeName', 'AnyOf')],
  'each constructor throws': [z3, (part) => set(part, 'constructor', refuse)],
  'an inner constructor throws': [z3, (part) => part instanceof z3.ZodString && set(part, 'constructor', refuse)],
  'the constructors build something else': [z3, (part) => set(part, 'constructor', Object)],
};

for (const [title, [zod, change]] of Object.entries(changes))
  test(`H118: a read gets the defaults of the variant that the refinements choose if ${title}`, async (t) => {
    const box = zod.union([boxOf(zod, 'small', (size) => size < 10), boxOf(zod, 'large', (size) => size >= 10)]);
    const schema = zod.object({ name: nameOf(zod), box });
    // Zod reads some of these parts only in its first run.
    await schema.parseAsync(stored);
    for (const part of zodPartsOf(schema, true).parts) change(part);
    await assertReads(t, schema, large);
  });

for (const typeName of [undefined, 'Other'])
  test(`H118: the copy of a Zod 3 schema has the same defaults if each typeName is ${typeName}`, async (t) => {
    const schema = z3.object({ name: nameOf(z3), box: boxOf(z3, 'large', Boolean) });
    for (const { _def } of zodPartsOf(schema, true).parts) set(_def, 'typeName', typeName);
    t.deepEqual(await withoutChecks(schema)?.['~standard'].validate(stored), { value: large });
  });

test('H118: if Zod ignores skipChecks, a read gets the defaults, and a transaction warns that it gets none', async (t) => {
  const Ignoring: Zod = (z as Zod).core.$constructor('Ignoring', (part: Zod, def: Zod) => {
    z.ZodObject.init(part, def);
    const parse: Zod = part._zod.parse.bind(part._zod);
    part._zod.parse = (payload: object, context: object) => parse(payload, { ...context, skipChecks: undefined });
  });
  const schema = new Ignoring(z.object({ name: nameOf(z), box: boxOf(z, 'large', Boolean) }).def);
  await assertReads(t, schema, large);
  const { map, warnings } = open(schema);
  await map.validate(stored);
  await map.read(bytes);
  t.deepEqual(map.readAtOnce(bytes), stored);
  t.regex(warnings.join(), /a transaction reads its values without defaults/);
});
