/** The pace of a transfer is first judged after this many milliseconds. A transfer that will end within twice this time is left alone. */
const patienceMs = 5_000;
/** Another peer must be this many times as fast. A smaller difference may be noise. */
const fasterMin = 3;

/** Decides when a transfer is compared with other peers, and whether one of them is worth a new beginning. Rates are bytes per millisecond. */
export class TransferPace {
  /** Doubles with each comparison. So comparisons cost little, and a transfer ends even if the peers take turns at being faster. */
  #patienceMs = patienceMs;
  #waitedMs = 0;
  #bytes = 0;

  /** Notes that the node has waited for its peer, and what has arrived. */
  note(waitedMs: number, bytes: number): void {
    this.#waitedMs += waitedMs;
    this.#bytes += bytes;
  }

  /** Returns the recent rate if a comparison is due. */
  takeSlowRate(bytesLeft: number): number | undefined {
    if (this.#waitedMs < this.#patienceMs) return undefined;
    const rate = this.#bytes / this.#waitedMs;
    this.#waitedMs = 0;
    this.#bytes = 0;
    if (bytesLeft <= rate * 2 * patienceMs) return undefined;
    this.#patienceMs *= 2;
    return rate;
  }
}

interface Prospect {
  readonly rate: number;
  readonly bytesLeft: number;
}

/** Returns true if the other peer is much faster, and would send its whole snapshot in half of the remaining time. */
export const isWorthLeaving = (present: Prospect, other: Prospect): boolean =>
  other.rate > fasterMin * present.rate && 2 * (other.bytesLeft / other.rate) < present.bytesLeft / present.rate;
