import type { DecorationHost } from '@paxakos/core/contracts';
import type { JobTable } from '../table/job-table.ts';
import { combinedState, currentState } from './coordinated.ts';

/** The maps in the state of a member. The object follows each entry, until a snapshot replaces the state. */
export interface MapContent {
  readonly format: number;
  readonly jobs: JobTable;
  readonly room: {
    readonly isFullOfJobs: boolean;
    useOf(room: 'jobs' | 'library'): Record<'keys' | 'bytes', Record<'used' | 'max', number>>;
  };
  sizeOf(map: string): number;
}

/** Returns the maps in a coordinated state, for the services of schedules. Applications do not need this function. */
export function mapsIn(state: unknown): MapContent {
  return combinedState(state).maps;
}

/** Returns the maps of a member, or `undefined` while it has no state. Applications do not need this function. */
export function currentMaps(host: DecorationHost): MapContent | undefined {
  return currentState(host)?.maps;
}
