import type { Clock } from '../contracts/index.ts';
import { shortMsMax } from '../platform/fake-time.ts';

/** A timer shows a block of the event loop if it is late by this many milliseconds. */
export const blockMsMin = 50;
/** The longest time in which a process reads what has arrived during a block, in milliseconds. */
const catchUpMsMax = 250;
/** A limit looks at the clock this often. A block that no timer shows therefore takes at most this part of it. */
const steps = 8;
/** A limit omits this many blocks, so it ends even if the loop stays blocked. A write or a handshake needs fewer turns. */
const blocksMax = 16;

/**
 * Returns how long a timer that is `lateMs` late must wait before it concludes anything from silence. After a block, the platform runs the
 * overdue timers before it reads sockets and disks.
 */
export const catchUpMs = (lateMs: number): number => (lateMs < blockMsMin ? 0 : Math.min(lateMs, catchUpMsMax));

/**
 * The time limit of a wait for an answer. It omits the time in which the event loop was blocked or the process was paused, up to 16 times.
 * So it must not guard a lease, or anything else that other processes time.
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
    // Only a long timer follows a leap of fake time.
    this.#stepMs = ms > shortMsMax ? ms : Math.max(Math.ceil(ms / steps), blockMsMin);
    const now = clock.now();
    this.#endsAt = now + ms;
    this.#wait(now, ms);
  }

  /** The remaining time, in milliseconds. It is right even before the overdue timers have run. */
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
