import type { QueryCalls } from '@paxakos/coordination';
import type { MemberVersionApi } from '@paxakos/coordination/internal';
import type { AnyState, EntryOf, PaxakosNode } from '@paxakos/core';
import type { Queried } from '../member/member-definition.ts';
import type { AddedApis } from './added-decoration.ts';
import type {
  CoordinationApis,
  ImpliedLocks,
  ImpliedSchedules,
  PresenceApi,
  SchedulesApi,
  StateOf,
} from './coordination-apis.ts';
import type { FeatureApis } from './features.ts';
import type { AdminApi } from './load-admin.ts';
import type { MetricsApi } from './load-monitoring.ts';

/** Describes the options of a node for `StartedNode`. */
export interface NodeShape {
  /** The application's own state. */
  readonly state?: AnyState;
  readonly locks?: boolean | object;
  readonly elections?: boolean;
  readonly schedules?: boolean;
  /** The type of the option `jobs`. */
  readonly jobs?: unknown;
  readonly presence?: boolean;
  readonly metrics?: boolean | object | undefined;
  /** The type of the values of each map. */
  readonly maps?: object;
  /** The type that `set` accepts in each map whose schema changes the type. */
  readonly mapInputs?: unknown;
  readonly admin?: boolean | object | undefined;
  readonly features?: object;
  readonly decorations?: readonly object[];
}

type Part<Shape, Name, Absent> = Name extends keyof Shape ? Shape[Name] : Absent;

type SchedulesIn<Shape> = ImpliedSchedules<Part<Shape, 'schedules', false>, Part<Shape, 'jobs', unknown>>;

type LocksOf<Shape> = ImpliedLocks<Part<Shape, 'locks', false>, SchedulesIn<Shape>, Part<Shape, 'presence', false>>;

type NodeWith<S, L, E, V> = [S] extends [AnyState]
  ? PaxakosNode<EntryOf<StateOf<S, L, E, V>>, StateOf<S, L, E, V>>
  : PaxakosNode;

type QueriesApi<S> = [S] extends [never]
  ? unknown
  : [S] extends [Queried<infer Q>]
    ? QueryCalls<Q> & { readonly memberVersion?: MemberVersionApi }
    : unknown;

/**
 * A node from `startNode`. `Shape` lists the options that your code needs. Any node with at least those options matches the type.
 *
 * @example
 * ```ts
 * function report(node: StartedNode<{ locks: true; maps: { config: number } }>) {}
 * ```
 */
export type StartedNode<Shape extends NodeShape = Record<never, never>> = NodeWith<
  Part<Shape, 'state', unknown>,
  LocksOf<Shape>,
  Part<Shape, 'elections', false>,
  Part<Shape, 'maps', never>
> &
  FeatureApis<Part<Shape, 'features', Record<never, never>>> &
  CoordinationApis<
    LocksOf<Shape>,
    Part<Shape, 'elections', false>,
    Part<Shape, 'maps', never>,
    Part<Shape, 'mapInputs', object>,
    Part<Shape, 'jobs', unknown>
  > &
  QueriesApi<Part<Shape, 'state', unknown>> &
  SchedulesApi<SchedulesIn<Shape>, Part<Shape, 'jobs', unknown>> &
  PresenceApi<Part<Shape, 'presence', false>> &
  MetricsApi<Part<Shape, 'metrics', false>> &
  AdminApi<Part<Shape, 'admin', false>> &
  AddedApis<Extract<Part<Shape, 'decorations', readonly []>, readonly object[]>>;
