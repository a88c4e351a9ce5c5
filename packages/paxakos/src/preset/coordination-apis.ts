import type {
  ClusterMaps,
  CoordinatedState,
  Elections,
  LocksOptions,
  ManagedLocks,
  Presence,
} from '@paxakos/coordination';
import type { AnyState } from '@paxakos/core';
import type { SchedulesWithJobs } from '@paxakos/schedules';
import type { OffByDefault } from './features.ts';

/** The effective `locks` setting. `E` is the setting of an option that also enables `locks`. */
type LocksSetting<L, E> = [E] extends [true] ? true : [L] extends [true | LocksOptions] ? true : L | E;

/** The setting of `locks` after the settings `C` of `schedules` and `P` of `presence`. */
export type ImpliedLocks<L, C, P> = LocksSetting<LocksSetting<L, C>, P>;

/** Refuses unknown options in the setting `L` of `locks`. Also refuses `false` if the setting `E` of `elections` is `true`. */
export type LocksOption<L, E> = L extends object
  ? { readonly [Name in Exclude<keyof L, keyof LocksOptions>]: never }
  : [E] extends [true]
    ? true
    : unknown;

/** A node's state type, depending on whether `Setting` enables locks. If the compiler cannot tell, either type is possible. */
type StateWith<Setting, S> = Setting extends false | undefined
  ? S
  : CoordinatedState<[S] extends [never] ? undefined : S>;

/**
 * The state of a node from `startNode`. `S` is the application's own state, or `never`. `L` and `E` are the settings of `locks` and
 * `elections`, and `V` contains the types of the maps, or is `never`.
 */
export type StateOf<S extends AnyState, L, E, V> = StateWith<[V] extends [never] ? LocksSetting<L, E> : true, S>;

/** The APIs that the `locks`, `elections` and `maps` options add to a node. */
export type CoordinationApis<L, E, V, I = object> = OffByDefault<
  { readonly locks: LocksSetting<L, E> },
  'locks',
  ManagedLocks
> &
  OffByDefault<{ readonly elections: E }, 'elections', Elections> &
  ([V] extends [never] ? unknown : { readonly maps: ClusterMaps<V, I> });

/** The API that the `schedules` option adds to a node. */
export type SchedulesApi<C> = OffByDefault<{ readonly schedules: C }, 'schedules', SchedulesWithJobs>;

/** The API that the `presence` option adds to a node. */
export type PresenceApi<P> = OffByDefault<{ readonly presence: P }, 'presence', Presence>;
