import type { NodeId } from '../../contracts/index.ts';
import type { Rejoin } from '../../contracts/member-change.ts';
import type { Entry } from '../../contracts/message.ts';
import type { SharedState } from '../state/shared-state.ts';

/** The parts of the protocol with which it grants a `rejoin` request. */
export interface Granter {
  isLeading(): boolean;
  /** Returns true if an entry that can change the voters is queued, proposed or committed on this node, and is not applied yet. */
  isChangePending(): boolean;
  /** Appends a system entry. If `sparesLeader` is true, the append bids for leadership only if the `BidGuard` agrees. */
  append(entry: Entry, sparesLeader: boolean): void;
}

/**
 * Makes a new member a voter before it has the state, if that does not raise the majority.
 *
 * Two voters need two votes, and so do three. So the third voter does no harm while it cannot vote. But if one of the two dies before the log lists
 * the third, nothing can be committed any more, not even the `rejoin` entry.
 *
 * `note` keeps a request, and `run` grants it as soon as possible, which may be only after another new member has become a voter. Two votes that
 * are harmless alone raise the majority together. So only the leader grants a request, and only while no other change is under way.
 */
export class AdvanceVotes {
  readonly #shared: SharedState;
  readonly #granter: Granter;
  /** The last request of each new member. It expires if the member does not repeat it. */
  readonly #requests = new Map<NodeId, { readonly rejoin: Rejoin; readonly until: number }>();

  constructor(shared: SharedState, granter: Granter) {
    this.#shared = shared;
    this.#granter = granter;
  }

  note(rejoin: Rejoin): void {
    const { now, settings } = this.#shared;
    this.#requests.set(rejoin.node, { rejoin, until: now + settings.tuning.retransmitMsMax * 2 });
  }

  /** Must be called on each step. */
  run(): void {
    if (this.#requests.size === 0) return;
    const { now, settings, window } = this.#shared;
    // A leader that does not vote in a round does not keep its proposal, and could overlook a change in it.
    const mayGrant = this.#granter.isLeading() && window.epochs.every((epoch) => this.#shared.isVoterIn(epoch));
    for (const [node, { rejoin, until }] of this.#requests) {
      if (now >= until || window.factOf(node)?.since !== rejoin.since) this.#requests.delete(node);
      else if (mayGrant && window.keepsMajorityWith(node) && !this.#granter.isChangePending()) {
        this.#requests.delete(node);
        this.#granter.append(settings.entries.rejoin(rejoin), true);
      }
    }
  }

  privateFields(): object {
    return [this.#requests];
  }
}
