/** The result of a validation: the value to store, or the problems. */
export type SchemaResult<Value> =
  { readonly value: Value; readonly issues?: undefined } | { readonly issues: readonly { readonly message: string }[] };

/** A validator from Zod, Valibot, ArkType, or any other library that implements [Standard Schema](https://standardschema.dev). */
export interface ValueSchema<Value = unknown> {
  readonly '~standard': {
    readonly version: 1;
    readonly validate: (value: unknown) => SchemaResult<Value> | Promise<SchemaResult<Value>>;
  };
}

/** The part of a Standard Schema that declares the type of its input. */
export interface InputSchema<Input = unknown> {
  readonly '~standard': { readonly version: 1; readonly types?: { readonly input: Input } | undefined };
}

/** The type that `set` accepts. If a schema declares no input, or accepts anything, it is the type of the values. */
export type InputOf<Values, Inputs, Name extends keyof Values> = Name extends keyof Inputs
  ? unknown extends Inputs[Name]
    ? Values[Name]
    : Inputs[Name]
  : Values[Name];
