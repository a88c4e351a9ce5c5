import type {
  Clock,
  CommunicatorTrouble,
  Decoration,
  DecorationHost,
  Need,
  Needs,
  NodeId,
  Random,
  Stability,
} from '@paxakos/core/contracts';
import type {
  AsyncService,
  ClientService,
  ClientsNeeds,
  ClusterLink,
  ListedItem,
  ListingRange,
  RecipeMetric,
} from '@paxakos/link';
import type { SignalOptions } from '../locks/lock-options.ts';
import type { Locks } from '../locks/locks-api.ts';
import type { RecipeData } from '../maps/plugin-map.ts';
import type { RecipeLocks, RecipeMapName, RecipeNames } from '../state/entries/reserved-names.ts';
/** What a recipe gets on a member and on a client. */
export interface RecipeContext {
  readonly id: NodeId;
  /** Sends queries to the services of a member. The recipe's own services have the names `RECIPE/SERVICE`. */
  readonly link: ClusterLink;
  /** The locks of the process, if the recipe declares `locks`. Pass whole names, with the prefix. */
  readonly locks: Locks;
  /** The map that the recipe declares, and transactions on it. Its values are JSON. */
  readonly data: RecipeData;
  /** For timers and durations. Its `now` begins anew in each process, so never store it, and use `clusterTime` for a time of day. */
  readonly clock: Clock;
  readonly random: Random;
  /** Aborted when the process begins to stop. */
  readonly stopping: AbortSignal;
  /** Lets a stop wait for `fn`, for up to `msMax` milliseconds, while locks and maps still work. Call it within `create`. */
  beforeStop(this: void, fn: () => Promise<void>, msMax: number): void;
  /** Adds to a counter or a histogram of the recipe. A client or a replica sends the sums to its member, which needs metrics. */
  record(this: void, metric: string, amount: number, label?: string): void;
  reportTrouble(this: void, trouble: CommunicatorTrouble): void;
  /**
   * Resolves to the time that the wall clocks of a majority of the voting members have reached, in milliseconds since 1970. Schedules use
   * the same time. Each call asks the members. The time goes back if most of their clocks do.
   *
   * @throws `NoQuorumError` (`PAXAKOS_NO_QUORUM`) if no majority answers within 10 s, or on a client within 30 s.
   */
  clusterTime(this: void, options?: SignalOptions): Promise<number>;
}

/** The context of those parts of a recipe that run only on members: `services`, `metrics` and `list`. */
export interface MemberContext extends RecipeContext {
  readonly host: DecorationHost;
}

/** The definition of a recipe. */
export interface RecipeDefinition<Name extends string = string, Api extends object = object> extends RecipeNames {
  /** The flag of the recipe, and its property on a node or a client: up to 64 letters and digits. */
  readonly name: Name;
  /**
   * An experimental recipe is off until its flag is on.
   * @defaultValue `'stable'`
   */
  readonly stability?: Stability;
  /** Returns the API. It runs before the process has reached its cluster. */
  create(context: RecipeContext): Api;
  /** Returns the services, by name. */
  services?(context: MemberContext): Readonly<Record<string, ClientService | AsyncService>>;
  /** The metrics, by their names without `paxakos_`. */
  readonly metrics?: Readonly<Record<string, RecipeMetric<MemberContext>>>;
  /** Resolves to a page of the listing for operators. */
  list?(context: MemberContext, range: ListingRange): Promise<readonly ListedItem[]>;
}

/** The parts of a process from which the context of a recipe is made. */
export interface RecipeBase extends Pick<RecipeContext, 'link' | 'stopping' | 'beforeStop'> {
  readonly locks: Locks;
  readonly maps: object;
  /** Builds the API of a recipe that was defined without loading this package, as with the lazy `defineRecipe` of `paxakos`. */
  apiOf?(definition: RecipeDefinition): object;
}

/** The part of a recipe that a client uses. */
export interface ClientRecipe<Name extends string = string, Api extends object = object> {
  readonly name: Name;
  readonly stability: Stability;
  readonly inert: Readonly<Record<string, unknown>>;
  /** False if the recipe also works with members that lack it, because it has no services, metrics or list. */
  readonly hasMemberPart?: boolean;
  onClient(base: RecipeBase): Api;
}

/** A decoration that also runs on clients. */
export interface Recipe<Name extends string, Api extends object, N extends Needs = ClientsNeeds>
  extends Decoration<Name, Api, N>,
    Pick<ClientRecipe<Name, Api>, 'onClient' | 'hasMemberPart'> {}

/** The needs of a recipe that declares the locks `L` and the map `M`. */
export type RecipeNeeds<L = RecipeLocks, M = RecipeMapName> = ClientsNeeds &
  ([L] extends [RecipeLocks] ? { readonly locks: Need<Locks, false> } : unknown) &
  ([M] extends [RecipeMapName] ? { readonly maps: Need<object, false> } : unknown);

/** The APIs of the recipes in `D`, by name. */
export type RecipeApis<D extends readonly ClientRecipe[]> = {
  readonly [Each in D[number] as string extends Each['name'] ? never : Each['name']]: ReturnType<Each['onClient']>;
};
