// A read needs only the defaults of a schema. Zod can give them without its refinements, which may ask other services.
import { type ZodPayload, zodOf, zodPartsOf, zodRunOf } from '@paxakos/core/plugin-kit';
import type { SchemaResult, ValueSchema } from './value-schema.ts';

type Result = SchemaResult<unknown>;
type Definition = { readonly type?: string; readonly discriminator?: string; readonly options?: readonly unknown[] };

/**
 * Returns a schema with the same defaults and no refinements, if there is one. The result is still asynchronous if the schema has an asynchronous
 * transform, or comes from Zod 4.0.
 */
export function withoutChecks(schema: ValueSchema): ValueSchema | undefined {
  try {
    return uncheckedZod(schema);
  } catch {
    // Copying a schema of Zod 3 calls its constructors, and that of a subclass may take other parameters and throw.
    return undefined;
  }
}

function uncheckedZod(schema: ValueSchema): ValueSchema | undefined {
  const zod = zodOf(schema);
  if (zod !== undefined && zod._zod === undefined) return unrefined(schema) as ValueSchema;
  const run = zodRunOf(zod);
  if (run === undefined || mayChooseByChecks(schema)) return undefined;
  const resultIn = ({ value, issues }: ZodPayload): Result =>
    issues.length > 0 ? { issues: issues as never } : { value };
  const validate = (value: unknown): Result | Promise<Result> => {
    const payload = run({ value, issues: [] }, { skipChecks: true });
    return 'then' in payload ? payload.then(resultIn) : resultIn(payload);
  };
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

/** Returns true if refinements may decide which variant of a union applies: a union without a discriminator takes the first variant that passes. */
function mayChooseByChecks(schema: ValueSchema): boolean {
  const { isWhole, parts } = zodPartsOf(schema, true);
  const isCompound = (option: unknown): boolean => !simpleTypes.has(Object(option)._zod?.def.type);
  const chooses = ({ type, discriminator, options }: Definition = {}): boolean =>
    type === 'union' && discriminator === undefined && (options ?? []).filter(isCompound).length > 1;
  return !isWhole || parts.some(({ _zod }) => chooses(_zod?.def));
}

/**
 * Copies a part of a Zod 3 schema without its refinements. A union without a discriminator is kept as it is, because its refinements choose the
 * variant.
 */
function unrefined(part: unknown): unknown {
  if (Array.isArray(part)) return part.map(unrefined);
  if (part instanceof Map) return new Map(Array.from(part, ([key, each]) => [key, unrefined(each)]));
  const { _def: def, constructor: Type } = Object(part);
  if (def?.typeName === undefined || def.typeName === 'ZodUnion') return part;
  if (def.effect?.type === 'refinement') return unrefined(def.schema);
  const copy = mapped(def);
  // These parts are made on demand, because a schema may contain itself.
  if (def.typeName === 'ZodObject') copy['shape'] = () => mapped(def.shape());
  if (def.typeName === 'ZodLazy') copy['getter'] = () => unrefined(def.getter());
  return new Type(copy);
}

const mapped = (parts: object): Record<string, unknown> =>
  Object.fromEntries(Object.entries(parts).map(([key, part]) => [key, unrefined(part)]));
