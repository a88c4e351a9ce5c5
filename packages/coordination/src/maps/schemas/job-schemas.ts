import { type Clock, InvalidError } from '@paxakos/core/contracts';
import { issuesText } from '@paxakos/schemas/internal';
import { andThen } from '../../shared/and-then.ts';
import { warnOnce } from '../../shared/warn-once.ts';
import { recipeCodec } from '../../state/entries/recipe-codec.ts';
import { jobPrefixOf } from '../../state/jobs/job-plans.ts';
import type { JobsOptions } from './job-types.ts';
import { checkedSchema, MapSchema } from './map-schema.ts';
import type { ValueSchema } from './value-schema.ts';

interface ValidJob {
  readonly data: unknown;
}

/** Throws an `InvalidError` if the option `jobs` is invalid. */
export function checkJobs(jobs: JobsOptions): void {
  if (typeof jobs !== 'object' || jobs === null || Array.isArray(jobs))
    throw new InvalidError('jobs', jobs, 'pass the kinds of the jobs, such as { mail: true }');
  for (const [kind, schema] of Object.entries(jobs)) {
    jobPrefixOf('jobs', kind);
    checkedSchema(`jobs.${kind}`, schema);
  }
}

/** The kinds in the option `jobs`. A schema treats the `data` of a job as the value of a map: a plan stores its output, and a read adds its defaults. */
export class JobSchemas {
  readonly #schemas = new Map<string, MapSchema<unknown> | undefined>();
  readonly #declared: JobsOptions;

  constructor(jobs: JobsOptions, clock: Clock, report: (reason: string) => void) {
    this.#declared = jobs;
    const warn = warnOnce(report);
    for (const [kind, schema] of Object.entries(jobs)) {
      const onProblem = (problem: string): void => {
        const reason = `the schema of the jobs of kind ${kind} ${problem}`;
        warn(reason, `${reason}: use a synchronous schema that accepts the stored jobs, and has constant defaults`);
      };
      const parts = { clock, onProblem, decode: (bytes: Uint8Array) => recipeCodec.decode(bytes) };
      this.#schemas.set(kind, typeof schema === 'boolean' ? undefined : new MapSchema(schema, parts));
    }
  }

  /** Throws an `InvalidError` if the kind is not declared. */
  checkKind(call: string, kind: string): void {
    if (this.#schemas.has(kind)) return;
    const declared = [...this.#schemas.keys()].join(', ') || 'no kind';
    throw new InvalidError(`${call}: the kind`, kind, `add it to the option jobs, which has ${declared}`);
  }

  /** Returns the data to store, or a promise of it if the schema is asynchronous. Fails with an `InvalidError` if the kind or the data is refused. */
  validate(kind: string, data: unknown): ValidJob | Promise<ValidJob> {
    this.checkKind('plan', kind);
    const schema = this.#schemas.get(kind);
    if (schema === undefined) return { data };
    return andThen(
      () => schema.validate(data),
      (result) => {
        if (result.issues === undefined) return { data: result.value };
        const { issues } = result;
        const refusal = new InvalidError('plan.data', undefined, issuesText(issues), `is refused for the kind ${kind}`);
        throw Object.assign(refusal, { issues });
      },
    );
  }

  /** Like `validate`, for a transaction, which cannot wait. */
  validateAtOnce(kind: string, data: unknown): unknown {
    const valid = this.validate(kind, data);
    if (!(valid instanceof Promise)) return valid.data;
    valid.catch(() => {});
    throw new InvalidError(`jobs.${kind}`, undefined, 'a transaction needs a synchronous schema', 'is asynchronous');
  }

  /** Returns the schema of a declared kind, as it was passed. */
  schemaOf(kind: string): ValueSchema | undefined {
    return checkedSchema(`jobs.${kind}`, this.#declared[kind]);
  }

  /** Resolves to stored data with the defaults of its absent fields. Never rejects because of the schema. */
  async read(kind: string, data: unknown): Promise<unknown> {
    const schema = this.#schemas.get(kind);
    if (schema === undefined) return data;
    if (data !== undefined) return schema.read(recipeCodec.encode(data));
    // The job was planned without the schema, which may have a default for the whole data.
    const result = await schema.attemptStored(() => undefined);
    return result !== undefined && result.issues === undefined ? result.value : undefined;
  }
}
