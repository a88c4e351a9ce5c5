import { type DecorationDefinition, InvalidError, type Needs } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { type InstalledRecipe, LocalLink } from '@paxakos/link';
import { serveLockReads } from '../locks/serve-locks.ts';
import { pluginMap } from '../maps/plugin-map.ts';
import { memberClocksOf } from '../shared/member-clocks.ts';
import { meaningsOf, type RecipeLocks, type RecipeMapName } from '../state/entries/reserved-names.ts';
import { checkNameConflicts } from './check-definition.ts';
import { askClusterTime, serveClusterTime } from './cluster-time.ts';
import type { Recipe, RecipeBase, RecipeContext, RecipeDefinition, RecipeNeeds } from './recipe.ts';
import { recipeOf } from './recipe-of.ts';
import { RecordSender } from './record-sender.ts';

/**
 * Defines a feature that is built on locks and maps. `startNode` and `connect` both accept the result in `decorations`.
 *
 * @throws `InvalidError` (`PAXAKOS_INVALID`) if a field is unknown or invalid.
 * @example
 * ```ts
 * const visits = defineRecipe({
 *   name: 'visits',
 *   map: { name: 'acme/visits' },
 *   create: ({ data }) => ({ count: (page: string) => data.map.increment(page) }),
 * });
 * ```
 */
export function defineRecipe<
  const Name extends string,
  Api extends object,
  L extends RecipeLocks | undefined,
  M extends RecipeMapName | undefined,
>(
  definition: Omit<RecipeDefinition<Name, Api>, 'locks' | 'map'> & {
    readonly locks?: L;
    readonly map?: M;
  } & Pick<DecorationDefinition<Name, NoInfer<Api>, Needs>, 'inert'>,
): Recipe<Name, Api, RecipeNeeds<L, M>> {
  return recipeOf(definition, {
    install: (host) => install(definition, host as never),
    onClient: (base) => definition.create(contextOf(definition, base, [recorderOf(definition, base)])),
  }) as never;
}

/** Returns the recipes of a node, for a decoration that shows them. Call it during `install`. Later recipes join the same array. */
export function recipesOf(host: InternalHost): readonly InstalledRecipe[] {
  return LocalLink.of(host).recipes;
}

function install<Api extends object>(definition: RecipeDefinition<string, Api>, host: InternalHost<RecipeNeeds>): Api {
  const { name, metrics = {} } = definition;
  const { clients, locks, maps } = host.uses;
  const link = LocalLink.of(host);
  checkNameConflicts(definition, link.recipes);
  // Serve the reads of locks here too, so that the recipe can see the locks of other processes even if `locks` is switched off on this member.
  if (definition.locks !== undefined) serveLockReads(link, undefined);
  clients?.interpret?.(meaningsOf(definition));
  serveClusterTime(link, memberClocksOf(host), clients);
  const stopping = new AbortController();
  const recorders: InstalledRecipe['recorders'] = [];
  const base = { link, locks, maps, stopping: stopping.signal, beforeStop: host.beforeStop };
  const context = Object.assign(contextOf(definition, base, recorders), { host });
  whenAborted(host.signal, () => stopping.abort());
  for (const [service, served] of Object.entries(definition.services?.(context) ?? {}))
    link.serve(`${name}/${service}`, served, clients);
  const api = definition.create(context);
  // `beforeStop` functions run in reverse order, so `stopping` is aborted before those of the recipe run.
  host.beforeStop(() => stopping.abort());
  link.recipes.push({
    name,
    api,
    metrics,
    recorders,
    lockPrefix: definition.locks?.prefix,
    mapName: definition.map?.name,
    readGauge: async (metric) => (metrics[metric]?.type === 'gauge' ? metrics[metric].read(context) : undefined),
    list: definition.list?.bind(definition, context),
  });
  return api;
}

/** Returns the function with which a recipe on a client records a metric. The function sends the records to the client's member. */
function recorderOf({ metrics }: RecipeDefinition, { link }: RecipeBase): InstalledRecipe['recorders'][number] {
  return (metric, amount, label) =>
    RecordSender.of(link).add(metrics?.[metric]?.type === 'histogram' ? 'histogram' : 'counter', metric, amount, label);
}

function contextOf(
  { name, locks, map, metrics }: RecipeDefinition,
  base: RecipeBase,
  recorders: InstalledRecipe['recorders'],
): RecipeContext {
  const { link, stopping, beforeStop } = base;
  const { id, clock, random } = link;
  const undeclared = (field: string): never => {
    throw new InvalidError(`${field} of the recipe ${name}`, undefined, 'declare it in defineRecipe()', 'is missing');
  };
  // Replaces `locks` or `data` if the recipe has not declared it, and throws on any use. A client always has locks and maps, so without this check
  // a recipe could work on a client and fail on a member.
  const standIn = (field: string): never => new Proxy({}, { get: () => undeclared(field) }) as never;
  return {
    id,
    link,
    clock,
    clusterTime: (options) => askClusterTime(link, options),
    random,
    stopping,
    beforeStop,
    locks: locks === undefined ? standIn('locks') : base.locks,
    data: map === undefined ? standIn('map') : pluginMap(base.maps, map.name),
    record(metric, amount, label) {
      const declared = metrics?.[metric];
      if (declared === undefined || declared.type === 'gauge') return undeclared(`the counter or histogram ${metric}`);
      const values: readonly unknown[] = (declared.type === 'counter' && declared.label?.values) || [undefined];
      if (!values.includes(label)) undeclared(`the label ${label} in ${metric}`);
      if (!Number.isFinite(amount) || amount < 0) throw new InvalidError('record: amount', amount, 'pass 0 or more');
      for (const record of recorders) record(metric, amount, label);
    },
    reportTrouble: (trouble) => link.reportTrouble?.(trouble),
  };
}
