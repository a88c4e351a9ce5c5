import { PaxakosError, type RoundNum } from '@paxakos/core/contracts';

/**
 * A node refuses to start, because a replay of its log would change results that were already acknowledged. The code of its state was edited, or reads
 * a setting that has changed. The stored data is unchanged. Code: `PAXAKOS_STATE_EDITED`.
 */
export class StateEditedError extends PaxakosError {
  /** The first round for which the replay is known to give another result. */
  readonly round: RoundNum;

  constructor(round: RoundNum, message: string, options?: { readonly cause?: unknown }) {
    super('PAXAKOS_STATE_EDITED', message, options);
    this.round = round;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_STATE_EDITED: StateEditedError;
  }
}
