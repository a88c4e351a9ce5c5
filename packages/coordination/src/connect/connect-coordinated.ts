import { type AnyLogEntry, DecorationError, InvalidError } from '@paxakos/core/contracts';
import { spelledFlags, thrownText } from '@paxakos/core/internal';
import { endWithin } from '@paxakos/core/plugin-kit';
import { type ClusterLink, connectLink, type LinkOptions } from '@paxakos/link';
import type { ClientFeatures, LinkedClient, LocalMember } from '@paxakos/link/internal';
import { queryCalls } from '../application-state/query-calls.ts';
import { clientLocks } from '../locks/client-locks.ts';
import type { LocksOptions } from '../locks/locks.ts';
import type { Locks } from '../locks/locks-api.ts';
import { ReadCache } from '../maps/cache/read-cache.ts';
import { type ClusterMaps, checkedSchemas, type MapInputs, type MapsOptions, mapsOver } from '../maps/maps.ts';
import { RemoteMapStore } from '../maps/remote/remote-map-store.ts';
import { defineRecipe } from '../recipe/define-recipe.ts';
import type { ClientRecipe, RecipeApis, RecipeBase, RecipeDefinition } from '../recipe/recipe.ts';
import { RecordSender } from '../recipe/record-sender.ts';
import { disabledCall } from '../shared/disabled-watch.ts';
import { guardAppends } from '../shared/guard-appends.ts';
import { recordEvictions } from './record-evictions.ts';
import { recordLocks } from './record-locks.ts';
/** The options of a client with locks, maps and recipes. */
export interface CoordinatedClientOptions<Values = object, Inputs = object> extends LinkOptions {
  /** The options of this client's locks and elections. */
  readonly locks?: LocksOptions;
  /**
   * The maps that this client uses. Each key is a map name, and each value is `true` or a schema.
   * @defaultValue no maps
   */
  readonly maps?: MapsOptions<Values> & MapInputs<Inputs>;
  /** Recipes from `defineRecipe`. Each becomes a property of the client. The members must have them too. */
  readonly decorations?: readonly ClientRecipe[];
  /** Switches the recipes in `decorations` on or off. Other names are ignored, so that members and clients can share their flags. */
  readonly flags?: Readonly<Record<string, boolean>>;
}

/** The result of `connectCoordinated`, without its recipes. */
export interface CoordinatedClient<Values = object, E extends AnyLogEntry = AnyLogEntry> extends LinkedClient<E> {
  readonly locks: Locks;
  readonly maps: ClusterMaps<Values>;
}

/** A stopping client waits this many milliseconds for its member to accept the last metric records. */
const flushMsMax = 250;

/**
 * Connects a client that has the recipes in `builtIn`, unless `decorations` has one of the same name. Applications use `connect` from
 * `@paxakos/client`, which lists the errors.
 */
export async function connectCoordinated<Values extends object, const D extends readonly ClientRecipe[]>(
  options: CoordinatedClientOptions<Values>,
  builtIn: D,
): Promise<CoordinatedClient<Values> & RecipeApis<D>> {
  const { locks = {}, maps = {}, decorations = [], flags = {}, ...others } = options;
  if (locks?.freeOnDeath === true && others.localMember === undefined)
    throw new InvalidError(
      'locks.freeOnDeath',
      true,
      'no member can prove the death of a client; use startReplica, or a shorter durationMs',
    );
  const added = switched(decorations, flags);
  const recipes = [...builtIn.filter(({ name }) => !added.some((each) => each.name === name)), ...added];
  let replicaRecords: RecordSender | undefined;
  const equip = (link: ClusterLink): ClientFeatures<object> => {
    const { apis, handOver } = clientFeatures(link, { locks, maps, local: others.localMember }, recipes);
    if (others.localMember !== undefined) replicaRecords = recordLocks(link, (apis as CoordinatedClient<Values>).locks);
    // The APIs of the recipes come last, because a recipe may itself be named `query` or `watch`.
    return { apis: { ...queryCalls(link, []), ...apis }, handOver };
  };
  const client = await connectLink(others, equip);
  client.on('trouble', ({ trouble }) => {
    if (trouble.type === 'lost') replicaRecords?.add('counter', 'locks_lost_total', trouble.count ?? 1);
  });
  return guardAppends(client) as never;
}

/** Builds the locks, the maps and the recipes of a client. */
function clientFeatures(
  link: ClusterLink,
  options: { readonly locks: LocksOptions; readonly maps: object; readonly local?: LocalMember | undefined },
  recipes: readonly ClientRecipe[],
): ClientFeatures<object> {
  const { locks, close } = clientLocks(link, options.locks, options.local);
  const currentFeed = options.local?.currentFeed;
  const store = new RemoteMapStore(link, currentFeed && new ReadCache(link, currentFeed));
  const maps = mapsOver(store, checkedSchemas(options.maps), link.codec);
  const endings: (() => Promise<void>)[] = [];
  const beforeStop: RecipeBase['beforeStop'] = (fn, msMax) => void endings.unshift(() => runEnding(link, fn, msMax));
  const apiOf = (definition: RecipeDefinition): object => defineRecipe(definition as never).onClient(base);
  const base: RecipeBase = { link, locks, maps, stopping: link.signal, beforeStop, apiOf };
  recordEvictions(link, maps);
  return {
    apis: { locks, maps, ...Object.fromEntries(recipes.map((recipe) => [recipe.name, recipe.onClient(base)])) },
    async handOver() {
      for (const end of endings) await end();
      const records = RecordSender.of(link);
      await Promise.all([close(), records.isDue && runEnding(link, () => records.flush(), flushMsMax)]);
    },
  };
}

async function runEnding(link: ClusterLink, fn: () => Promise<void>, msMax: number): Promise<void> {
  const report = (error: unknown): void =>
    link.reportTrouble?.({
      type: 'warning',
      reason: `a recipe has failed while the client stops (${thrownText(error)})`,
      error,
    });
  await endWithin(link.clock, msMax, Promise.resolve().then(fn).catch(report));
}

/** Validates the recipes, and replaces each one whose flag is off with a stub. */
function switched(recipes: readonly ClientRecipe[], typed: Readonly<Record<string, boolean>>): readonly ClientRecipe[] {
  if (!Array.isArray(recipes as unknown)) throw new InvalidError('decorations', recipes, 'pass an array of recipes');
  if (typeof typed !== 'object' || typed === null) throw new InvalidError('flags', typed, 'pass an object of booleans');
  for (const [at, recipe] of recipes.entries())
    if (typeof recipe === 'function')
      throw new InvalidError(`decorations[${at}]`, undefined, 'call it, and pass its result', 'is a function');
    else if (typeof recipe?.onClient !== 'function')
      throw new InvalidError(
        `decorations[${at}]`,
        recipe,
        'pass a result of defineRecipe(); other decorations run only on members',
      );
  const names = recipes.map(({ name }) => name);
  const flags = spelledFlags(typed, names);
  return recipes.map((recipe, at) => {
    const { name, stability } = recipe;
    if (names.indexOf(name) < at)
      throw new DecorationError('PAXAKOS_DECORATION_TWICE', `decoration "${name}" is added twice: remove one`);
    const isOn = flags[name] ?? stability === 'stable';
    if (typeof isOn !== 'boolean') throw new InvalidError(`flags.${name}`, isOn, 'pass true or false');
    return isOn ? recipe : { ...recipe, onClient: () => inertApi(recipe) };
  });
}

/** Returns the stub API of a recipe whose flag is off. Its calls reject, like those of a disabled decoration on a node. */
function inertApi({ name, inert }: ClientRecipe): object {
  const refuse = (): Promise<never> => {
    const refusal = disabledCall(name)();
    refusal.catch(() => {});
    return refusal;
  };
  return new Proxy(inert, {
    get: (_, key) =>
      typeof key === 'symbol' || key === 'then' ? undefined : Object.hasOwn(inert, key) ? inert[key] : refuse,
  });
}
