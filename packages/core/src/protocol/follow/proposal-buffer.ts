import type { ProposeMessage, RoundNum } from '../../contracts/index.ts';
import type { SharedState } from '../state/shared-state.ts';
import { endOf } from '../terms/run.ts';

/** The maximum number of kept messages. Their entries are limited to `openBytesMax`. Beyond either limit, the oldest are dropped. */
const messagesMax = 256;
const none: readonly ProposeMessage[] = [];

/**
 * Buffers the proposals that a voter cannot accept yet, because they are too far ahead of its last committed round, or because it holds too many
 * uncommitted bytes. The voter votes on them once it has learned the earlier commits. Without the buffer, a leader that needs this vote would have
 * to resend each of these proposals.
 */
export class ProposalBuffer {
  readonly #shared: SharedState;
  #kept: { readonly message: ProposeMessage; readonly bytes: number }[] = [];

  constructor(shared: SharedState) {
    this.#shared = shared;
  }

  /** The last round that this voter may accept now. */
  get #limit(): RoundNum {
    const { acceptor, learner, settings } = this.#shared;
    const { acceptAheadMax, openBytesMax } = settings.tuning;
    return learner.committed + (acceptor.bytes > openBytesMax * 2 ? 1 : acceptAheadMax);
  }

  /** Buffers the rounds of a proposal that lie beyond the last round that this voter may accept now, if there are any. */
  keep(proposal: ProposeMessage): void {
    if (endOf(proposal) <= this.#limit) return;
    const from = Math.max(proposal.from, this.#limit + 1);
    const message = { ...proposal, from, entries: proposal.entries.slice(from - proposal.from) };
    // Count all entries of the proposal, because the kept entries are views of the whole message, and so keep all of it in memory.
    const bytes = proposal.entries.reduce((sum, entry) => sum + entry.bytes.length, 0);
    this.#kept = this.#kept.filter((other) => other.message.from !== from).slice(1 - messagesMax);
    let total = this.#kept.reduce((sum, other) => sum + other.bytes, bytes);
    while (total > this.#shared.settings.tuning.openBytesMax && this.#kept.length > 0)
      total -= this.#kept.shift()?.bytes ?? 0;
    this.#kept.push({ message, bytes });
  }

  /** Removes the buffered proposals that are now within the limit, and returns those that still need a vote. */
  takeDue(): readonly ProposeMessage[] {
    if (this.#kept.length === 0) return none;
    const due = this.#kept.map(({ message }) => message).filter(({ from }) => from <= this.#limit);
    this.#kept = this.#kept.filter(({ message }) => message.from > this.#limit);
    return due.filter((message) => endOf(message) > this.#shared.learner.committed);
  }

  privateFields(): object {
    return [this.#kept];
  }
}
