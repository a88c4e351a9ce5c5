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

  /** The members that have sent a message within the last `attemptMs`, and since this node began to wait for permission to start an election. */
  get #answered(): readonly NodeId[] {
    const { audience, now, peers, settings } = this.#shared;
    const since = Math.max(this.#wait?.since ?? Number.POSITIVE_INFINITY, now - settings.tuning.attemptMs);
    return audience.map(({ id }) => id).filter((id) => (peers.get(id)?.heardAt ?? Number.NEGATIVE_INFINITY) >= since);
  }

  /**
   * The members that a `NoQuorumError` must not list as unreachable, because they have answered during the pre-vote. The list is empty if a
   * majority has answered and the guard still allows no election. The error then lists these members too, because their votes are missing.
   */
  get responsiveMembers(): readonly NodeId[] {
    const { self, window } = this.#shared;
    const answered = this.#answered;
    return hasAnswers(window.latest?.members ?? [], (id) => id === self.id || answered.includes(id)) ? [] : answered;
  }

  /**
   * Asks the `BidGuard` whether this node may start an election, and returns its verdict. `needed` returns the last round whose commit this node's
   * reads and appends are waiting for.
   */
  askGuard(needed: () => RoundNum): BidVerdict {
    const { audience, effects, learner, now, settings } = this.#shared;
    const verdict = settings.bidGuard?.(this.#wait?.since ?? now, (id) => this.#answered.includes(id)) ?? 'free';
    if (verdict === 'unknown') {
      this.#wait ??= { since: now, resend: new Resend() };
      // While the election waits, exchange `progress` messages with the members. They do what the `prepare` messages of an election would do: they
      // reveal which node is behind, and they reach nodes that do not know this node yet.
      if (this.#wait.resend.take(this.#shared, false)) this.#fetcher.sendProgress(audience, true);
    } else if (verdict === 'led') {
      this.end();
      // Another node leads. If that leader is idle, it would never commit the rounds that this node waits for. A
      // `readQuery` makes it propose in them.
      const through = needed();
      if (through > learner.committed) effects.send(audience, { type: 'readQuery', query: 0, through });
    }
    return verdict;
  }

  /** Ends the wait for the guard's permission. Called in each step in which this node does not want to start an election. */
  end(): void {
    this.#wait = undefined;
  }

  privateFields(): object {
    return [this.#wait];
  }
}
