import type { SessionTicket } from '@paxakos/core/contracts';
import { CheckQueue } from '@paxakos/requests';

/** Keeps the appends of a client in the order of their arrival, however long their checks and their retry delays take. */
export class ArrivalOrder {
  readonly checks: CheckQueue = new CheckQueue();
  /** For each session, a promise that resolves when the last append that was passed to `sendAlone` has ended. */
  readonly #alone = new Map<string, Promise<void>>();
  #retryAt = Number.NEGATIVE_INFINITY;

  /** Returns the delay before the next attempt of an append. All appends share one retry time, because separate delays would reorder them. */
  sharedPause(now: number, wantedMs: number): number {
    if (now >= this.#retryAt) this.#retryAt = now + wantedMs;
    return this.#retryAt - now;
  }

  /** Makes the later appends of the same session wait until `appending` has settled, so that they cannot overtake it. */
  sendAlone({ session }: SessionTicket, appending: Promise<unknown>): void {
    const forget = (): void => void (this.#alone.get(session) === ended && this.#alone.delete(session));
    const ended: Promise<void> = appending.then(forget, forget);
    this.#alone.set(session, ended);
  }

  /** Settles as `checking` does, but not before an earlier append of the session has ended that was passed to `sendAlone`. */
  afterPredecessors<Value>(
    { follows, session }: SessionTicket,
    checking: Value | Promise<Value>,
  ): Value | Promise<Value> {
    const ended = follows === undefined || this.#alone.size === 0 ? undefined : this.#alone.get(session);
    return ended === undefined ? checking : Promise.all([checking, ended]).then(([value]) => value);
  }
}
