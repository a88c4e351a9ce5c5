import type { Clock } from '@paxakos/core/contracts';

/** The options and the callbacks of an `Outbox`. */
export interface OutboxParts<Request> {
  readonly clock: Clock;
  /** The first request gets the id `last + 1`. */
  readonly last: number;
  /** Returns the time until the next poll, in milliseconds. */
  pollMs(): number;
  /** Must ask the receiver for the state of the open requests. `lateMs` is the time for which this process was suspended or busy. */
  poll(lateMs: number): void;
  /**
   * Returns false if the receiver stores no answer for this request. `floor` may then advance past the request while it is still open.
   * @defaultValue true for every request
   */
  isRemembered?(request: Request): boolean;
}

/**
 * The sender's side of requests over a connection that can lose messages. Numbers the requests, holds them until they have a result, and schedules
 * the polls that find lost ones.
 */
export class Outbox<Request> {
  readonly #parts: OutboxParts<Request>;
  readonly #open = new Map<number, Request>();
  #last: number;
  #floor: number;
  #cancelPoll: (() => void) | undefined;
  #pollAt = 0;

  constructor(parts: OutboxParts<Request>) {
    this.#parts = parts;
    this.#last = parts.last;
    this.#floor = parts.last + 1;
  }

  /** The open requests, in the order of their ids. */
  get open(): ReadonlyMap<number, Request> {
    return this.#open;
  }

  /** The greatest id so far. */
  get last(): number {
    return this.#last;
  }

  /** The lowest id whose answer the sender may still need. Pass it to `RequestTable.release` at the receiver. */
  get floor(): number {
    // Continues from the last result, and so visits each id only once. The cost of a read therefore does not depend on the number of open requests.
    for (; this.#floor <= this.#last; this.#floor += 1) {
      const request = this.#open.get(this.#floor);
      if (request !== undefined && this.#parts.isRemembered?.(request) !== false) break;
    }
    return this.#floor;
  }

  /** Opens a request, and returns its id. No id is used twice. */
  add(request: Request): number {
    this.#last += 1;
    this.#open.set(this.#last, request);
    return this.#last;
  }

  /** Returns a new id without opening a request. Such an id can identify a poll. */
  reserve(): number {
    this.#last += 1;
    return this.#last;
  }

  /** Closes a request. Returns false if it was not open. */
  delete(id: number): boolean {
    return this.#open.delete(id);
  }

  /** Schedules one poll, unless one is scheduled already. */
  pollLater(): void {
    if (this.#cancelPoll !== undefined) return;
    const { clock } = this.#parts;
    const delayMs = this.#parts.pollMs();
    this.#pollAt = clock.now() + delayMs;
    this.#cancelPoll = clock.after(delayMs, () => this.pollNow());
  }

  /** Makes the scheduled poll at once. Does nothing if there is none. */
  pollNow(): void {
    if (this.#cancelPoll === undefined) return;
    this.cancelPoll();
    this.#parts.poll(Math.max(0, this.#parts.clock.now() - this.#pollAt));
  }

  cancelPoll(): void {
    this.#cancelPoll?.();
    this.#cancelPoll = undefined;
  }
}
