declare const outcomeOf: unique symbol;

/**
 * An entry of the application's log. It has a `type`, an `id` and further fields. While an entry is being appended, no other
 * entry may have the same `id`.
 *
 * `Outcome` is the type of the value that `apply` returns for the entry. It exists for the compiler only.
 *
 * @example
 * ```ts
 * type Add = LogEntry<'add', { value: number }, number>;
 * ```
 */
export type LogEntry<Type extends string = string, Fields extends object = object, Outcome = void> = Readonly<
  { id: string; type: Type } & Fields
> &
  WithOutcome<Outcome>;

/**
 * The part of a `LogEntry` that carries its outcome type. The compiler needs this name to emit declarations for a program that exports a replica
 * or a node, but not the type of its entries.
 */
export type WithOutcome<Outcome> = { readonly [outcomeOf]?: (() => Outcome) | undefined };

/** An entry with any fields and any outcome. */
export interface AnyLogEntry {
  readonly id: string;
  readonly type: string;
  readonly [outcomeOf]?: (() => unknown) | undefined;
}

/** The type of the value that `apply` returns for an entry of type `E`. */
export type OutcomeOf<E extends AnyLogEntry> = E extends { readonly [outcomeOf]?: (() => infer Outcome) | undefined }
  ? Outcome
  : never;

/** The member of the union `E` whose type is `Type`. */
export type EntryOfType<E extends AnyLogEntry, Type extends E['type']> = Extract<E, { readonly type: Type }>;
