// The types that the option `jobs` gives to the calls for jobs. `Jobs` is always the type of that option, or `unknown` without it.
import type { IfAbsent, PlanOptions, TransactionPlanner } from '../../state/jobs/job-plans.ts';
import type { InputSchema, ValueSchema } from './value-schema.ts';

/**
 * The kinds of jobs, by name. Each has a schema that validates and types its `data`, or `true` to allow any data. The type is `boolean`, because the
 * compiler widens `true` in a variable. `false` is refused at the start.
 */
export type JobsOptions = Readonly<Record<string, boolean | ValueSchema>>;

/** The `data` that a handler receives from a kind with this schema. */
export type JobData<Schema> = Schema extends ValueSchema<infer Data> ? Data : unknown;

/** The parts of a type that JSON cannot hold. The depth has a limit, because a type may be recursive. */
export type NonJsonParts<Data, Depth extends readonly 0[] = []> = unknown extends Data
  ? never
  : Data extends Date | bigint | ReadonlyMap<unknown, unknown> | ReadonlySet<unknown> | ArrayBufferView
    ? Data
    : Depth['length'] extends 6
      ? never
      : Data extends object
        ? NonJsonParts<Data extends readonly (infer Item)[] ? Item : Data[keyof Data], [...Depth, 0]>
        : never;

/**
 * The `data` that `plan` accepts for a kind with this schema. If the schema declares no input, or accepts anything, it is `JobData`. A job stores the
 * output of its schema, so no data fits a schema whose output is no JSON.
 */
export type JobInput<Schema> = [NonJsonParts<JobData<Schema>>] extends [never]
  ? Schema extends InputSchema<infer Input>
    ? unknown extends Input
      ? JobData<Schema>
      : Input
    : unknown
  : { readonly 'the schema of this kind must return JSON, but returns': NonJsonParts<JobData<Schema>> };

/** The options of `plan` for a kind with this schema. */
export type PlanOptionsOf<Schema> = PlanOptions<JobInput<Schema>> & { readonly data: JobInput<Schema> };

/** The last argument of `plan` for a kind with this schema. `data` is required, unless the schema accepts `undefined`. */
export type PlanArguments<Schema, More = unknown> =
  | [options: PlanOptionsOf<Schema> & More]
  | (undefined extends JobInput<Schema> ? [options?: (PlanOptions<JobInput<Schema>> & More) | undefined] : never);

/** The last argument of a `plan` that returns whether it has stored the job. */
export type IfAbsentOptions<Schema, More = unknown> =
  | (PlanOptionsOf<Schema> & IfAbsent & More)
  | (undefined extends JobInput<Schema> ? PlanOptions<JobInput<Schema>> & IfAbsent & More : never);

/** A kind whose jobs a call reads or changes. A literal must be declared. A `string` is allowed, because `jobKinds` lists the kinds of all processes. */
export type KnownKind<Jobs, Kind extends string> = string extends Kind
  ? Kind
  : Kind extends keyof Jobs | `paxakos/${string}`
    ? Kind
    : keyof Jobs & string;

/** A `TransactionPlanner` that knows the declared kinds. Its `plan` also throws `InvalidError` (`PAXAKOS_INVALID`) if the schema refuses `data`. */
export interface TypedJobPlanner<Jobs> {
  plan<Kind extends keyof Jobs & string>(
    this: void,
    kind: Kind,
    key: string,
    options: IfAbsentOptions<Jobs[Kind]>,
  ): boolean;
  plan<Kind extends keyof Jobs & string>(
    this: void,
    kind: Kind,
    key: string,
    ...options: PlanArguments<Jobs[Kind]>
  ): void;
  cancel<Kind extends string>(this: void, kind: KnownKind<Jobs, Kind>, key: string): void;
}

/** The second argument of a transaction's function. */
export type JobPlannerOf<Jobs> = unknown extends Jobs ? TransactionPlanner : TypedJobPlanner<Jobs>;
