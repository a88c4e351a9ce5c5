import { whenAborted } from '@paxakos/core/plugin-kit';
import type { Turn } from '../../state/entries/map-entry.ts';
import type { CallResult, ChangeWriter } from '../calls/change-writer.ts';
import type { MapStore } from '../map-store.ts';

/** A process that has been first in the queue for this many milliseconds may be gone, and loses its place. */
const patienceMs = 1_000;
/** The pause between attempts is this share of the time for which one process has been first, within the limits below. */
const pauseShare = 1 / 4;
const pauseMsMin = 1;
const pauseMsMax = 50;
/** A transaction that begins within this many milliseconds after another one belongs to a loop, and inherits its place. */
export const lingerMs = 1;

/** The place of one process in the `TransactionQueue`. One transaction at a time uses it. */
export class QueuePlace {
  readonly #store: MapStore;
  readonly #writer: ChangeWriter;
  #place = 0;
  /** The place for which this one waits, and the time at which this wait began. */
  #ahead = 0;
  #aheadSince = 0;
  /** Halves with each place in a row that was gone, so that any number of unused places costs at most twice `patienceMs`. */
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

  /** Takes the place that the last transaction has left behind, if there is one. */
  inherit(): void {
    this.#cancelLeave?.();
    this.#cancelLeave = undefined;
  }

  turn(wish: Turn['wish']): Turn {
    this.#isSkipping = this.#ahead > 0 && this.#store.clock.now() - this.#aheadSince >= this.#patienceMs;
    return { kind: 'turn', place: this.#place, skip: this.#isSkipping ? this.#ahead : 0, wish };
  }

  /** Notes the outcome of a turn. Returns the pause before the next attempt if this one has only waited in the queue. */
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
    // If this fails, the others skip the place.
    this.#writer.commit({ conditions: [], operations: [], step: this.turn('none') }, undefined).catch(() => {});
    this.#place = 0;
    this.#ahead = 0;
  }
}
