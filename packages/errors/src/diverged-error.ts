import { PaxakosError, type RoundNum } from '@paxakos/core/contracts';

/** This node's state differs from the majority's. The state diverged somewhere in rounds `from` to `to`. Code: `PAXAKOS_DIVERGED`. */
export class DivergedError extends PaxakosError {
  /** The sentence that is appended to every message about diverged states. */
  static readonly usualCauses: string =
    'The usual causes are an apply that uses the clock, random numbers or anything else outside the entry and the state, code that changes ' +
    'the state outside apply, a freeze or thaw that loses data, and members with different code. If equal states can freeze to different bytes, ' +
    'as a database file does, pass digest to verify';
  /** The advice if a state differs right after it was fetched. */
  static readonly copyRemedy: string =
    'If equal states can freeze to different bytes, as a database file does after thaw, pass digest to verify. Otherwise, look for a freeze or ' +
    'thaw that loses data, and for members with different code';
  /**
   * The round after the last checkpoint at which the nodes compared their states and found them equal. It is 1 if there has been no such checkpoint
   * since this node got its state.
   */
  readonly from: RoundNum;
  /** The round of the checkpoint at which the nodes found that their states differ. */
  readonly to: RoundNum;
  /** The number of states in a row, including this one, that the node has fetched from a peer, and that differed at their first comparison. */
  readonly wrongCopies: number;

  constructor(from: RoundNum, to: RoundNum, wrongCopies = 0) {
    const cause =
      wrongCopies > 0
        ? `, although the node has just fetched it. ${DivergedError.copyRemedy}`
        : `: it went wrong in one of the rounds ${from} to ${to}. ${DivergedError.usualCauses}`;
    super('PAXAKOS_DIVERGED', `the state of this node differs from that of a majority${cause}`);
    this.wrongCopies = wrongCopies;
    this.from = from;
    this.to = to;
  }
}

declare global {
  interface PaxakosPluginErrors {
    PAXAKOS_DIVERGED: DivergedError;
  }
}
