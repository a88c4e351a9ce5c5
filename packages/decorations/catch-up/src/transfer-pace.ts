/** The speed of a transfer is first checked after this many milliseconds. No other peer is tried if the transfer will end within twice this time. */
const patienceMs = 5_000;
/** A transfer switches to another peer only if that peer is more than this many times as fast. A smaller difference may be noise. */
const fasterMin = 3;

/** Decides when a slow transfer should measure the speed of other peers. Rates are bytes per millisecond. */
export class TransferPace {
  /**
   * The waiting time after which the speed is checked next. It doubles with each measurement of other peers, so that these measurements cost little,
   * and a transfer ends even if the fastest peer keeps changing.
   */
  #patienceMs = patienceMs;
  #waitedMs = 0;
  #bytes = 0;

  /** Adds time spent waiting for the peer, and bytes received from it. */
  note(waitedMs: number, bytes: number): void {
    this.#waitedMs += waitedMs;
    this.#bytes += bytes;
  }

  /** Returns the recent rate if the transfer is so slow that other peers should be measured now. Otherwise, returns `undefined`. */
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

interface TransferEstimate {
  readonly rate: number;
  readonly bytesLeft: number;
}

/** Returns true if the other peer is much faster, and would send its whole snapshot in half of the remaining time. */
export const isWorthLeaving = (present: TransferEstimate, other: TransferEstimate): boolean =>
  other.rate > fasterMin * present.rate && 2 * (other.bytesLeft / other.rate) < present.bytesLeft / present.rate;
