import type { DecorationHost } from '@paxakos/core/contracts';
import { combinedState, currentState } from './coordinated.ts';

/** A key as its last change has left it. A deleted key has no value. */
export interface StoredKey {
  readonly map: string;
  readonly key: string;
  readonly version: number;
  readonly value?: Uint8Array;
}

/** The maps in the state of a member. The object follows each entry, until a snapshot replaces the state. */
export interface MapContent {
  /**
   * Called with each change of a job while an entry is applied, so it must not throw. Pausing or resuming a kind is reported as the deletion of
   * that kind's empty key.
   */
  onJobChange: ((change: StoredKey) => void) | undefined;
  readonly room: {
    readonly isFullOfJobs: boolean;
    useOf(room: 'jobs' | 'library'): Record<'keys' | 'bytes', Record<'used' | 'max', number>>;
  };
  /** The runs of jobs that the state records. Exists from format 8 on, in which the runs of one process share a lock instead of taking one each. */
  readonly runs:
    | {
        tokenOf(key: string): number | undefined;
        hasRunIn(group: string): boolean;
        /** Returns all runs, also some whose processes are gone. */
        freeze(): readonly (readonly [key: string, lock: string, holder: number, token: number, group?: string])[];
      }
    | undefined;
  /** The paused kinds of jobs. Exists from format 9 on, which adds pausing. */
  readonly kinds: { readonly paused: ReadonlySet<string> } | undefined;
  /** An upper bound on the versions of all jobs so far. Jobs have their own version counter. */
  readonly lastJobVersion: number;
  sizeOf(map: string): number;
  get(map: string, key: string): StoredKey | undefined;
  /** Yields keys in their order. The maps must not change meanwhile. */
  range(range: { map: string; prefix: string; after: string; limit: number }): Iterable<StoredKey>;
}

/** Returns the maps in a coordinated state, for the services of schedules. Applications do not need this function. */
export function mapsIn(state: unknown): MapContent {
  return combinedState(state).maps;
}

/** Returns the maps of a member, or `undefined` while it has no state. Applications do not need this function. */
export function currentMaps(host: DecorationHost): MapContent | undefined {
  return currentState(host)?.maps;
}
