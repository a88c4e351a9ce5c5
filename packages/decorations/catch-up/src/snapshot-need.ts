import type { DecorationHost, RoundNum } from '@paxakos/core/contracts';

/**
 * Detects when a node needs a snapshot. A node needs one if it has no state, if no peer has the entries that the node lacks, or if
 * the node lags and makes no progress.
 */
export class SnapshotNeed {
  readonly #host: DecorationHost;
  readonly #stalledMs: () => number;
  #listener = (): void => {};
  /**
   * Set by the last `stranded` event. `round` is a round whose entry this node lacks and no peer retains. `retained` is the first round whose entry a
   * peer still retains.
   */
  #stranded: { readonly round: RoundNum; readonly retained: RoundNum } | undefined;
  #stalledIn: RoundNum | undefined;
  #lagging: { readonly round: RoundNum; readonly since: number } | undefined;

  constructor(host: DecorationHost, stalledMs: () => number) {
    this.#host = host;
    this.#stalledMs = stalledMs;
    host.onEvent('stranded', ({ round, retained }) => {
      this.#stranded = { round, retained };
      this.#listener();
    });
    host.onEvent('statusChange', () => this.#listener());
  }

  /** Calls `listener` whenever the node may have started or ceased to need a snapshot. */
  onChange(listener: () => void): void {
    this.#listener = listener;
  }

  /** The lowest round that a useful snapshot can have; `undefined` if no snapshot is needed. */
  get neededRound(): RoundNum | undefined {
    const { round, status } = this.#host.node;
    if (status === 'disoriented') return 0;
    if (status !== 'lagging') return undefined;
    if (this.#stranded !== undefined && round < this.#stranded.round)
      return Math.max(round + 1, this.#stranded.retained - 1);
    return this.isStalled ? round + 1 : undefined;
  }

  /** True if the node lags, and has made no progress for `stalledMs`. */
  get isStalled(): boolean {
    const { round, status } = this.#host.node;
    return status === 'lagging' && this.#stalledIn === round;
  }

  /** Checks whether the node lags and has made no progress for `stalledMs`. */
  check(): void {
    const { clock, node } = this.#host;
    const { round, status } = node;
    if (status !== 'lagging') this.#lagging = undefined;
    else if (this.#lagging?.round !== round) this.#lagging = { round, since: clock.now() };
    else if (clock.now() >= this.#lagging.since + this.#stalledMs()) this.#stalledIn = round;
  }
}
