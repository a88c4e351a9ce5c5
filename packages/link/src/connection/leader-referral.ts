import type { NodeId } from '@paxakos/core/contracts';

/**
 * A client that appends asks its member who leads at this interval, in milliseconds. Each time that the member names another member, the interval
 * doubles, up to `askMsMax`.
 */
const askMs = 1_000;
const askMsMax = 60_000;

/**
 * Limits how often a client tries to move to the leader, where its writes need not be forwarded. The client's member names the leader. The client
 * moves only after the leader has confirmed that, so a client that cannot reach the leader stays where it is.
 */
export class LeaderReferral {
  /**
   * Set if the leader has just confirmed that this client may move to it. `stamp` is the leader's current timestamp, which the
   * client's requests must echo.
   */
  offer: { readonly leader: NodeId; readonly stamp: number } | undefined;
  #askAt = Number.NEGATIVE_INFINITY;
  #referredAt = Number.NEGATIVE_INFINITY;
  #pauseMs = askMs;

  /** Returns true if the client should ask its member for the leader now, and then starts the next interval. */
  shouldAsk(now: number): boolean {
    if (now < this.#askAt) return false;
    this.#askAt = now + askMs;
    return true;
  }

  /**
   * Called when the member names another member as the leader. Backs off, so that clients which the leader does not accept
   * cannot overload it with questions.
   */
  onReferral(now: number): void {
    this.#pauseMs = now - this.#referredAt > 2 * askMsMax ? askMs : Math.min(this.#pauseMs * 2, askMsMax);
    this.#referredAt = now;
    this.#askAt = now + this.#pauseMs;
  }
}
