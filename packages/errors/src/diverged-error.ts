import { PaxakosError, type RoundNum } from '@paxakos/core/contracts';

/** This node's state differs from the majority's. The state diverged somewhere in rounds `from` to `to`. Code: `PAXAKOS_DIVERGED`. */
export class DivergedError extends PaxakosError {
  /** The sentence that is appended to every message about diverged states. */
  static readonly usualCauses: string =
    'The usual causes are an apply that uses the clock, random numbers or anything else outside the entry and the state, code that changes ' +
    'the state outside apply, a freeze or thaw that loses data, and members with different code';
  /**
   * The round after the last checkpoint at which the nodes compared their states and found them equal. It is 1 if there has been no such checkpoint
   * since this node got its state.
   */
  readonly from: RoundNum;
  /** The round of the checkpoint at which the nodes found that their states differ. */
  readonly to: RoundNum;

  constructor(from: RoundNum, to: RoundNum) {
    super(
      'PAXAKOS_DIVERGED',
      `the state of this node differs from that of a majority: it went wrong in one of the rounds ${from} to ${to}. ${DivergedError.usualCauses}`,
    );
    this.from = from;
    this.to = to;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_DIVERGED: DivergedError;
  }
}
