// The disk of a sole member is the only place of its log, so the member keeps the reserve of that disk for deletions (H131). A member of several
// cannot do that: it has to store whatever the others accept.
import { type AnyLogEntry, UnacceptableError } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { currentState } from '../../state/combined/coordinated.ts';
import { type BatchCall, decodeBatch } from '../../state/entries/map-batch.ts';
import { type BatchEntry, jobsMap, type TransactEntry } from '../../state/entries/map-entry.ts';
import { isLibraryMap } from '../../state/table/map-quotas.ts';

/** The entries that only end locks, and the one for which deletions wait after a restore or on a copy of the directory. */
const neverRefused: readonly string[] = [
  'coordination/raise',
  'lease/clear',
  'lease/end',
  'lease/release',
  'lease/revoke',
];

/**
 * Refuses new values and jobs once the reserve is in use, and a snapshot has not helped. Locks and the application's own entries go on until half of
 * the reserve is gone. Returns a function that starts a snapshot if that may free the disk.
 */
export function keepDiskReserve(host: InternalHost): () => void {
  /** The greatest size of the maps since the disk ran low, or since they last halved. */
  let peakBytes = 0;
  const freeDisk = (): void => {
    const bytes = host.lowSpace === undefined ? 0 : bytesOfMaps(host);
    const hasShrunk = bytes < peakBytes / 2;
    peakBytes = hasShrunk ? bytes : Math.max(peakBytes, bytes);
    if (host.lowSpace !== undefined) host.storeSnapshotIfDue(hasShrunk);
  };
  host.checkAppends((entry) => {
    const { lowSpace } = host;
    if (lowSpace === undefined || !isSoleVoter(host)) return;
    freeDisk();
    const isHalfGone = lowSpace.freeBytes < lowSpace.reserveBytes / 2;
    const isRefused = entry.type.startsWith('map/')
      ? (isHalfGone || lowSpace.isSnapshotFutile) && callsOf(entry).some(storesValue)
      : isHalfGone && !neverRefused.includes(entry.type);
    if (isRefused) throw refusal();
  });
  return freeDisk;
}

function bytesOfMaps(host: InternalHost): number {
  const room = currentState(host)?.maps.room;
  return room?.names.reduce((sum, quota) => sum + room.useOf(quota).bytes.used, 0) ?? 0;
}

const isSoleVoter = (host: InternalHost): boolean =>
  host.openRounds().clusters.every(({ members }) => members.length === 1 && members[0]?.id === host.node.id);

function callsOf(entry: AnyLogEntry): readonly BatchCall[] {
  if (entry.type === 'map/batch') return decodeBatch((entry as BatchEntry).bytes) ?? [];
  return entry.type === 'map/transact' ? [entry as TransactEntry] : [];
}

function storesValue(call: BatchCall): boolean {
  if (call === 'refused') return false;
  const { operations, step } = call;
  if (step?.kind === 'increment') return true;
  // The run of a job has to record its result, and usually deletes the job. A new head lets a job run again.
  if (step?.kind === 'start' || step?.kind === 'end') return false;
  return operations.some(
    ({ map, value, keepsBody }) => value !== undefined && !keepsBody && (map === jobsMap || !isLibraryMap(map)),
  );
}

/** With this code, the writer of a batch sends its calls apart, so that the deletions among them succeed. */
function refusal(): UnacceptableError {
  const error = new UnacceptableError('diskNearlyFull');
  error.message =
    'the disk of the only member is nearly full, and the rest is kept for deletions: delete keys, free some space outside its directory, or enlarge its volume';
  return error;
}
