import type { ValueSchema } from '@paxakos/coordination';
import { checkedSignal } from '@paxakos/coordination/internal';
import { checkWork, type JobSchemas, jobPrefixOf } from '@paxakos/coordination/internal/jobs';
import { InvalidError } from '@paxakos/core/contracts';
import { checkedInteger } from '@paxakos/core/plugin-kit';
import { issuesText, validateWith } from '@paxakos/schemas/internal';
import type { HandleOptions, JobRun } from '../jobs-api.ts';
import { checkedPolicy, policyNames, type RunPolicy } from '../runs/run-arguments.ts';

/** The arguments of `handle`, with all defaults filled in. `name` is the kind. */
export interface Handling extends RunPolicy {
  readonly concurrency: number;
  readonly replaced: 'abort' | 'finish';
  /** Validates the data of a job, and resolves to the data for the handler. Defined only if the options or the kind have a schema. */
  readonly checkData: ((data: unknown) => Promise<unknown>) | undefined;
  handler(this: void, run: JobRun): unknown;
}

export const concurrencyMax = 1_000;

/** Throws an `InvalidError` if an argument of `handle` is invalid. */
export function checkedHandling(
  kind: string,
  handler: Handling['handler'],
  options: HandleOptions,
  schemas?: JobSchemas,
): Handling {
  jobPrefixOf('handle', kind);
  checkWork('handle: the handler', handler, 'run');
  checkedSignal('handle', options, [...policyNames, 'concurrency', 'schema', 'replaced']);
  const { concurrency = 16, schema, replaced = 'abort' } = options;
  if (replaced !== 'abort' && replaced !== 'finish')
    throw new InvalidError('handle.replaced', replaced, "pass one of 'abort', 'finish'");
  if (schema !== undefined && typeof schema?.['~standard']?.validate !== 'function')
    throw new InvalidError('handle.schema', schema, 'pass a schema that implements Standard Schema');
  schemas?.checkKind('handle', kind);
  // An object spread would give each kind its own hidden class, and V8 would discard the optimised code of the runs.
  return Object.assign(checkedPolicy('handle', kind, options, { interrupted: 'retry', attemptsMax: 10 }), {
    concurrency: checkedInteger('handle.concurrency', concurrency, 1, concurrencyMax),
    replaced,
    checkData: dataCheckOf(kind, schema, schemas),
    handler,
  });
}

/** Adds the defaults of the kind's schema, and then runs the `schema` of `handle`. */
function dataCheckOf(kind: string, schema?: ValueSchema, schemas?: JobSchemas): Handling['checkData'] {
  const declared = schemas?.schemaOf(kind);
  if (schemas === undefined || declared === undefined) return schema && ((data) => outputOf(schema, data));
  return async (stored) => {
    const data = await schemas.read(kind, stored);
    if (schema === undefined) return data;
    if (schema !== declared) return outputOf(schema, data);
    // `plan` has stored the output of this schema, so it must not convert again. It gets a copy, because it may change its input.
    await outputOf(schema, structuredClone(data), '. If the schema refuses its own output, do not pass it to handle');
    return data;
  };
}

async function outputOf(schema: ValueSchema, data: unknown, advice = ''): Promise<unknown> {
  const result = await validateWith(schema, data);
  if (result.issues === undefined) return result.value;
  throw new InvalidError('data of the job', undefined, issuesText(result.issues) + advice, 'is refused');
}
