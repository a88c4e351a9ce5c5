import { PaxakosError, type RoundNum } from '@paxakos/core/contracts';

/** A node does not start, because its edited code would change acknowledged results. No file has changed. Code: `PAXAKOS_STATE_EDITED`. */
export class StateEditedError extends PaxakosError {
  /** The first round that is known to differ. */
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
