import { type DecorationHost, InvalidError, type UpgradeError } from '@paxakos/core/contracts';
import { currentState } from '../state/combined/coordinated.ts';
import { jobsMap } from '../state/entries/map-entry.ts';
import { recipeCodec } from '../state/entries/recipe-codec.ts';
import type { RunCalls } from './calls/run-calls.ts';
import type { ClusterMap, VersionedMap } from './calls/versioned-map.ts';
import { type ClusterMaps, openerOf } from './maps.ts';
import type { TransactionMap } from './transactions/map-transaction.ts';
import type { TransactionOptions } from './transactions/transaction-runner.ts';

/** A map in which a plugin keeps its data. The values are JSON, whatever the codec. `set` refuses a value that JSON would change. */
export interface PluginMap {
  readonly map: VersionedMap;
  transaction<Result>(fn: (map: TransactionMap) => Result, options?: TransactionOptions): Promise<Result>;
}

/** The map of a recipe. */
export interface RecipeData extends PluginMap {
  readonly map: ClusterMap;
}

const runCalls = new WeakMap<RecipeData, RunCalls | undefined>();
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
  runCalls.set(data, openerOf(own)?.runs);
  return data;
}

/** Opens the jobs of the process to which `data` belongs, and lets its transactions plan. Applications do not need this function. */
export function jobsBeside(data: RecipeData): RecipeData & { readonly runs: RunCalls } {
  const jobs = pluginMap(owners.get(data) as object, jobsMap);
  return { ...jobs, runs: runCalls.get(jobs) as RunCalls };
}

/**
 * Returns a function for a plugin that appends entries of locks and maps. Its result is `undefined` once every member is known to apply
 * them, and otherwise the error that names the other members. Call it while a decoration is installed.
 */
export function coordinationRefusal(host: DecorationHost, what: string): () => UpgradeError | undefined {
  // Only a state from `coordinated` declares this format. The first release declares no formats, so for it the proof is that the log already has
  // such entries.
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
