import type { InternalHost } from '@paxakos/core/internal';
import type { BatchCall } from '../../state/entries/map-batch.ts';
import { datesVersion, jobsMap, mapsVersion } from '../../state/entries/map-entry.ts';

export const changesJobs = (call: BatchCall): boolean =>
  call !== 'refused' &&
  (call.step?.kind === 'start' || call.step?.kind === 'pause' || call.operations.some(({ map }) => map === jobsMap));

/** Returns the highest format of the maps that a member may begin to write. */
export const allowedFormat = (host: InternalHost): number => (host.allowsNextFormat() ? mapsVersion : datesVersion);

/**
 * Returns the least version of a batch with these calls. Only jobs gain from format 11, so the first change of a job that the gate allows moves the
 * maps to that format. Workers use it only after the state shows it, so they need not know the formats of the members.
 */
export function versionFor(host: InternalHost, format: number, calls: readonly BatchCall[]): number {
  return format < mapsVersion && calls.some(changesJobs) ? allowedFormat(host) : datesVersion;
}
