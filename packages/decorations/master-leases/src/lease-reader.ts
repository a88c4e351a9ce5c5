import {
  AbortedError,
  type ReadFunction,
  type ReadOptions,
  type RoundNum,
  type StateReader,
} from '@paxakos/core/contracts';
import type { InternalHost } from '@paxakos/core/internal';
import { whenAborted } from '@paxakos/core/plugin-kit';
import { LeaseError, type LeaseRefusal } from '@paxakos/errors';
import type { LeaseHolder } from './lease-holder.ts';

/** The parts of the host that a reader uses. */
export type ReaderHost = Pick<InternalHost, 'node' | 'clock' | 'mandate' | 'openRounds'>;

/** This node's leadership and lease. */
interface LeaseStatus {
  /** The time left until a majority's promise not to vote for other candidates expires, in milliseconds; 0 or less without a lease. */
  readonly forMs: number;
  /** The last round in which earlier leaders may have committed an entry. */
  readonly inherited: RoundNum;
  readonly applied: RoundNum;
}

/**
 * Returns true if this node has applied all rounds up to `committed`, and all rounds in which an earlier leader may have
 * committed an entry.
 */
function isCaughtUp({ applied, inherited }: LeaseStatus, committed: RoundNum): boolean {
  return applied >= committed && applied >= inherited;
}

/** Reads this node's state while a majority is bound by its promise not to vote for any other candidate. */
export class LeaseReader {
  readonly #host: ReaderHost;
  readonly #leaseHolder: LeaseHolder;

  constructor(host: ReaderHost, leaseHolder: LeaseHolder) {
    this.#host = host;
    this.#leaseHolder = leaseHolder;
  }

  /** Returns the time left before another node could lead, in milliseconds; 0 without a lease. */
  remainingMs(isLax: boolean): number {
    const lease = this.#leaseStatus(isLax);
    return typeof lease === 'string' ? 0 : Math.max(0, lease.forMs);
  }

  /** Returns this node's leadership and lease, or the reason why this node cannot read even with a valid lease. */
  #leaseStatus(isLax: boolean): LeaseStatus | LeaseRefusal {
    const mandate = this.#host.mandate();
    if (mandate === undefined || this.#host.node.status !== 'leading') return 'notLeading';
    const open = this.#host.openRounds();
    // This node's election may not cover all open rounds yet. In the later rounds, earlier leaders may have committed entries that this node has not
    // seen.
    if (mandate.holdsThrough < open.to) return 'behind';
    return {
      forMs: this.#leaseHolder.forMs(mandate, open, isLax),
      inherited: mandate.inheritedThrough,
      applied: open.from - 1,
    };
  }

  /**
   * Returns this node's leadership and lease. Throws a `LeaseError` if the lease has ended, because another node may then commit
   * entries.
   */
  #check(isLax: boolean, late: LeaseRefusal): LeaseStatus {
    const lease = this.#leaseStatus(isLax);
    const { node } = this.#host;
    if (typeof lease === 'string') throw new LeaseError(lease, node.leader);
    if (lease.forMs <= 0) throw new LeaseError(late, node.leader);
    return lease;
  }

  /**
   * Reads the state once this node has applied every entry known to be committed, and any that an earlier leader may have committed (H19).
   */
  async read<Result>(
    next: ReadFunction,
    fn: StateReader<unknown, Result>,
    options: ReadOptions,
    isLax: boolean,
  ): Promise<Result> {
    const { committed } = this.#host.openRounds();
    const { signal } = options;
    for (;;) {
      const lease = this.#check(isLax, 'noMajority');
      if (isCaughtUp(lease, committed)) break;
      if (signal?.aborted) throw new AbortedError('none', signal.reason);
      await this.#change(lease.forMs, signal);
    }
    let isSameTurn = true;
    const read = (state: unknown, round: RoundNum): Result => {
      if (!isSameTurn && !isCaughtUp(this.#check(isLax, 'noMajority'), committed))
        throw new LeaseError('behind', this.#host.node.leader);
      const result = fn(state, round, options.consistency);
      // The process may have been paused during `fn`. If the lease has ended since, the result may be outdated (H24).
      this.#check(isLax, 'expired');
      return result;
    };
    const reading = next(read, { ...options, consistency: 'stale' });
    isSameTurn = false;
    return reading;
  }

  /**
   * Waits for any event that can change whether a read may proceed: an applied entry, a snapshot, a new status, the end of the lease, or an abort.
   */
  #change(forMs: number, signal: AbortSignal | undefined): Promise<void> {
    const { node, clock } = this.#host;
    return new Promise((resolve) => {
      const done = (): void => {
        for (const end of ends) end();
        resolve();
      };
      // The status also changes when the node stops.
      const ends = [node.on('apply', done), node.on('install', done), node.on('statusChange', done)];
      if (forMs < Number.POSITIVE_INFINITY) ends.push(clock.after(forMs, done));
      ends.push(whenAborted(signal, done));
    });
  }
}
