import { isPaxakosError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { coordinationRefusal, pluginMap } from '../../maps/plugin-map.ts';
import { currentState } from '../../state/combined/coordinated.ts';
import { markOf, marksMap } from '../../state/combined/version-marks.ts';
import type { VersionedState } from '../../state/combined/versioned-state.ts';
import { usedTypesIn, usedTypesMap } from '../used-by.ts';

/**
 * Returns a function that updates the maps which describe the state. For a state that has never switched versions, it stores a key (the mark) that
 * says which version the data has. It also removes the records of entry types that only former versions handle.
 */
export function versionRecords(host: InternalHost, maps: object): (state: VersionedState) => Promise<void> {
  const [marks, usedTypes] = [pluginMap(maps, marksMap).map, pluginMap(maps, usedTypesMap).map];
  const refusal = coordinationRefusal(host, 'a record of versions');
  const missingMark = (state: VersionedState): string | undefined => {
    const mark = currentState(host)?.own === state.current ? markOf(state) : undefined;
    return mark !== undefined && currentState(host)?.maps.get(marksMap, mark) === undefined ? mark : undefined;
  };
  let isFull = false;
  return async (state) => {
    if (missingMark(state) !== undefined && !isFull && refusal()?.isRetryable !== false) {
      // Read linearizably, because a member that has just joined has an empty state, whatever the cluster has.
      const mark = await host.node.read(() => missingMark(state), { consistency: 'linearizable' });
      try {
        if (mark !== undefined) await marks.set(mark, true);
      } catch (error) {
        // If the maps are full, continue without the mark. Full maps must not block the version switch, which protects the state better than the
        // mark does.
        isFull = isPaxakosError(error, 'PAXAKOS_MAP_FULL');
        if (!isFull) throw error;
      }
    }
    const former = state.versions.slice(0, state.versions.indexOf(state.inForce)).flatMap(({ types = [] }) => types);
    for (const type of usedTypesIn(currentState(host)))
      if (former.includes(type) && state.inForce.types?.includes(type) === false) await usedTypes.delete(type);
  };
}
