import type { MapLimitCalls } from './calls/map-limits.ts';
import type { Omissible } from './calls/omissible.ts';
import type { ClusterMap, DeleteOptions } from './calls/versioned-map.ts';
import type { MapTransactions } from './maps.ts';
import type { InputOf } from './schemas/value-schema.ts';

/** A `ClusterMap` whose extra methods are optional, so that a fake only has to implement `VersionedMap`. */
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
} & MapTransactions<Values, Inputs> &
  Omissible<MapLimitCalls>;
