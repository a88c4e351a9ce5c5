import type { BidVerdict, NodeId, RoundNum } from '../../contracts/index.ts';
import type { Fetcher } from '../follow/fetcher.ts';
import type { SharedState } from '../state/shared-state.ts';
import { hasAnswers } from '../terms/quorum.ts';
import { Resend } from '../terms/resend.ts';

/** The pre-vote: delays a bid for leadership until the `BidGuard` allows it (Ongaro, Consensus: Bridging Theory and Practice, section 9.6). */
export class PreVote {
  readonly #shared: SharedState;
  readonly #fetcher: Fetcher;
  #wait: { readonly since: number; readonly resend: Resend } | undefined;

  constructor(shared: SharedState, fetcher: Fetcher) {
    this.#shared = shared;
    this.#fetcher = fetcher;
  }

  /** The members that have sent a message recently, while the bid was waiting. */
  get #answered(): readonly NodeId[] {
    const { audience, now, peers, settings } = this.#shared;
    const since = Math.max(this.#wait?.since ?? Number.POSITIVE_INFINITY, now - settings.tuning.attemptMs);
    return audience.map(({ id }) => id).filter((id) => (peers.get(id)?.heardAt ?? Number.NEGATIVE_INFINITY) >= since);
  }

  /**
   * The members that a `NoQuorumError` must not list as unreachable. Empty if a majority answers but still allows no bid, because then the votes
   * of these members are missing too.
   */
  get responsiveMembers(): readonly NodeId[] {
    const { self, window } = this.#shared;
    const answered = this.#answered;
    return hasAnswers(window.latest?.members ?? [], (id) => id === self.id || answered.includes(id)) ? [] : answered;
  }

  /** Asks the `BidGuard` whether this node may bid. `needed` returns the last round that this node needs to be committed. */
  askGuard(needed: () => RoundNum): BidVerdict {
    const { audience, effects, learner, now, settings } = this.#shared;
    const verdict = settings.bidGuard?.(this.#wait?.since ?? now, (id) => this.#answered.includes(id)) ?? 'free';
    if (verdict === 'unknown') {
      this.#wait ??= { since: now, resend: new Resend() };
      // Exchange progress while the bid waits. Like a `prepare`, this reveals which node is behind, and reaches nodes that do not know this one
      // yet.
      if (this.#wait.resend.take(this.#shared, false)) this.#fetcher.sendProgress(audience, true);
    } else if (verdict === 'led') {
      this.end();
      // An idle leader would leave these rounds open. A `readQuery` makes it fill them.
      const through = needed();
      if (through > learner.committed) effects.send(audience, { type: 'readQuery', query: 0, through });
    }
    return verdict;
  }

  /** Ends the wait. Called in each step in which no bid is waiting. */
  end(): void {
    this.#wait = undefined;
  }

  privateFields(): object {
    return [this.#wait];
  }
}
