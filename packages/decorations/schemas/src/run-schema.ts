// Runs schemas without unhandled rejections. Zod's `validate` first tries a synchronous run, and drops the promise of an asynchronous check. If
// that promise rejects, the process ends. Each result comes from Zod's `safeParse` or `safeParseAsync`.
import { withHandledPromises, zodPromiseCount } from './zod-promises.ts';

/** The result of a Standard Schema. */
export type Validation =
  | { readonly value: unknown; readonly issues?: undefined }
  | { readonly issues: readonly { readonly message: string }[] };

/** The part of a Standard Schema that validates. */
export interface Validator<Result = Validation> {
  readonly '~standard': { validate(value: unknown): Result | Promise<Result> };
}

interface Parsed {
  readonly data?: unknown;
  readonly error?: Pick<Validation, 'issues'>;
}

/** The parts of a schema of Zod 3 or 4 that paxakos uses. */
export interface ZodSchema {
  readonly _zod?: object;
  readonly refine?: unknown;
  safeParse(value: unknown, params?: object): Parsed;
  safeParseAsync(value: unknown, params?: object): Promise<Parsed>;
}

const resultOf = ({ data, error }: Parsed): Validation =>
  error?.issues === undefined ? { value: data } : { issues: error.issues };

/** Returns the schema if it comes from Zod. */
export function zodOf(schema: Validator): ZodSchema | undefined {
  const standard = schema['~standard'];
  const isZod = Object(standard).vendor === 'zod' && 'safeParseAsync' in schema;
  return isZod ? (schema as unknown as ZodSchema) : undefined;
}

/**
 * Like the schema's `validate`, but handles the promises that Zod drops, and never changes the schema. `isAsync` skips the synchronous attempt.
 * With `isProbe`, a Zod 3 schema that turns out to be asynchronous is not run again, and its result is a placeholder. Zod gets `params` as the
 * second argument of its methods.
 */
export function runSchema(
  schema: Validator,
  value: unknown,
  isAsync: boolean | undefined,
  isProbe = false,
  params?: object,
): Validation | Promise<Validation> {
  const original = zodOf(schema);
  if (original === undefined) return schema['~standard'].validate(value);
  const zod = withHandledPromises(original);
  if (isAsync) return zod.safeParseAsync(value, params).then(resultOf);
  const promises = zodPromiseCount();
  try {
    const parsed = zod.safeParse(value, params);
    // A synchronous run may take a promise for a value, or skip the variant of a union that has returned one. So its result is then discarded.
    if (zodPromiseCount() === promises) return resultOf(parsed);
  } catch (error) {
    // A part that could not be copied does not count its promises. Zod 3's error for such a promise has neither a class nor a code.
    const { constructor: type, message } = Object(error);
    if (zodPromiseCount() === promises && type?.name !== '$ZodAsyncError' && !/synchronous parse/i.test(message))
      throw error;
  }
  if (isProbe && zod._zod === undefined) return Promise.resolve({ issues: [] });
  return runSchema(schema, value, true, false, params);
}

const returnsPromises = new WeakSet<object>();

/** Calls `runSchema`, and remembers whether the schema is asynchronous, so that the caller need not. */
export function validateWith<Result>(schema: Validator<Result>, value: unknown): Result | Promise<Result> {
  const result = runSchema(schema as Validator, value, returnsPromises.has(schema));
  if ('then' in result) returnsPromises.add(schema);
  return result as Result | Promise<Result>;
}
