import { mapOutlineIn } from '../maps/member/map-listing.ts';
import { CombinedState, coordinationVersion } from '../state/combined/combined-state.ts';
import { VersionedState } from '../state/combined/versioned-state.ts';

/** This map has a key for each type that the log may contain. It is an ordinary map, so snapshots keep it. */
export const usedTypesMap = 'paxakos/entry-types';

/** What a process must read to continue a log. */
export interface LogUsage {
  readonly formats: Readonly<Record<string, number>>;
  readonly entryTypes: readonly string[];
}

export function usedTypesIn(state: unknown): readonly string[] {
  if (!(state instanceof CombinedState)) return [];
  return mapOutlineIn(state, usedTypesMap, Number.MAX_SAFE_INTEGER).first.map(({ key }) => key);
}

/** Returns the formats and entry types that the log has used up to this state. Applications do not need this function. */
export function usedBy(state: unknown): LogUsage {
  if (!(state instanceof CombinedState)) return { formats: {}, entryTypes: [] };
  const formats = {
    leases: state.leases.entryVersion,
    maps: state.maps.format,
    coordination: state.raisedIn === undefined ? 1 : coordinationVersion,
    memberVersion: (state.wholeOwn instanceof VersionedState && state.wholeOwn.last?.version) || 1,
  };
  return { formats, entryTypes: usedTypesIn(state) };
}
