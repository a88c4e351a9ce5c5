import type { AnyState, Decoration, EntryOf, Needs, ReadsState } from '@paxakos/core';

/** A decoration in the option `decorations`, for a node with the state `S`. It may have any API, and may depend on any other decorations. */
export interface AddedDecoration<S extends AnyState>
  extends Omit<Decoration<string, object, Needs, EntryOf<S>>, 'install'>,
    ReadsState<S> {
  readonly install: (host: never) => object | Promise<object>;
}

/** The APIs of the decorations in `D`, by name. If the compiler does not know the name of a decoration, its API is left out. */
export type AddedApis<D extends readonly object[]> = {
  readonly [Added in D[number] as NameOf<Added>]: Added extends {
    readonly install: (host: never) => infer Api | Promise<infer Api>;
  }
    ? Api
    : never;
};

/**
 * Checks at compile time that each decoration which the decorations `D` require is in `Apis` or in `D`. If so, this type is `unknown`. Otherwise, it
 * is a type that makes the compiler's error message name the missing decorations.
 */
export type NeedsMet<D extends readonly object[], Apis> = [
  Exclude<RequiredBy<D[number], Apis>, keyof Apis | NamesOf<D[number]>>,
] extends [infer Missing extends string]
  ? [Missing] extends [never]
    ? unknown
    : { readonly problem: `a decoration requires these decorations, which are off or missing: ${Missing}` }
  : unknown;

type NamesOf<Added> = Added extends { readonly name: infer Name } ? Name : never;

/** A recipe's need for `maps` counts as met if the node has locks, because the node then adds `maps` automatically. */
type ImpliedFor<Added, Apis> = [Added, 'locks'] extends [{ readonly onClient: unknown }, keyof Apis] ? 'maps' : never;

type RequiredBy<Added, Apis> = Added extends { readonly needs: infer N }
  ? Exclude<
      { [Name in keyof N]: N[Name] extends { readonly optional: false } ? Name : never }[keyof N],
      ImpliedFor<Added, Apis>
    >
  : never;

type NameOf<Added> = Added extends { readonly name: infer Name extends string }
  ? string extends Name
    ? never
    : Name
  : never;
