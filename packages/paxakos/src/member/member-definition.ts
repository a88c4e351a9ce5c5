import type { Authorize } from '@paxakos/client';
import type { JobsOptions, MapsOptions, VersionLayers } from '@paxakos/coordination';
import type { ClientRecipe, MapInputs, QueryFunctions, UnknownQueries } from '@paxakos/coordination/internal';
import type { AnyLogEntry, AnyState, Codec, EntryOf, NodeOptions, StateFactory, Transport } from '@paxakos/core';
import type { EntrySchemas } from '@paxakos/schemas';
import type { Features } from '../preset/features.ts';

/** The argument of `defineMember`: the parts of a member that contain functions, and so cannot be copied to another thread. */
export interface MemberParts<
  S extends AnyState = AnyState,
  Q = QueryFunctions,
  V = object,
  I = object,
  D = readonly object[],
  P = unknown,
  A = Authorize,
  K = unknown,
> extends Pick<NodeOptions<NoInfer<S>>, 'version' | 'entryVersions'> {
  /**
   * The definition with the `version` before this one. Its `state`, `schemas`, `queries` and `authorize` stay in force until every member
   * and every possible host has this definition. One entry then switches all members at the same round, which cannot be undone.
   */
  readonly previous?: MemberDefinition<P>;
  /**
   * Converts a copy of the frozen state of `previous` for the `thaw` of this version. It must be synchronous and deterministic, and may run
   * several times. If it throws, `previous` stays in force.
   * @defaultValue the frozen state is passed on unchanged
   */
  readonly migrate?: (frozen: FrozenOf<NoInfer<P>>) => NoInfer<ReturnType<S['freeze']>>;
  /** Creates the application's state. If the state does not list its types of entries, the keys of `schemas` are that list. */
  readonly state?: StateFactory<S, ReturnType<S['freeze']>>;
  /** A Standard Schema for the fields of each type of entry. The member refuses entries that do not match. */
  readonly schemas?: EntrySchemas<EntryOf<NoInfer<S>>>;
  /** The functions that `query` and `watch` run on the state. */
  readonly queries?: Q & QueryFunctions<NoInfer<S>>;
  /** The maps, each with `true` or a schema. */
  readonly maps?: MapsOptions<V> & MapInputs<I>;
  /** The kinds of jobs, each with `true` or a schema. They switch `schedules` on. */
  readonly jobs?: K & JobsOptions;
  /** Encodes entries, outcomes, snapshots, the values of maps, and the arguments and results of queries. */
  readonly codec?: Codec;
  /** Allows or refuses each request of a client or a replica. It must only read the state. */
  readonly authorize?: A;
  /** Decorations, which run only on the member, and recipes, which replicas and clients get too. */
  readonly decorations?: D;
  /** The built-in decorations, as in `startNode`. */
  readonly features?: Features<never>;
  /** The bus between the members. `connect` does not use it. */
  readonly transport?: string | URL | Transport;
}

/** The frozen form of the state `S`. */
export type FrozenOf<S> = S extends AnyState ? ReturnType<S['freeze']> : never;

declare const typesKey: unique symbol;
declare const queriesKey: unique symbol;

/** Attaches the types of the queries to the type of a state, so that `startNode` needs no type parameter for them. It has no run-time value. */
export interface Queried<Q> {
  readonly [queriesKey]: Q;
}

/** The result of `defineMember`. `S` is the state, `V` and `I` are the values and the inputs of the maps, `D` the decorations, and `K` the option `jobs`. */
export interface MemberDefinition<S = unknown, V = unknown, I = unknown, D = readonly object[], K = unknown> {
  /** Exists for the compiler only. */
  readonly [typesKey]: {
    readonly state: S;
    readonly maps: V;
    readonly mapInputs: I;
    readonly decorations: D;
    readonly jobs: K;
  };
}

/** A member definition, or the module that exports it as `member`: a `file:` URL, or a path. */
export type MemberOption<M = MemberDefinition> = M | URL | string;

type Or<Type, Fallback> = [Type] extends [never] ? Fallback : unknown extends Type ? Fallback : Type;

/** The types of the entries, queries, maps and recipes of a member definition, as a replica or a client uses them. */
export interface TypesOf<M extends MemberDefinition> {
  readonly entry: Or<M[typeof typesKey]['state'], unknown> extends infer S extends AnyState ? EntryOf<S> : AnyLogEntry;
  readonly queries: Or<M[typeof typesKey]['state'], unknown> extends Queried<infer Q> ? Q : UnknownQueries;
  readonly maps: Or<M[typeof typesKey]['maps'], object>;
  readonly mapInputs: Or<M[typeof typesKey]['mapInputs'], object>;
  readonly jobs: M[typeof typesKey]['jobs'];
  readonly recipes: M[typeof typesKey]['decorations'] extends readonly (infer Each)[]
    ? readonly Extract<Each, ClientRecipe>[]
    : readonly [];
}

/** A member definition with its run-time fields. It may come from another copy of this package, for example from one inside a bundle. */
export interface DefinedMember extends MemberParts {
  /** `runThread` and the default codec from the copy of paxakos that made the definition. Only that codec recognises the module's `StateMap`s. */
  readonly [definedKey]: {
    readonly runThread: unknown;
    readonly jsonCodec: Codec;
    /** The files that called `defineMember`, and the original `state` factory that they passed. */
    readonly source?: { readonly files: readonly string[]; readonly factory: object } | undefined;
  };
  /** Set by `withMember`. Through it, `authorize` finds the version and the state that are in force on the running member. */
  readonly running?: { inForce?: VersionLayers['inForce'] };
}

export const definedKey: unique symbol = Symbol.for('paxakos.member');

export const isDefined = (value: unknown): value is DefinedMember =>
  typeof value === 'object' && value !== null && definedKey in value;

export const isRecipe = (decoration: object): decoration is ClientRecipe =>
  typeof (decoration as Partial<ClientRecipe> | undefined)?.onClient === 'function';

/**
 * Caches the entry types of each factory, so that a client does not call `create` while a member runs in the same process. The program
 * may keep a reference to the last state that `create` returned.
 */
const knownTypes: WeakMap<object, readonly string[] | undefined> = new WeakMap();

/** Returns the types of entries that the state of a definition handles; `undefined` if it does not list them. */
export function entryTypesOf(factory: MemberParts['state']): readonly string[] | undefined {
  if (factory === undefined) return [];
  return knownTypes.getOrInsertComputed(factory, () => listedBy(factory.create()));
}

export function listedBy(state: AnyState): readonly string[] | undefined {
  return state.entryTypes ?? (state.apply as { readonly entryTypes?: readonly string[] } | undefined)?.entryTypes;
}
