// A read needs only the defaults of a schema. Zod can give them without its refinements, which may ask other services.
import { runSchema, zodOf, zodPartsOf } from '@paxakos/schemas/internal';
import type { SchemaResult, ValueSchema } from './value-schema.ts';

type Result = SchemaResult<unknown>;
type Definition = { readonly discriminator?: string; readonly options?: readonly unknown[] };

/**
 * Returns a schema with the same defaults and no refinements, if there is one. The result is still asynchronous if the schema has an asynchronous
 * transform, or comes from Zod 4.0.
 */
export function withoutChecks(schema: ValueSchema): ValueSchema | undefined {
  try {
    return uncheckedZod(schema);
  } catch {
    // A private part of Zod has another form. Reads then run the schema as it is.
    return undefined;
  }
}

function uncheckedZod(schema: ValueSchema): ValueSchema | undefined {
  const zod = zodOf(schema);
  if (zod !== undefined && zod._zod === undefined) return unrefined(schema) as ValueSchema;
  // Zod Mini, which has no `refine`, takes the plain way.
  if (zod?.refine === undefined || mayChooseByChecks(schema)) return undefined;
  const validate = (value: unknown): Result | Promise<Result> =>
    runSchema(schema, value, false, false, { skipChecks: true });
  return { '~standard': { version: 1, validate } };
}

const simpleTypes: ReadonlySet<string> = new Set([
  'string',
  'number',
  'boolean',
  'null',
  'undefined',
  'literal',
  'enum',
]);

/** Returns the variants of a union without a discriminator, and none for any other part. The name of the type is not needed, so Zod may change it. */
const variantsOf = ({ discriminator, options }: Definition): readonly unknown[] =>
  discriminator === undefined && Array.isArray(options) ? options : [];

/** Returns true if refinements may decide which variant of a union applies: a union without a discriminator takes the first variant that passes. */
function mayChooseByChecks(schema: ValueSchema): boolean {
  const { isWhole, parts } = zodPartsOf(schema, true);
  const isCompound = (option: unknown): boolean => !simpleTypes.has(Object(option)._zod?.def.type);
  // A part without a definition may be a union, or contain one.
  const chooses = (def: Definition | undefined): boolean =>
    def === undefined || variantsOf(def).filter(isCompound).length > 1;
  return !isWhole || parts.some(({ _zod }) => _zod !== undefined && chooses(_zod.def));
}

/**
 * Copies a part of a Zod 3 schema without its refinements. A union without a discriminator is kept as it is, because its refinements choose the
 * variant.
 */
function unrefined(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(unrefined);
  if (part instanceof Map) return new Map(Array.from(part, ([key, each]) => [key, unrefined(each)]));
  const { _def: def, constructor: Type } = Object(part);
  if (def?.typeName === undefined || variantsOf(def).length > 0) return part;
  if (def.effect?.type === 'refinement') return unrefined(def.schema);
  const copy = mapped(def);
  // These parts are made on demand, because a schema may contain itself.
  if (def.typeName === 'ZodObject') copy['shape'] = () => mapped(def.shape());
  if (def.typeName === 'ZodLazy') copy['getter'] = () => unrefined(def.getter());
  return rebuilt(Type, copy) ?? part;
}

/** Builds a part of a Zod 3 schema. Returns `undefined` if that fails, because the constructor of a subclass may take other parameters. */
function rebuilt(Type: new (def: object) => object, def: object): object | undefined {
  try {
    const part = new Type(def);
    return 'safeParse' in part ? part : undefined;
  } catch {
    return undefined;
  }
}

const mapped = (parts: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(parts).map(([key, part]) => [key, unrefined(part)]));
