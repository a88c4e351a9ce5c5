import type { NodeId, NodeInfo } from '../../contracts/index.ts';
import { noQuorum } from '../lead/no-quorum.ts';
import { offeredBytesMin } from '../lead/open-runs.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { AttemptFailure } from '../terms/effect.ts';
import type { AppendRequest } from '../terms/input.ts';
import { hasAnswers } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';
import { sameBytes } from '../terms/same-bytes.ts';

/** An entry that this node sends to the other nodes before the entry gets a round. */
interface Offer {
  readonly request: AppendRequest;
  /** The nodes that have received the entry. */
  readonly holders: Set<NodeId>;
  readonly startedAt: number;
  readonly resend: Resend;
  /**
   * Small appends that must not overtake this entry, because the same caller (`sequence`) made them later. Indexed by append key. They are released
   * right after this entry, and before the caller's next large entry.
   */
  readonly followers: Map<number, AppendRequest>;
}

/**
 * Sends large entries to the members before the entries get a round. An entry gets its round once a majority has received it, so the log does
 * not stall during the transfer. Later ordered appends of the same sequence wait here too. All other appends overtake the entry.
 *
 * Call `add` if `mustWait` is true, `received` for each member that confirms an entry, and `run` at the end of each step. Once an append may get a
 * round, this class passes it to the callback `onHeld`.
 *
 * Offers do not affect correctness. If a member has dropped an entry by the time the entry is proposed, the bytes are sent again.
 */
export class Offers {
  readonly #shared: SharedState;
  /** Called for each append whose entry a majority has received. */
  readonly #onHeld: (request: AppendRequest) => void;
  /** Returns true if the proposal queue has room for the append. */
  readonly #fits: (request: AppendRequest) => boolean;
  /** The offers, indexed by append key, in append order. */
  readonly #offers = new Map<number, Offer>();
  #bytes = 0;
  /** The last time that this node's slow disk delayed an entry that a majority had already received. */
  #diskDelayedAt = Number.NEGATIVE_INFINITY;

  constructor(
    shared: SharedState,
    onHeld: (request: AppendRequest) => void,
    fits: (request: AppendRequest) => boolean,
  ) {
    this.#shared = shared;
    this.#onHeld = onHeld;
    this.#fits = fits;
  }

  /**
   * Returns true if an append cannot get a round yet: its entry is so large that it must be sent to the members first, or it must keep its
   * order behind such an entry.
   */
  mustWait(request: AppendRequest): boolean {
    return request.entry.bytes.length >= offeredBytesMin || this.#precedingOffer(request) !== undefined;
  }

  /**
   * Returns the last large entry of the same caller (`sequence`) that is still being sent, and that `request` must not overtake;
   * `undefined` if there is none.
   */
  #precedingOffer(request: AppendRequest): Offer | undefined {
    if (request.keepsOrder !== true || this.#offers.size === 0) return undefined;
    let before: Offer | undefined;
    for (const offer of this.#offers.values()) {
      if (offer.request === request) break;
      if (offer.request.sequence === request.sequence) before = offer;
    }
    return before;
  }

  add(request: AppendRequest): void {
    const { effects, now, settings, writes } = this.#shared;
    const { length } = request.entry.bytes;
    if (this.#offers.size > 0 && this.#bytes + length > settings.tuning.queuedBytesMax)
      return effects.fail(request.key, { code: 'overloaded', effect: 'none', isDiskBusy: writes.isBusy });
    if (length < offeredBytesMin) return this.#follow(this.#precedingOffer(request) as Offer, request);
    this.#bytes += length;
    this.#offers.set(request.key, {
      request,
      holders: new Set(),
      startedAt: now,
      resend: new Resend(),
      followers: new Map(),
    });
  }

  /** Records that a node has received the entry with this id. */
  received(sender: NodeInfo, id: Uint8Array): void {
    for (const { holders, request } of this.#offers.values())
      if (sameBytes(request.entry.id, id)) holders.add(sender.id);
  }

  abandon(key: number): boolean {
    const offer = this.#offers.get(key) ?? [...this.#offers.values()].find(({ followers }) => followers.has(key));
    if (offer === undefined) return false;
    const follower = offer.followers.get(key);
    this.#shared.effects.fail(key, { code: 'aborted', effect: 'none' });
    if (follower !== undefined) {
      offer.followers.delete(key);
      this.#bytes -= follower.entry.bytes.length;
      return true;
    }
    const before = this.#precedingOffer(offer.request);
    const followers = this.#remove(offer).slice(1);
    for (const request of followers) {
      if (before === undefined) this.#onHeld(request);
      else this.#follow(before, request);
    }
    return true;
  }

  #follow({ followers }: Offer, request: AppendRequest): void {
    followers.set(request.key, request);
    this.#bytes += request.entry.bytes.length;
  }

  stop(): void {
    for (const offer of this.#offers.values()) this.#fail(offer, { code: 'shutDown', effect: 'none' });
  }

  /** Sends the offers that are due. Ends an offer once a majority has received it or it has timed out. */
  run(): void {
    if (this.#offers.size === 0) return;
    const { effects, now, settings, writes } = this.#shared;
    const { attemptMs, entryBytesMax } = settings.tuning;
    let bytes = 0;
    for (const offer of this.#offers.values()) {
      // The timeout restarts whenever a part of any long message arrives. So a large entry gets as much time as its transfer needs.
      const deadline = Math.max(offer.startedAt, this.#shared.transferredAt, this.#diskDelayedAt) + attemptMs;
      bytes += offer.request.entry.bytes.length;
      // Send the first entry, and further ones only up to `entryBytesMax` in total. More transfers at the same time would only delay the first one.
      const maySend = bytes <= entryBytesMax || bytes === offer.request.entry.bytes.length;
      if (maySend && this.#isHeld(offer)) {
        if (this.#precedingOffer(offer.request) !== undefined) continue;
        // While this node's disk is behind, keep the append here. In the proposal queue, it could wait so long for the disk that the other nodes
        // would drop the entry again (H87).
        if (writes.isBusy && this.#fits(offer.request)) {
          this.#diskDelayedAt = now;
          return;
        }
        for (const request of this.#remove(offer)) this.#onHeld(request);
      } else if (now >= deadline) {
        this.#fail(offer, noQuorum(this.#shared, undefined, undefined, offer.holders));
      } else {
        effects.wakeAt(deadline);
        if (maySend) this.#send(offer);
      }
    }
  }

  /** Returns true if a majority of the voters has the entry. */
  #isHeld({ holders }: Offer): boolean {
    const { learner, self, window } = this.#shared;
    const voters = window.epochOf(learner.committed + 1)?.members;
    return voters !== undefined && hasAnswers(voters, (id) => id === self.id || holders.has(id));
  }

  #send({ holders, request, resend }: Offer): void {
    if (!resend.take(this.#shared)) return;
    const others = this.#shared.audience.filter(({ id }) => !holders.has(id));
    this.#shared.effects.send(others, { type: 'offer', entry: request.entry });
  }

  #fail(offer: Offer, failure: AttemptFailure): void {
    for (const { key } of this.#remove(offer)) this.#shared.effects.fail(key, failure);
  }

  /** Removes an offer. Returns its append, followed by the small appends that have waited for it. */
  #remove({ followers, request }: Offer): readonly AppendRequest[] {
    const requests = [request, ...followers.values()];
    this.#offers.delete(request.key);
    for (const { entry } of requests) this.#bytes -= entry.bytes.length;
    return requests;
  }

  privateFields(): object {
    return { '#offers': this.#offers, '#bytes': this.#bytes, '#diskDelayedAt': this.#diskDelayedAt };
  }
}
