import type { NodeId } from '@paxakos/core/contracts';

/** A client that writes asks for the leader at this interval, in milliseconds. After each referral, the pause doubles up to the maximum. */
const askMs = 1_000;
const askMsMax = 60_000;

/**
 * Paces a client's move to the leader, where its writes need not be forwarded. Its member names the leader, and the leader must then name
 * itself. So a client that cannot reach the leader loses nothing.
 */
export class LeaderReferral {
  /** The leader, if it has just named itself, and its stamp. */
  offer: { readonly leader: NodeId; readonly stamp: number } | undefined;
  #askAt = Number.NEGATIVE_INFINITY;
  #referredAt = Number.NEGATIVE_INFINITY;
  #pauseMs = askMs;

  /** Returns true if the client should ask its member for the leader now. */
  takeTurn(now: number): boolean {
    if (now < this.#askAt) return false;
    this.#askAt = now + askMs;
    return true;
  }

  /** Called when the member names another one. Clients that the leader does not take must not keep it busy with their questions. */
  onReferral(now: number): void {
    this.#pauseMs = now - this.#referredAt > 2 * askMsMax ? askMs : Math.min(this.#pauseMs * 2, askMsMax);
    this.#referredAt = now;
    this.#askAt = now + this.#pauseMs;
  }
}
