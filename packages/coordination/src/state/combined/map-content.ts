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
  /** Called while an entry is applied, so it must not throw. Pausing or resuming a kind is reported as the deletion of that kind's empty key. */
  onJobChange: ((change: StoredKey) => void) | undefined;
  readonly room: {
    readonly isFullOfJobs: boolean;
    useOf(room: 'jobs' | 'library'): Record<'keys' | 'bytes', Record<'used' | 'max', number>>;
  };
  /** Exists once the runs of jobs may share a lock. */
  readonly runs:
    | {
        tokenOf(key: string): number | undefined;
        hasRunIn(group: string): boolean;
        /** Returns all runs, also some whose processes are gone. */
        freeze(): readonly (readonly [key: string, lock: string, holder: number, token: number, group?: string])[];
      }
    | undefined;
  /** Exists once kinds of jobs can be paused. */
  readonly kinds: { readonly paused: ReadonlySet<string> } | undefined;
  /** No job has had a greater version. */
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
