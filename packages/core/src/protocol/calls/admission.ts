import type { NodeId } from '../../contracts/index.ts';
import type { Entry } from '../../contracts/message.ts';
import type { Fetcher } from '../follow/fetcher.ts';
import type { Election } from '../lead/election.ts';
import type { Mandate } from '../lead/mandate.ts';
import { noQuorum } from '../lead/no-quorum.ts';
import { PreVote } from '../lead/pre-vote.ts';
import type { PendingAppend, ProposalQueue } from '../lead/proposal-queue.ts';
import type { SharedState } from '../state/shared-state.ts';
import type { AttemptFailure } from '../terms/effect.ts';
import type { AppendRequest } from '../terms/input.ts';
import { Inquiries } from './inquiries.ts';
import { Offers } from './offers.ts';

/** Accepts or refuses appends, depending on this node's state. */
export class Admission {
  readonly #shared: SharedState;
  readonly #queue: ProposalQueue;
  readonly #election: Election;
  readonly #fetcher: Fetcher;
  readonly inquiries: Inquiries;
  readonly offers: Offers;
  readonly preVote: PreVote;
  /** Returns the founders (the first members of the cluster) that this node has not heard from yet. */
  readonly #waitingFor: () => readonly NodeId[];
  /**
   * The next key for an entry that the protocol itself appends. These keys are negative, because no caller is waiting for these
   * entries.
   */
  #ownKey = -1;

  constructor(
    shared: SharedState,
    queue: ProposalQueue,
    election: Election,
    fetcher: Fetcher,
    waitingFor: () => readonly NodeId[],
  ) {
    this.#waitingFor = waitingFor;
    this.#shared = shared;
    this.#queue = queue;
    this.#election = election;
    this.inquiries = new Inquiries(shared);
    this.#fetcher = fetcher;
    this.preVote = new PreVote(shared, fetcher);
    this.offers = new Offers(
      shared,
      (request) => this.admit(request, true),
      (request) => queue.fits(request),
    );
  }

  /**
   * Accepts an append, or immediately fails it with a reason. A large entry is first sent to the members (see `Offers`). `isHeld` is true if the
   * append comes back from that step, and so skips it.
   */
  admit(request: AppendRequest, isHeld = false): void {
    const refusal = this.#refusal();
    const mustOffer = !isHeld && this.#shared.founding !== undefined && this.offers.mustWait(request);
    if (refusal !== undefined) this.#shared.effects.fail(request.key, refusal);
    else if (this.#election.leading || request.leadership === 'acquire')
      (mustOffer ? this.offers : this.#queue).add(request);
    else if (request.leadership === 'check') this.inquiries.start(request);
    else this.#shared.effects.fail(request.key, this.lost('none'));
  }

  /** Ends an append whose caller is no longer waiting. */
  abandon(key: number): void {
    if (!this.inquiries.abandon(key) && !this.offers.abandon(key)) this.#queue.abandon(key);
  }

  /** Fails all appends that are not in the proposal queue yet, because the node is stopping. */
  stop(): void {
    this.inquiries.stop();
    this.offers.stop();
  }

  #refusal(): AttemptFailure | undefined {
    const { founding, learner, outdated, participation, settings } = this.#shared;
    const effect = 'none';
    if (learner.disoriented) return { code: 'disoriented', effect };
    if (outdated !== undefined) return this.lost(effect);
    if (founding === undefined) return settings.origin === 'founder' ? undefined : { code: 'passive', effect };
    if (participation.type !== 'passive') return undefined;
    return { code: this.#fetcher.isExiled ? 'exiled' : 'passive', effect };
  }

  /**
   * Appends a system entry for which no caller is waiting. If `sparesLeader` is true, the append starts an election only if the pre-vote allows it.
   */
  admitOwn(entry: Entry, sparesLeader: boolean): void {
    const key = this.#ownKey;
    this.#ownKey -= 1;
    if (this.#refusal() === undefined)
      this.#queue.add({ key, entry, rounds: undefined, leadership: 'acquire', sparesLeader });
  }

  /** Returns the failure of an append on a node that does not lead. */
  lost(effect: 'none' | 'unknown'): AttemptFailure {
    const { leader, outdated, self } = this.#shared;
    if (outdated !== undefined) return { code: 'outdated', effect, ...outdated };
    return { code: 'lost', effect, leader: leader === self.id ? undefined : leader };
  }

  /** Returns the failure of an attempt that has timed out. Returns `undefined` if the entry is only waiting behind other entries. */
  overdue(item: PendingAppend): AttemptFailure | undefined {
    if (this.#shared.founding === undefined)
      return { code: 'unfounded', effect: 'none', waitingFor: this.#waitingFor() };
    const { former, mandate } = this.#election;
    const { placed, rejection } = item;
    if (rejection !== undefined) return rejection;
    if (mandate !== undefined && this.#isOnlyQueued(item, mandate)) return undefined;
    const { responsiveMembers } = this.preVote;
    if (placed === undefined) return noQuorum(this.#shared, mandate, undefined, responsiveMembers);
    const asked = [mandate, former].find((each) => each?.open.get(placed) !== undefined);
    if (asked !== undefined) return noQuorum(this.#shared, asked, placed);
    // If this node is still the last known leader, no other node has deposed it. The attempt then failed because no majority elects this node.
    const isDeposed = this.#shared.leader !== this.#shared.self.id || this.#shared.outdated !== undefined;
    return isDeposed
      ? this.lost('unknown')
      : { ...noQuorum(this.#shared, mandate, undefined, responsiveMembers), effect: 'unknown' };
  }

  /**
   * Returns true if the cluster is committing this leader's entries, and simply has not reached this append yet because the window is
   * full, or disks or links are slow. If the leader's disk hangs, the leader soon steps down (H47).
   */
  #isOnlyQueued({ placed, rounds }: PendingAppend, mandate: Mandate): boolean {
    const { now, settings, writes } = this.#shared;
    const isMoving = now < mandate.open.committedAt + settings.tuning.attemptMs;
    if (placed !== undefined) {
      const open = mandate.open.get(placed);
      return isMoving && open !== undefined && open.rejections.length === 0;
    }
    return (writes.isBusy || isMoving) && mandate.established && (rounds?.from ?? 0) <= mandate.next;
  }

  privateFields(): object {
    return { '#ownKey': this.#ownKey, offers: this.offers };
  }
}
