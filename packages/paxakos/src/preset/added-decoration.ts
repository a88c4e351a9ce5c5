import type { AnyLogEntry, Decoration, Needs } from '@paxakos/core';

/** A decoration with any API and any needs. It appends only entries of the type `E`. */
export interface AddedDecoration<E extends AnyLogEntry> extends Omit<Decoration<string, object, Needs, E>, 'install'> {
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

type NameOf<Added> = Added extends { readonly name: infer Name extends string }
  ? string extends Name
    ? never
    : Name
  : never;
