import type { AnyLogEntry, AppendLeadership, RoundNum } from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { never } from '@paxakos/core/plugin-kit';

/**
 * The minimum distance from the current round to an announced checkpoint, in rounds. A checkpoint is a round after which all nodes compare their
 * states, so the announcement must arrive before any node has applied that round.
 */
const aheadMin = 2;
const aheadMax = 64;

export interface CheckpointInitiatorParts {
  readonly host: InternalHost;
  /** Announces a checkpoint to all nodes, including this one. Returns false if the round cannot be a checkpoint. */
  readonly announce: (round: RoundNum) => boolean;
  /** Returns the application's entry to append, or `undefined` for a no-op. */
  readonly entry: () => AnyLogEntry | undefined;
}

/**
 * Creates additional checkpoints if `intervalMs` or a call to `confirms` requires them. To do so, announces a round in the near future, and
 * appends entries until that round is reached.
 */
export class CheckpointInitiator {
  readonly #parts: CheckpointInitiatorParts;
  #ahead = aheadMin;
  #isBusy = false;

  constructor(parts: CheckpointInitiatorParts) {
    this.#parts = parts;
  }

  /**
   * Adjusts how far ahead the next checkpoint is announced. `hasReachedMajority` is true if the last announcement reached a majority in
   * time.
   */
  adaptDistance(hasReachedMajority: boolean): void {
    this.#ahead = hasReachedMajority
      ? Math.max(aheadMin, Math.floor(this.#ahead / 2))
      : Math.min(this.#ahead * 2, aheadMax);
  }

  /** Announces a checkpoint a few rounds ahead, and appends entries to reach it. Resolves when all these appends have succeeded or failed. */
  async initiate(leadership: AppendLeadership): Promise<void> {
    const { host, announce } = this.#parts;
    const { node, signal } = host;
    if (this.#isBusy || signal.aborted) return;
    const ahead = this.#ahead;
    if (!announce(Math.max(node.committed, node.round) + ahead)) return;
    this.#isBusy = true;
    try {
      // Other nodes' entries also advance the log, so the checkpoint may be reached sooner.
      const appends = Array.from({ length: ahead }, (_, index) => this.#append(index === 0, leadership));
      await Promise.allSettled(appends);
    } finally {
      this.#isBusy = false;
    }
  }

  async #append(isFirst: boolean, leadership: AppendLeadership): Promise<void> {
    const { host, entry } = this.#parts;
    const options = { leadership, retry: never };
    const own = isFirst ? this.#own(entry) : undefined;
    if (own === undefined) await host.appendNoop(options);
    else await host.node.append(own, options);
  }

  #own(entry: () => AnyLogEntry | undefined): AnyLogEntry | undefined {
    try {
      return entry();
    } catch (error) {
      this.#parts.host.reportError('entry', error);
      return undefined;
    }
  }
}
