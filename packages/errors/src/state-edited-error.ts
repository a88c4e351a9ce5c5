import { PaxakosError, type RoundNum } from '@paxakos/core/contracts';

/**
 * A node refuses to start, because the code of its state was edited, and replaying the log with that code would change results that were already
 * acknowledged. No file has changed. Code: `PAXAKOS_STATE_EDITED`.
 */
export class StateEditedError extends PaxakosError {
  /** The first round for which the edited code is known to give another result. */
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
