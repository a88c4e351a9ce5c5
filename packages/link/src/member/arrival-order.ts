import type { SessionTicket } from '@paxakos/core/contracts';
import { CheckQueue } from '@paxakos/requests';

/** Lets the appends of a client go on in the order of their arrival, however long their checks and their pauses take. */
export class ArrivalOrder {
  readonly checks: CheckQueue = new CheckQueue();
  /** The end of the last append of each session that travels alone. */
  readonly #alone = new Map<string, Promise<void>>();
  #retryAt = Number.NEGATIVE_INFINITY;

  /** Returns the pause before the next attempt of an append. With pauses of their own, the appends would overtake one another. */
  sharedPause(now: number, wantedMs: number): number {
    if (now >= this.#retryAt) this.#retryAt = now + wantedMs;
    return this.#retryAt - now;
  }

  /** Makes the successors of an append wait until it has ended. */
  sendAlone({ session }: SessionTicket, appending: Promise<unknown>): void {
    const forget = (): void => void (this.#alone.get(session) === ended && this.#alone.delete(session));
    const ended: Promise<void> = appending.then(forget, forget);
    this.#alone.set(session, ended);
  }

  /** Settles as `checking` does, but not before a predecessor that travels alone has ended. */
  afterPredecessors<Value>(
    { follows, session }: SessionTicket,
    checking: Value | Promise<Value>,
  ): Value | Promise<Value> {
    const ended = follows === undefined || this.#alone.size === 0 ? undefined : this.#alone.get(session);
    return ended === undefined ? checking : Promise.all([checking, ended]).then(([value]) => value);
  }
}
