import { whenAborted } from '@paxakos/core/plugin-kit';
import type { Turn } from '../../state/entries/map-entry.ts';
import type { CallResult, ChangeWriter } from '../calls/change-writer.ts';
import type { MapStore } from '../map-store.ts';

/** A process that stays first in the queue of conflicting transactions for this many milliseconds may be dead, so the others skip it. */
const patienceMs = 1_000;
/** The pause between attempts is this share of the time for which one process has been first, within the limits below. */
const pauseShare = 1 / 4;
const pauseMsMin = 1;
const pauseMsMax = 50;
/** A transaction that begins within this many milliseconds after another one is assumed to be part of a loop, and inherits its place in the queue. */
export const lingerMs = 1;

/**
 * The client side of the `TransactionQueue`: tracks the place of this process in that queue. One transaction at a time uses it.
 *
 * Before each attempt, `turn` returns the step to send, and `note` then records the outcome. After the last transaction, `linger` keeps the place
 * briefly so that the next one can `inherit` it; otherwise `leave` gives it up.
 */
export class QueuePlace {
  readonly #store: MapStore;
  readonly #writer: ChangeWriter;
  #place = 0;
  /** The number of the place ahead of this one, and the time at which this process began to wait for it. */
  #ahead = 0;
  #aheadSince = 0;
  /**
   * How long this process waits for the place ahead before it skips that place. The time halves with each consecutive skip, so that any number of
   * abandoned places delays this process by at most twice `patienceMs`.
   */
  #patienceMs = patienceMs;
  #isSkipping = false;
  #cancelLeave: (() => void) | undefined;

  constructor(store: MapStore, writer: ChangeWriter) {
    this.#store = store;
    this.#writer = writer;
    whenAborted(store.signal, () => this.leave());
  }

  get isLingering(): boolean {
    return this.#cancelLeave !== undefined;
  }

  /** Lets a new transaction keep the queue place of the previous one, by cancelling the timer that would give the place up. */
  inherit(): void {
    this.#cancelLeave?.();
    this.#cancelLeave = undefined;
  }

  turn(wish: Turn['wish']): Turn {
    this.#isSkipping = this.#ahead > 0 && this.#store.clock.now() - this.#aheadSince >= this.#patienceMs;
    return { kind: 'turn', place: this.#place, skip: this.#isSkipping ? this.#ahead : 0, wish };
  }

  /**
   * Records the outcome of an attempt. If the attempt was refused only because an earlier place goes first, returns the pause before the next one.
   */
  note({ place = 0, ahead = 0 }: CallResult): number | undefined {
    const now = this.#store.clock.now();
    const isWaiting = ahead > 0 && place === this.#place;
    const isStill = ahead === this.#ahead;
    this.#place = place;
    this.#ahead = ahead;
    if (!isStill) {
      this.#aheadSince = now;
      this.#patienceMs = this.#isSkipping ? this.#patienceMs / 2 : patienceMs;
    }
    if (!isWaiting) return undefined;
    return isStill ? Math.min(Math.max((now - this.#aheadSince) * pauseShare, pauseMsMin), pauseMsMax) : 0;
  }

  /** Leaves the queue, unless the next transaction follows at once. */
  linger(): void {
    if (this.#store.signal.aborted) this.leave();
    else if (this.#place > 0) this.#cancelLeave = this.#store.clock.after(lingerMs, () => this.leave());
  }

  leave(): void {
    this.inherit();
    if (this.#place === 0) return;
    // If this commit fails, the other processes skip the place after a timeout.
    this.#writer.commit({ conditions: [], operations: [], step: this.turn('none') }, undefined).catch(() => {});
    this.#place = 0;
    this.#ahead = 0;
  }
}
