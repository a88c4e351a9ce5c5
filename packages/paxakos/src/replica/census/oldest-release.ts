import type { Cardless } from '../folder/census-files.ts';

type Release = Cardless['oldest'];

/** What a host observes of the processes of release 0.4 or older, which write no card file to describe themselves. */
export interface CardlessObservation {
  /** The number of such processes that wait for the directory. A process with `canHost: false` does not wait. */
  readonly waiters: number;
  /**
   * The number of such processes that listen on an heir socket, by which a hot standby shows its status. Release
   * 0.4 has that socket, and 0.3 does not.
   */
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
 * Infers whether the oldest process that waits for the directory has release 0.3 or 0.4. Neither release states its version, but only 0.4 opens an
 * heir socket (the socket of a hot standby). So if more of these processes wait than have such a socket, one must be release 0.3. After a takeover,
 * the release that the previous host knew counts for a grace period. This class does no I/O.
 */
export class OldestRelease {
  /** The oldest release, 0.3 or 0.4, among the processes that are waiting for the directory now; `undefined` if no process of these releases waits. */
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
    // More waiters than heir sockets reveal a 0.3 process. But a 0.4 process opens its heir socket just before it starts to wait, which briefly
    // evens out the two counts. So keep reporting 0.3 for a while after the last such surplus.
    this.seen = waiters === 0 ? undefined : now - this.#surplusAt < arrivalMs.unknown ? '0.3' : '0.4';
    if (this.#expectedSince === undefined || inherited === 'paused') this.#expectedSince = now;
    const isMissed = inherited === 'running' && this.seen === undefined;
    if (now - this.#expectedSince >= arrivalMs[isMissed ? 'running' : 'unknown']) this.#expected = undefined;
    return this.#expected === '0.3' ? '0.3' : (this.seen ?? this.#expected);
  }
}
