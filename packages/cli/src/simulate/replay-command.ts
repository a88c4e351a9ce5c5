import { shellWord } from '@paxakos/settings/internal';
import type { SimulationResult } from '@paxakos/simulator';
import type { RunSettings } from './run-settings.ts';

/** Returns the shell command that repeats the run. */
export function replayCommand({ replay }: SimulationResult, { state }: RunSettings): string {
  return state === undefined ? replay : `${replay} --state ${shellWord(state)}`;
}
