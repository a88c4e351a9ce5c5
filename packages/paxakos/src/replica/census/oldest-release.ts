import type { Cardless } from '../folder/census-files.ts';

type Release = Cardless['oldest'];

/** What a host sees of the processes without a card. */
export interface CardlessObservation {
  /** Those that wait for the directory. A process with `canHost: false` does not. */
  readonly waiters: number;
  /** Those that have the socket of an heir, which 0.3 lacks. */
  readonly heirs: number;
  /** The condition of those that the former host knew: whether one is paused, or else whether one runs. */
  readonly inherited: 'paused' | 'running' | 'gone';
}

/** A waiter finds a new host within 250 ms. The host allows this many milliseconds, and more for a process that is known to run. */
const arrivalMs = { unknown: 1_000, running: 10_000 };

/** Infers the oldest release that stands by without a card. It is pure. */
export class OldestRelease {
  /** The oldest release that waits at this host now. */
  seen: Release;
  /** The release that may still be on its way to this host. */
  #expected: Release;
  #expectedSince: number | undefined;
  #surplusAt = Number.NEGATIVE_INFINITY;

  constructor(expected: Release) {
    this.#expected = expected;
  }

  step({ waiters, heirs, inherited }: CardlessObservation, now: number): Release {
    if (waiters > heirs) this.#surplusAt = now;
    // An heir has its socket a moment before it waits, and hides a waiter of 0.3 for that long.
    this.seen = waiters === 0 ? undefined : now - this.#surplusAt < arrivalMs.unknown ? '0.3' : '0.4';
    if (this.#expectedSince === undefined || inherited === 'paused') this.#expectedSince = now;
    const isMissed = inherited === 'running' && this.seen === undefined;
    if (now - this.#expectedSince >= arrivalMs[isMissed ? 'running' : 'unknown']) this.#expected = undefined;
    return this.#expected === '0.3' ? '0.3' : (this.seen ?? this.#expected);
  }
}
