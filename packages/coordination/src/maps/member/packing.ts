import type { DecorationHost } from '@paxakos/core/contracts';
import { runsVersion } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { LocalMapStore } from './local-map-store.ts';

/** Smaller maps start fast enough in any format, and so keep the way back to an older release open. */
const bytesMin = 16 * 1024 * 1024;

const noWayBack = (format: number): string =>
  `maps and jobs already have format ${format}, which paxakos ${format === runsVersion ? '0.5' : '0.6'} cannot open, whatever formatVersionMax says now. Keep this release in each process, or restore a backup from before the upgrade`;

/** Returns a check that lets large maps enter the format in which snapshots have their pages as bytes. It also warns if an older release can no longer read them. */
export function packingOf(host: DecorationHost, store: LocalMapStore): (table: MapTable) => void {
  let isAppending = false;
  /** The number of checks in a row at which this member was limited to an older format. A process may be slow to name its formats. */
  let limited = 0;
  return (table) => {
    limited = table.format >= runsVersion && store.format.readBy(host.node.id) < table.format ? limited + 1 : 0;
    if (limited === 3) host.reportTrouble({ type: 'warning', reason: noWayBack(table.format) });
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
