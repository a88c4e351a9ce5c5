// Says for each function that Zod exports how to build a schema with it, and which values that schema may accept.
import type { Zod } from '../zod-versions.ts';

export type Sample = readonly [schema: Zod, value: () => unknown];

/** What a recipe needs. Every choice comes from the seed. */
export interface Builder {
  readonly z: Zod;
  pick<Item>(this: void, ...items: readonly Item[]): Item;
  /** Builds any schema of the next level. */
  inner(): Sample;
  /** May add refinements to a schema. */
  refined(schema: Zod, isRecordKey?: boolean): Zod;
  /** Returns a function of the application, which may be asynchronous, or fail. */
  own(run: (...args: Zod[]) => unknown): Zod;
}

/** `make` is the exported function. */
export type Recipe = (make: Zod, b: Builder) => Sample;

const namesIn = (text: string): string[] => text.trim().split(/\s+/);
const each = (names: string, recipe: Recipe) => Object.fromEntries(namesIn(names).map((name) => [name, recipe]));
const leaf =
  (values: readonly unknown[], ...args: unknown[]): Recipe =>
  (make, b) => [make(...args), () => b.pick(...values)];
const check =
  (base: string, values: readonly unknown[], ...args: unknown[]): Recipe =>
  (make, b) => [b.z[base]().check(make(...args)), () => b.pick(...values)];
const around =
  (
    build: (make: Zod, schema: Zod, b: Builder) => Zod,
    outerValue: (value: () => unknown, b: Builder) => unknown = (value) => value(),
  ): Recipe =>
  (make, b) => {
    const [schema, value] = b.inner();
    return [build(make, schema, b), () => outerValue(value, b)];
  };
const orAbsent = (value: () => unknown, b: Builder) => b.pick(value(), value(), undefined, null);
const someKeys = (value: () => unknown, b: Builder) =>
  b.pick<object>({}, { a: value() }, { a: value(), b: value() }, { b: value(), c: 1 });
const fields =
  (build: (make: Zod, shape: Zod, b: Builder) => Zod): Recipe =>
  (make, b) => {
    const [[one, first], [two, second]] = [b.inner(), b.inner()];
    return [
      build(make, { a: one, b: two }, b),
      () => ({ a: first(), ...b.pick<object>({}, { b: second() }, { b: second(), c: 1 }) }),
    ];
  };
const keyOf = ({ z, pick }: Builder): Zod =>
  pick(z.string(), z.enum(['a', 'b']), z.literal('a'), z.union([z.literal('a'), z.literal('b')]));
const variants = (schema: Zod, { z }: Builder): Zod =>
  ['a', 'b'].map((kind) => z.object({ kind: z.literal(kind), a: schema }));
const variant = (value: () => unknown, b: Builder) => ({ kind: b.pick('a', 'b'), a: value() });
const unrelatedVariants = around((make, schema, b) => make([b.inner()[0], schema]));
/** Both variants accept most values, with different outputs, so the order of the variants matters. */
const overlappingVariants = fields((make, shape, { z }) => make([z.object(shape), z.object({ a: shape.a })]));
const boxed = (value: unknown) => ({ boxed: value });
const codecOf = (schema: Zod, b: Builder): Zod =>
  b.z.codec(schema, b.z.any(), { decode: b.own(boxed), encode: b.own((value) => value) });
const texts = ['', 'a', ' Ab ', 'abcd', 'ada@example.com', ' https://example.com ', '127.0.0.1', '::1', 'EUR', 'true'];
const numbers = [0, 1, -2, 2.5, 4, Number.NaN];
const file = new File(['a'], 'a.txt', { type: 'text/plain' });

export const recipes: Readonly<Record<string, Recipe>> = {
  ...each(
    `string ostring email url httpUrl emoji nanoid cuid cuid2 ulid xid ksuid ipv4 ipv6 cidrv4 cidrv6 base64 base64url e164 jwt mac
    hostname hex creditCard iban currencyCode stringbool`,
    leaf(texts),
  ),
  ...each(
    'guid uuid uuidv4 uuidv6 uuidv7',
    leaf([4, 6, 7].map((version) => `00000000-0000-${version}000-8000-000000000000`)),
  ),
  ...each(
    'iso.date iso.time iso.datetime iso.duration',
    leaf(['2020-01-01', '10:00:00', '2020-01-01T10:00:00Z', 'P1D']),
  ),
  ...each('number onumber int float32 float64 int32 uint32 nan', leaf(numbers)),
  ...each('coerce.string coerce.number coerce.boolean coerce.bigint coerce.date', leaf([1, '1', null])),
  ...each('bigint int64 uint64', leaf([1n, -1n])),
  ...each('boolean oboolean', leaf([true, false])),
  ...each('null undefined void never', leaf([null, undefined])),
  ...each('any unknown json', leaf([1, { a: [null] }, undefined])),
  // Zod wraps a valid function, and two wrappers are never equal. In Zod 4.0, the result of `function` is no schema.
  ...each('function _function', (make, b) => ['safeParse' in make() ? make() : b.z.never(), () => 1]),
  date: leaf([new Date(0)]),
  symbol: leaf([Symbol.iterator]),
  file: leaf([file]),
  hash: leaf(['0'.repeat(32)], 'md5'),
  literal: leaf(['a'], 'a'),
  enum: leaf(['a', 'b'], ['a', 'b']),
  nativeEnum: leaf([1, 2], { a: 1 }),
  instanceof: leaf([new Date(0), {}], Date),
  stringFormat: leaf(texts, 'short', (text: string) => text.length < 5),
  fromJSONSchema: leaf([{}, { a: 1 }], { type: 'object', properties: { a: { type: 'number', default: 2 } } }),
  deserialize: (make, b) => [
    make(b.z.serialize(b.z.object({ a: b.z._default(b.z.number(), 2) }))),
    () => b.pick<object>({}, { a: 1 }),
  ],
  templateLiteral: (make, b) => [make(['a', b.refined(b.z.int())]), () => b.pick('a1', 'a1.5')],
  keyof: (make, b) => [make(b.z.object({ a: b.z.any() })), () => b.pick('a', 'b')],
  transform: (make, b) => [make(b.own(Boolean)), () => b.pick(...texts)],
  // Zod 3.24.0 does not await this function.
  custom: (make, b) => [make(b.z.core ? b.own(Boolean) : Boolean), () => b.pick(...texts)],
  ...each('lt lte gt gte minimum maximum multipleOf', check('number', numbers, 2)),
  ...each('positive negative nonpositive nonnegative', check('number', numbers)),
  ...each('minSize maxSize size', check('file', [file], 1)),
  ...each('minLength maxLength length', check('string', texts, 4)),
  ...each('lowercase uppercase normalize trim toLowerCase toUpperCase slugify', check('string', texts)),
  ...each('includes startsWith endsWith describe', check('string', texts, 'a')),
  meta: check('string', texts, { title: 'a' }),
  regex: check('string', texts, /a/),
  mime: check('file', [file], ['text/plain']),
  overwrite: check('string', texts, (text: string) => `${text}!`),
  property: fields((make, shape, b) => b.z.looseObject({}).check(make('a', shape.a))),
  properties: fields((make, shape, b) => b.z.looseObject({}).check(...[make(shape)].flat())),
  refine: around((make, schema, b) =>
    schema.check(make(b.own(Boolean), b.pick<object>({ abort: true }, { when: () => true }, { path: ['a'] }))),
  ),
  check: around((make, schema, b) =>
    schema.check(make(b.own(({ value, issues }) => void (value || issues.push({ code: 'custom' }))))),
  ),
  superRefine: around((make, schema, b) =>
    schema.check(make(b.own((value, context) => void (value || context.addIssue('is empty'))))),
  ),
  ...each(
    'optional exactOptional nullable nullish nonoptional success readonly clone compile input output',
    around((make, schema) => make(schema), orAbsent),
  ),
  ...each(
    '_default prefault catch',
    around(
      (make, schema, b) =>
        make(
          schema,
          b.pick<unknown>('a', () => 1),
        ),
      orAbsent,
    ),
  ),
  // The output of Zod 3 is a promise, which cannot be compared.
  promise: (make, b) => [
    b.z.core
      ? make(b.refined(b.z.string()))
      : make(b.z.any()).transform((output: Promise<unknown>) => void output.catch(() => {})),
    () => b.pick<unknown>('a', 1),
  ],
  withParser: (make, b) => [make(b.refined(b.z.string()), () => b.z.core.INVALID), () => 'a'],
  toZod: around((make, schema) => make()(schema)),
  lazy: around(
    (make, schema, b) => {
      const tree: Zod = make(() => b.z.object({ a: schema, next: b.z.optional(tree) }));
      return tree;
    },
    (value) => ({ a: value(), next: { a: value() } }),
  ),
  array: around(
    (make, schema) => make(schema),
    (value, b) => b.pick([value(), value()], Array(2).fill(value())),
  ),
  tuple: around(
    (make, schema, b) => make([schema, b.z.optional(schema)]),
    (value, b) => b.pick([], [value()], [value(), value()]),
  ),
  set: around(
    (make, schema) => make(schema),
    (value) => new Set([value(), value()]),
  ),
  map: around(
    (make, schema, b) => make(b.refined(keyOf(b)), schema),
    (value, b) => new Map(Object.entries(someKeys(value, b))),
  ),
  ...each(
    'record partialRecord looseRecord',
    around((make, schema, b) => make(b.refined(keyOf(b), true), schema), someKeys),
  ),
  ...each(
    'object strictObject looseObject',
    fields((make, shape) => make(shape)),
  ),
  'late.object': fields((make, shape) => make(() => shape)),
  ...each(
    'partial exactPartial required pick omit',
    fields((make, shape, b) => make(b.z.object(shape), { b: true })),
  ),
  ...each(
    'extend safeExtend',
    fields((make, shape, b) => make(b.z.object({ a: shape.a }), { b: shape.b })),
  ),
  // Before Zod 4.5, `merge` takes a shape.
  merge: fields((make, { a, b }, { z }) => make(z.object({ a }), z.core.version.minor < 5 ? { b } : z.object({ b }))),
  // Zod refuses an object with a refinement at any depth.
  deepPartial: (make, b) => [make(b.z.object({ a: b.refined(b.z.string()) })), () => someKeys(() => 'a', b)],
  catchall: fields((make, shape, b) => make(b.z.object({ a: shape.a }), shape.b)),
  intersection: fields((make, shape, b) => make(b.z.object({ a: shape.a }), b.z.object({ b: shape.b }))),
  ...each('union xor', (make, b) => b.pick(unrelatedVariants, overlappingVariants)(make, b)),
  discriminatedUnion: around((make, schema, b) => make('kind', variants(schema, b)), variant),
  getDiscriminatedOption: around(
    (make, schema, b) => make(b.z.discriminatedUnion('kind', variants(schema, b)), 'a'),
    variant,
  ),
  ...each(
    'pipe pipeline',
    around((make, schema, b) => make(schema, b.refined(b.z.any()))),
  ),
  preprocess: around((make, schema, b) =>
    make(
      b.own((value) => value),
      schema,
    ),
  ),
  ...each(
    'effect transformer',
    around((make, schema, b) => make(schema, { type: 'transform', transform: b.own(boxed) })),
  ),
  codec: around((_, schema, b) => codecOf(schema, b)),
  invertCodec: around((make, schema, b) => make(codecOf(schema, b))),
};

/** The exported functions that build neither a schema nor a check. */
const helpers =
  namesIn(`defaultErrorMap setErrorMap getErrorMap makeIssue addIssueToContext isAborted isDirty isValid isAsync getParsedType
  datetimeRegex quotelessJson registry config treeifyError prettifyError formatError flattenError toJSONSchema parse parseAsync safeParse
  safeParseAsync encode decode encodeAsync decodeAsync safeEncode safeDecode safeEncodeAsync safeDecodeAsync memoizer validate validateAsync
  serialize`);

/** Returns the functions of Zod that build schemas and checks, by name. Classes are left out, because these functions create their instances. */
export const constructorsOf = (z: Zod): [string, Zod][] =>
  ['', 'iso', 'coerce', 'late'].flatMap((group) =>
    Object.entries((group === '' ? z : z[group]) ?? {})
      .filter(([name, value]) => typeof value === 'function' && /^_?[a-z]/.test(name) && !helpers.includes(name))
      .map(([name, value]): [string, Zod] => [group === '' ? name : `${group}.${name}`, value]),
  );
