import { InvalidError, type UpgradeError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { currentState } from '../state/combined/coordinated.ts';
import { jobsMap } from '../state/entries/map-entry.ts';
import { recipeCodec } from '../state/entries/recipe-codec.ts';
import type { PlanRules } from '../state/jobs/job-plans.ts';
import type { ClusterMap } from './calls/cluster-map.ts';
import type { JobWriter } from './calls/job-writer.ts';
import { type ClusterMaps, openerOf } from './maps.ts';
import type { TransactionMap } from './transactions/map-transaction.ts';
import type { TransactionOptions } from './transactions/transaction-runner.ts';

/** A map in which a plugin keeps its data. The values are JSON, whatever the codec. `set` refuses a value that JSON would change. */
export interface PluginMap {
  readonly map: ClusterMap;
  transaction<Result>(fn: (map: TransactionMap) => Result, options?: TransactionOptions): Promise<Result>;
}

/** The map of a recipe. */
export type RecipeData = PluginMap;

const jobWriters = new WeakMap<RecipeData, JobWriter | undefined>();
const owners = new WeakMap<RecipeData, object>();

/** Returns a further map of the member or the client whose API is `maps`. Applications do not need this function. */
export function pluginMap(maps: object, name: string): RecipeData {
  const opener = openerOf(maps);
  if (opener === undefined)
    throw new InvalidError('maps', maps, 'pass node.maps or client.maps, and do not switch maps off with a flag');
  const own = opener.separate(name, recipeCodec) as ClusterMaps<Record<string, unknown>>;
  const data: RecipeData = {
    map: own[name] as ClusterMap,
    transaction: (fn, options) => own.transaction((all) => fn(all[name] as TransactionMap), options),
  };
  owners.set(data, maps);
  jobWriters.set(data, openerOf(own)?.jobWriter);
  return data;
}

/**
 * Returns the map of jobs of the member or client to which `data` belongs. From then on, the transactions of that process may plan jobs, by `rules`.
 * Applications do not need this function.
 */
export function jobsBeside(data: RecipeData, rules: PlanRules): RecipeData & { readonly writer: JobWriter } {
  const maps = owners.get(data) as object;
  const jobs = pluginMap(maps, jobsMap);
  openerOf(maps)?.allowPlanning(rules);
  return { ...jobs, writer: jobWriters.get(jobs) as JobWriter };
}

/**
 * Returns a check for a plugin that appends lock or map entries. The check returns `undefined` once every member is known to apply such entries,
 * and until then an error that names the remaining members. Call `coordinationRefusal` while a decoration is installed.
 */
export function coordinationRefusal(host: InternalHost, what: string): () => UpgradeError | undefined {
  // A member that declares the format `coordination` has a state from `coordinated()`, and so applies lock and map entries. The first release
  // declares no formats. So a log that already contains such entries also counts as proof.
  const format = host.format('coordination');
  let isProven = false;
  return () => {
    if (isProven) return undefined;
    const state = currentState(host);
    const isUsed =
      state !== undefined &&
      (state.maps.version > 0 || state.maps.lastJobVersion > 0 || state.leases.freeze().last > 0);
    const refusal = isUsed ? undefined : format.refusalOf(2, what);
    isProven = refusal === undefined;
    return refusal;
  };
}
