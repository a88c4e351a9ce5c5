import type { Cardless } from '../folder/census-files.ts';

type Release = Cardless['oldest'];

/** What a host sees of the processes without a card. */
export interface CardlessObservation {
  /** The number of such processes that wait for the directory. A process with `canHost: false` does not wait. */
  readonly waiters: number;
  /** The number of such processes with an heir socket. Release 0.4 has that socket, and 0.3 does not. */
  readonly heirs: number;
  /** The condition of the processes that the previous host knew: `paused` if any is paused, else `running` if any exists. */
  readonly inherited: 'paused' | 'running' | 'gone';
}

/**
 * How long a new host waits for an old process to show up, in milliseconds. That normally takes 250 ms. A process that is known to be
 * running gets more time.
 */
const arrivalMs = { unknown: 1_000, running: 10_000 };

/**
 * Infers the oldest release among the waiting processes that have no card. If more of them wait than have an heir socket, one must be
 * release 0.3. After a takeover, the release that the previous host knew counts for a grace period. This class does no I/O.
 */
export class OldestRelease {
  /** The oldest release that waits at this host now. */
  seen: Release;
  /** The release that the previous host knew, until its grace period ends. */
  #expected: Release;
  #expectedSince: number | undefined;
  #surplusAt = Number.NEGATIVE_INFINITY;

  constructor(expected: Release) {
    this.#expected = expected;
  }

  step({ waiters, heirs, inherited }: CardlessObservation, now: number): Release {
    if (waiters > heirs) this.#surplusAt = now;
    // A 0.4 heir opens its socket just before it starts to wait, which briefly hides a 0.3 waiter. So remember a surplus of waiters for a while.
    this.seen = waiters === 0 ? undefined : now - this.#surplusAt < arrivalMs.unknown ? '0.3' : '0.4';
    if (this.#expectedSince === undefined || inherited === 'paused') this.#expectedSince = now;
    const isMissed = inherited === 'running' && this.seen === undefined;
    if (now - this.#expectedSince >= arrivalMs[isMissed ? 'running' : 'unknown']) this.#expected = undefined;
    return this.#expected === '0.3' ? '0.3' : (this.seen ?? this.#expected);
  }
}
