import type { ClusterMaps, CoordinatedState, Elections, Locks, LocksOptions, Presence } from '@paxakos/coordination';
import type { AnyState } from '@paxakos/core';
import type { SchedulesOf } from '@paxakos/schedules';
import type { OffByDefault } from './features.ts';

/**
 * The effective value of the option `locks`. `L` is its given value, and `E` is the value of another option that implies locks, such as `elections`.
 */
type LocksSetting<L, E> = [E] extends [true] ? true : [L] extends [true | LocksOptions] ? true : L | E;

/** The effective value of the option `locks`, given as `L`. It is `true` if `schedules` (`C`) or `presence` (`P`) is on, because both need locks. */
export type ImpliedLocks<L, C, P> = LocksSetting<LocksSetting<L, C>, P>;

/**
 * Checks the value `L` of the option `locks` at compile time. It refuses unknown fields. It also refuses `false` if an option that needs locks, such
 * as `elections`, has the value `E` of `true`.
 */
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
export type CoordinationApis<L, E, V, I = object, K = unknown> = OffByDefault<
  { readonly locks: LocksSetting<L, E> },
  'locks',
  Locks
> &
  OffByDefault<{ readonly elections: E }, 'elections', Elections> &
  ([V] extends [never] ? unknown : { readonly maps: ClusterMaps<V, I, K> });

/** The API that the `schedules` option adds to a node. */
export type SchedulesApi<C, K = unknown> = OffByDefault<{ readonly schedules: C }, 'schedules', SchedulesOf<K>>;

/** The effective value of the option `schedules`, given as `C`. It is `true` with the option `jobs`, whose type is `K`. */
export type ImpliedSchedules<C, K> = unknown extends K ? C : true;

/** The API that the `presence` option adds to a node. */
export type PresenceApi<P> = OffByDefault<{ readonly presence: P }, 'presence', Presence>;
