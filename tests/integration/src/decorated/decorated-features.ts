import type { LocksOptions } from '@paxakos/coordination';
import type { Features } from 'paxakos';
import type { DecoratedState } from './decorated-state.ts';

/** The options of the locks of members and clients. With the default label, the bytes of a run would depend on the process. */
export const lockOptions: LocksOptions = { durationMs: 1_500, label: 'simulated' };

/** The parts of a run that the decorations use. */
export interface FeatureParts {
  /** Returns the time of the simulated world. */
  worldMs(this: void): number;
  /** Returns an id that no other entry of the run has. */
  nextId(this: void): string;
  /** `true` if leaders measure the speed of the other nodes' clocks. */
  readonly measuresDrift: boolean;
  /** `true` if leaders append their heartbeats. Otherwise, they only send them. */
  readonly appendsHeartbeats: boolean;
}

/**
 * Returns options for all features of `paxakos`. All times are short compared to the eight seconds in which faults happen.
 *
 * Clocks can jump, and can run much faster or slower than the maximum drift of master leases (0.1) permits. Master leases
 * therefore also have a wall clock that is always correct, and no read may ever be stale. The leases of the leaser have no such
 * clock. Their maximum drift covers the rates of the clocks at the beginning of a run. If the fault `clockRate` exceeds this
 * drift, violations of these leases are ignored.
 *
 * A master lease is longer than the time after which a node bids for leadership. Otherwise, no bid would ever have to wait for a
 * lease.
 */
export function decoratedFeatures({
  worldMs,
  nextId,
  measuresDrift,
  appendsHeartbeats,
}: FeatureParts): Features<DecoratedState> {
  const entry = () => ({ id: nextId(), type: 'beat' }) as never;
  return {
    trackLeadership: true,
    heartbeats: { intervalMs: 300, leaderIntervalMs: 100, ...(appendsHeartbeats && { entry }) },
    autofill: { delayMs: 60 },
    ensureLeadership: { intervalMs: 400 },
    catchUp: {
      checkMs: 200,
      stalledMs: 1_500,
      answerMs: 300,
      retryMs: 100,
      retryMsMax: 1_500,
      snapshotEveryMs: 500,
      holdMs: 5_000,
      chunkBytes: 1_024,
    },
    verify: { everyRounds: 50, intervalMs: 500, answerMs: 250 },
    masterLeases: { leaseMs: 1_200, driftMax: 0.1, measuresDrift, wallClock: worldMs },
    // A successor is elected only after the master leases have expired.
    leadership: { stepMs: 2_500 },
    delegation: { answerMs: 600, cancelMs: 200, resendMs: 80 },
  };
}
