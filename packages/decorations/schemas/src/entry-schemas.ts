import { type AnyLogEntry, InvalidError } from '@paxakos/core/contracts';
import { thrownText } from '@paxakos/core/internal';
import { escapeText, showText } from '@paxakos/settings';
import { issuesText } from './issues-text.ts';
import { validateWith } from './run-schema.ts';

/** The result of a validation: the fields to append, or the problems. */
export type FieldsResult<Fields> =
  | { readonly value: Fields; readonly issues?: undefined }
  | {
      readonly issues: readonly {
        readonly message: string;
        readonly path?: readonly (PropertyKey | { readonly key: PropertyKey })[] | undefined;
      }[];
    };

/** A validator from Zod, Valibot, ArkType, or any other library that implements [Standard Schema](https://standardschema.dev). */
export interface FieldsSchema<Fields = object> {
  readonly '~standard': {
    readonly version: 1;
    readonly validate: (value: unknown) => FieldsResult<Fields> | Promise<FieldsResult<Fields>>;
  };
}

type FieldsOf<E> = { -readonly [Name in keyof E as Exclude<Name & string, 'id' | 'type'>]: E[Name] };

/** For each type of entry, the schema of its fields, without `id` and `type`. */
export type EntrySchemas<E extends AnyLogEntry = AnyLogEntry> = {
  readonly [Entry in E as Entry['type']]?: FieldsSchema<FieldsOf<Entry>>;
};

/** Returns the schemas by type. Throws an `InvalidError` if one is no Standard Schema. */
export function checkedSchemas(given: unknown): ReadonlyMap<unknown, FieldsSchema> {
  if (typeof given !== 'object' || given === null)
    throw new InvalidError('schemas', given, 'pass an object with a Standard Schema for each type of entry');
  for (const [type, schema] of Object.entries(given) as [string, FieldsSchema | undefined][])
    if (typeof schema?.['~standard']?.validate !== 'function')
      throw new InvalidError(`schemas.${type}`, schema, 'pass a Standard Schema, such as z.object({ … })');
  return new Map(Object.entries(given));
}

/** Returns the entry with the fields that its schema returns. Throws or rejects with an `InvalidError` if the schema refuses them. */
export function validated(
  schema: FieldsSchema,
  { id, type, ...fields }: AnyLogEntry,
): AnyLogEntry | Promise<AnyLogEntry> {
  const refuse = (problems: string): never => {
    throw new InvalidError(
      `entry of type ${showText(type)}`,
      undefined,
      escapeText(problems),
      'is refused by its schema',
    );
  };
  const entryOf = (result: FieldsResult<object>): AnyLogEntry => {
    if (result.issues !== undefined) return refuse(issuesText(result.issues));
    // The literal begins with `id`, because V8 would create a hidden class for each entry if it began with the spread. The spread may overwrite `id`,
    // so it is set again.
    const entry = { id, ...result.value, type };
    entry.id = id;
    return entry;
  };
  const onThrow = (error: unknown): never => refuse(`the schema has thrown ${thrownText(error)}`);
  let result: FieldsResult<object> | Promise<FieldsResult<object>>;
  try {
    result = validateWith(schema, fields);
  } catch (error) {
    return onThrow(error);
  }
  return 'then' in result ? result.then(entryOf, onThrow) : entryOf(result);
}
