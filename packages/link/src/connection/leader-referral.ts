import type { Clock, NodeId } from '@paxakos/core/contracts';

/** A client that writes asks for the leader at this interval, in milliseconds. */
const askMs = 1_000;
/** A client does not return to a member that has failed it for this many milliseconds. */
const avoidMs = 30_000;

/**
 * Decides when a client moves to the leader, where its writes need not be forwarded. Its member names the leader, and the leader must then
 * welcome it. So a client that cannot reach the leader loses nothing.
 */
export class LeaderReferral {
  /** The leader, if it has just welcomed this client, and its stamp. */
  offer: { readonly leader: NodeId; readonly stamp: number } | undefined;
  readonly #clock: Clock;
  #named: NodeId | undefined;
  #askAt = Number.NEGATIVE_INFINITY;
  #avoided: { readonly member: NodeId; readonly until: number } | undefined;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Returns true if the client should ask its member for the leader now. */
  takeTurn(now: number): boolean {
    if (now < this.#askAt) return false;
    this.#askAt = now + askMs;
    return true;
  }

  /** Returns true if the client should greet the leader that its member has named. */
  onNamed(leader: NodeId): boolean {
    const isAvoided = leader === this.#avoided?.member && this.#clock.now() < this.#avoided.until;
    this.#named = isAvoided ? undefined : leader;
    return !isAvoided;
  }

  onWelcome(member: NodeId, stamp: number, isServing: boolean): void {
    if (member !== this.#named) return;
    this.#named = undefined;
    this.offer = isServing ? { leader: member, stamp } : undefined;
  }

  /** Called when the client has given up a member. */
  onLeft(member: NodeId): void {
    this.#avoided = { member, until: this.#clock.now() + avoidMs };
    this.#named = undefined;
    this.offer = undefined;
  }
}
