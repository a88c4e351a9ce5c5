import type { SimulationOptions } from '@paxakos/simulator';
import { loadState, type StateOptions } from './load-state.ts';
import type { RunSettings } from './run-settings.ts';

/**
 * Resolves to the options shared by all of a command's runs, which exclude the seed. Rejects with a `UsageError` if the `--state` module is
 * invalid.
 */
export async function simulationOptionsOf({
  profile,
  nodes,
  horizonMs,
  heals,
  state,
}: RunSettings): Promise<Omit<SimulationOptions, 'seed'> & StateOptions> {
  return {
    profile,
    ...(nodes === undefined ? {} : { nodes }),
    ...(horizonMs === undefined ? {} : { horizonMs }),
    ...(heals === undefined ? {} : { heals }),
    ...(state === undefined ? {} : await loadState(state)),
  };
}
