import type { MapTransactions } from './maps.ts';
import type { InputOf } from './value-schema.ts';
import type { ClusterMap, DeleteOptions } from './versioned-map.ts';

/**
 * Methods that a fake may leave out, but that a program calls without a check. The compiler does not add `undefined` to a mapped property
 * whose type mentions `void`.
 */
type Omissible<Methods, Shape = Partial<Methods>> = {
  // biome-ignore lint/suspicious/noConfusingVoidType: see above
  [Name in keyof Shape]: Methods[Name & keyof Methods] | (Methods[Name & keyof Methods] & void);
};

/** A `ClusterMap`, in whose place a fake may have a mere `VersionedMap`. */
export interface FakeableMap<Value = unknown, Input = Value>
  extends Omit<ClusterMap<Value, Input>, 'increment' | 'delete'>,
    Omissible<Pick<ClusterMap, 'increment'>> {
  /** Deletes a key. */
  delete(key: string, options?: DeleteOptions): Promise<void>;
  /** Deletes all keys with a `{ prefix }`, and resolves to their number. */
  // biome-ignore lint/suspicious/noExplicitAny: a fake that knows only the other overload must fit this one too
  delete(keys: any, options?: DeleteOptions): Promise<any>;
}

/** The maps of a `Client`. Programs call them like `ClusterMaps`, and a fake needs only `Maps`. */
export type FakeableMaps<Values, Inputs = object> = {
  readonly [Name in keyof Values]: FakeableMap<Values[Name], InputOf<Values, Inputs, Name>>;
} & MapTransactions<Values, Inputs>;
