import type { AppendError, Clock } from '@paxakos/core/contracts';
import { DueQueue } from '@paxakos/requests/internal';

/** The size to which the window shrinks when an attempt is interrupted, usually by a change of leader. Only this many new attempts may then begin. */
const attemptsMin = 128;

/** The estimated memory that a waiting append takes in addition to its entry, in bytes. */
export const overheadBytes = 1_024;

/** An append that waits until the window admits it. */
export interface WaitingAppend {
  /** Greater for each later append. */
  readonly order: number;
  readonly bytes: number;
  /** Called when the attempt may begin. The append must later pass `generation` to `AttemptWindow.leave`. */
  onAdmit(generation: number): void;
  /** Called each time that the append has waited for `stallMs`, and no attempt has succeeded. */
  onStall(): void;
  /** Called if the node stops. */
  fail(error: AppendError): void;
}

/** The way in which an attempt has ended. It is `'interrupted'` if the append needs another attempt, usually because the leader has changed. */
export type AttemptEnd = 'committed' | 'interrupted' | 'refused';

/**
 * Limits the attempts of this node's appends after a change of leader, as slow start does in TCP (RFC 5681, section 3.1).
 *
 * Without a limit, each change of leader would move the whole backlog. On a busy machine, that work delays the new leader until another
 * node deposes it, while the backlog keeps growing. So after an interruption, only `attemptsMin` attempts begin, and each commit lets two
 * more begin. The other appends wait in order, which costs no messages. The limit ends at the first commit that finds no append
 * waiting.
 */
export class AttemptWindow {
  readonly #clock: Clock;
  readonly #stallMs: () => number;
  /** The waiting appends, each with the time at which it began to wait. */
  readonly #waiting = new Map<WaitingAppend, number>();
  /**
   * The waiting appends, the oldest first. They are admitted in this order, because an append's session ticket, which prevents duplicates, expires if
   * too many later appends take effect before that append.
   */
  readonly #byAge = new DueQueue<WaitingAppend>((append) => this.#waiting.has(append));
  #free = Number.POSITIVE_INFINITY;
  /**
   * The number of times that the window has shrunk. Attempts from earlier generations do not count towards the window, and
   * cannot shrink it again.
   */
  #generation = 0;
  #committedAt = Number.NEGATIVE_INFINITY;
  #cancelCheck: (() => void) | undefined;
  /** The estimated memory of the waiting appends, in bytes. */
  waitingBytes = 0;
  #underWay = 0;

  constructor(clock: Clock, stallMs: () => number) {
    this.#clock = clock;
    this.#stallMs = stallMs;
  }

  /** The number of attempts that are in flight or waiting. */
  get attempts(): number {
    return this.#underWay + this.#waiting.size;
  }

  /** Begins an attempt, and returns its generation. Returns `undefined` if the append must wait. */
  enter(): number | undefined {
    if (this.#free <= 0) return undefined;
    this.#free -= 1;
    this.#underWay += 1;
    return this.#generation;
  }

  /** Queues an append for which `enter` has returned `undefined`. Returns a function that removes the append from the queue. */
  wait(append: WaitingAppend): () => void {
    this.#waiting.set(append, this.#clock.now());
    this.#byAge.add(append.order, append);
    this.waitingBytes += append.bytes + overheadBytes;
    this.#cancelCheck ??= this.#clock.after(this.#stallMs(), () => this.#check());
    return () => this.#remove(append);
  }

  /** Ends an attempt, and lets waiting appends begin theirs. */
  leave(generation: number, end: AttemptEnd): void {
    this.#underWay -= 1;
    const isCurrent = generation === this.#generation;
    if (end === 'interrupted' && isCurrent) {
      this.#generation += 1;
      this.#free = attemptsMin;
    } else if (isCurrent) this.#free += 1;
    if (end === 'committed') {
      this.#free = isCurrent && this.#waiting.size === 0 ? Number.POSITIVE_INFINITY : this.#free + 1;
      this.#committedAt = this.#clock.now();
    }
    while (this.#waiting.size > 0 && this.enter() !== undefined) {
      const append = this.#byAge.take(Number.POSITIVE_INFINITY) as WaitingAppend;
      this.#remove(append);
      append.onAdmit(this.#generation);
    }
  }

  /** Fails the waiting appends, because the node stops. */
  close(errorOf: () => AppendError): void {
    for (const append of this.#waiting.keys()) append.fail(errorOf());
  }

  #remove(append: WaitingAppend): void {
    if (!this.#waiting.delete(append)) return;
    this.waitingBytes -= append.bytes + overheadBytes;
    if (this.#waiting.size > 0) return;
    this.#byAge.clear();
    this.#cancelCheck?.();
    this.#cancelCheck = undefined;
  }

  #check(): void {
    const stallMs = this.#stallMs();
    const since = this.#clock.now() - stallMs;
    this.#cancelCheck = this.#clock.after(stallMs, () => this.#check());
    if (this.#committedAt > since) return;
    for (const [append, beganAt] of this.#waiting) if (beganAt <= since) append.onStall();
  }
}
