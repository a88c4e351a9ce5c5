// Runs schemas without unhandled rejections. Zod's `validate` first tries a synchronous run, and drops the promise of an asynchronous check. If
// that promise rejects, the process ends.
import { withHandledPromises, zodPromiseCount } from './zod-promises.ts';

/** The result of a Standard Schema. Not for plugins. */
export type Validation =
  | { readonly value: unknown; readonly issues?: undefined }
  | { readonly issues: readonly { readonly message: string }[] };

/** The part of a Standard Schema that validates. Not for plugins. */
export interface Validator<Result = Validation> {
  readonly '~standard': { validate(value: unknown): Result | Promise<Result> };
}

/** The value and the issues that Zod 4 passes through one validation. Not for plugins. */
export interface ZodPayload {
  readonly value: unknown;
  readonly issues: readonly unknown[];
}

interface Parsed {
  readonly data?: unknown;
  readonly error?: Pick<Validation, 'issues'>;
}

/** The parts of a schema of Zod 3 or 4 that paxakos uses. Not for plugins. */
export interface ZodSchema {
  /** The API that Zod 4 offers to libraries. `run` returns a promise only if one of the checks is asynchronous. */
  readonly _zod?: { run?: Run };
  readonly refine?: unknown;
  safeParse(value: unknown): Parsed;
  safeParseAsync(value: unknown): Promise<Parsed>;
}

type Run = (payload: ZodPayload, context: object) => ZodPayload | Promise<ZodPayload>;

const resultOf = ({ data, error }: Parsed): Validation =>
  error?.issues === undefined ? { value: data } : { issues: error.issues };

/** Returns the schema if it comes from Zod. Not for plugins. */
export function zodOf(schema: Validator): ZodSchema | undefined {
  const standard = schema['~standard'];
  const isZod = Object(standard).vendor === 'zod' && 'safeParseAsync' in schema;
  return isZod ? (schema as unknown as ZodSchema) : undefined;
}

const isMini = (zod: ZodSchema): boolean => !('refine' in zod);

/**
 * Returns the `run` function of a Zod 4 schema, with rejection handlers on its promises. Returns `undefined` for Zod Mini, whose `run` cannot
 * await a transform. Not for plugins.
 */
export const zodRunOf = (zod: ZodSchema | undefined): Run | undefined =>
  zod === undefined || isMini(zod) ? undefined : withHandledPromises(zod)._zod?.run;

/**
 * Like the schema's `validate`, but handles the promises that Zod drops, and never changes the schema. `isAsync` skips the synchronous attempt.
 * With `isProbe`, a Zod 3 schema that turns out to be asynchronous is not run again, and its result is a placeholder. Not for plugins.
 */
export function runSchema(
  schema: Validator,
  value: unknown,
  isAsync: boolean | undefined,
  isProbe = false,
): Validation | Promise<Validation> {
  const original = zodOf(schema);
  if (original === undefined) return schema['~standard'].validate(value);
  const zod = withHandledPromises(original);
  const parseAsync = (): Promise<Validation> => zod.safeParseAsync(value).then(resultOf);
  if (isAsync) return parseAsync();
  const promises = zodPromiseCount();
  try {
    const result = attempt(zod, value, parseAsync);
    // `safeParse` may take a promise for a value, as in a `preprocess` of Zod 3. Only `run` awaits promises.
    if ('then' in result || zodPromiseCount() === promises || zodRunOf(original)) return result;
  } catch (error) {
    // A part that could not be copied does not count its promises. Zod 3's error for such a promise has neither a class nor a code.
    const { constructor: type, message } = Object(error);
    if (zodPromiseCount() === promises && type?.name !== '$ZodAsyncError' && !/synchronous parse/i.test(message))
      throw error;
  }
  // With `isProbe`, a Zod 3 schema is not run again, because that would repeat the side effects of its checks, such as requests to services.
  return isProbe && zod._zod === undefined ? Promise.resolve({ issues: [] }) : parseAsync();
}

/** Runs the schema, synchronously if possible. Throws if Zod meets a promise that it cannot await. */
function attempt(
  zod: ZodSchema,
  value: unknown,
  parseAsync: () => Promise<Validation>,
): Validation | Promise<Validation> {
  const run = zod._zod?.run;
  if (run === undefined || isMini(zod)) return resultOf(zod.safeParse(value));
  const payload = run({ value, issues: [] }, {});
  // A failed validation is repeated through Zod's public API, because only that API adds the messages to the issues.
  if (!('then' in payload))
    return payload.issues.length > 0 ? resultOf(zod.safeParse(value)) : { value: payload.value };
  return payload.then((ended) => (ended.issues.length > 0 ? parseAsync() : { value: ended.value }));
}

const returnsPromises = new WeakSet<object>();

/** Calls `runSchema`, and remembers whether the schema is asynchronous, so that the caller need not. Not for plugins. */
export function validateWith<Result>(schema: Validator<Result>, value: unknown): Result | Promise<Result> {
  const result = runSchema(schema as Validator, value, returnsPromises.has(schema));
  if ('then' in result) returnsPromises.add(schema);
  return result as Result | Promise<Result>;
}
