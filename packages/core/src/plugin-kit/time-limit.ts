import type { Clock } from '../contracts/index.ts';
import { shortMsMax } from '../platform/fake-time.ts';

/** A timer that is late by this many milliseconds indicates that the event loop was blocked. */
export const blockMsMin = 50;
/** The maximum time that a process gets after a block to read the input that has arrived meanwhile, in milliseconds. */
const catchUpMsMax = 250;
/**
 * A time limit runs as this many consecutive timers. A block of the event loop is noticed only if it makes a timer late, so an unnoticed block uses
 * up at most one of these parts.
 */
const steps = 8;
/**
 * A time limit is extended for at most this many blocks of the event loop, so that it ends even if the loop keeps blocking. That is enough, because a
 * write or a handshake completes in fewer turns of the loop.
 */
const blocksMax = 16;

/**
 * Returns how much longer a timer that is `lateMs` late must wait before it treats silence as a timeout. After a block, the platform runs the
 * overdue timers first, and only then reads sockets and disks.
 */
export const catchUpMs = (lateMs: number): number => (lateMs < blockMsMin ? 0 : Math.min(lateMs, catchUpMsMax));

/**
 * A timeout for an answer. It does not count the time in which the event loop was blocked or the process was paused, for up to 16 such blocks. So
 * it must not be used for a lease, or for any other deadline that other processes measure too.
 */
export class TimeLimit {
  readonly #clock: Clock;
  readonly #onEnd: () => void;
  readonly #stepMs: number;
  #endsAt: number;
  #dueAt = 0;
  #blocks = 0;
  #hasEnded = false;
  #cancelStep = (): void => {};

  /** Calls `onEnd` once, when the process has run for `ms` milliseconds. */
  constructor(clock: Clock, ms: number, onEnd: () => void) {
    this.#clock = clock;
    this.#onEnd = onEnd;
    // A limit above `shortMsMax` is not divided into steps. When a test advances fake time, only timers of that length fire early.
    this.#stepMs = ms > shortMsMax ? ms : Math.max(Math.ceil(ms / steps), blockMsMin);
    const now = clock.now();
    this.#endsAt = now + ms;
    this.#wait(now, ms);
  }

  /** The remaining time, in milliseconds. It is correct right after a block too, before the overdue timers have run. */
  get leftMs(): number {
    const now = this.#clock.now();
    return this.#hasEnded ? 0 : Math.max(0, this.#endsAt + this.#omittedMs(now) - now);
  }

  /** Keeps `onEnd` from being called. */
  readonly cancel = (): void => this.#cancelStep();

  #omittedMs(now: number): number {
    const lateMs = now - this.#dueAt;
    return this.#blocks < blocksMax && lateMs >= blockMsMin ? lateMs + catchUpMs(lateMs) : 0;
  }

  #wait(now: number, leftMs: number): void {
    const isLast = leftMs <= this.#stepMs;
    const delayMs = isLast ? leftMs : this.#stepMs;
    this.#dueAt = now + delayMs;
    this.#cancelStep = this.#clock.after(delayMs, () => this.#step(isLast));
  }

  #step(isLast: boolean): void {
    const now = this.#clock.now();
    const omittedMs = this.#omittedMs(now);
    if (omittedMs > 0) this.#blocks += 1;
    this.#endsAt += omittedMs;
    this.#hasEnded = (isLast && omittedMs === 0) || now >= this.#endsAt;
    if (this.#hasEnded) this.#onEnd();
    else this.#wait(now, this.#endsAt - now);
  }
}
