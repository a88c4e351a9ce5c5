// Replay: the log that a node replays at startup does not grow with the node's age. If the replayed log exceeds both twice `snapshotEveryBytes` and
// three times the size of the snapshot, the node begins a snapshot before it applies a further entry. This also holds if no single life writes
// enough to trigger a snapshot.
import type { DurableRecord } from '@paxakos/core/internal/protocol';
import type { Life } from '../engine/life.ts';
import type { Checker, Observation, ReportViolation } from '../observe/observation.ts';

/** What a life has read from its storage. */
interface Start {
  entryBytes: number;
  snapshotBytes: number;
  isRunning: boolean;
}

export class ReplayChecker implements Checker {
  readonly #snapshotEveryBytes: number;
  readonly #reportViolation: ReportViolation;
  /** The lives that have not been checked yet. */
  readonly #starts = new WeakMap<Life, Start>();

  constructor(snapshotEveryBytes: number, reportViolation: ReportViolation) {
    this.#snapshotEveryBytes = snapshotEveryBytes;
    this.#reportViolation = reportViolation;
  }

  see(observation: Observation): void {
    if (observation.type === 'started')
      this.#starts.set(observation.life, { entryBytes: 0, snapshotBytes: 0, isRunning: false });
    if (!('life' in observation)) return;
    const { life, type } = observation;
    const start = this.#starts.get(life);
    if (start === undefined) return;
    if (type === 'restored') start.snapshotBytes = observation.bytes ?? 0;
    else if (type === 'recovered') for (const record of observation.records) start.entryBytes += entryBytesOf(record);
    else if (type === 'running') start.isRunning = true;
    // Stop checking a process that stores a snapshot, as required. Also stop if it gets its state from a peer, because it then had no state from
    // which to take a snapshot.
    else if (type === 'saving' || (type === 'thawed' && start.isRunning)) this.#starts.delete(life);
    else if (type === 'applied' && start.isRunning) this.#judge(life, start);
  }

  #judge(life: Life, { entryBytes, snapshotBytes }: Start): void {
    this.#starts.delete(life);
    const most = Math.max(2 * this.#snapshotEveryBytes, 3 * snapshotBytes);
    if (entryBytes <= most) return;
    this.#reportViolation(
      `${life.node} has replayed ${entryBytes} bytes, and stores no snapshot, but one is due after ${most}`,
    );
  }
}

function entryBytesOf(record: DurableRecord): number {
  if (record.type === 'accept') return record.entries.reduce((sum, { bytes }) => sum + bytes.length, 0);
  return record.type === 'entries' ? record.entries.reduce((sum, { entry }) => sum + entry.bytes.length, 0) : 0;
}
