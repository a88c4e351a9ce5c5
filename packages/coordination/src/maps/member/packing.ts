import type { DecorationHost } from '@paxakos/core/contracts';
import { runsVersion } from '../../state/map-entry.ts';
import type { MapTable } from '../../state/map-table.ts';
import type { LocalMapStore } from './local-map-store.ts';

/** Smaller maps start fast enough in any format, and so keep the way back to an older release open. */
const bytesMin = 16 * 1024 * 1024;

/** Returns a check that lets large maps enter the format in which snapshots have their pages as bytes. */
export function packingOf(host: DecorationHost, store: LocalMapStore): (table: MapTable) => void {
  let isAppending = false;
  return (table) => {
    if (table.format >= runsVersion || isAppending || host.node.status !== 'leading') return;
    const { bytes, jobs, schedules } = table.room.usage;
    if (bytes + (jobs?.bytes ?? 0) + (schedules?.bytes ?? 0) < bytesMin) return;
    if (store.allowedUpTo(runsVersion, true) < runsVersion) return;
    isAppending = true;
    // A batch without calls. After a failure, the next check tries again.
    void store
      .append({ type: 'map/batch', bytes: Uint8Array.of(runsVersion) }, undefined)
      .catch(() => {})
      .then(() => {
        isAppending = false;
      });
  };
}
