import type { DecorationHost } from '@paxakos/core/contracts';
import { runsVersion } from '../../state/entries/map-entry.ts';
import type { MapTable } from '../../state/table/map-table.ts';
import type { LocalMapStore } from './local-map-store.ts';

/**
 * From this size on, in bytes, the maps move to the format whose snapshots store pages of keys as bytes. Smaller maps load fast enough in any
 * format, so they stay in their format, which keeps a rollback to an older release possible.
 */
const bytesMin = 16 * 1024 * 1024;

const noWayBack = (format: number): string =>
  `maps and jobs already have format ${format}, which paxakos ${format === runsVersion ? '0.5' : '0.6'} cannot open, whatever formatVersionMax says now. Keep this release in each process, or restore a backup from before the upgrade`;

/**
 * Returns a periodic check that moves large maps to the format whose snapshots store pages as bytes. The check also warns if `formatVersionMax`
 * promises a rollback that the maps no longer allow.
 */
export function packingOf(host: DecorationHost, store: LocalMapStore): (table: MapTable) => void {
  let isAppending = false;
  /**
   * The number of consecutive checks at which this member supported only a format older than that of the stored maps. One check is not enough,
   * because a process may announce its formats late.
   */
  let limited = 0;
  return (table) => {
    limited = table.format >= runsVersion && store.format.readBy(host.node.id) < table.format ? limited + 1 : 0;
    if (limited === 3) host.reportTrouble({ type: 'warning', reason: noWayBack(table.format) });
    if (table.format >= runsVersion || isAppending || host.node.status !== 'leading') return;
    const { bytes, jobs, schedules } = table.room.usage;
    if (bytes + (jobs?.bytes ?? 0) + (schedules?.bytes ?? 0) < bytesMin) return;
    if (store.allowedUpTo(runsVersion, true) < runsVersion) return;
    isAppending = true;
    // An empty batch only raises the format. After a failure, the next check tries again.
    void store
      .append({ type: 'map/batch', bytes: Uint8Array.of(runsVersion) }, undefined)
      .catch(() => {})
      .then(() => {
        isAppending = false;
      });
  };
}
